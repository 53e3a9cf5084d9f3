import type { Ending } from "../ending.js";
import type { LabelOutline, Outline } from "../outline.js";
import type { Trace, Wait } from "../result.js";
import type { SymmetricType, SymmetryGoal } from "../symmetric-types.js";

/*
 * The ability to give the facts for advice after a check. None of them changes a verdict. For example, a large search
 * is told to declare one of `symmetricTypes` symmetric.
 */

/** The longest span of a timed spec, or a number that one action raises like a clock. */
export type Clocks = { readonly name: string } & ({ readonly ticks: number } | { readonly action: string });

export interface Advising<M extends Outline> {
  /** Finds the types that can be declared symmetric. It compiles the spec several times. */
  symmetricTypes(model: M, goal: SymmetryGoal): readonly SymmetricType[];
  /** Returns the labels whose steps do nothing, and that can be removed without hiding a failure. */
  emptySteps(model: M): readonly LabelOutline[];
  /** Returns what time adds to the size of a search, if anything. */
  clocks(model: M): Clocks | undefined;
  /** False if `done when` lets the model stop in every state. */
  mayDeadlock(model: M): boolean;
  /** Describes the deadlock at the end of a trace. Throws a `RangeError` for a trace of another model. */
  ending(model: M, trace: Trace, waits: readonly Wait[]): Ending;
}
