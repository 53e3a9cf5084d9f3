import type { Taken, UntakenArm } from "../../../core/contracts/arms.js";
import { findingOn } from "../../../core/contracts/finding.js";
import { noteOn } from "../../../core/contracts/note.js";
import { type Remark, withRemarks } from "../../../core/contracts/remark.js";
import type { Searched } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { writtenTransitions } from "../../../core/contracts/transition-system.js";

/**
 * Returns steps that are never taken or change nothing, and labels that are never reached. A label that may be reached
 * outside the constraints is reported as a step that is never taken.
 */
export function findIdleSteps(
  { exact, counts }: CheckResult,
  { engine, taken, changed, counters }: Searched,
): Remark[] {
  const { system } = engine;
  if (!exact || counts.states === 0) return [];
  return writtenTransitions(system.transitions).flatMap(({ kind, name, span, copies }): Remark[] => {
    if (copies.some((index) => system.transitions[index]?.isOfBuffer)) return [];
    if (copies.every((index) => taken[index] === 0)) {
      const isTried = copies.some((index) => (counters.tried[index] ?? 0) > 0);
      const isReached = kind !== "label" || isTried || counts.outside > 0;
      return [findingOn(isReached ? "step never taken" : "label never reached", { name, span })];
    }
    return copies.every((index) => changed[index] === 0) ? [findingOn("step changes nothing", { name, span })] : [];
  });
}

/**
 * An error ends a branch without a successor, so a search with errors has no such notes.
 *
 * @param findOutermost returns the untaken arms of taken steps, except those that constants turn off or that only fail
 */
export function withUntakenBranches(
  result: CheckResult,
  { counters: { arms }, taken, hasErrors }: Searched,
  findOutermost: (taken: Taken) => readonly UntakenArm[],
): CheckResult {
  if (arms === undefined || !result.exact || hasErrors) return result;
  return withRemarks(result, notesOnArms(findOutermost({ transitions: taken, arms }), result.counts.outside > 0));
}

/** @param isCut true if a constraint has excluded states */
function notesOnArms(arms: readonly UntakenArm[], isCut: boolean): Remark[] {
  return arms
    .toSorted((one, other) => one.span.start - other.span.start)
    .map(({ name, phrase, span }) => {
      const unscoped = `${name} never takes ${phrase}`;
      const words = isCut ? { message: `${unscoped} within the constraints`, unscoped } : { message: unscoped };
      return noteOn("branch never taken", { name, span, ...words });
    });
}
