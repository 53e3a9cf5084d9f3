import { cached } from "../../base/cached.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import { EvaluationFault } from "../../engine/transition-system.js";
import type { Spec } from "../core.js";
import { Evaluator } from "../evaluate/index.js";
import {
  compare,
  elementsOf,
  type Heap,
  Permutation,
  permute,
  sizeOf,
  symmetryGroup,
  UNSET,
  type Value,
  ValueError,
} from "../values/index.js";
import { HAS_MODEL, SET } from "../values/nodes.js";
import { ImageHashes } from "./image-hashes.js";
import { SetImages } from "./set-images.js";

/*
 * The representative of an orbit is its least state: by the hashes of its values, and then by the values themselves.
 * Both depend on structure only, so every thread and heap agrees. The hashes of all images are known without building
 * one. Only the images with the least hashes are built, and these are nearly always one state.
 */

/** A set with fewer elements is quickly hashed and sorted, and likely to be in a cache. */
const MIN_LARGE_SET = 6;
const RECENT_BITS = 12;
const MAX_ORDER_WORDS = 1 << 18;

const known = new WeakMap<Heap, Orbits>();

function refuseEffect(): never {
  throw new ValueError("type", "all threads need the same permutations, so they cannot be random or use registers");
}

export const constantHooks = { print: () => {}, random: refuseEffect, get: refuseEffect, set: refuseEffect };

/** The group that `SYMMETRY` generates, on one heap. */
export class Orbits {
  /** The identity comes first. */
  readonly group: readonly Permutation[];
  readonly #heap: Heap;
  readonly hashes: ImageHashes;
  /** Indices of the permutations whose images may still be the least. */
  readonly #candidates: Int32Array;
  readonly #single = new Int32Array(1);
  readonly #sets: SetImages;
  readonly #reuses = !isSwitchedOff("known-images");
  /** A direct-mapped cache of states, each followed by its representative. */
  #recent: Int32Array | undefined;
  readonly #orders = new Map<Value, readonly (readonly Value[])[]>();
  #orderWords = 0;

  /**
   * Returns undefined if the configuration has no `SYMMETRY`.
   *
   * @throws EvaluationFault if it is no set of permutations
   */
  static of({ spec, heap }: { readonly spec: Spec; readonly heap: Heap }): Orbits | undefined {
    if (spec.symmetry === undefined) return undefined;
    const { expr } = spec.symmetry;
    try {
      return cached(known, heap, () => {
        const evaluator = new Evaluator(spec, heap, { hooks: constantHooks });
        return new Orbits(heap, symmetryGroup(heap, evaluator.value(evaluator.term(expr))()));
      });
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      throw new EvaluationFault({ kind: error.kind, span: expr.span, message: error.message, parts: [] });
    }
  }

  private constructor(heap: Heap, others: readonly Permutation[]) {
    this.group = [new Permutation([]), ...others];
    this.#heap = heap;
    this.hashes = new ImageHashes(heap, this.group);
    this.#sets = new SetImages(heap, this.group);
    this.#candidates = new Int32Array(this.group.length);
  }

  /** True if some permutation changes the value. */
  isMoved(value: Value): boolean {
    const { group } = this;
    if (!this.hashes.hasModelValues(value)) return false;
    const { table } = this.hashes;
    const row = this.hashes.rowOf(value);
    for (let at = 1; at < group.length; at++) if (table[row + at] !== table[row]) return true;
    return group.some((permutation) => permute(this.#heap, value, permutation) !== value);
  }

  /** Returns the elements of a storable set in each other order in which their images are sorted. */
  otherOrders(set: Value): readonly (readonly Value[])[] {
    return cached(this.#orders, set, () => {
      const elements = elementsOf(this.#heap, set);
      const orders = new Map<string, Value[]>();
      for (let permutation = 0; permutation < this.group.length; permutation++) {
        const order = elements
          .map((element) => ({ element, image: this.image(element, permutation) }))
          .sort((one, other) => compare(this.#heap, one.image, other.image))
          .map(({ element }) => element);
        orders.set(order.join(), order);
      }
      if (this.#orderWords > MAX_ORDER_WORDS) {
        this.#orders.clear();
        this.#orderWords = 0;
      }
      this.#orderWords += orders.size * (elements.length + 8);
      return [...orders.values()].slice(1);
    });
  }

  image(value: Value, permutation: number): Value {
    if (permutation === 0) return value;
    const image = this.#isLargeSet(value) ? this.#sets.imageOf(value, permutation) : undefined;
    return image ?? permute(this.#heap, value, this.group[permutation] as Permutation);
  }

  #isLargeSet(value: Value): boolean {
    return this.#heap.header(value) === (SET | HAS_MODEL) && sizeOf(this.#heap, value) >= MIN_LARGE_SET && this.#reuses;
  }

  leastOf(value: Value): Value {
    this.#single[0] = value;
    return this.image(value, this.#leastPermutation(this.#single));
  }

  /** Writes the representative of a state to `into`, which may be the same array, and returns that. */
  least(values: Int32Array, into: Int32Array): Int32Array {
    const { length } = values;
    this.#recent ??= new Int32Array((2 * length) << RECENT_BITS);
    const recent = this.#recent;
    let hash = 0;
    for (let at = 0; at < length; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ (values[at] as Value), 0x9e37_79b1);
    const entry = 2 * length * (hash >>> (32 - RECENT_BITS));
    let same = 0;
    while (same < length && recent[entry + same] === values[same]) same += 1;
    if (same < length || !this.#reuses) {
      const best = this.#leastPermutation(values);
      // Building an image can fail.
      recent[entry] = UNSET;
      for (let at = 0; at < length; at++) recent[entry + length + at] = this.image(values[at] as Value, best);
      for (let at = 0; at < length; at++) recent[entry + at] = values[at] as Value;
    }
    for (let at = 0; at < length; at++) into[at] = recent[entry + length + at] as Value;
    return into;
  }

  #leastPermutation(values: Int32Array): number {
    const candidates = this.#candidates;
    let count = candidates.length;
    for (let at = 0; at < count; at++) candidates[at] = at;
    for (let at = 0; at < values.length && count > 1; at++)
      count = this.#keepLeastHashes(values[at] as Value, at, count);
    let best = candidates[0] as number;
    for (let at = 1; at < count; at++)
      if (this.#isLess(values, candidates[at] as number, best)) best = candidates[at] as number;
    return best;
  }

  #keepLeastHashes(value: Value, variable: number, count: number): number {
    if (!this.hashes.hasModelValues(value)) return count;
    const candidates = this.#candidates;
    const { table } = this.hashes;
    const row = this.#isLargeSet(value) ? this.hashes.rowOfSet(value, variable) : this.hashes.rowOf(value);
    let least = 0x7fff_ffff;
    let kept = 0;
    for (let at = 0; at < count; at++) {
      const candidate = candidates[at] as number;
      const hash = table[row + candidate] as number;
      if (hash > least) continue;
      if (hash < least) kept = 0;
      least = hash;
      candidates[kept++] = candidate;
    }
    return kept;
  }

  #isLess(values: Int32Array, one: number, other: number): boolean {
    for (let at = 0; at < values.length; at++) {
      const left = this.image(values[at] as Value, one);
      const right = this.image(values[at] as Value, other);
      if (left !== right) return compare(this.#heap, left, right) < 0;
    }
    return false;
  }
}
