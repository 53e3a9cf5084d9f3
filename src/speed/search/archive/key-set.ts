import { bufferFor, type Disk, type DiskFile, openOwnFile, sharedFileOf } from "../storage/disk.js";
import { ADDED_NUMBERS, type Key, KeyAdder, recordWords, type SharedKeys, total } from "./key-adder.js";
import { KeyIndex } from "./key-index.js";

/*
 * An exact set of byte strings on disk, in a fixed amount of memory. A file has a record for each key: its length in
 * bytes, then its words, the last one filled with zeros. Hashes only find records, which are compared in full.
 * Positions count words.
 *
 * Any thread can look keys up and write the new ones to the file (key-adder.ts). Only the owner changes the index.
 */

const PIECE_WORDS = 1 << 17;
const MIN_ADDED = 1 << 12;

export class KeySet {
  readonly #file: DiskFile;
  readonly #index: KeyIndex;
  #shared: SharedKeys;
  #adder: KeyAdder;

  /**
   * @param hashMask the bits of hashes that count. Tests make keys collide with it.
   * @param maxAdded the most new keys between two commits
   */
  constructor(disk: Disk, bytes: number, hashMask = -1, maxAdded = 0) {
    this.#file = disk.create("keys");
    this.#index = new KeyIndex(disk, bytes);
    this.#shared = {
      file: sharedFileOf(this.#file),
      index: this.#index.shared,
      hashMask,
      totals: new BigInt64Array(bufferFor(disk, 8 * Object.keys(total).length)),
      added: new Float64Array(bufferFor(disk, 8 * ADDED_NUMBERS * Math.max(MIN_ADDED, maxAdded))),
    };
    this.#adder = new KeyAdder(this.#shared, openOwnFile);
  }

  /** Of all records that adders have flushed. */
  get words(): number {
    return Number(this.#shared.totals[total.reserved]);
  }

  /** A commit may replace it. */
  get shared(): SharedKeys {
    return this.#shared;
  }

  /**
   * Returns true if the key is new.
   *
   * @throws DiskError; the set is unusable then
   */
  add(key: Key): boolean {
    this.commit();
    const isNew = this.#adder.add(key);
    this.#adder.flush();
    return isNew;
  }

  /**
   * Enters the keys that adders have written into the index. No other thread may use the set meanwhile.
   *
   * @throws DiskError; the set is unusable then
   */
  commit(): void {
    this.#adder.flush();
    const { totals, added } = this.#shared;
    for (let at = 0, end = Number(totals[total.added]); at < end; at += ADDED_NUMBERS)
      this.#index.add((added[at] as number) | 0, (added[at + 1] as number) | 0, added[at + 2] as number);
    totals[total.added] = 0n;
    totals[total.committed] = totals[total.reserved] as bigint;
    if (this.#shared.index === this.#index.shared) return;
    this.#shared = { ...this.#shared, index: this.#index.shared };
    this.#adder = new KeyAdder(this.#shared, openOwnFile);
  }

  /** Yields all records in pieces. A piece is valid until the next one is requested. */
  *save(): Generator<Uint8Array, void, undefined> {
    const { words } = this;
    const room = new Uint8Array(4 * Math.min(PIECE_WORDS, words));
    for (let at = 0; at < 4 * words; at += room.length) {
      const piece = room.subarray(0, 4 * words - at);
      this.#file.read(at, piece);
      yield piece;
    }
  }

  /** Fills an empty set with the `words` that another one has saved. Returns false if they are no records. */
  load(words: number, take: (into: Uint8Array) => void): boolean {
    let buffer = new Int32Array(MIN_ADDED);
    for (let filled = 0; this.words < words;) {
      const left = words - this.words;
      const end = Math.min(buffer.length, left);
      take(new Uint8Array(buffer.buffer, 4 * filled, 4 * (end - filled)));
      let [at, size] = [0, 0];
      for (let count = 0; at < end && count < MIN_ADDED; at += size, count++) {
        const length = buffer[at] as number;
        size = recordWords(length);
        if (at + size > left) return false;
        if (at + size > end) break;
        this.#adder.addNew({ words: buffer.subarray(at + 1), length });
      }
      this.commit();
      const rest = buffer.subarray(at, end);
      if (size > buffer.length) buffer = new Int32Array(2 * size);
      buffer.set(rest);
      filled = rest.length;
    }
    return true;
  }
}
