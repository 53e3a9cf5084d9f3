import {
  accessSync,
  closeSync,
  constants,
  mkdtempSync,
  openSync,
  readSync,
  rmdirSync,
  statfsSync,
  unlinkSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Disk, DiskError, type DiskFile } from "../search/storage/disk.js";
import { attempt } from "./attempt.js";
import { errorCode } from "./errors.js";

/*
 * Files for data that exceeds memory. Each file is created in a new folder and opened, and both names are removed at
 * once. The system keeps the file as long as it is open, and frees its space however the process ends, even after a
 * signal or a crash.
 */

export class SpillFiles implements Disk {
  written = 0;
  readonly #folder: string;
  readonly #open = new Set<OpenFile>();

  readonly #isInMemory: boolean;
  /** Bytes of these files that use memory: all of them if the file system is in memory. */
  resident = 0;

  constructor(folder: string = spillFolder()) {
    this.#folder = folder;
    this.#isInMemory = isInMemory(folder);
  }

  /** @throws DiskError */
  create(name: string): DiskFile {
    const file = new OpenFile(
      orDiskError(() => openUnnamed(this.#folder, name)),
      (bytes, growth) => {
        this.written += bytes;
        if (this.#isInMemory) this.resident += growth;
      },
      (length) => {
        this.#open.delete(file);
        if (this.#isInMemory) this.resident -= length;
      },
    );
    this.#open.add(file);
    return file;
  }

  close(): void {
    for (const file of [...this.#open]) file.remove();
  }
}

class OpenFile implements DiskFile {
  #length = 0;

  /** @param onWrite is called with the number of bytes written, and the number by which the file has grown */
  constructor(
    private readonly file: number,
    private readonly onWrite: (bytes: number, growth: number) => void,
    private readonly onRemove: (length: number) => void,
  ) {}

  write(at: number, bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length; ) {
      const count = orDiskError(() => writeSync(this.file, bytes, done, bytes.length - done, at + done));
      done += count;
      const length = Math.max(this.#length, at + done);
      this.onWrite(count, length - this.#length);
      this.#length = length;
    }
  }

  read(at: number, into: Uint8Array): void {
    for (let done = 0; done < into.length; ) {
      const count = orDiskError(() => readSync(this.file, into, done, into.length - done, at + done));
      if (count === 0) throw new DiskError("a file is shorter than what was written");
      done += count;
    }
  }

  remove(): void {
    orDiskError(() => closeSync(this.file));
    this.onRemove(this.#length);
  }
}

/** `f_type` of Linux's file systems in memory: tmpfs and ramfs. */
const IN_MEMORY = [0x01021994, 0x858458f6];

export function isInMemory(folder: string): boolean {
  return IN_MEMORY.includes(attempt(() => statfsSync(folder).type) ?? 0);
}

/**
 * Returns the folder for data that exceeds memory: the system's folder for temporary files. On many systems that is in
 * memory; then `/var/tmp`, if that is on a disk.
 */
export function spillFolder(system = tmpdir(), other = "/var/tmp", isTmpfs = isInMemory): string {
  return isTmpfs(system) && isWritable(other) && !isTmpfs(other) ? other : system;
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function openUnnamed(folder: string, name: string): number {
  const own = mkdtempSync(join(folder, "everystep-"));
  const path = join(own, name);
  try {
    const file = openSync(path, "wx+", 0o600);
    unlinkSync(path);
    return file;
  } finally {
    rmdirSync(own);
  }
}

function orDiskError<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    const code = errorCode(error);
    throw code === undefined ? error : new DiskError(code);
  }
}
