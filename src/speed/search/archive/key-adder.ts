import { finishHash } from "../../../core/contracts/draws.js";
import type { FlatWriter } from "../../abi/flat-form.js";
import type { DiskFile, OpenFile, SharedFile } from "../storage/disk.js";
import { IndexReader, type SharedIndex } from "./key-index.js";

/** What any thread needs to add keys to a `KeySet`. It is valid until the next `commit`. */
export interface SharedKeys {
  readonly file: SharedFile;
  readonly index: SharedIndex;
  readonly hashMask: number;
  /** See `total`. */
  readonly totals: BigInt64Array;
  /** For each key that is not in the index yet: its two hashes and its position. */
  readonly added: Float64Array;
}

/** Indices into `totals`: words of the file, also those that are being written; those in the index; `added` in use. */
export const total = { reserved: 0, committed: 1, added: 2 } as const;

export const ADDED_NUMBERS = 3;

const BUFFER_WORDS = 1 << 15;

export type Key = Pick<FlatWriter, "words" | "length">;

/**
 * Adds keys to a set in one thread, while others do the same. It sees only the keys of earlier commits, so all keys
 * between two commits must differ. Its methods can throw `DiskError`; the set is unusable then.
 */
export class KeyAdder {
  readonly #shared: SharedKeys;
  readonly #file: DiskFile;
  readonly #index: IndexReader;
  /** The records that are not written yet. The key that is looked up follows them. */
  #buffer = new Int32Array(64);
  #buffered = 0;
  /** Like `SharedKeys.added`, with positions in the buffer. */
  readonly #added: number[] = [];
  #record = new Int32Array(64);
  #first = 0;
  #second = 0;

  constructor(shared: SharedKeys, open: OpenFile) {
    this.#shared = shared;
    this.#file = open(shared.file);
    this.#index = new IndexReader(shared.index, open, (position) => this.#isAt(position));
  }

  /** Returns true if the key is new. */
  add(key: Key): boolean {
    const size = this.#stage(key);
    if (this.#index.has(this.#first, this.#second)) return false;
    this.#keep(size);
    return true;
  }

  /** Adds a key that is known to be new. */
  addNew(key: Key): void {
    this.#keep(this.#stage(key));
  }

  /** Must be called before a commit. */
  flush(): void {
    if (this.#buffered === 0) return;
    const { totals, added } = this.#shared;
    const own = this.#added;
    const position = Number(Atomics.add(totals, total.reserved, BigInt(this.#buffered)));
    this.#file.write(4 * position, new Uint8Array(this.#buffer.buffer, 0, 4 * this.#buffered));
    for (let at = ADDED_NUMBERS - 1; at < own.length; at += ADDED_NUMBERS) own[at] = position + (own[at] as number);
    added.set(own, Number(Atomics.add(totals, total.added, BigInt(own.length))));
    own.length = 0;
    this.#buffered = 0;
  }

  /** Writes the record of a key after the buffered ones, and hashes it. Returns its size. */
  #stage({ words, length }: Key): number {
    const size = recordWords(length);
    if (this.#buffered + size > this.#buffer.length) this.#makeRoom(size);
    const buffer = this.#buffer;
    const start = this.#buffered;
    buffer[start] = length;
    for (let at = 1; at < size; at++) buffer[start + at] = words[at - 1] as number;
    if (length & 3) buffer[start + size - 1] = (words[size - 2] as number) & ((1 << (8 * length)) - 1);
    this.#hash(size);
    return size;
  }

  #makeRoom(size: number): void {
    this.flush();
    const wanted = Math.max(size, Math.min(BUFFER_WORDS, 8 * this.#buffer.length));
    if (wanted > this.#buffer.length) this.#buffer = new Int32Array(2 * wanted);
  }

  #keep(size: number): void {
    this.#added.push(this.#first, this.#second, this.#buffered);
    this.#buffered += size;
  }

  #hash(size: number): void {
    const buffer = this.#buffer;
    let one = 0;
    let other = 0;
    for (let at = this.#buffered, end = at + size; at < end; at++) {
      one = Math.imul(one ^ (one >>> 15) ^ (buffer[at] as number), 0x9e37_79b1);
      other = Math.imul(((other << 13) | (other >>> 19)) + (buffer[at] as number), 0x85eb_ca6b);
    }
    this.#first = finishHash(one + finishHash(other)) & this.#shared.hashMask;
    this.#second = finishHash(other ^ finishHash(one)) & this.#shared.hashMask;
  }

  #isAt(position: number): boolean {
    const size = recordWords(this.#buffer[this.#buffered] as number);
    if (position + size > Number(this.#shared.totals[total.committed])) return false;
    if (size > this.#record.length) this.#record = new Int32Array(2 * size);
    const record = this.#record;
    this.#file.read(4 * position, new Uint8Array(record.buffer, 0, 4 * size));
    for (let at = 0; at < size; at++) if (record[at] !== this.#buffer[this.#buffered + at]) return false;
    return true;
  }
}

export function recordWords(bytes: number): number {
  return 1 + ((bytes + 3) >>> 2);
}
