import { isSwitchedOff } from "../../base/shortcuts.js";
import { type Heap, tupleDomain, UNSET, type Value } from "../values/index.js";
import { BODY, FUNCTION, HAS_MODEL, IS_TUPLE, nodeAt } from "../values/nodes.js";
import { pair } from "./image-hashes.js";
import type { Orbits } from "./orbits.js";
import { RecentRows } from "./recent-rows.js";

/*
 * Most keys are nested tuples of variables, the *leaves*. This file finds `Orbits.leastOf` such a tuple, and builds
 * only that image. Consecutive successors differ in few leaves. So each part keeps its share of the hashes of its
 * tuple, and its latest image under each permutation.
 */

/** The components of a tuple, or undefined for a leaf. */
export type Nesting = readonly Nesting[] | undefined;

class Part {
  readonly items: Part[] = [];
  /** Of a leaf: its latest value. Of a tuple: its domain. */
  value: Value = UNSET;
  isStale = false;
  /** `HAS_MODEL` or 0. */
  flags = 0;
  /** Its `ImageHashes.hashOf`, if it has no model value. */
  fixed = 0;

  /**
   * @param row its place in the arrays that have a word for each part and permutation
   * @param index its index in `outer`, as a value
   */
  constructor(
    readonly row: number,
    readonly outer: Part | undefined,
    readonly index: Value,
  ) {}
}

export class TupleKeys {
  readonly #heap: Heap;
  readonly #orbits: Orbits | undefined;
  readonly #size: number;
  readonly #leaves: Part[] = [];
  /** Inner tuples come first. */
  readonly #tuples: Part[] = [];
  /** For a tuple: the hashes of its images. For a leaf: the values whose images are in `#images`. */
  readonly #rows: Int32Array;
  readonly #shares: Int32Array;
  readonly #images: Int32Array;
  readonly #recent: RecentRows | undefined;

  /** Without `orbits`, the key is the tuple itself. */
  constructor(heap: Heap, nesting: readonly Nesting[], orbits: Orbits | undefined) {
    const size = orbits?.group.length ?? 1;
    let parts = 0;
    const add = (items: Nesting, outer: Part | undefined, index: number): Part => {
      const part = new Part(size * parts++, outer, 2 * index + 1);
      for (const item of items ?? []) part.items.push(add(item, part, part.items.length + 1));
      if (items !== undefined) part.value = tupleDomain(heap, items.length);
      (items === undefined ? this.#leaves : this.#tuples).push(part);
      return part;
    };
    add(nesting, undefined, 0);
    this.#heap = heap;
    this.#orbits = orbits;
    this.#size = size;
    this.#rows = new Int32Array(size * parts);
    this.#shares = new Int32Array(size * parts);
    this.#images = new Int32Array(size * parts);
    for (const { row } of this.#tuples) this.#rows.fill(FUNCTION, row, row + size);
    const reuses = orbits !== undefined && !isSwitchedOff("known-images");
    this.#recent = reuses ? new RecentRows(this.#leaves.length + 1, heap.cacheBytes) : undefined;
  }

  /** @param leaves storable values, from left to right */
  keyOf(leaves: Int32Array): Value {
    const recent = this.#recent;
    if (recent === undefined) return this.#compute(leaves);
    const entry = recent.find(leaves);
    if (recent.words[entry] === UNSET) recent.words[entry] = this.#compute(leaves);
    return recent.words[entry] as Value;
  }

  #compute(values: Int32Array): Value {
    const leaves = this.#leaves;
    const tuples = this.#tuples;
    for (let at = 0; at < leaves.length; at++)
      if ((leaves[at] as Part).value !== values[at]) this.#updateLeaf(at, values[at] as Value);
    for (let at = 0; at < tuples.length; at++) if ((tuples[at] as Part).isStale) this.#updateTuple(tuples[at] as Part);
    const orbits = this.#orbits;
    const rows = this.#rows;
    const images = this.#images;
    const isFixed = orbits === undefined || (tuples[tuples.length - 1] as Part).flags === 0;
    const permutation = isFixed ? 0 : orbits.leastByHashes(values, rows);
    for (let at = 0; at < leaves.length; at++) {
      const { row, value, flags } = leaves[at] as Part;
      if (rows[row + permutation] === value) continue;
      images[row + permutation] = isFixed || flags === 0 ? value : orbits.image(value, permutation);
      rows[row + permutation] = value;
    }
    for (let at = 0; at < tuples.length; at++) this.#build(tuples[at] as Part, permutation);
    return images[permutation] as Value;
  }

  #updateLeaf(at: number, value: Value): void {
    const leaf = this.#leaves[at] as Part;
    leaf.value = value;
    leaf.flags = this.#heap.header(value) & HAS_MODEL;
    (leaf.outer as Part).isStale = true;
    const hashes = this.#orbits?.hashes;
    if (hashes === undefined) return;
    if (leaf.flags === 0) leaf.fixed = hashes.hashOf(value);
    this.#share(leaf, hashes.table, leaf.flags === 0 ? 0 : hashes.rowIn(value, at));
  }

  #updateTuple(tuple: Part): void {
    const { items, outer } = tuple;
    let flags = 0;
    for (let at = 0; at < items.length && flags === 0; at++) flags = (items[at] as Part).flags;
    tuple.flags = flags;
    tuple.isStale = false;
    if (outer === undefined) return;
    outer.isStale = true;
    const hashes = this.#orbits?.hashes;
    if (hashes === undefined) return;
    if (flags === 0)
      tuple.fixed = items.reduce((hash, { fixed }) => pair(hash, fixed), pair(FUNCTION, hashes.hashOf(tuple.value)));
    this.#share(tuple, this.#rows, tuple.row);
  }

  /** Replaces the share of a part in the hashes of its tuple. If it has model values, its own are in `table`. */
  #share({ row, outer, index, flags, fixed }: Part, table: Int32Array, from: number): void {
    const rows = this.#rows;
    const shares = this.#shares;
    const to = (outer as Part).row;
    for (let at = 0, size = this.#size; at < size; at++) {
      const share = pair(index, flags === 0 ? fixed : (table[from + at] as number));
      rows[to + at] = (rows[to + at] as number) + share - (shares[row + at] as number);
      shares[row + at] = share;
    }
  }

  #build({ row, items, value, flags }: Part, permutation: number): void {
    const heap = this.#heap;
    const images = this.#images;
    const { length } = items;
    const start = heap.begin(length + 2);
    const { words } = heap;
    const known = images[row + permutation] as Value;
    const old = nodeAt(known) + BODY + 1;
    let isSame = known !== UNSET && row > 0;
    for (let at = 0; at < length; at++) {
      const image = images[(items[at] as Part).row + permutation] as Value;
      words[start + 2 + at] = image;
      isSame &&= words[old + at] === image;
    }
    if (isSame) return;
    words[start] = FUNCTION | IS_TUPLE | flags;
    words[start + 1] = value;
    images[row + permutation] = heap.finish(length + 2);
  }
}
