import { closeSync, openSync, readSync, statSync, writeSync } from "node:fs";
import { Packr } from "msgpackr";
import { migrateResult } from "../check/remarks/migration.js";
import type { CheckResult } from "../core/contracts/result.js";
import type { Checkpoint, SearchHead, Snapshot } from "../speed/search/packed/checkpoint.js";
import {
  type CallError,
  damagedCheckpoint,
  errorCode,
  incompatibleCheckpoint,
  newerCheckpoint,
  notACheckpoint,
} from "./errors.js";
import { readError } from "./files.js";
import { refuseOutput } from "./outputs.js";
import { describeError, loadValidators, type SavedHead } from "./saved-file-types.js";
import { findInconsistentTrace } from "./saved-run.js";
import { replaceCheckpoint } from "./saving/checkpoint-drafts.js";
import { BlockReader, BlockWriter, DamagedFile } from "./saving/checksummed-blocks.js";
import { decodeLoneSurrogates, encodeLoneSurrogates } from "./saving/lone-surrogates.js";

/*
 * A checkpoint: the text `everystep checkpoint` and a line break, one byte with the version of the format, then blocks
 * (checksummed-blocks.ts): the length of the head, the head as msgpack, and the bytes of the search. It is written to a
 * temporary file, synced to disk, and renamed, so that a complete one always exists. Its content is validated before
 * use.
 */

const MAGIC = Buffer.from("everystep checkpoint\n", "latin1");
/** One reader serves all formats. Format 11 stores results with `remarks`, and the others added optional members. */
const FORMAT = 12;
/** The format of release 0.1.0. Its search has no checksum, names or layout. */
const OLDEST_FORMAT = 5;

/** Larger than any head. */
const MAX_HEAD = 1 << 28;

const packr = new Packr({ useRecords: false });

/** Returns the path of a complete checkpoint that could not replace the one at `path`. */
export function spareOf(path: string): string {
  return `${path}.new`;
}

/**
 * Writes a complete checkpoint or nothing. If the old one cannot be replaced, the new one is left at `spareOf(path)`.
 *
 * @returns the system's error code if it could not be written
 */
export function saveCheckpoint(path: string, head: Omit<SavedHead, "search">, search: Snapshot): string | undefined {
  try {
    replaceCheckpoint(path, spareOf(path), (file) =>
      writeAll(file, { ...head, search: search.head }, search.pieces(true)),
    );
    return undefined;
  } catch (error) {
    const code = errorCode(error);
    if (code === undefined) throw error;
    return code;
  }
}

/**
 * Refuses to overwrite a file that is no checkpoint.
 *
 * @returns true if a checkpoint exists
 * @throws CallError E0702, E0711, E0760
 */
export function refuseForeignFile(path: string): boolean {
  refuseOutput(path, { isOwn: (start) => start.startsWith(MAGIC.toString()), foreign: notACheckpoint });
  const existing = statSync(path, { throwIfNoEntry: false });
  // Other outputs may be devices, but a checkpoint is removed at the end.
  if (existing?.isFile() === false) throw notACheckpoint(path);
  return existing !== undefined;
}

function hasMagic(file: number): boolean {
  const start = Buffer.alloc(MAGIC.length);
  return readSync(file, start, 0, start.length, null) === start.length && start.equals(MAGIC);
}

function writeAll(file: number, head: SavedHead, pieces: Iterable<Uint8Array>): void {
  writeSync(file, Buffer.concat([MAGIC, Buffer.of(FORMAT)]));
  const packed = packr.pack(encodeLoneSurrogates(head));
  const length = Buffer.alloc(4);
  length.writeUInt32LE(packed.length);
  const writer = new BlockWriter(file);
  writer.write(length);
  writer.write(packed);
  for (const piece of pieces) writer.write(piece);
  writer.end();
}

export class OpenCheckpoint implements Checkpoint {
  readonly fileHead: SavedHead;
  readonly #file: number;
  readonly #reader: BlockReader;
  #isOpen = true;

  /** @throws CallError if the file does not exist, is no checkpoint, has a newer format, or is damaged */
  constructor(
    readonly path: string,
    private readonly onEnd?: () => void,
  ) {
    this.#file = this.#describeErrors(() => openSync(path, "r"));
    this.#reader = new BlockReader(this.#file);
    try {
      this.fileHead = this.#describeErrors(() => this.#readHead());
    } catch (error) {
      this.close();
      throw error;
    }
  }

  get head(): SearchHead {
    return this.fileHead.search;
  }

  /** See `SavedHead`. */
  get ofFile(): CheckResult | undefined {
    const { ofFile } = this.fileHead;
    return ofFile === undefined ? undefined : this.#describeErrors(() => validResult(ofFile));
  }

  get seconds(): number {
    return this.fileHead.seconds;
  }

  /** @throws CallError E0762 */
  take(into: Uint8Array): void {
    this.#describeErrors(() => this.#reader.take(into));
  }

  /** @throws CallError E0762 if bytes are left */
  end(): void {
    this.#describeErrors(() => this.#reader.end());
    this.close();
    this.onEnd?.();
  }

  damaged(what: string): CallError {
    return damagedCheckpoint(this.path, what);
  }

  foreign(why: string): CallError {
    return incompatibleCheckpoint(this.path, why);
  }

  /** Windows cannot replace a file that is open. */
  close(): void {
    if (this.#isOpen) closeSync(this.#file);
    this.#isOpen = false;
  }

  #readHead(): SavedHead {
    if (!hasMagic(this.#file)) throw notACheckpoint(this.path);
    const version = Buffer.alloc(1);
    if (readSync(this.#file, version, 0, 1, null) === 0) throw new DamagedFile("it ends too early");
    const [found = 0] = version;
    if (found > FORMAT) throw newerCheckpoint(this.path, found, FORMAT);
    if (found < OLDEST_FORMAT) throw new DamagedFile(`no everystep has written format ${found}`);
    const length = Buffer.alloc(4);
    this.#reader.take(length);
    if (length.readUInt32LE() > MAX_HEAD) throw new DamagedFile("its head is too large");
    const packed = Buffer.alloc(length.readUInt32LE());
    this.#reader.take(packed);
    const head = unpackHead(packed);
    const { SavedHead: isHead } = loadValidators();
    if (!isHead(head)) throw new DamagedFile(describeError(isHead));
    for (const { result } of head.search.log?.earlier ?? []) validResult(result);
    return head;
  }

  #describeErrors<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof DamagedFile) throw damagedCheckpoint(this.path, error.message);
      throw readError(this.path, error);
    }
  }
}

function validResult(result: unknown): CheckResult {
  const run: unknown = { result, source: { name: "", text: "" } };
  const { SavedRun: isRun } = loadValidators();
  if (!isRun(run)) throw new DamagedFile(describeError(isRun));
  const migrated = migrateResult(run.result);
  const wrong = findInconsistentTrace(migrated);
  if (wrong !== undefined) throw new DamagedFile(`\`result.${wrong}\` is invalid`);
  return migrated;
}

function unpackHead(bytes: Uint8Array): unknown {
  try {
    return decodeLoneSurrogates(packr.unpack(bytes));
  } catch {
    throw new DamagedFile("its head cannot be read");
  }
}
