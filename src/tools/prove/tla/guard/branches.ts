import type { Fault } from "../../../../core/contracts/transition-system.js";
import { haveSameValues, type State } from "../../../../tla/engine/state.js";
import * as values from "../../../../tla/values/index.js";
import { withNeighbours } from "../../concrete/large-numbers.js";
import type { Listing } from "./loops.js";
import { isLimit, type Original } from "./original.js";

/* Seeks one branch of the evaluator, which is a branch of the spec whatever the cut of `Nat` is. */

/**
 * Returns the listings to try in turn. Their witnesses are the numbers, then also the parts of the states and the
 * literals, then also the cut. A needless witness can end its action in an overflow.
 */
export function listingsFor(
  { machine: { heap }, literals, constants, loops }: Original,
  states: readonly State[],
  numbers: readonly number[],
  visits: number,
): readonly Listing[] {
  const collect = (): readonly values.Value[] => {
    const parts = new Set(states.flatMap((state) => [...state.values]));
    const found = [
      0,
      ...numbers,
      ...literals,
      ...constants.flatMap(({ value }) => (typeof value === "number" ? value : [])),
    ];
    for (const part of parts) {
      const kind = values.kindOf(heap, part);
      if (kind === "integer") found.push(values.toInteger(heap, part));
      if (kind === "set") for (const each of values.elementsOf(heap, part)) parts.add(each);
      if (kind === "function")
        for (const each of [values.domainOf(heap, part), ...values.valuesOf(heap, part)]) parts.add(each);
    }
    return [...new Set([...parts, ...integersOf(heap, withNeighbours(found))])];
  };
  let known: readonly values.Value[] | undefined;
  const likely = () => (known ??= collect());
  const all = [
    () => integersOf(heap, numbers),
    likely,
    () => [...likely(), ...integersOf(heap, [loops.cut])],
    undefined,
  ];
  return all.slice(numbers.length > 0 ? 0 : 1).map((witnesses) => ({ visits, partial: "choices", witnesses }));
}

export function integersOf(heap: values.Heap, numbers: readonly number[]): readonly values.Value[] {
  return numbers.filter((number) => (number | 0) === number).map((number) => values.fromInteger(heap, number));
}

export interface Sought {
  /** The number of the branch under the listing that is left active. Undefined if none was found. */
  readonly branch?: number;
  /** The error that was sought, or one that may have hidden the branch. */
  readonly fault?: Fault | undefined;
}

/** @param from undefined for a branch of `Init` */
export function seekBranch(
  original: Original,
  from: State | undefined,
  target: State | "error",
  listings: readonly Listing[],
): Sought {
  let fault: Fault | undefined;
  for (const listing of listings) {
    // A missed witness could lead to an error that the spec does not have.
    original.loops.begin(target === "error" ? { ...listing, partial: "none" } : listing);
    const isInitial = from === undefined && target !== "error" ? original.isInitial(target) : undefined;
    if (isInitial === true) return { branch: 0 };
    if (isInitial === false) continue;
    let branch = -1;
    const isMissing = original.eachBranch(from, (end) => {
      branch += 1;
      if (end instanceof Int32Array) return target === "error" || !haveSameValues(end, target.values);
      fault = end;
      return target !== "error" || isLimit(end);
    });
    if (!isMissing) return { branch, fault };
  }
  return { fault };
}
