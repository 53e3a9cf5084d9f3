import { cached } from "../../base/cached.js";
import { EvaluationFault } from "../../engine/transition-system.js";
import type { Spec } from "../core.js";
import { Evaluator } from "../evaluate/index.js";
import { compare, type Heap, Permutation, permute, symmetryGroup, type Value, ValueError } from "../values/index.js";
import { ImageHashes } from "./image-hashes.js";

/*
 * The representative of an orbit is its least state: by the hashes of its values, and then by the values themselves.
 * Both depend on structure only, so every thread and heap agrees. The hashes of all images are known without building
 * one. Only the images with the least hashes are built, and these are nearly always one state.
 */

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
  readonly #hashes: ImageHashes;
  /** Indices of the permutations whose images may still be the least. */
  readonly #candidates: Int32Array;
  readonly #single = new Int32Array(1);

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
    this.#hashes = new ImageHashes(heap, this.group);
    this.#candidates = new Int32Array(this.group.length);
  }

  /** True if some permutation changes the value. */
  isMoved(value: Value): boolean {
    const { group } = this;
    if (!this.#hashes.hasModelValues(value)) return false;
    const { table } = this.#hashes;
    const row = this.#hashes.rowOf(value);
    for (let at = 1; at < group.length; at++) if (table[row + at] !== table[row]) return true;
    return group.some((permutation) => permute(this.#heap, value, permutation) !== value);
  }

  image(value: Value, permutation: number): Value {
    return permutation === 0 ? value : permute(this.#heap, value, this.group[permutation] as Permutation);
  }

  leastOf(value: Value): Value {
    this.#single[0] = value;
    return this.least(this.#single, this.#single)[0] as Value;
  }

  /** Writes the representative of a state to `into`, which may be the same array, and returns that. */
  least(values: Int32Array, into: Int32Array): Int32Array {
    const candidates = this.#candidates;
    let count = candidates.length;
    for (let at = 0; at < count; at++) candidates[at] = at;
    for (let at = 0; at < values.length && count > 1; at++) count = this.#keepLeastHashes(values[at] as Value, count);
    let best = candidates[0] as number;
    for (let at = 1; at < count; at++)
      if (this.#isLess(values, candidates[at] as number, best)) best = candidates[at] as number;
    for (let at = 0; at < values.length; at++) into[at] = this.image(values[at] as Value, best);
    return into;
  }

  #keepLeastHashes(value: Value, count: number): number {
    if (!this.#hashes.hasModelValues(value)) return count;
    const candidates = this.#candidates;
    const { table } = this.#hashes;
    const row = this.#hashes.rowOf(value);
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
