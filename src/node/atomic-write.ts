/*
 * Writes the files that a command leaves behind, so that a full disk or a crash never leaves an incomplete one:
 * `replaceFile("a.xml", (file) => writeFully(file, bytes))`. That writes and syncs the draft `.a.xml.PID_ID.tmp`, gives
 * it the owner, the group and the mode of the old file, and renames it. If this process may not give the draft away, it
 * copies the draft into the old file instead. A crash or an error in that copy leaves the complete draft.
 */
import { randomUUID } from "node:crypto";
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  lstatSync,
  openSync,
  readlinkSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { attempt } from "./attempt.js";
import { errorCode } from "./errors.js";

/** The mode of a file that only its owner can read and write. */
const PRIVATE = 0o600;

/** Milliseconds before each further attempt to rename. On Windows, a scanner or an indexer may have the file open. */
const RENAME_DELAYS_MS = [10, 50, 200, 700];

const COPY_BYTES = 2 ** 20;

export interface ReplaceOptions {
  /** If true, only the owner can read the file, even if it replaces another. */
  readonly isPrivate?: boolean;
}

interface DraftOptions extends ReplaceOptions {
  /** If true, a new file is private, and an old one keeps its mode. */
  readonly isPrivateIfNew?: boolean;
  /** The path that a complete draft gets while it is copied, and keeps if it cannot replace the file. */
  readonly spare?: string;
}

/**
 * Writes a complete file, or leaves it unchanged. Follows links. Writes directly to a device or a pipe.
 *
 * @param write writes the content to an open file
 */
export function replaceFile(path: string, write: (file: number) => void, options: ReplaceOptions = {}): void {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old?.isFile() === false) {
    withOpenFile(path, constants.O_WRONLY, write);
    return;
  }
  if (old !== undefined) accessSync(path, constants.W_OK);
  replaceByDraft(followLinks(path), write, options);
}

/** @param target a regular file or a new one, and no link */
export function replaceByDraft(target: string, write: (file: number) => void, options: DraftOptions): void {
  const { isPrivate, isPrivateIfNew, spare } = options;
  const old = statSync(target, { throwIfNoEntry: false });
  let draft = join(dirname(target), `${draftStart(target)}${process.pid}_${randomUUID()}.tmp`);
  /** Returns false if the draft cannot get the owner and the group. */
  const fill = (file: number): boolean => {
    write(file);
    fsyncSync(file);
    if (old === undefined) return true;
    attempt(() => fchownSync(file, old.uid, old.gid));
    const { uid, gid } = fstatSync(file);
    if (uid !== old.uid || gid !== old.gid) return false;
    // Some file systems have no modes.
    if (!isPrivate) attempt(() => fchmodSync(file, old.mode & 0o7777));
    return true;
  };
  const keepAsSpare = (): void => {
    if (spare === undefined) return;
    renameSync(draft, spare);
    draft = spare;
  };
  let isComplete = false;
  let isMixed = false;
  try {
    const hasOwner = withOpenFile(draft, "wx", fill, old || isPrivate || isPrivateIfNew ? PRIVATE : undefined);
    isComplete = true;
    if (hasOwner) renamePatiently(draft, target);
    else {
      attempt(keepAsSpare);
      copyInto(target, draft, options, () => {
        isMixed = true;
      });
      rmSync(draft);
    }
  } catch (error) {
    if (isComplete) attempt(keepAsSpare);
    if (draft !== spare && !isMixed) attempt(() => rmSync(draft, { force: true }));
    throw error;
  }
  // Syncing the folder makes the new name durable. Not every system supports it.
  attempt(() => withOpenFile(dirname(target), "r", fsyncSync));
}

/** Returns the start of the names of drafts. It is short enough for file systems that allow 255 bytes. */
export function draftStart(target: string): string {
  return `.${basename(target).slice(0, 40)}.`;
}

function renamePatiently(from: string, to: string, [delay, ...later]: readonly number[] = RENAME_DELAYS_MS): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if (delay === undefined || !["EACCES", "EPERM", "EBUSY"].includes(errorCode(error) ?? "")) throw error;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay);
    renamePatiently(from, to, later);
  }
}

/** Writes the part beyond the old end first. If the disk or the owner's quota is full, the old content is whole. */
function copyInto(target: string, draft: string, { isPrivate }: ReplaceOptions, onOverwrite: () => void): void {
  const buffer = Buffer.alloc(COPY_BYTES);
  const copy = (from: number, to: number, start: number, end: number): void => {
    for (let at = start; at < end;) {
      const count = readSync(from, buffer, 0, Math.min(COPY_BYTES, end - at), at);
      if (count === 0) throw Object.assign(new Error(`${draft} has shrunk`), { code: "EIO" });
      at += writeSync(to, buffer, 0, count, at);
    }
  };
  const overwrite = (from: number, to: number): void => {
    const [old, { size }] = [fstatSync(to), fstatSync(from)];
    if (isPrivate) fchmodSync(to, PRIVATE);
    try {
      copy(from, to, old.size, size);
    } catch (error) {
      ftruncateSync(to, old.size);
      throw error;
    }
    onOverwrite();
    copy(from, to, 0, Math.min(old.size, size));
    ftruncateSync(to, size);
    fsyncSync(to);
  };
  withOpenFile(draft, "r", (from) => withOpenFile(target, constants.O_WRONLY, (to) => overwrite(from, to)));
}

/** Writes all bytes. `writeSync` may write fewer. */
export function writeFully(file: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done);
}

/** True if a path names an open file, as `/dev/stdout` does. */
export function isOpenAs(path: string, file: number): boolean {
  const named = statSync(path, { throwIfNoEntry: false });
  if (named === undefined) return false;
  const open = fstatSync(file);
  return named.dev === open.dev && named.ino === open.ino;
}

export function withOpenFile<T>(path: string, flags: string | number, use: (file: number) => T, mode?: number): T {
  const file = openSync(path, flags, mode);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

/** Follows links, including dangling ones. Only the native call reads `link/..` as the operating system does. */
export function followLinks(path: string): string {
  try {
    return realpathSync.native(path);
  } catch (error) {
    if (errorCode(error) !== "ENOENT") throw error;
  }
  const folder = realpathSync.native(dirname(path));
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? followLinks(resolve(folder, readlinkSync(path))) : join(folder, basename(path));
}
