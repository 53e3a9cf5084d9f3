import type { Disk, DiskFile } from "./disk.js";

/*
 * A long list of rows of equal width that grows at its end: the states of a level, the predecessors of all states. Its
 * bytes are divided into chunks. Each chunk is in memory, on disk, or dropped. The last one, if it is partly filled, is
 * in memory. A file holds FILE chunks, and is removed when all of them are dropped. Only one thread uses a list; others
 * receive copies.
 */

/** Chunks in a file: 256 MiB. */
const FILE = 256;

/** Copies bytes to an equally long view, at the latest before the list is used in another way. */
export type Copy = (from: Uint8Array, to: Uint8Array) => void;

export const copyNow: Copy = (from, to) => to.set(from);

export interface RowsOptions {
  /** Provides memory, usually for several lists. */
  readonly chunks: Chunks;
  /** The prefix of file names. */
  readonly name: string;
}

export class Rows {
  readonly width: number;
  readonly #chunks: Chunks;
  readonly #name: string;
  /** The chunks in memory, by index. All others are on disk or dropped. */
  readonly #held = new Map<number, Uint8Array>();
  readonly #files = new Map<number, DiskFile>();
  /** Bytes ever appended, and dropped at the front. */
  #end = 0;
  #start = 0;

  /** @param width bytes of a row */
  constructor(width: number, { chunks, name }: RowsOptions) {
    this.width = width;
    this.#chunks = chunks;
    this.#name = name;
  }

  /** Rows ever appended, including dropped ones. */
  get length(): number {
    return this.#end / this.width;
  }

  /** The first row that is not dropped. */
  get first(): number {
    return this.#start / this.width;
  }

  /** Bytes in memory. */
  get bytes(): number {
    return this.#held.size * CHUNK;
  }

