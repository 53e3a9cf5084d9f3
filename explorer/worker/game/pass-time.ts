import type { StepperState, StepperStep } from "everystep";
import { formatStep } from "../../../src/report/step.js";
import type { SpecInput } from "../../types.js";
import { stepperOf } from "../compile.js";

const MAX_TICKS = 1000;

/** Returns the ticks up to the first state in which more than the time has changed, or in which no tick can pass. */
export async function passTime(request: {
  readonly spec: SpecInput;
  readonly state: StepperState;
}): Promise<readonly StepperStep[]> {
  const stepper = await stepperOf(request.spec);
  // Each tick changes the values that a step stores, and a `show` of an age. Neither counts.
  const outlookOf = (state: StepperState, steps: readonly StepperStep[]): string =>
    JSON.stringify([
      steps.map(({ step, breaks, fault }) =>
        step.isTick ? [] : [formatStep(step), writesOf(step), step.messages.length, breaks, fault?.span],
      ),
      stepper.claims(state).map(({ value }) => value),
      state.shows.filter(({ value }) => typeof value === "boolean"),
    ]);
  const ticks: StepperStep[] = [];
  let steps = stepper.steps(request.state);
  const first = outlookOf(request.state, steps);
  while (ticks.length < MAX_TICKS) {
    const tick = steps.find(({ step }) => step.isTick);
    if (tick?.state === undefined) break;
    ticks.push(tick);
    steps = stepper.steps(tick.state);
    if (tick.breaks.length > 0 || outlookOf(tick.state, steps) !== first) break;
  }
  return ticks;
}

function writesOf({ accesses = [] }: StepperStep["step"]): readonly string[] {
  return accesses.flatMap(({ kind, variable }) => (kind === "write" ? variable : []));
}
