/*
 * Where a search stores what does not fit in memory. The caller provides it, since only src/cli can access files. All
 * calls are synchronous, like the search.
 */

export interface Disk {
  /** Creates an empty file. The name is only for people who look into the folder: two files may have the same. */
  create(name: string): DiskFile;
  /** Bytes written so far to all files. */
  readonly written: number;
  /** True if each file has a `handle`. Otherwise one worker does all work on the disk. */
  readonly isShared?: boolean;
}

/** A file whose positions may exceed 4 GiB. */
export interface DiskFile {
  /** @throws DiskError */
  write(at: number, bytes: Uint8Array): void;
  /**
   * Fills all of `into` with bytes that were written before.
   *
   * @throws DiskError
   */
  read(at: number, into: Uint8Array): void;
  remove(): void;
  /** Data that can be cloned, with which another thread can use this file. */
  readonly handle?: object;
}

/** A file as an errand has it: its handle, or else the file itself, which cannot leave its thread. */
export type SharedFile = object;

/** Returns the file of a handle. Only the thread that has created it may remove it. */
export type OpenFile = (handle: SharedFile) => DiskFile;

const ownFiles = new WeakMap<SharedFile, DiskFile>();

export function sharedFileOf(file: DiskFile): SharedFile {
  const shared = file.handle ?? file;
  ownFiles.set(shared, file);
  return shared;
}

/** The inverse of `sharedFileOf`, in the same thread. */
export const openOwnFile: OpenFile = (shared) => ownFiles.get(shared) as DiskFile;

/** Returns memory that the threads which use a disk can share. */
export function bufferFor(disk: Disk, bytes: number): ArrayBufferLike {
  return disk.isShared ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes);
}

/** The disk is full, or fails. The search then ends as incomplete. */
export class DiskError extends Error {
  /** @param reason the system's error code, like `ENOSPC` */
  constructor(readonly reason: string) {
    super(`the disk: ${reason}`);
    this.name = "DiskError";
  }
}
