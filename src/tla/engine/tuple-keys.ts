import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { type Heap, tupleDomain, tupleOf, UNSET, type Value } from "../values/index.js";
import { FUNCTION, HAS_MODEL, IS_TUPLE } from "../values/nodes.js";
import { pair } from "./image-hashes.js";
import type { Machine } from "./machine.js";
import type { Orbits } from "./orbits.js";
import { RecentRows } from "./recent-rows.js";

/*
 * Most keys are nested tuples of variables, the *leaves*. This file finds `Orbits.leastOf` such a tuple, and builds
 * only that image. Each part has few values, and consecutive successors differ in few parts. So a part keeps, for its
 * recent leaves, its share of the hashes of its tuple, and the images that were needed.
 */

/** The components of a tuple, or undefined for a leaf. */
export type Nesting = readonly Nesting[] | undefined;

export type Key = (leaves: Int32Array) => Value;

/** The words of an entry: `FIXED` or `MOVED`, `ImageHashes.hashOf` if it is fixed, the shares, and then the images. */
const HASH = 1;
const SHARES = 2;
const FIXED = 1;
const MOVED = FIXED | HAS_MODEL;

const MAX_PART_BYTES = 1 << 22;

class Part {
  /** Index into `recent.words` of the entry whose shares are in the sums of its tuple, or 0. */
  entry = 0;

  /**
   * @param first the index of its first leaf
   * @param domain `UNSET` for a leaf
   * @param sums the hashes of the images of a tuple, for the present entries of its items
   */
  constructor(
    readonly first: number,
    readonly end: number,
    readonly items: readonly Part[],
    readonly domain: Value,
    readonly sums: Int32Array,
    readonly recent: RecentRows,
  ) {}
}

function countLeaves(nesting: Nesting): number {
  return nesting?.reduce((sum, item) => sum + countLeaves(item), 0) ?? 1;
}

class TupleKeys {
  readonly #heap: Heap;
  readonly #orbits: Orbits;
  readonly #size: number;
  /** Its entries are just the keys. */
  readonly #root: Part;

  constructor(heap: Heap, nesting: readonly Nesting[], orbits: Orbits) {
    const size = orbits.group.length;
    const bytes = isSwitchedOff("key-parts") ? 0 : Math.min(MAX_PART_BYTES, heap.cacheBytes / countLeaves(nesting));
    let leaves = 0;
    const partOf = (inner: Nesting, isOnlyItem: boolean): Part => {
      const first = leaves;
      const items = inner?.map((item) => partOf(item, inner.length === 1)) ?? [];
      if (inner === undefined) leaves += 1;
      const width = leaves - first + (inner === nesting ? 1 : SHARES + 2 * size);
      const domain = inner === undefined ? UNSET : tupleDomain(heap, inner.length);
      const sums = new Int32Array(inner === undefined ? 0 : size).fill(FUNCTION);
      return new Part(first, leaves, items, domain, sums, new RecentRows(width, isOnlyItem ? 0 : bytes));
    };
    this.#heap = heap;
    this.#orbits = orbits;
    this.#size = size;
    this.#root = partOf(nesting, false);
  }

