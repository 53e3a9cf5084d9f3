import { explicit } from "./enumerate.js";
import { domainOf, functionOf, valueAt, valuesOf } from "./functions.js";
import type { Heap } from "./heap.js";
import { HAS_MODEL, MODEL, SET, TAG, UNSET, type Value } from "./nodes.js";
import { kindOf } from "./scalars.js";
import { elementAt, elementsOf, indexIn, setOf, sizeOf } from "./sets.js";
import { brief } from "./show.js";
import { ValueError } from "./value-error.js";

/*
 * Images of values under permutations of model values. All permutations share one direct-mapped cache for each heap, so
 * its size does not depend on the size of the group. An entry is a value, the number of a permutation, and the image.
 */

const ENTRY = 3;
const MIN_ENTRIES = 1 << 12;
const MAX_ENTRIES = 1 << 22;
const MAX_GROUP_SIZE = 500_000;

let permutations = 0;
/** A buffer for each depth of the recursion. */
const buffers: Value[][] = [];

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

/** Returns the image of a storable value. */
export function permute(h: Heap, value: Value, permutation: Permutation): Value {
  return imageAt(h, value, permutation, 0);
}

function slotOf(images: Int32Array, value: Value, { number }: Permutation): number {
  const hash = Math.imul(value ^ Math.imul(number, 0x85eb_ca6b), 0x9e37_79b1);
  return ((hash >>> 10) & (images.length / ENTRY - 1)) * ENTRY;
}

function imageAt(h: Heap, value: Value, permutation: Permutation, depth: number): Value {
  const header = h.header(value);
  if ((header & HAS_MODEL) === 0) return value;
  if (h.images.length === 0) h.images = new Int32Array(MIN_ENTRIES * ENTRY);
  let slot = slotOf(h.images, value, permutation);
  if (h.images[slot] === value && h.images[slot + 1] === permutation.number) return h.images[slot + 2] as Value;
  const image = (header & TAG) === MODEL ? permutation.imageOf(value) : imageOfParts(h, value, permutation, depth);
  const entries = h.images.length / ENTRY;
  if (entries < MAX_ENTRIES && ++h.imageMisses > entries) {
    h.images = new Int32Array(4 * entries * ENTRY);
    h.imageMisses = 0;
  }
  slot = slotOf(h.images, value, permutation);
  h.images[slot] = value;
  h.images[slot + 1] = permutation.number;
  h.images[slot + 2] = image;
  return image;
}

function imageOfParts(h: Heap, value: Value, permutation: Permutation, depth: number): Value {
  if (depth === buffers.length) buffers.push([]);
  const parts = buffers[depth] as Value[];
  if ((h.header(value) & TAG) === SET) {
    const size = sizeOf(h, value);
    for (let i = 0; i < size; i++) parts[i] = imageAt(h, elementAt(h, value, i), permutation, depth + 1);
    return setOf(h, parts, size);
  }
  const domain = domainOf(h, value);
  const size = sizeOf(h, domain);
  const keys = imageAt(h, domain, permutation, depth + 1);
  const keysMove = (h.header(domain) & HAS_MODEL) !== 0;
  while (parts.length < size) parts.push(UNSET);
  for (let i = 0; i < size; i++) {
    const to = keysMove ? indexIn(h, keys, imageAt(h, elementAt(h, domain, i), permutation, depth + 1)) : i;
    parts[to] = imageAt(h, valueAt(h, value, i), permutation, depth + 1);
  }
  return functionOf(h, keys, parts);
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
