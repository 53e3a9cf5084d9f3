import { type CausalOrder, formatSpaceTimeSvg, type StepperState, type Trace } from "everystep";
import { risesBetween } from "../../src/check/report/rising-loop.js";
import type { Story } from "../../src/tools/pictures/space-time/layout.js";
import { storyOf, withMailboxesNamed } from "../../src/tools/pictures/space-time/space-time-svg.js";
import type { Failure } from "../../src/tools/stepping/failure.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

export interface DiagramRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
  readonly order: CausalOrder | undefined;
  readonly failure?: Failure | undefined;
  /** True if the behaviour stays in the last state for ever. */
  readonly stays?: boolean | undefined;
  readonly arbitrary?: Trace["arbitrary"];
  /** Index of the walk's first state, if it is a part of a longer one. */
  readonly first?: number | undefined;
  /** The state to which the whole walk returns. It can lie before this part. */
  readonly loopStart?: StepperState | undefined;
  /** True if a player is to continue the walk. */
  readonly isPlaying?: boolean | undefined;
  /** The whole game, with its last move. */
  readonly game?: Walk | undefined;
}

/** Returns the content of a walk's diagram. A step back to an earlier state, or a failing one, is the last. */
export async function diagramStory(request: DiagramRequest): Promise<Story> {
  const { spec, walk, order, failure, stays, loopStart, first = 0 } = request;
  const { start, steps, back } = walk;
  const stepper = await stepperOf(spec);
  if (first === 0) return storyOf(await traceOf(request), stepper.model, { ...failure, order });
  // The start of the loop, and the states that an explanation names, can lie before this part.
  const part = { ...stepper.trace(start, back === undefined ? steps : [...steps, back.step]), omitted: first };
  const story = storyOf(part, stepper.model, { ...failure, why: undefined, order });
  const rising = back?.rising;
  const rises = rising && loopStart && risesBetween(part, loopStart.values, rising.to.values, rising);
  return { ...story, loop: back?.to, rises: rises?.map((rise) => withMailboxesNamed(rise, part)), stays };
}

/** Returns the diagram of a whole walk as an SVG document. */
export async function spaceTimeSvg(request: DiagramRequest): Promise<string> {
  const { spec, order, failure } = request;
  return formatSpaceTimeSvg(await traceOf(request), (await stepperOf(spec)).model, { ...failure, order });
}

export async function traceOf({
  spec,
  walk: { start, steps, back },
  stays,
  arbitrary,
}: DiagramRequest): Promise<Trace> {
  const { to = steps.length, step, rising } = back ?? {};
  const loop = back || stays ? { start: to, back: step?.step, rising, fairness: [] } : undefined;
  return { ...(await stepperOf(spec)).trace(start, steps), loop, arbitrary };
}
