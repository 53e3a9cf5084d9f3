import { Words } from "../../speed/search/runtime/word-list.js";
import { bytesOf, hashAt, KEY, wordsOf } from "../../speed/search/words.js";
import { type BatchPlace, damaged, type Manifest, type SearchFiles, seedOf } from "./files.js";

/*
 * An `out` file has successors, by partition. It starts with three words for each partition: the offset, the bytes and
 * the checksum of its section. A section is groups: the part and the offset of the batch that found the states, the
 * number of their words, and the portable states.
 */

const ENTRY_BYTES = 12;
export const GROUP_HEADER = 3;

/** A smaller file is read whole, in one request. */
const SMALL_BYTES = 1 << 16;
/** Sections are requested ahead, up to this many. */
const READS_AHEAD = 8;

/** Collects the successors of a job. */
export class Outbox {
  /** The number of successors, and the bytes that wait to be written. */
  sent = 0;
  bytes = 0;
  readonly #sections: Words[];
  /** For each section, the start of its open group, or -1. */
  readonly #groups: Int32Array;
  #part = 0;
  #offset = 0;

  constructor(
    partitions: number,
    readonly isKeyed: boolean,
  ) {
    this.#sections = Array.from({ length: partitions }, () => new Words());
    this.#groups = new Int32Array(partitions).fill(-1);
  }

  /** Says which batch finds the next successors. */
  beginBatch(part: number, offset: number): void {
    this.#closeGroups();
    this.#part = part;
    this.#offset = offset;
  }

  add(words: Int32Array, at: number, size: number): void {
    const hash = this.isKeyed ? hashAt(words, at + KEY, words[at + KEY] as number) : hashAt(words, at, size);
    const partition = ((hash >>> 12) * this.#groups.length) >>> 20;
    const section = this.#sections[partition] as Words;
    const array = section.reserve(size + GROUP_HEADER);
    let { length } = section;
    if ((this.#groups[partition] as number) < 0) {
      this.#groups[partition] = length;
      array[length] = this.#part;
      array[length + 1] = this.#offset;
      length += GROUP_HEADER;
    }
    for (let index = 0; index < size; index++) array[length++] = words[at + index] as number;
    this.bytes += 4 * (length - section.length);
    section.length = length;
    this.sent += 1;
  }

  /** Writes what it has collected. Returns the bytes of the file. */
  async write(files: SearchFiles, name: string): Promise<number> {
    this.#closeGroups();
    const index = new Int32Array((this.#sections.length * ENTRY_BYTES) / 4);
    const pieces = [bytesOf(index)];
    let offset = index.byteLength;
    for (const [partition, section] of this.#sections.entries()) {
      const bytes = bytesOf(section.used);
      index.set([offset, bytes.length, checksumOf(files, name, partition, bytes)], (partition * ENTRY_BYTES) / 4);
      if (bytes.length > 0) pieces.push(bytes);
      offset += bytes.length;
    }
    await files.store.put(name, pieces);
    this.clear();
    return offset;
  }

  clear(): void {
    this.#groups.fill(-1);
    for (const section of this.#sections) section.length = 0;
    this.bytes = 0;
  }

  #closeGroups(): void {
    for (const [partition, { array, length }] of this.#sections.entries()) {
      const start = this.#groups[partition] as number;
      if (start >= 0) array[start + 2] = length - start - GROUP_HEADER;
    }
    this.#groups.fill(-1);
  }
}

function checksumOf({ checksum }: SearchFiles, name: string, partition: number, bytes: Uint8Array): number {
  const seed = seedOf(`${name} ${partition}`);
  return (bytes.length === 0 ? seed : checksum(bytes, seed)) | 0;
}

/** The states that one batch has sent to a partition. */
export interface Group {
  readonly origin: BatchPlace;
  readonly words: Int32Array;
}

/**
 * Yields the groups of each section that a level has sent to a partition.
 *
 * @param aheadBytes bounds the sections that are requested ahead, if they have the average size
 */
export async function* readSections(
  files: SearchFiles,
  { level, jobs }: Manifest,
  partition: number,
  aheadBytes: number,
): AsyncGenerator<readonly Group[], void, undefined> {
  const parts = jobs.flatMap(({ attempt, out }, sender) =>
    out.map((bytes, part) => ({ sender, bytes, name: files.nameOf("out", level, sender, attempt, part) })),
  );
  const largest = parts.reduce((most, { bytes }) => Math.max(most, bytes), 1) / jobs.length;
  const ahead = Math.max(1, Math.min(READS_AHEAD, Math.floor(aheadBytes / largest)));
  const reads: Promise<readonly Group[]>[] = [];
  for (const { sender, bytes, name } of parts) {
    const read = readSection(files, name, bytes, partition).then((words) => groupsOf(words, sender));
    // It is awaited later, unless an earlier one fails.
    read.catch(() => undefined);
    if (reads.push(read) > ahead) yield await (reads.shift() as Promise<readonly Group[]>);
  }
  for (let read = reads.shift(); read !== undefined; read = reads.shift()) yield await read;
}

async function readSection(files: SearchFiles, name: string, size: number, partition: number): Promise<Int32Array> {
  const whole = size <= SMALL_BYTES ? await files.read(name, 0, size) : undefined;
  const read = async (start: number, length: number): Promise<Uint8Array> =>
    length === 0 ? new Uint8Array(0) : (whole?.subarray(start, start + length) ?? files.read(name, start, length));
  const [start = 0, length = 0, checksum] = wordsOf(await read(partition * ENTRY_BYTES, ENTRY_BYTES));
  if (start < 0 || length < 0 || start + length > size) throw damaged(name);
  const bytes = await read(start, length);
  if (checksumOf(files, name, partition, bytes) !== checksum) throw damaged(name);
  return wordsOf(bytes);
}

function groupsOf(words: Int32Array, sender: number): Group[] {
  const groups: Group[] = [];
  for (let at = 0; at < words.length;) {
    const start = at + GROUP_HEADER;
    const origin = [sender, words[at] as number, words[at + 1] as number] as const;
    at = start + (words[at + 2] as number);
    groups.push({ origin, words: words.subarray(start, at) });
  }
  return groups;
}
