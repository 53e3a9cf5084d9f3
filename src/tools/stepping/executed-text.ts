import type { Span } from "../../core/base/source.js";
import type { Branch } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { engineOf, valuesOf } from "./engine-of.js";
import { isSameStep } from "./step-effects.js";
import type { StepperState, StepperStep } from "./stepper.js";

/**
 * Returns the parts of the spec's text that ran in a step. If several branches have its effect, the first counts.
 * In TLA+ without PlusCal, it is the whole action.
 */
export function executedText(model: Outline, before: StepperState, { step, state }: StepperStep): readonly Span[] {
  const engine = engineOf(model);
  const from = engine.stateOf(before.values);
  const isTaken = ({ step: own, next }: Branch<unknown>): boolean =>
    isSameStep(own, step) && isSameDatum(valuesOf(engine, next), state?.values);
  return (engine.code ?? engine.actions)?.branches(from, step).find(isTaken)?.executed() ?? [];
}
