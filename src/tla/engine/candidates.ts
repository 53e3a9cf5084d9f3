import { compare, type Heap, UNSET, type Value } from "../values/index.js";
import type { ImageHashes } from "./image-hashes.js";
import { RecentRows } from "./recent-rows.js";

/*
 * Narrows a list of permutations to the one with the least image of a state, one value at a time. The lists are cosets
 * of subgroups, and few. So long ones are stored, and what a value leaves of one is looked up. Then neither the size
 * of the group matters, nor the number of permutations that leave the state as it is.
 *
 * A list is an index into `#lists`, where its length precedes the indices of its permutations.
 */

/** A shorter list is as quickly narrowed anew. */
const MIN_STORED = 8;
const MAX_WORDS = 1 << 20;
const SLOT_BITS = 12;
/** The list that is not stored. */
const SCRATCH = 0;
/** In place of a variable: compare the images, not their hashes. */
const BY_IMAGE = -1;

interface Images {
  readonly hashes: ImageHashes;
  image(value: Value, permutation: number): Value;
}

export class Candidates {
  readonly #heap: Heap;
  readonly #images: Images;
  readonly #lists: Int32Array;
  /** The list of all permutations. */
  readonly #all: number;
  readonly #minStored: number;
  #end: number;
  /** Stored lists, by their hash. */
  readonly #slots = new Int32Array(1 << SLOT_BITS);
  /** From a list and a value to the list that remains. The list is negated for `BY_IMAGE`. */
  readonly #narrowed: RecentRows;
  readonly #key = new Int32Array(2);

  constructor(heap: Heap, images: Images, permutations: number, reuses: boolean) {
    const all = permutations + 1;
    this.#heap = heap;
    this.#images = images;
    this.#all = all;
    this.#end = 2 * all;
    this.#minStored = reuses ? MIN_STORED : all;
    this.#lists = new Int32Array(4 * all + Math.min(MAX_WORDS, 512 * all, heap.cacheBytes / 4));
    this.#lists[all] = permutations;
    for (let at = 0; at < permutations; at++) this.#lists[all + 1 + at] = at;
    this.#narrowed = new RecentRows(3, heap.cacheBytes, 1 << 16);
  }

  /** Returns the permutation with the least hashes of the values, and then with their least images. */
  least(values: Int32Array, order?: readonly number[]): number {
    this.#makeRoom();
    let list = this.#all;
    for (let at = 0; at < values.length && this.#lists[list] !== 1; at++)
      list = this.#narrow(list, values[order?.[at] ?? at] as Value, at);
    return this.#breakTie(list, values, order);
  }

  /** Like `least`, with one given hash for each permutation. */
  leastByHashes(values: Int32Array, hashes: Int32Array): number {
    this.#makeRoom();
    const count = this.#keepLeastHashes(this.#all, hashes, 0);
    return this.#breakTie(count < this.#minStored ? SCRATCH : this.#store(), values);
  }

  #breakTie(tied: number, values: Int32Array, order?: readonly number[]): number {
    let list = tied;
    for (let at = 0; at < values.length && this.#lists[list] !== 1; at++)
      list = this.#narrow(list, values[order?.[at] ?? at] as Value, BY_IMAGE);
    return this.#lists[list + 1] as number;
  }

  #narrow(list: number, value: Value, variable: number): number {
    const { hashes } = this.#images;
    if (!hashes.hasModelValues(value)) return list;
    const narrowed = this.#narrowed;
    let entry = 0;
    if (list !== SCRATCH && (this.#lists[list] as number) >= this.#minStored) {
      this.#key[0] = variable === BY_IMAGE ? -list : list;
      this.#key[1] = value;
      entry = narrowed.find(this.#key, 0, 2);
      if (narrowed.words[entry] !== UNSET) return narrowed.words[entry] as number;
    }
    if (variable === BY_IMAGE) this.#keepLeastImages(list, value);
    else this.#keepLeastHashes(list, hashes.table, hashes.rowIn(value, variable));
    if (entry === 0) return SCRATCH;
    const rest = this.#store();
    if (rest !== SCRATCH) narrowed.words[entry] = rest;
    return rest;
  }

  /** Writes to `SCRATCH`, and returns its length. */
  #keepLeastHashes(list: number, table: Int32Array, row: number): number {
    const lists = this.#lists;
    let least = 0x7fff_ffff;
    let kept = 0;
    for (let at = list + 1, end = at + (lists[list] as number); at < end; at++) {
      const candidate = lists[at] as number;
      const hash = table[row + candidate] as number;
      if (hash > least) continue;
      if (hash < least) kept = 0;
      least = hash;
      lists[++kept] = candidate;
    }
    lists[SCRATCH] = kept;
    return kept;
  }

  #keepLeastImages(list: number, value: Value): void {
    const lists = this.#lists;
    let least = UNSET;
    let kept = 0;
    for (let at = list + 1, end = at + (lists[list] as number); at < end; at++) {
      const candidate = lists[at] as number;
      const image = this.#images.image(value, candidate);
      if (kept > 0 && image !== least) {
        if (compare(this.#heap, image, least) > 0) continue;
        kept = 0;
      }
      least = image;
      lists[++kept] = candidate;
    }
    lists[SCRATCH] = kept;
  }

  /** Returns a stored copy of `SCRATCH`, or `SCRATCH` if there is no room. */
  #store(): number {
    const lists = this.#lists;
    const words = (lists[SCRATCH] as number) + 1;
    if (words === this.#all) return this.#all;
    let hash = 0;
    for (let at = 0; at < words; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ (lists[at] as number), 0x9e37_79b1);
    const slot = hash >>> (32 - SLOT_BITS);
    const known = this.#slots[slot] as number;
    let same = 0;
    while (known !== SCRATCH && same < words && lists[known + same] === lists[same]) same += 1;
    if (same === words) return known;
    const list = this.#end;
    if (list + words > lists.length) return SCRATCH;
    lists.copyWithin(list, 0, words);
    this.#end += words;
    this.#slots[slot] = list;
    return list;
  }

  #makeRoom(): void {
    if (this.#end + this.#all <= this.#lists.length) return;
    this.#end = 2 * this.#all;
    this.#slots.fill(SCRATCH);
    this.#narrowed.words.fill(UNSET);
  }
}
