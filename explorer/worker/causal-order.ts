import { type Causality, type CausalOrder, causality, formatSpaceTimeSvg } from "everystep";
import type { Failure } from "../../src/explore/failure.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

export interface DiagramRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
  readonly order: CausalOrder | undefined;
  readonly failure?: Failure | undefined;
  /** True if the behaviour stays in the last state for ever. */
  readonly stays?: boolean | undefined;
}

/** Returns the causal order of the steps of a walk. A step back to an earlier state, or a failing one, is the last. */
export async function causalOrder({ spec, walk, order, failure }: DiagramRequest): Promise<Causality> {
  const { start, steps, back } = walk;
  const stepper = await stepperOf(spec);
  const trace = stepper.trace(start, back === undefined ? steps : [...steps, back.step]);
  return causality(trace, stepper.model, { order, failing: failure?.failing });
}

/** Returns the diagram of a whole walk as an SVG document. */
export async function spaceTimeSvg({ spec, walk, order, failure, stays }: DiagramRequest): Promise<string> {
  const { start, steps, back } = walk;
  const stepper = await stepperOf(spec);
  const loop = back || stays ? { start: back?.to ?? steps.length, back: back?.step.step, fairness: [] } : undefined;
  return formatSpaceTimeSvg({ ...stepper.trace(start, steps), loop }, stepper.model, { ...failure, order });
}
