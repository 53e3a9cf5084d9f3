import {
  compare,
  domainOf,
  elementAt,
  type Heap,
  type Permutation,
  sizeOf,
  type Value,
  valueAt,
} from "../values/index.js";
import { FUNCTION, HAS_MODEL, HEADER, LENGTH, MODEL, nodeAt, SET, TAG, TRUE } from "../values/nodes.js";

/*
 * Hashes of the images of a value under all permutations of a group. The hash of a set is a sum over its elements, and
 * that of a function a sum over its pairs. So it needs no sorting, and follows from the hashes of the parts. The rows
 * of recent values are in a direct-mapped cache.
 *
 * The hashes select the states that checkpoints contain, so they must not change. lower/symmetry/ computes them too.
 */

const TABLE_WORDS = 1 << 22;
const MAX_ROWS = 1 << 17;
const MIN_ROWS = 1 << 4;
const FIXED_ENTRIES = 1 << 14;

export class ImageHashes {
  /** Rows of one hash for each permutation. */
  readonly table: Int32Array;
  readonly #heap: Heap;
  readonly #group: readonly Permutation[];
  /** The value of each row. */
  readonly #owners: Int32Array;
  readonly #shift: number;
  /** Pairs of a value and its own hash. */
  readonly #fixed = new Int32Array(2 * FIXED_ENTRIES);
  /** For each depth of the recursion, a row of sums and a row for a key. */
  readonly #buffers: Int32Array[] = [];
  /** By variable: the last set that `rowOfSet` has computed, and its row. */
  readonly #recent: { set: Value; readonly sums: Int32Array }[] = [];

  constructor(heap: Heap, group: readonly Permutation[]) {
    const bits = Math.floor(Math.log2(Math.max(MIN_ROWS, Math.min(MAX_ROWS, TABLE_WORDS / group.length))));
    this.#heap = heap;
    this.#group = group;
    this.#owners = new Int32Array(2 ** bits);
    this.#shift = 32 - bits;
    this.table = new Int32Array(2 ** bits * group.length);
  }

