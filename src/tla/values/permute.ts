import { explicit } from "./enumerate.js";
import { domainOf, valueAt, valuesOf } from "./functions.js";
import type { Heap } from "./heap.js";
import { HAS_MODEL, MODEL, SET, TAG, type Value } from "./nodes.js";
import { kindOf } from "./scalars.js";
import { elementAt, elementsOf, indexIn, setOf, sizeOf, sortedSetOf } from "./sets.js";
import { brief } from "./show.js";
import { ValueError } from "./value-error.js";

/*
 * Images of values under permutations of model values. All permutations share one direct-mapped cache for each heap, so
 * its size does not depend on the size of the group. An entry is a value, the number of a permutation, and the image.
 */

const ENTRY = 4;
const MIN_ENTRIES = 1 << 12;
const MAX_ENTRIES = 1 << 20;
/** A set with fewer elements is quickly sorted, and likely to be in the cache. */
const MIN_RANKED = 6;
const MAX_GROUP_SIZE = 500_000;

interface Buffers {
  readonly keys: Value[];
  readonly parts: Value[];
  readonly origins: number[];
}

let permutations = 0;
/** For each depth of the recursion. */
const buffers: Buffers[] = [];

/** A permutation of the model values of one heap. */
export class Permutation {
  readonly number = ++permutations;
  readonly #images: ReadonlyMap<Value, Value>;

  /** @param images model values with their images. All others stay. */
  constructor(images: Iterable<readonly [Value, Value]>) {
    this.#images = new Map(images);
  }

  imageOf(modelValue: Value): Value {
    return this.#images.get(modelValue) ?? modelValue;
  }
}

/** A faster way to sort the images of the elements of large sets and domains. */
export interface ImageSorter {
  /**
   * Writes the first `count` items, which are distinct, in their order to `items`, and the former index of each to
   * `origins`. Returns false if it leaves that to the caller.
   */
  sort(items: Value[], count: number, origins: number[]): boolean;
}

/** Returns the image of a storable value. */
export function permute(h: Heap, value: Value, permutation: Permutation, sorter?: ImageSorter, depth = 0): Value {
  if (value & 1) return value;
  const { images } = h;
  const slot = slotOf(images, value, permutation);
  const isKnown = images.length > 0 && images[slot] === value && images[slot + 1] === permutation.number;
  if (isKnown) return images[slot + 2] as Value;
  return h.header(value) & HAS_MODEL ? newImage(h, value, permutation, sorter, depth) : value;
}

/** The images of one value are neighbours. */
function slotOf(images: Int32Array, value: Value, { number }: Permutation): number {
  return (((Math.imul(value, 0x9e37_79b1) >>> 10) + number) * ENTRY) & (images.length - 1);
}

function newImage(h: Heap, value: Value, permutation: Permutation, sorter: ImageSorter | undefined, depth: number) {
  const isModel = (h.header(value) & TAG) === MODEL;
  const image = isModel ? permutation.imageOf(value) : imageOfParts(h, value, permutation, sorter, depth);
  if (!h.keepsImages) return image;
  const entries = h.images.length / ENTRY;
  if (++h.imageMisses > entries) {
    if (entries < MAX_ENTRIES && 4 * h.images.byteLength <= h.cacheBytes)
      h.images = new Int32Array(Math.max(MIN_ENTRIES, 4 * entries) * ENTRY);
    h.imageMisses = 0;
  }
  const slot = slotOf(h.images, value, permutation);
  h.images[slot] = value;
  h.images[slot + 1] = permutation.number;
  h.images[slot + 2] = image;
  return image;
}

function imageOfParts(h: Heap, value: Value, permutation: Permutation, sorter: ImageSorter | undefined, depth: number) {
  if (depth === buffers.length) buffers.push({ keys: [], parts: [], origins: [] });
  const { keys, parts, origins } = buffers[depth] as Buffers;
  const header = h.header(value);
  const isSet = (header & TAG) === SET;
  const domain = isSet ? value : domainOf(h, value);
  const size = sizeOf(h, domain);
  while (origins.length < size) origins.push(0);
  let image = domain;
  const keysMove = (h.header(domain) & HAS_MODEL) !== 0;
  if (keysMove) {
    for (let i = 0; i < size; i++) keys[i] = permute(h, elementAt(h, domain, i), permutation, sorter, depth + 1);
    const isRanked = size >= MIN_RANKED && sorter?.sort(keys, size, origins) === true;
    if (isSet) return isRanked ? sortedSetOf(h, keys, size) : setOf(h, keys, size);
    image = isRanked ? sortedSetOf(h, keys, size) : permute(h, domain, permutation, sorter, depth + 1);
    for (let i = 0; i < size && !isRanked; i++) origins[indexIn(h, image, keys[i] as Value)] = i;
  }
  for (let i = 0; i < size; i++)
    parts[i] = permute(h, valueAt(h, value, keysMove ? (origins[i] as number) : i), permutation, sorter, depth + 1);
  const start = h.begin(size + 2);
  const { words } = h;
  words[start] = header;
  words[start + 1] = image;
  for (let i = 0; i < size; i++) words[start + 2 + i] = parts[i] as Value;
  return h.finish(size + 2);
}

/** Returns the group that a set of permutations of model values generates, without the identity, in a fixed order. */
export function symmetryGroup(h: Heap, set: Value): Permutation[] {
  const functions = elementsOf(h, explicit(h, set));
  for (const f of functions) {
    const isPermutation =
      kindOf(h, f) === "function" &&
      elementsOf(h, explicit(h, domainOf(h, f))).every((key) => kindOf(h, key) === "model") &&
      setOf(h, valuesOf(h, f)) === domainOf(h, f);
    if (!isPermutation) {
      const hint = "write `Permutations(S)` for a set `S` of model values, or a union of such sets";
      throw new ValueError("type", `${brief(h, f)} is not a permutation of model values`, hint);
    }
  }
  const moved = [...new Set(functions.flatMap((f) => elementsOf(h, domainOf(h, f))))];
  const group = [moved.map((_, i) => i)];
  const seen = new Set([String(group[0])]);
  const generators: number[][] = [];
  for (const f of functions) {
    const candidate = moved.map((key, i) => {
      const index = indexIn(h, domainOf(h, f), key);
      return index < 0 ? i : moved.indexOf(valueAt(h, f, index));
    });
    if (seen.has(String(candidate))) continue;
    generators.push(candidate);
    // Iteration over an array includes the elements added meanwhile.
    for (const member of group) {
      for (const generator of generators) {
        const composed = member.map((i) => generator[i] as number);
        if (seen.has(String(composed))) continue;
        seen.add(String(composed));
        if (group.push(composed) > MAX_GROUP_SIZE) {
          throw new ValueError(
            "limit",
            `the symmetry has more than ${MAX_GROUP_SIZE.toLocaleString("en-US")} permutations`,
          );
        }
      }
    }
  }
  return group
    .slice(1)
    .map((images) => new Permutation(images.map((to, i) => [moved[i] as Value, moved[to] as Value])));
}
