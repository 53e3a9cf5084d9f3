import type { FlatWriter } from "../../engine/abi/flat-form.js";
import type { Disk, DiskFile } from "../storage/disk.js";
import { KeyIndex } from "./key-index.js";

/*
 * An exact set of byte strings on disk, in a fixed amount of memory. A file has a record for each key: its length in
 * bytes, then its words, the last one filled with zeros. Hashes only find records, which are compared in full.
 * Positions count words.
 */

const MAX_BUFFER_WORDS = 1 << 17;

export class KeySet {
  readonly #file: DiskFile;
  readonly #index: KeyIndex;
  readonly #hashMask: number;
  /** The records after those in the file. The key that is looked up follows them. */
  #buffer: Int32Array;
  #buffered = 0;
  #written = 0;
  #record = new Int32Array(64);
  #first = 0;
  #second = 0;

  /** @param hashMask the bits of hashes that count. Tests make keys collide with it. */
  constructor(disk: Disk, bytes: number, hashMask = -1) {
    this.#file = disk.create("keys");
    this.#index = new KeyIndex(disk, bytes, (position) => this.#isAt(position));
    this.#buffer = new Int32Array(Math.min(MAX_BUFFER_WORDS, Math.ceil(bytes / 16)));
    this.#hashMask = hashMask;
  }

  /** Of all records. */
  get words(): number {
    return this.#written + this.#buffered;
  }

  /**
   * Returns true if the key is new.
   *
   * @throws DiskError; the set is unusable then
   */
  add({ words, length }: Pick<FlatWriter, "words" | "length">): boolean {
    const size = recordWords(length);
    if (this.#buffered + size > this.#buffer.length) this.#flush();
    if (size > this.#buffer.length) this.#buffer = new Int32Array(2 * size);
    const buffer = this.#buffer;
    const start = this.#buffered;
    buffer[start] = length;
    for (let at = 1; at < size; at++) buffer[start + at] = words[at - 1] as number;
    if (length & 3) buffer[start + size - 1] = (words[size - 2] as number) & ((1 << (8 * length)) - 1);
    this.#hash(size);
    if (this.#index.has(this.#first, this.#second)) return false;
    this.#keep(size);
    return true;
  }

  /** Yields all records in pieces. A piece is valid until the next one is requested. */
  *save(): Generator<Uint8Array, void, undefined> {
    const room = new Uint8Array(4 * Math.min(MAX_BUFFER_WORDS, this.#written));
    for (let at = 0; at < 4 * this.#written; at += room.length) {
      const piece = room.subarray(0, 4 * this.#written - at);
      this.#file.read(at, piece);
      yield piece;
    }
    yield new Uint8Array(this.#buffer.buffer, 0, 4 * this.#buffered);
  }

  /** Fills an empty set with the `words` that another one has saved. Returns false if they are no records. */
  load(words: number, take: (into: Uint8Array) => void): boolean {
    for (let filled = 0; this.#written < words; ) {
      const buffer = this.#buffer;
      const end = Math.min(buffer.length, words - this.#written);
      take(new Uint8Array(buffer.buffer, 4 * filled, 4 * (end - filled)));
      let size = 0;
      while (this.#buffered < end) {
        size = recordWords(buffer[this.#buffered] as number);
        if (this.words + size > words) return false;
        if (this.#buffered + size > end) break;
        this.#hash(size);
        this.#keep(size);
      }
      const rest = buffer.subarray(this.#buffered, end);
      this.#flush();
      if (size > buffer.length) this.#buffer = new Int32Array(2 * size);
      this.#buffer.set(rest);
      filled = rest.length;
    }
    return true;
  }

  #keep(size: number): void {
    this.#index.add(this.#first, this.#second, this.words);
    this.#buffered += size;
  }

  #flush(): void {
    this.#file.write(4 * this.#written, new Uint8Array(this.#buffer.buffer, 0, 4 * this.#buffered));
    this.#written += this.#buffered;
    this.#buffered = 0;
  }

  #hash(size: number): void {
    const buffer = this.#buffer;
    let one = 0;
    let other = 0;
    for (let at = this.#buffered, end = at + size; at < end; at++) {
      one = Math.imul(one ^ (one >>> 15) ^ (buffer[at] as number), 0x9e37_79b1);
      other = Math.imul(((other << 13) | (other >>> 19)) + (buffer[at] as number), 0x85eb_ca6b);
    }
    this.#first = mix(one + mix(other)) & this.#hashMask;
    this.#second = mix(other ^ mix(one)) & this.#hashMask;
  }

  #isAt(position: number): boolean {
    const size = recordWords(this.#buffer[this.#buffered] as number);
    if (position >= this.#written) return this.#equals(this.#buffer, position - this.#written, size);
    if (position + size > this.#written) return false;
    if (size > this.#record.length) this.#record = new Int32Array(2 * size);
    this.#file.read(4 * position, new Uint8Array(this.#record.buffer, 0, 4 * size));
    return this.#equals(this.#record, 0, size);
  }

  #equals(words: Int32Array, start: number, size: number): boolean {
    for (let at = 0; at < size; at++) if (words[start + at] !== this.#buffer[this.#buffered + at]) return false;
    return true;
  }
}

function recordWords(bytes: number): number {
  return 1 + ((bytes + 3) >>> 2);
}

function mix(hash: number): number {
  const once = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2_ae35);
  return twice ^ (twice >>> 16);
}