  /** Appends whole rows. */
  append(bytes: Uint8Array, copy = copyNow): void {
    let from = 0;
    while (from < bytes.length) {
      const chunk = Math.floor(this.#end / CHUNK);
      const at = this.#end - chunk * CHUNK;
      const count = Math.min(CHUNK - at, bytes.length - from);
      copy(bytes.subarray(from, from + count), this.#writable(chunk).subarray(at, at + count));
      this.#end += count;
      from += count;
    }
  }

  /**
   * Fills `into` with the rows from the index `row` on.
   *
   * @throws DiskError
   */
  read(row: number, into: Uint8Array, copy = copyNow): void {
    const begin = row * this.width;
    if (begin < this.#start || begin + into.length > this.#end) throw new Error("internal error: no such rows");
    let done = 0;
    while (done < into.length) {
      const chunk = Math.floor((begin + done) / CHUNK);
      const at = begin + done - chunk * CHUNK;
      const count = Math.min(CHUNK - at, into.length - done);
      this.#copy(chunk, at, into.subarray(done, done + count), copy);
      done += count;
    }
  }

  /** Drops the rows before this one. They must not be read again. */
  dropBefore(row: number): void {
    const start = Math.min(row * this.width, this.#end);
    if (start <= this.#start) return;
    const first = Math.floor(this.#start / CHUNK);
    const last = Math.floor(start / CHUNK);
    this.#start = start;
    for (let chunk = first; chunk < last; chunk++) {
      this.#release(chunk);
      if ((chunk + 1) % FILE === 0) this.#removeFile(Math.floor(chunk / FILE));
    }
  }

  /**
   * Moves whole chunks to disk until `wanted` bytes of memory are free, the newest first, since they are read last.
   * Returns the bytes freed, which may be fewer.
   *
   * @throws DiskError; nothing is lost then, since chunks that were not written stay in memory
   */
  spill(disk: Disk, wanted = Number.POSITIVE_INFINITY): number {
    let freed = 0;
    for (const [number, chunk] of [...this.#held].reverse()) {
      if (freed >= wanted) break;
      if ((number + 1) * CHUNK > this.#end) continue;
      this.#fileOf(number, disk).write((number % FILE) * CHUNK, chunk);
      this.#release(number);
      freed += CHUNK;
    }
    return freed;
  }

  /** Removes all rows, also from disk. Indices begin at 0 again. */
  clear(): void {
    for (const chunk of [...this.#held.keys()]) this.#release(chunk);
    for (const file of [...this.#files.keys()]) this.#removeFile(file);
    this.#end = 0;
    this.#start = 0;
  }

  /**
   * Returns the rows that are not dropped, in pieces. Each piece is valid until the next one is read.
   *
   * @throws DiskError
   */
  *save(): Generator<Uint8Array, void, undefined> {
    const piece = this.#chunks.take();
    try {
      for (let at = this.#start; at < this.#end;) {
        const chunk = Math.floor(at / CHUNK);
        const into = piece.subarray(0, Math.min(CHUNK * (chunk + 1), this.#end) - at);
        this.#copy(chunk, at - chunk * CHUNK, into);
        yield into;
        at += into.length;
      }
    } finally {
      this.#chunks.give(piece);
    }
  }

  /**
   * Loads the rows that another list saved into this empty one.
   *
   * @param first,length of that list
   * @param take fills its argument with the next bytes
   * @param between called after each piece, so that the caller can spill
   */
  load(first: number, length: number, take: (into: Uint8Array) => void, between: () => void = () => {}): void {
    this.#start = first * this.width;
    this.#end = this.#start;
    for (const end = length * this.width; this.#end < end;) {
      const chunk = Math.floor(this.#end / CHUNK);
      const stop = Math.min(CHUNK * (chunk + 1), end);
      take(this.#writable(chunk).subarray(this.#end - chunk * CHUNK, stop - chunk * CHUNK));
      this.#end = stop;
      between();
    }
  }

  #writable(chunk: number): Uint8Array {
    return this.#held.getOrInsertComputed(chunk, () => this.#chunks.take());
  }

  #copy(chunk: number, at: number, into: Uint8Array, copy = copyNow): void {
    const held = this.#held.get(chunk);
    const file = this.#files.get(Math.floor(chunk / FILE));
    if (held !== undefined) copy(held.subarray(at, at + into.length), into);
    else if (file !== undefined) file.read((chunk % FILE) * CHUNK + at, into);
    else throw new Error("internal error: rows neither in memory nor on disk");
  }

  #release(chunk: number): void {
    const held = this.#held.get(chunk);
    if (held === undefined) return;
    this.#held.delete(chunk);
    this.#chunks.give(held);
  }

  #fileOf(chunk: number, disk: Disk): DiskFile {
    const index = Math.floor(chunk / FILE);
    return this.#files.getOrInsertComputed(index, () => disk.create(`${this.#name}-${index}`));
  }

  #removeFile(index: number): void {
    this.#files.get(index)?.remove();
    this.#files.delete(index);
  }
}

/** Bytes of a chunk. */
export const CHUNK = 1 << 20;

/** The most chunks per allocation. With small allocations, V8 collects all garbage after each 64 MiB. */
const MAX_SLAB = 256;

/**
 * Memory for queues, in chunks of 1 MiB. Chunks that a queue returns are reused before new ones are allocated. So the
 * process never holds more than the queues needed at once.
 */
export class Chunks {
  /** True if other threads can reach the chunks. Must be set before the first one is taken. */
  isShared = false;
  readonly #free: Uint8Array[] = [];
  #allocated = 0;
  #adopted = 0;
  /** Memory for the next new chunks. It is not resident until it is written to. */
  #slab: Uint8Array = new Uint8Array();

  /** Bytes allocated, in use or not. */
  get bytes(): number {
    return this.#allocated * CHUNK;
  }

  /** Bytes of the chunks that no queue uses. */
  get spare(): number {
    return this.#free.length * CHUNK;
  }

  get used(): number {
    return (this.#allocated + this.#adopted) * CHUNK - this.spare;
  }

  /** Cuts memory into spare chunks, which `bytes` does not count. */
  adopt(memory: Uint8Array): void {
    for (let end = CHUNK; end <= memory.length; end += CHUNK) {
      this.#free.push(memory.subarray(end - CHUNK, end));
      this.#adopted += 1;
    }
  }

  take(): Uint8Array {
    const free = this.#free.pop();
    if (free !== undefined) return free;
    if (this.#slab.length === 0) {
      const bytes = Math.min(this.#allocated + 1, MAX_SLAB) * CHUNK;
      this.#slab = new Uint8Array(this.isShared ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes));
    }
    const chunk = this.#slab.subarray(0, CHUNK);
    this.#slab = this.#slab.subarray(CHUNK);
    this.#allocated += 1;
    return chunk;
  }

  give(chunk: Uint8Array): void {
    this.#free.push(chunk);
  }
}
