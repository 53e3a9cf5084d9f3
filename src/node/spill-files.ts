import { randomUUID } from "node:crypto";
import { accessSync, closeSync, constants, openSync, readSync, statfsSync, unlinkSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Disk, DiskError, type DiskFile } from "../search/storage/disk.js";
import { attempt } from "./attempt.js";
import { errorCode } from "./errors.js";

/*
 * Files for data that exceeds memory. Each file is created with a random name, which is removed at once. The system
 * keeps the file as long as it is open, and frees its space however the process ends, even after a signal or a crash.
 * Windows and NFS may list an open file until then, so a folder of its own could not be removed.
 */

/** Any thread can use a file by its handle. The counters are in shared memory. */
interface Handle {
  readonly descriptor: number;
  /** Bytes written to all files. */
  readonly written: BigInt64Array;
  readonly length: BigInt64Array;
}

const counter = (): BigInt64Array => new BigInt64Array(new SharedArrayBuffer(8));

interface Totals {
  written: number;
  /** Bytes of these files that use memory: all of them if the file system is in memory. */
  resident: number;
}

type Measure = (total: keyof Totals) => number;

/**
 * Totals that count on from an assigned value. Their type is an interface, whose members a subclass may override with
 * fields or with accessors.
 */
const AssignableTotals: new (measure: Measure) => Totals = class {
  readonly #measure: Measure;
  readonly #offsets = { written: 0, resident: 0 };

  constructor(measure: Measure) {
    this.#measure = measure;
  }

  get written(): number {
    return this.#measure("written") + this.#offsets.written;
  }

  set written(bytes: number) {
    this.#offsets.written = bytes - this.#measure("written");
  }

  get resident(): number {
    return this.#measure("resident") + this.#offsets.resident;
  }

  set resident(bytes: number) {
    this.#offsets.resident = bytes - this.#measure("resident");
  }
};

export class SpillFiles extends AssignableTotals implements Disk {
  /** False in a subclass with its own `create`, whose files other threads would bypass. */
  readonly isShared = (this.create === SpillFiles.prototype.create) as true;
  readonly #written = counter();
  readonly #folder: string;
  readonly #open = new Set<OpenFile>();
  readonly #isInMemory: boolean;

  constructor(folder: string = spillFolder()) {
    super((total) => this.#measure(total));
    this.#folder = folder;
    this.#isInMemory = isInMemory(folder);
  }

  #measure(total: keyof Totals): number {
    if (total === "written") return Number(this.#written[0]);
    return this.#isInMemory ? [...this.#open].reduce((sum, { handle }) => sum + Number(handle.length[0]), 0) : 0;
  }

  /** A field of a subclass would hide its total, so it becomes the value from which that total counts. */
  #adoptFields(): void {
    for (const total of ["written", "resident"] as const) {
      const field = Object.getOwnPropertyDescriptor(this, total);
      if (field?.writable && Reflect.deleteProperty(this, total)) this[total] = field.value;
    }
  }

  /** @throws DiskError */
  create(name: string): DiskFile {
    this.#adoptFields();
    const descriptor = orDiskError(() => openUnnamed(this.#folder, name));
    const file = new OpenFile({ descriptor, written: this.#written, length: counter() }, () => this.#open.delete(file));
    this.#open.add(file);
    return file;
  }

  close(): void {
    for (const file of [...this.#open]) file.remove();
  }
}

/** Returns a file of the `SpillFiles` of another thread. */
export function openSpillFile(handle: object): DiskFile {
  return new OpenFile(handle as Handle);
}

class OpenFile implements DiskFile {
  private readonly file: number;

  constructor(
    readonly handle: Handle,
    private readonly onRemove?: () => void,
  ) {
    this.file = handle.descriptor;
  }

  write(at: number, bytes: Uint8Array): void {
    const { written, length } = this.handle;
    for (let done = 0; done < bytes.length; ) {
      const count = orDiskError(() => writeSync(this.file, bytes, done, bytes.length - done, at + done));
      done += count;
      Atomics.add(written, 0, BigInt(count));
      if (at + done > Atomics.load(length, 0)) Atomics.store(length, 0, BigInt(at + done));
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
    this.onRemove?.();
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
  const path = join(folder, `everystep-${randomUUID()}-${name}`);
  const file = openSync(path, "wx+", 0o600);
  try {
    unlinkSync(path);
    return file;
  } catch (error) {
    closeSync(file);
    throw error;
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
