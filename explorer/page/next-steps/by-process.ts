import type { StepperStep } from "everystep";
import { asLabelStep } from "../../../src/core/contracts/label-step.js";
import { formatActor } from "../../../src/core/report/step.js";

/** Returns a step as the page shows it. That of PlusCal has its process as the actor, and moves between labels. */
export function byProcess(given: StepperStep): StepperStep {
  const step = asLabelStep(given.step);
  if (step === given.step) return given;
  return { ...given, step, actor: formatActor(step) };
}
