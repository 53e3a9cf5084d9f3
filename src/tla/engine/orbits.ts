import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Spec } from "../core.js";
import { type AsymmetryWatch, Evaluator } from "../evaluate/index.js";
import {
  compare,
  elementsOf,
  type Heap,
  Permutation,
  permute,
  symmetryGroup,
  type Value,
  ValueError,
} from "../values/index.js";
import { Candidates } from "./candidates.js";
import { ImageHashes } from "./image-hashes.js";
import { SetImages } from "./set-images.js";

/*
 * The representative of an orbit is its least state: by the hashes of its values, and then by the values themselves.
 * Both depend on structure only, so every thread and heap agrees. The hashes of all images are known without building
 * one. Only the images with the least hashes are built, and these are nearly always one state.
 */

const MAX_ORDER_WORDS = 1 << 18;

const known = new WeakMap<Heap, Orbits>();

/** A search of these has met an event (evaluate/asymmetry.ts), at which unrolled code would fail. */
export const specsWithEvents = new WeakSet<Spec>();

function refuseEffect(): never {
  throw new ValueError("type", "all threads need the same permutations, so they cannot be random or use registers");
}

export const constantHooks = { print: () => {}, random: refuseEffect, get: refuseEffect, set: refuseEffect };

export function watchOf(orbits: Orbits): AsymmetryWatch {
  return {
    events: 0,
    cause: undefined,
    repeats: 1,
    permutations: orbits.group.length,
    otherOrders: (set) => orbits.otherOrders(set),
    isMoved: (value) => orbits.isMoved(value),
    comparesFields: !isSwitchedOff("chosen-fields"),
  };
}

/** The group that `SYMMETRY` generates, on one heap. */
export class Orbits {
  /** The identity comes first. */
  readonly group: readonly Permutation[];
  readonly #heap: Heap;
  readonly hashes: ImageHashes;
  readonly candidates: Candidates;
  readonly #single = new Int32Array(1);
  readonly #sets: SetImages | undefined;
  readonly #orders = new Map<Value, readonly (readonly Value[])[]>();
  #orderWords = 0;
  readonly #keepsOrders = !isSwitchedOff("other-orders");

  /**
   * Returns undefined if the configuration has no `SYMMETRY`.
   *
   * @throws EvaluationFault if it is no set of permutations
   */
  static of({ spec, heap }: { readonly spec: Spec; readonly heap: Heap }): Orbits | undefined {
    if (spec.symmetry === undefined) return undefined;
    const { expr } = spec.symmetry;
    try {
      return known.getOrInsertComputed(heap, () => {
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
    this.hashes = new ImageHashes(heap, this.group, !isSwitchedOff("hash-differences"));
    this.#sets = isSwitchedOff("element-ranks") ? undefined : new SetImages(heap);
    this.candidates = new Candidates(heap, this, this.group.length, !isSwitchedOff("candidates"));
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
    if (!this.#keepsOrders) this.#orders.clear();
    return this.#orders.getOrInsertComputed(set, () => {
      const elements = elementsOf(this.#heap, set);
      const orders = new Map<string, Value[]>();
      for (let permutation = 0; permutation < this.group.length; permutation++) {
        const order = elements
          .map((element) => ({ element, image: this.image(element, permutation) }))
          .sort((one, other) => compare(this.#heap, one.image, other.image))
          .map(({ element }) => element);
        orders.set(order.join(), order);
      }
      if (this.#orderWords > Math.min(MAX_ORDER_WORDS, this.#heap.cacheBytes / 16)) {
        this.#orders.clear();
        this.#orderWords = 0;
      }
      this.#orderWords += orders.size * (elements.length + 8);
      return [...orders.values()].slice(1);
    });
  }

  image(value: Value, permutation: number): Value {
    if (permutation === 0) return value;
    return permute(this.#heap, value, this.group[permutation] as Permutation, this.#sets);
  }

  leastOf(value: Value): Value {
    this.#single[0] = value;
    return this.image(value, this.candidates.least(this.#single));
  }

  /**
   * Writes the representative of a state to `into`, which may be the same array, and returns that.
   *
   * @param order see variable-order.ts
   */
  least(values: Int32Array, into: Int32Array, order?: readonly number[]): Int32Array {
    const best = this.candidates.least(values, order);
    for (let at = values.length - 1; at >= 0; at--) into[at] = this.image(values[at] as Value, best);
    return into;
  }
}
