import { present } from "../../../src/core/base/present.js";
import { type Causality, causality, createStepper, type StepperStep } from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";

/** Compiles a spec. The function takes the steps whose descriptions begin with these texts, one after another. */
export function walker(text: string, name?: string) {
  const stepper = createStepper(modelOf(text, name));
  const start = present(stepper.initialStates()[0]);
  return (...beginnings: readonly string[]) => {
    const steps: StepperStep[] = [];
    for (const beginning of beginnings) {
      const enabled = stepper.steps(steps.at(-1)?.state ?? start);
      const step = enabled.find(({ description }) => description.startsWith(beginning));
      if (step === undefined) throw new Error(`no ${beginning} in ${enabled.map((each) => each.description)}`);
      steps.push(step);
    }
    const trace = stepper.trace(start, steps);
    const causal = causality(trace, stepper.model);
    const actors = causal.events.map(({ column, isLoss }) => (isLoss ? "loss" : causal.columns[column]));
    return { trace, model: stepper.model, causal, actors, arrows: arrowsOf(causal) };
  };
}

/** `received 0→2 s1→s2: ask`, with the events and then the columns. */
export function arrowsOf({ arrows, columns }: Causality): string[] {
  return arrows.map(
    ({ kind, access, from, to, fromColumn, toColumn, label }) =>
      `${access ?? kind} ${from ?? ""}→${to ?? ""} ${columns[fromColumn]}→${columns[toColumn]}: ${label}`,
  );
}
