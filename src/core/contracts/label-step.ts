import type { TraceStep } from "./result.js";

/** Returns a step of PlusCal as its algorithm has it, `P(1): try → cs` for the action `try(1)`, and others as given. */
export function asLabelStep(step: TraceStep): TraceStep {
  if (step.process === undefined || step.kind === "label") return step;
  const { name, arguments: values, from, to } = step.process;
  return { ...step, kind: "label", name, arguments: values, from, to };
}

/** Identifies the process or the action instance that takes a step. */
export function actorKeyOf(step: TraceStep): string {
  const { kind, name, arguments: values } = asLabelStep(step);
  return JSON.stringify([kind, name, values]);
}