  /** @param leaves storable values, from left to right */
  keyOf(leaves: Int32Array): Value {
    const root = this.#root;
    const entry = root.recent.find(leaves, 0, leaves.length);
    const { words } = root.recent;
    if (words[entry] === UNSET) {
      const kind = this.#update(root, leaves);
      words[entry] = this.#build(
        root,
        leaves,
        kind,
        kind === MOVED ? this.#orbits.candidates.leastByHashes(leaves, root.sums) : 0,
      );
    }
    return words[entry] as Value;
  }

  /** Gives the items of a tuple the entries for these leaves. Returns `FIXED` or `MOVED`. */
  #update({ items, sums }: Part, leaves: Int32Array): number {
    let kind = FIXED;
    for (let index = 0; index < items.length; index++) {
      const item = items[index] as Part;
      const { entry, end } = item;
      const { words } = item.recent;
      let at = item.first;
      if (entry > 0) while (at < end && words[entry - end + at] === leaves[at]) at += 1;
      kind |= at === end ? (words[entry] as number) : this.#replace(item, index, sums, leaves);
    }
    return kind;
  }

  #replace(item: Part, index: number, sums: Int32Array, leaves: Int32Array): number {
    const { recent } = item;
    if (item.entry > 0) add(sums, recent.words, item.entry + SHARES, -1);
    const entry = recent.find(leaves, item.first, item.end);
    const { words } = recent;
    item.entry = entry;
    if (words[entry] === UNSET) this.#fill(item, 2 * index + 3, leaves);
    add(sums, words, entry + SHARES, 1);
    return words[entry] as number;
  }

  /** @param key the index of the item in its tuple, as a value */
  #fill(item: Part, key: Value, leaves: Int32Array): void {
    const { entry, domain, first } = item;
    const { words } = item.recent;
    const { hashes } = this.#orbits;
    const size = this.#size;
    const isLeaf = domain === UNSET;
    const isMoved = isLeaf ? hashes.hasModelValues(leaves[first] as Value) : this.#update(item, leaves) === MOVED;
    const table = isLeaf ? hashes.table : item.sums;
    const row = isLeaf && isMoved ? hashes.rowIn(leaves[first] as Value, first) : 0;
    const hash = isMoved ? 0 : this.#fixedHash(item, leaves);
    for (let at = 0; at < size; at++) {
      words[entry + SHARES + at] = pair(key, isMoved ? (table[row + at] as number) : hash);
      words[entry + SHARES + size + at] = UNSET;
    }
    words[entry + HASH] = hash;
    words[entry] = isMoved ? MOVED : FIXED;
  }

  #fixedHash({ domain, items, first }: Part, leaves: Int32Array): number {
    const { hashes } = this.#orbits;
    if (domain === UNSET) return hashes.hashOf(leaves[first] as Value);
    let hash = pair(FUNCTION, hashes.hashOf(domain));
    for (const { recent, entry } of items) hash = pair(hash, recent.words[entry + HASH] as number);
    return hash;
  }

  /** Returns an image of a tuple that is up to date. */
  #build({ items, domain }: Part, leaves: Int32Array, kind: number, permutation: number): Value {
    const heap = this.#heap;
    const { length } = items;
    const offset = SHARES + this.#size + permutation;
    for (let at = 0; at < length; at++) {
      const item = items[at] as Part;
      item.recent.words[item.entry + offset] ||= this.#imageOf(item, leaves, permutation);
    }
    const start = heap.begin(length + 2);
    const { words } = heap;
    words[start] = FUNCTION | IS_TUPLE | (kind & HAS_MODEL);
    words[start + 1] = domain;
    for (let at = 0; at < length; at++) {
      const { recent, entry } = items[at] as Part;
      words[start + 2 + at] = recent.words[entry + offset] as Value;
    }
    return heap.finish(length + 2);
  }

  #imageOf(item: Part, leaves: Int32Array, permutation: number): Value {
    if (item.domain === UNSET) return this.#orbits.image(leaves[item.first] as Value, permutation);
    return this.#build(item, leaves, this.#update(item, leaves), permutation);
  }
}

function add(sums: Int32Array, words: Int32Array, from: number, sign: 1 | -1): void {
  for (let at = 0; at < sums.length; at++)
    sums[at] = (sums[at] as number) + Math.imul(sign, words[from + at] as number);
}

/** The key is one tuple: `Orbits.least` of the leaves. The first of them nearly always select the permutation. */
function flatKeys(heap: Heap, length: number, orbits: Orbits): Key {
  const recent = new RecentRows(length + 1, isSwitchedOff("flat-keys") ? 0 : heap.cacheBytes);
  const images = new Int32Array(length);
  return (leaves) => {
    const entry = recent.find(leaves, 0, length);
    const { words } = recent;
    if (words[entry] === UNSET) {
      const permutation = orbits.candidates.least(leaves);
      for (let at = 0; at < length; at++) images[at] = orbits.image(leaves[at] as Value, permutation);
      words[entry] = tupleOf(heap, images);
    }
    return words[entry] as Value;
  };
}

/** Returns a function from the leaves to their tuple, or to the key of its orbit. */
export function compileKeys({ heap, options }: Machine, nesting: readonly Nesting[], orbits: Orbits | undefined): Key {
  if (orbits !== undefined && options.hasFlatKeys) return flatKeys(heap, countLeaves(nesting), orbits);
  if (orbits !== undefined) {
    const keys = new TupleKeys(heap, nesting, orbits);
    return (leaves) => keys.keyOf(leaves);
  }
  let count = 0;
  const compile = (items: readonly Nesting[]): Key => {
    const parts = items.map((item) => (item === undefined ? count++ : compile(item)));
    const values = new Int32Array(parts.length);
    let known = UNSET;
    return (leaves) => {
      for (let at = 0; at < parts.length; at++) {
        const part = parts[at] as number | Key;
        const value = typeof part === "number" ? (leaves[part] as Value) : part(leaves);
        if (values[at] !== value) known = UNSET;
        values[at] = value;
      }
      known ||= tupleOf(heap, values);
      return known;
    };
  };
  return compile(nesting);
}
