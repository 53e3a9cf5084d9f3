/*
 * Writes the files that a command leaves behind, so that a full disk or a crash never leaves an incomplete one:
 * `replaceFile("a.xml", (file) => writeFully(file, bytes))`. write-file-atomic makes a draft in the same folder, gives
 * it the mode and the owner of the old file, and renames it. Checkpoints have saving/checkpoint-drafts.ts.
 */
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fstatSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  statSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import writeFileAtomic from "write-file-atomic";
import { errorCode } from "./errors.js";

/** The mode of a file that only its owner can read and write. */
export const PRIVATE = 0o600;

export interface ReplaceOptions {
  /** If true, only the owner can read the file, even if it replaces another. */
  readonly isPrivate?: boolean;
}

/**
 * Writes a complete file, or leaves it unchanged. Follows links. Writes directly to a device or a pipe.
 *
 * @param write writes the content to an open file
 */
export function replaceFile(path: string, write: (file: number) => void, { isPrivate }: ReplaceOptions = {}): void {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old?.isFile() === false) {
    withOpenFile(path, constants.O_WRONLY, write);
    return;
  }
  if (old !== undefined) accessSync(path, constants.W_OK);
  // The library would not notice that a full disk took only a part of its data, so the content is written here.
  const tmpfileCreated = (draft: string): void =>
    withOpenFile(draft, "r+", (file) => {
      // A killed process may have left a draft of this name, with another mode.
      if (isPrivate) fchmodSync(file, PRIVATE);
      write(file);
    });
  writeFileAtomic.sync(followLinks(path), "", { mode: isPrivate ? PRIVATE : undefined, fsync: false, tmpfileCreated });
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