  hasModelValues(value: Value): boolean {
    return (this.#heap.header(value) & HAS_MODEL) !== 0;
  }

  /** Returns the start of the row of a value with model values. The row is valid until the next call. */
  rowOf(value: Value, depth = 0): number {
    const slot = Math.imul(value, 0x9e37_79b1) >>> this.#shift;
    const size = this.#group.length;
    if (this.#owners[slot] === value) return slot * size;
    const sums = this.#compute(value, depth);
    const { table } = this;
    for (let at = 0, row = slot * size; at < size; at++) table[row + at] = sums[at] as number;
    this.#owners[slot] = value;
    return slot * size;
  }

  /** Like `rowOf`, for the set in a variable. Starts from the previous one, which has nearly the same elements. */
  rowOfSet(set: Value, variable: number): number {
    const slot = Math.imul(set, 0x9e37_79b1) >>> this.#shift;
    const size = this.#group.length;
    if (this.#owners[slot] === set) return slot * size;
    this.#recent[variable] ??= { set: this.#heap.emptySet, sums: new Int32Array(size).fill(SET) };
    const recent = this.#recent[variable];
    this.#addDifference(recent.sums, recent.set, set);
    recent.set = set;
    this.table.set(recent.sums, slot * size);
    this.#owners[slot] = set;
    return slot * size;
  }

  #addDifference(sums: Int32Array, before: Value, after: Value): void {
    const heap = this.#heap;
    const oldSize = sizeOf(heap, before);
    const newSize = sizeOf(heap, after);
    let from = 0;
    let to = 0;
    while (from < oldSize && to < newSize) {
      const old = elementAt(heap, before, from);
      const fresh = elementAt(heap, after, to);
      const side = old === fresh ? 0 : compare(heap, old, fresh);
      if (side !== 0) this.addElement(sums, side < 0 ? old : fresh, side < 0 ? -1 : 1);
      if (side <= 0) from += 1;
      if (side >= 0) to += 1;
    }
    while (from < oldSize) this.addElement(sums, elementAt(heap, before, from++), -1);
    while (to < newSize) this.addElement(sums, elementAt(heap, after, to++), 1);
  }

  /** Adds or subtracts what an element contributes to the row of a set. */
  addElement(sums: Int32Array, element: Value, sign: 1 | -1): void {
    const { table } = this;
    if (this.hasModelValues(element)) {
      for (let at = 0, row = this.rowOf(element); at < sums.length; at++)
        sums[at] = (sums[at] as number) + Math.imul(sign, pair(TRUE, table[row + at] as number));
    } else {
      const common = Math.imul(sign, pair(TRUE, this.hashOf(element)));
      for (let at = 0; at < sums.length; at++) sums[at] = (sums[at] as number) + common;
    }
  }

  #compute(value: Value, depth: number): Int32Array {
    const heap = this.#heap;
    const group = this.#group;
    const size = group.length;
    if (depth === this.#buffers.length) this.#buffers.push(new Int32Array(2 * size));
    const sums = this.#buffers[depth] as Int32Array;
    const tag = heap.header(value) & TAG;
    if (tag === MODEL) {
      for (let at = 0; at < size; at++) sums[at] = this.hashOf((group[at] as Permutation).imageOf(value));
      return sums;
    }
    const { table } = this;
    const keys = tag === SET ? value : domainOf(heap, value);
    // Pairs without model values add the same to each sum.
    let common = tag;
    sums.fill(0, 0, size);
    for (let index = 0, count = sizeOf(heap, keys); index < count; index++) {
      const key = tag === SET ? TRUE : elementAt(heap, keys, index);
      const part = tag === SET ? elementAt(heap, value, index) : valueAt(heap, value, index);
      const isKeyMoved = this.hasModelValues(key);
      const isPartMoved = this.hasModelValues(part);
      if (isKeyMoved && isPartMoved) {
        for (let at = 0, row = this.rowOf(key, depth + 1); at < size; at++) sums[size + at] = table[row + at] as number;
        for (let at = 0, row = this.rowOf(part, depth + 1); at < size; at++)
          sums[at] = (sums[at] as number) + pair(sums[size + at] as number, table[row + at] as number);
      } else if (isKeyMoved || isPartMoved) {
        const fixed = this.hashOf(isKeyMoved ? part : key);
        for (let at = 0, row = this.rowOf(isKeyMoved ? key : part, depth + 1); at < size; at++)
          sums[at] = (sums[at] as number) + pair(fixed, table[row + at] as number);
      } else common = (common + pair(this.hashOf(key), this.hashOf(part))) | 0;
    }
    for (let at = 0; at < size; at++) sums[at] = (sums[at] as number) + common;
    return sums;
  }

  /** Returns a hash of the structure of a value. */
  hashOf(value: Value): number {
    if (value & 1 || value <= TRUE) return value;
    const fixed = this.#fixed;
    const slot = 2 * ((Math.imul(value, 0x9e37_79b1) >>> 16) % FIXED_ENTRIES);
    if (fixed[slot] === value) return fixed[slot + 1] as number;
    const heap = this.#heap;
    const tag = heap.header(value) & TAG;
    const start = nodeAt(value) + HEADER;
    let hash = tag;
    for (let at = 1, length = heap.word(nodeAt(value) + LENGTH); at < length; at++) {
      const word = heap.word(start + at);
      hash = pair(hash, tag === SET || tag === FUNCTION ? this.hashOf(word) : word);
    }
    fixed[slot] = value;
    fixed[slot + 1] = hash;
    return hash;
  }
}

function pair(first: number, second: number): number {
  const sum = (Math.imul(first, 0x9e37_79b1) + second + 0x632b_e5ab) | 0;
  const mixed = Math.imul(sum ^ (sum >>> 16), 0x85eb_ca6b);
  const again = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35);
  return again ^ (again >>> 16);
}
