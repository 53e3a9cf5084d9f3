import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { TraceState, TraceStep, Wait } from "../../core/contracts/result.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { engineOf, valuesOf, waitsOf } from "./engine-of.js";
import { ChoiceComparison, isSameActor } from "./step-choices.js";

/** A step of a trace. It has no state after it if it ends in an error. */
export interface RecordedStep {
  readonly step: TraceStep;
  readonly before: Pick<TraceState, "values">;
  readonly after: Pick<TraceState, "values"> | undefined;
}

/**
 * Finds the branches that a recorded step did not take in its own model, among those that agree with its choices.
 * Returns undefined if the step does not start in a state of the model.
 */
export function findOtherBranches(model: Outline, { step: taken, before, after }: RecordedStep) {
  const choices = new ChoiceComparison(model);
  const isRival = (step: TraceStep): boolean => isSameActor(step, taken) && choices.agree(taken, step);
  return unlessThrown([RangeError], () => {
    const engine = engineOf(model);
    const state = engine.stateOf(before.values);
    const enabled = engine.branches(state).flatMap(({ step, next }): RecordedStep[] => {
      const values = isRival(step) ? valuesOf(engine, next) : undefined;
      return values === undefined || isSameDatum(values, after?.values) ? [] : [{ step, before, after: { values } }];
    });
    return { enabled, waits: waitsOf(engine, state, isRival) };
  });
}

/** Returns the conditions, compared by their text, that block more branches among `waits` than among `known`. */
export function waitsBeyond(waits: readonly Wait[], known: readonly Wait[]): readonly Wait[] {
  return waits.filter(({ text }) => branchesAt(text, waits) > branchesAt(text, known));
}

/** Returns how many of the branches that `waits` block are not among those of `known`. */
export function countWaits(waits: readonly Wait[], known: readonly Wait[]): number {
  const texts = [...new Set(waits.map(({ text }) => text))];
  return texts.reduce((sum, text) => sum + Math.max(0, branchesAt(text, waits) - branchesAt(text, known)), 0);
}

function branchesAt(text: string, waits: readonly Wait[]): number {
  return waits.reduce((sum, wait) => sum + (wait.text === text ? wait.ways.length + wait.untold : 0), 0);
}
