import { present } from "../../../core/base/present.js";
import type { Trace, TraceState } from "../../../core/contracts/result.js";
import { pluralize } from "../../../core/report/phrases.js";

/*
 * What all views need of time. A trace has a state for each tick, and a view has one row for the ticks in a row:
 *
 *   3–6  4 ticks pass: now = 4
 */

export const NOW = "now";

export function hasTime({ variables: [first] }: Pick<Trace, "variables">): boolean {
  return first?.type?.kind === "int" && first.type.instant === NOW;
}

/** The state is one of a trace that `hasTime`. */
export function nowOf({ values }: Pick<TraceState, "values">): number {
  return Number(values[0]);
}

interface Path extends Pick<Trace, "states" | "loop"> {
  /** True for a state that needs a row. */
  isKept?(index: number): boolean;
}

/** True if the step to this state is a tick that a view shows in the row of the next one. */
export function isMerged({ states, loop, isKept }: Path, index: number): boolean {
  const [state, next] = [states[index], states[index + 1]];
  if (!state?.step?.isTick || !next?.step?.isTick) return false;
  return !state.refused && loop?.start !== index && !isKept?.(index);
}

/** Returns the number of the first step in the row of this one. */
export function firstOfRow(path: Path, index: number): number {
  let first = index;
  while (isMerged(path, first - 1)) first--;
  return first;
}

/** `7`, or `3–6` */
export function formatNumbers(first: number, last: number): string {
  return first === last ? String(last) : `${first}–${last}`;
}

/** `4 ticks pass` */
export function formatTicks(count: number): string {
  return `${pluralize(count, "tick")} ${count === 1 ? "passes" : "pass"}`;
}

/** `4 ticks pass: now = 4`, for the row that ends with this step. It can be the last one of a loop. */
export function formatTickRow(trace: Path, index: number): string {
  const before = present(trace.states[firstOfRow(trace, index) - 1]);
  const count = index - firstOfRow(trace, index) + 1;
  return `${formatTicks(count)}: ${NOW} = ${nowOf(before) + count}`;
}
