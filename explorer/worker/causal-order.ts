import { type Causality, type CausalOrder, causality } from "everystep";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

/** Returns the causal order of the steps of a walk. The step back to an earlier state is the last one. */
export async function causalOrder({
  spec,
  walk: { start, steps, back },
  order,
}: {
  readonly spec: SpecInput;
  readonly walk: Walk;
  readonly order: CausalOrder | undefined;
}): Promise<Causality> {
  const stepper = await stepperOf(spec);
  return causality(stepper.trace(start, back === undefined ? steps : [...steps, back.step]), stepper.model, { order });
}
