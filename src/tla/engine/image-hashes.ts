import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { finishHash } from "../../core/contracts/draws.js";
import {
  domainOf,
  elementAt,
  type Heap,
  type Permutation,
  sizeOf,
  UNSET,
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
const FIRST_BITS = 10;
/** A value with fewer words is as quickly hashed anew. */
const MIN_LARGE = 6;
const LOOKAHEAD = 16;
const FIXED_ENTRIES = 1 << 14;

export class ImageHashes {
  /** Rows of one hash for each permutation. */
  readonly table: Int32Array;
  readonly #heap: Heap;
  readonly #group: readonly Permutation[];
  /** The value of each row. */
  readonly #owners: Int32Array;
  /** Selects the rows in use, which double with the misses. The system provides no pages for the others. */
  #shift: number;
  readonly #leastShift: number;
  #misses = 0;
  readonly #reuses: boolean;
  /** Pairs of a value and its own hash. */
  readonly #fixed = new Int32Array(isSwitchedOff("value-hashes") ? 2 : 2 * FIXED_ENTRIES);
  /** For each depth of the recursion, a row of sums and a row for a key. */
  readonly #buffers: Int32Array[] = [];
  /** By variable: the last value that `rowIn` has computed, and its row. */
  readonly #recent: { value: Value; readonly sums: Int32Array }[] = [];

  constructor(heap: Heap, group: readonly Permutation[], reuses: boolean) {
    const words = isSwitchedOff("image-hashes") ? 0 : Math.min(TABLE_WORDS, heap.cacheBytes / 4);
    const bits = Math.floor(Math.log2(Math.max(MIN_ROWS, Math.min(MAX_ROWS, words / group.length))));
    this.#heap = heap;
    this.#group = group;
    this.#owners = new Int32Array(2 ** bits);
    this.#shift = 32 - Math.min(bits, FIRST_BITS);
    this.#leastShift = 32 - bits;
    this.#reuses = reuses;
    this.table = new Int32Array(2 ** bits * group.length);
  }

  hasModelValues(value: Value): boolean {
    return (this.#heap.header(value) & HAS_MODEL) !== 0;
  }

  /** Returns the start of the row of a value with model values. The row is valid until the next call. */
  rowOf(value: Value, depth = 0): number {
    const slot = Math.imul(value, 0x9e37_79b1) >>> this.#shift;
    const size = this.#group.length;
    return this.#owners[slot] === value ? slot * size : this.#keep(value, this.#compute(value, depth));
  }

  /** Like `rowOf`, for the value of a variable. A large one starts from the previous one, which is nearly the same. */
  rowIn(value: Value, variable: number): number {
    const slot = Math.imul(value, 0x9e37_79b1) >>> this.#shift;
    const size = this.#group.length;
    if (this.#owners[slot] === value) return slot * size;
    const heap = this.#heap;
    const tag = heap.header(value) & TAG;
    if (tag === MODEL || !this.#reuses || sizeOf(heap, value) < MIN_LARGE) return this.rowOf(value);
    this.#recent[variable] ??= { value: UNSET, sums: new Int32Array(2 * size) };
    const recent = this.#recent[variable];
    const { sums } = recent;
    if (recent.value !== UNSET && (heap.header(recent.value) & TAG) === tag)
      this.#addDifference(sums, recent.value, value);
    else sums.set(this.#compute(value, 0));
    recent.value = value;
    return this.#keep(value, sums);
  }

  #keep(value: Value, sums: Int32Array): number {
    const { table } = this;
    const size = this.#group.length;
    // A row in its old slot is still that of its owner.
    if (this.#shift > this.#leastShift && ++this.#misses >>> (32 - this.#shift) > 0) this.#shift -= 1;
    const slot = Math.imul(value, 0x9e37_79b1) >>> this.#shift;
    for (let at = 0, row = slot * size; at < size; at++) table[row + at] = sums[at] as number;
    this.#owners[slot] = value;
    return slot * size;
  }

  /** Takes two sets or two functions. An entry that is not matched with its twin is subtracted and added again. */
  #addDifference(sums: Int32Array, before: Value, after: Value): void {
    const heap = this.#heap;
    const isSet = (heap.header(after) & TAG) === SET;
    const oldKeys = isSet ? before : domainOf(heap, before);
    const newKeys = isSet ? after : domainOf(heap, after);
    const newSize = sizeOf(heap, newKeys);
    let to = 0;
    for (let from = 0, oldSize = sizeOf(heap, oldKeys); from < oldSize; from++) {
      const key = elementAt(heap, oldKeys, from);
      const end = Math.min(newSize, to + LOOKAHEAD);
      let twin = to;
      while (twin < end && elementAt(heap, newKeys, twin) !== key) twin += 1;
      while (twin < end && to < twin) this.#addEntry(sums, after, newKeys, to++, 1, 0);
      if (twin < end && (isSet || valueAt(heap, before, from) === valueAt(heap, after, to))) to += 1;
      else this.#addEntry(sums, before, oldKeys, from, -1, 0);
    }
    while (to < newSize) this.#addEntry(sums, after, newKeys, to++, 1, 0);
  }

  /** Adds or subtracts what an element contributes to the row of a set. */
  addElement(sums: Int32Array, element: Value, sign: 1 | -1): void {
    this.#addPair(sums, TRUE, element, sign, 0);
  }

  /** @param keys the domain of a function, or the set itself */
  #addEntry(sums: Int32Array, whole: Value, keys: Value, index: number, sign: 1 | -1, depth: number): void {
    const key = elementAt(this.#heap, keys, index);
    const isSet = whole === keys;
    this.#addPair(sums, isSet ? TRUE : key, isSet ? key : valueAt(this.#heap, whole, index), sign, depth);
  }

  /** If both have model values, `sums` needs room for a second row. */
  #addPair(sums: Int32Array, key: Value, part: Value, sign: 1 | -1, depth: number): void {
    const { table } = this;
    const size = this.#group.length;
    const isKeyMoved = this.hasModelValues(key);
    const isPartMoved = this.hasModelValues(part);
    if (isKeyMoved && isPartMoved) {
      for (let at = 0, row = this.rowOf(key, depth); at < size; at++) sums[size + at] = table[row + at] as number;
      for (let at = 0, row = this.rowOf(part, depth); at < size; at++)
        sums[at] = (sums[at] as number) + Math.imul(sign, pair(sums[size + at] as number, table[row + at] as number));
    } else if (isKeyMoved || isPartMoved) {
      const fixed = this.hashOf(isKeyMoved ? part : key);
      for (let at = 0, row = this.rowOf(isKeyMoved ? key : part, depth); at < size; at++)
        sums[at] = (sums[at] as number) + Math.imul(sign, pair(fixed, table[row + at] as number));
    } else {
      const common = Math.imul(sign, pair(this.hashOf(key), this.hashOf(part)));
      for (let at = 0; at < size; at++) sums[at] = (sums[at] as number) + common;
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
    const keys = tag === SET ? value : domainOf(heap, value);
    for (let at = 0; at < size; at++) sums[at] = tag;
    for (let index = 0, count = sizeOf(heap, keys); index < count; index++)
      this.#addEntry(sums, value, keys, index, 1, depth + 1);
    return sums;
  }

  /** Returns a hash of the structure of a value. */
  hashOf(value: Value): number {
    if (value & 1 || value <= TRUE) return value;
    const fixed = this.#fixed;
    const slot = (Math.imul(value, 0x9e37_79b1) >>> 15) & (fixed.length - 2);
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

export function pair(first: number, second: number): number {
  return finishHash((Math.imul(first, 0x9e37_79b1) + second + 0x632b_e5ab) | 0);
}
