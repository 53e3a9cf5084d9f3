import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  ftruncateSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { attempt } from "./attempt.js";
import { errorCode } from "./errors.js";

/*
 * Writes all files that a command leaves behind. A file is written to a draft in the same folder and then renamed, so
 * that a full disk or a crash never leaves an incomplete one. Links are followed; a replaced file keeps its mode and
 * owner. A device or a pipe is written to directly.
 */

/** After these errors, an existing file is overwritten instead. */
const RETRY_IN_PLACE: ReadonlySet<string | undefined> = new Set(["EACCES", "EPERM", "EBUSY", "EROFS", "EXDEV"]);

/** Milliseconds after which an unchanged draft no longer belongs to a running process. */
const ABANDONED_MS = 60_000;

/** Milliseconds before each further attempt to rename. On Windows, a scanner or an indexer may have the file open. */
const RENAME_DELAYS_MS = [10, 50, 200, 700];

const PRIVATE = 0o600;

export interface ReplaceOptions {
  /** The mode of a new file, before the process's umask applies. */
  readonly mode?: number;
  /** If true, only the owner can read the file, even if it replaces another. */
  readonly isPrivate?: boolean;
  /** If given, the file is never overwritten in place. A draft that cannot replace it gets this path. */
  readonly spare?: string;
}

/**
 * Writes a complete file, or leaves it unchanged.
 *
 * @param write writes the content to an open file
 */
export function replaceFile(path: string, write: (file: number) => void, options: ReplaceOptions = {}): void {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old !== undefined && !old.isFile()) {
    withOpenFile(path, constants.O_WRONLY, write);
    return;
  }
  const { isPrivate, mode = isPrivate ? PRIVATE : 0o666, spare } = options;
  const target = followLinks(path);
  if (old !== undefined) accessSync(target, constants.W_OK);
  attempt(() => removeDrafts(target));
  const draft = join(dirname(target), `${draftStart(target)}${process.pid}_${randomUUID()}.tmp`);
  let isComplete = false;
  try {
    if (old === undefined) withOpenFile(draft, "wx", write, mode);
    else withOpenFile(draft, "wx", (file) => writeWithOwner(old, file, write, options), PRIVATE);
    isComplete = true;
    renamePatiently(draft, target);
  } catch (error) {
    if (isComplete && spare !== undefined) attempt(() => renameSync(draft, spare));
    // The permissions of the folder or the owner forbid a new file, or the file is a mount point.
    if (old === undefined || spare !== undefined || !RETRY_IN_PLACE.has(errorCode(error))) throw error;
    if (isPrivate) chmodSync(target, PRIVATE);
    // After a crash, a complete draft still has the content.
    overwrite(target, write);
  } finally {
    attempt(() => rmSync(draft, { force: true }));
  }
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

/** Writes all bytes. `writeSync` may write fewer. */
export function writeFully(file: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length; ) done += writeSync(file, bytes, done);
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

function writeWithOwner(old: Stats, file: number, write: (file: number) => void, options: ReplaceOptions): void {
  write(file);
  const now = fstatSync(file);
  const keepOwner = (): void => fchownSync(file, old.uid, old.gid);
  if (now.uid !== old.uid || now.gid !== old.gid) options.spare === undefined ? keepOwner() : attempt(keepOwner);
  fchmodSync(file, options.isPrivate ? PRIVATE : old.mode & 0o7777);
}

/**
 * Removes drafts that killed processes have left beside a file. A draft that still changes belongs to a running
 * process, which may be on another machine.
 */
export function removeDrafts(path: string): void {
  const target = followLinks(path);
  const [folder, start] = [dirname(target), draftStart(target)];
  for (const name of readdirSync(folder)) {
    const [rest, writer] = (name.startsWith(start) && /^(?:(\d+)_)?[^.]+\.tmp$/.exec(name.slice(start.length))) || [];
    if (rest === undefined) continue;
    const draft = join(folder, name);
    const changed = statSync(draft, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const isOrphan = changed < performance.timeOrigin && !isOtherProcess(Number(writer));
    if (isOrphan || Date.now() - changed > ABANDONED_MS) rmSync(draft, { force: true });
  }
}

function isOtherProcess(id: number): boolean {
  try {
    return id > 0 && id !== process.pid && process.kill(id, 0);
  } catch (error) {
    return errorCode(error) === "EPERM";
  }
}

/** Returns the start of the names of drafts. It is short enough for file systems that allow 255 bytes. */
function draftStart(target: string): string {
  return `.${basename(target).slice(0, 40)}.`;
}

/** Writes to the existing file. If the new content does not fit on the disk, restores the old content. */
function overwrite(target: string, write: (file: number) => void): void {
  const old = readFileSync(target);
  withOpenFile(target, "r+", (file) => {
    try {
      ftruncateSync(file, 0);
      write(file);
    } catch (error) {
      ftruncateSync(file, 0);
      for (let done = 0; done < old.length; ) done += writeSync(file, old, done, old.length - done, done);
      throw error;
    }
  });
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
