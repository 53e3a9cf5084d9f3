/* The sets of taken arms (core/contracts/arms.ts) in compiled code. */
import type { EmittedFunctions } from "./abi.js";

/** Returns the set in the memory of compiled code. */
export function armsIn(memory: Int32Array, { arms }: Pick<EmittedFunctions, "arms">): Int32Array {
  const start = (arms?.address ?? 0) >>> 2;
  return memory.subarray(start, start + (arms?.words ?? 0));
}

/** Returns the union. A set that is missing or too long may have had any arm, and a short one any beyond its end. */
export function joinArms(length: number, sets: readonly (ArrayLike<number> | undefined)[]): number[] {
  const wordOf = (set: ArrayLike<number> | undefined, at: number): number =>
    set !== undefined && set.length <= length ? (set[at] ?? -1) : -1;
  return Array.from({ length }, (_, at) => sets.reduce((word, set) => word | wordOf(set, at), 0) >>> 0);
}
