import type { Rising } from "../result.js";

/*
 * What the searches for hangs hand to their judge (features/hunt/hangs/). For example, `{ states: [a, b, c, b], start:
 * 1 }` goes from `a` to `b`, and then through `c` and `b` for ever. `{ states: [a, b], start: 1 }` stops in `b`.
 */

/** A behaviour of real states, which may be a hang. */
export interface RealLoop<S> {
  /** From an initial state on. The last one is where the loop ends, and counts as the state `start`. */
  readonly states: readonly S[];
  /** If this is the last index, the behaviour stops there. */
  readonly start: number;
}

export interface LoopSource<S> {
  /** The properties for which its loops count. */
  readonly claims: readonly number[];
  /**
   * Offers loops for about a tenth of a second, or until `offer` returns true. Returns its work in the unit of
   * check/agenda/work.ts, or 0 if it has nothing to try at present.
   */
  seek(offer: (loop: RealLoop<S>) => boolean): number;
  /**
   * Returns the loop if the steps from `start` to the last state can repeat for ever, although these two states differ.
   * Shortening asks this for parts of its trials, which need not begin in an initial state.
   */
  close?(states: readonly S[], start: number): RealLoop<S> | undefined;
}

/** Recognises steps that can repeat for ever with higher numbers. See docs/internals/rising-loops.md. */
export interface RisingRule<S> {
  /**
   * Returns undefined unless each further round has the same branches, fair groups and values of the claims'
   * predicates. Only later rounds may leave a constraint, and only one on a number that rises.
   */
  risingOf(loop: RealLoop<S>): Omit<Rising, "to"> | undefined;
  /** True if the path has left a constraint so that no further rounds of this length can satisfy the rule. */
  hasLeftEarly(loop: RealLoop<S>): boolean;
  /** True if `last` is `first` with higher numbers, of which none catches up. Further rounds may satisfy the rule. */
  isRaised(first: S, last: S): boolean;
  distance(one: S, other: S): Distance;
  /**
   * Takes random runs inside the constraints. Returns their raised loops, and the work as in check/agenda/work.ts.
   *
   * @param isAvoided most runs take such a step only if there is no other
   */
  sample(
    seed: number,
    isAvoided?: (before: S, after: S) => boolean,
  ): { readonly loops: readonly RealLoop<S>[]; readonly work: number };
}

/** How much two states differ, apart from the sizes of their stamps. */
export interface Distance {
  /** The variables that differ in more than stamps. */
  readonly variables: number;
  /** The comparisons of two stamps that have another result. */
  readonly comparisons: number;
}
