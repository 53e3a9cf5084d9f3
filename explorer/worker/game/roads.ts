import type { StepperStep } from "everystep";
import { drawSpaceTime } from "../../../src/check/report/messages/space-time-diagram.js";
import { inLanguage } from "../../../src/core/report/values.js";
import { castOf } from "../../../src/tools/pictures/scene/cast.js";
import { type Cut, faultsOf } from "../../../src/tools/pictures/scene/faults.js";
import type { Letter } from "../../../src/tools/pictures/scene/letters.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../compile.js";
import { lookAhead } from "../game.js";

interface RoadsRequest {
  readonly spec: SpecInput;
  readonly walk: Walk;
  /** Steps that are enabled after the walk. */
  readonly steps: readonly StepperStep[];
  /** Those of the scene. They say between whom a flag like `cut` lies. */
  readonly letters: readonly Letter[];
}

/** Returns for each step the roads that it cuts, and those that it mends. */
export async function roadsOfSteps({ spec, walk, steps, letters }: RoadsRequest) {
  const stepper = await stepperOf(spec);
  const { model } = stepper;
  const now = walk.steps.at(-1)?.state ?? walk.start;
  const trace = stepper.trace(walk.start, [...walk.steps, ...lookAhead(stepper, walk)]);
  const successors = steps.flatMap((step) => stepper.trace(now, [step]).states.slice(-1));
  const { faults } = inLanguage(trace.language, () => {
    const cast = castOf(trace, model, drawSpaceTime(trace, undefined, [], model.allReceivers));
    // The cuts of a state depend only on its values, and on those of the first state.
    return faultsOf({ ...trace, states: [...trace.states, ...successors] }, model, cast, letters);
  });
  const before = faults[walk.steps.length]?.closed ?? [];
  const without = (all: readonly Cut[], others: readonly Cut[]) =>
    all.filter(([from, to]) => !others.some((other) => other[0] === from && other[1] === to));
  return faults
    .slice(trace.states.length)
    .map(({ closed = [] }) => ({ cuts: without(closed, before), mends: without(before, closed) }));
}
