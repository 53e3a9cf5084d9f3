import type { Span } from "../base/source.js";
import type { Branch } from "../engine/engine.js";
import type { Outline } from "../engine/outline.js";
import { isSameDatum } from "../report/plain-data.js";
import { engineOf, valuesOf } from "./engine-of.js";
import { isSameStep } from "./step-effects.js";
import type { StepperState, StepperStep } from "./stepper.js";

/**
 * Returns the parts of the spec's text that ran in a step. If several branches have its effect, the first counts. In a
 * language without statements, it is the whole action.
 */
export function executedText(model: Outline, before: StepperState, { step, state }: StepperStep): readonly Span[] {
  const engine = engineOf(model);
  const from = engine.stateOf(before.values);
  const isTaken = ({ step: own, next }: Branch<unknown>): boolean =>
    isSameStep(own, step) && isSameDatum(valuesOf(engine, next), state?.values);
  if (engine.code !== undefined) return engine.code.branches(from, step).find(isTaken)?.executed() ?? [];
  const span = engine.branches(from).find(isTaken)?.span;
  return span === undefined ? [] : [span];
}
