import { bufferFor, type Disk, type OpenFile, openOwnFile } from "../storage/disk.js";
import { ENTRY, type EntryTest, IndexRuns, RunReader, type SharedRun } from "./index-runs.js";

/*
 * Finds the positions in a file at which a key may be, by two hashes. An entry is
 *
 *   the first hash
 *   a set bit and 19 bits of the second hash (the tag), then the high 12 bits of the position
 *   the low 32 bits of the position
 *
 * New entries are in a table with linear probing that keeps them sorted (Amble and Knuth, "Ordered hash tables", 1974).
 * A full table becomes a run on disk. A Bloom filter of the runs spares most reads for new keys. Each key has its bits
 * in one cache line of the filter.
 */

const HIGH_BITS = 0xfff;
const MAX_LOAD = 0.75;
const TABLE_SHARE = 0.3;
const LINE_WORDS = 16;
const FILTER_BITS = 3;

/** Entries after the last slot that a hash selects. */
const OVERFLOW = 64;

/** An index as any thread can read it, until its table moves to disk. */
export interface SharedIndex {
  readonly slots: number;
  readonly table: Int32Array;
  readonly filter: Int32Array;
  readonly runs: readonly SharedRun[];
}

/** Returns true if the key that is looked up is at a position. */
type PositionTest = (position: number) => boolean;

export class IndexReader {
  readonly #slots: number;
  readonly #table: Int32Array;
  readonly #filter: Int32Array;
  readonly #runs: RunReader;
  readonly #isWanted: EntryTest;
  #tag = 0;

  constructor({ slots, table, filter, runs }: SharedIndex, open: OpenFile, isAt: PositionTest) {
    this.#slots = slots;
    this.#table = table;
    this.#filter = filter;
    this.#runs = new RunReader(runs, open);
    this.#isWanted = (words, at) => {
      const middle = words[at + 1] as number;
      if ((middle & ~HIGH_BITS) !== this.#tag) return false;
      return isAt((middle & HIGH_BITS) * 2 ** 32 + ((words[at + 2] as number) >>> 0));
    };
  }

  /** @throws DiskError */
  has(first: number, second: number): boolean {
    const table = this.#table;
    this.#tag = tagOf(second);
    for (let at = placeOf(table, this.#slots, first); table[at] === first && table[at + 1] !== 0; at += ENTRY)
      if (this.#isWanted(table, at)) return true;
    return this.#isInFilter(first, this.#tag) && this.#runs.some(first, this.#isWanted);
  }

  #isInFilter(hash: number, tag: number): boolean {
    const filter = this.#filter;
    const line = LINE_WORDS * scale(hash, filter.length / LINE_WORDS);
    for (let left = FILTER_BITS, bits = bitsOf(hash, tag); left > 0; left--, bits >>= 9)
      if (((filter[line + ((bits >> 5) & (LINE_WORDS - 1))] as number) & (1 << bits)) === 0) return false;
    return true;
  }
}

export class KeyIndex {
  readonly #slots: number;
  readonly #table: Int32Array;
  readonly #filter: Int32Array;
  readonly #runs: IndexRuns;
  readonly #isAt: PositionTest;
  #shared: SharedIndex;
  #reader: IndexReader | undefined;
  #count = 0;

  /**
   * @param bytes of memory. They are resident from the start.
   * @param isAt is needed for `has`
   */
  constructor(disk: Disk, bytes: number, isAt: PositionTest = () => false) {
    const lines = Math.ceil(((1 - TABLE_SHARE) * bytes) / (4 * LINE_WORDS));
    this.#slots = Math.ceil((TABLE_SHARE * bytes) / (4 * ENTRY));
    this.#table = new Int32Array(bufferFor(disk, 4 * ENTRY * (this.#slots + OVERFLOW))).fill(0);
    this.#filter = new Int32Array(bufferFor(disk, 4 * LINE_WORDS * lines)).fill(0);
    this.#runs = new IndexRuns(disk);
    this.#isAt = isAt;
    this.#shared = { slots: this.#slots, table: this.#table, filter: this.#filter, runs: [] };
  }

  /** `add` may replace it. */
  get shared(): SharedIndex {
    return this.#shared;
  }

  /** @throws DiskError */
  has(first: number, second: number): boolean {
    this.#reader ??= new IndexReader(this.#shared, openOwnFile, this.#isAt);
    return this.#reader.has(first, second);
  }

  /** @throws DiskError */
  add(first: number, second: number, position: number): void {
    const table = this.#table;
    const at = placeOf(table, this.#slots, first);
    let free = at;
    while (table[free + 1] !== 0) free += ENTRY;
    for (let word = free - 1; word >= at; word--) table[word + ENTRY] = table[word] as number;
    table[at] = first;
    table[at + 1] = tagOf(second) | Math.floor(position / 2 ** 32);
    table[at + 2] = position;
    // The last entry stays empty, and so ends each loop.
    if (++this.#count >= MAX_LOAD * this.#slots || free + 2 * ENTRY === table.length) this.#moveToDisk();
  }

  #moveToDisk(): void {
    const table = this.#table;
    let end = 0;
    for (let at = 0; at < table.length; at += ENTRY) {
      if (table[at + 1] === 0) continue;
      this.#addToFilter(table[at] as number, (table[at + 1] as number) & ~HIGH_BITS);
      for (let word = 0; word < ENTRY; word++) table[end++] = table[at + word] as number;
    }
    this.#runs.add(table.subarray(0, end));
    table.fill(0);
    this.#count = 0;
    this.#shared = { ...this.#shared, runs: this.#runs.shared };
    this.#reader = undefined;
  }

  #addToFilter(hash: number, tag: number): void {
    const filter = this.#filter;
    const line = LINE_WORDS * scale(hash, filter.length / LINE_WORDS);
    for (let left = FILTER_BITS, bits = bitsOf(hash, tag); left > 0; left--, bits >>= 9) {
      const at = line + ((bits >> 5) & (LINE_WORDS - 1));
      filter[at] = (filter[at] as number) | (1 << bits);
    }
  }
}

/** Returns the index of the first entry with this hash, or of the place for it. */
function placeOf(table: Int32Array, slots: number, hash: number): number {
  let at = ENTRY * scale(hash, slots);
  while (table[at + 1] !== 0 && (table[at] as number) < hash) at += ENTRY;
  return at;
}

function tagOf(hash: number): number {
  return (hash | 0x8000_0000) & ~HIGH_BITS;
}

/** Returns nine bits for each bit of the filter. */
function bitsOf(hash: number, tag: number): number {
  return (Math.imul(hash, 0x9e37_79b1) ^ tag) >> 4;
}

/** Maps signed hashes to the numbers below `count`, in their order. */
function scale(hash: number, count: number): number {
  return ((hash / 2 ** 32 + 0.5) * count) | 0;
}
