import type { Outline } from "../engine/outline.js";
import { isSameDatum } from "../report/plain-data.js";
import type { Span } from "../source.js";
import { actionsOf, engineOf, valuesOf } from "./engine-of.js";
import type { StepperState, StepperStep } from "./stepper.js";

/**
 * Returns the parts of the spec's text that ran in a step. If several branches have its effect, the first counts. In a
 * language without statements, it is the whole action.
 */
export function executedText(model: Outline, before: StepperState, { step, state }: StepperStep): readonly Span[] {
  const engine = engineOf(model);
  if (engine.code === undefined)
    return actionsOf(model).flatMap(({ name, span }) => (name === step.name ? [span] : []));
  const branch = engine.code
    .branches(engine.stateOf(before.values), step)
    .find(({ step: own, next }) => isSameDatum(own, step) && isSameDatum(valuesOf(engine, next), state?.values));
  return branch?.executed() ?? [];
}
