import type { StepperState, StepperStep } from "everystep";
import { abridgeList } from "../../../src/core/contracts/remarks/phrases.js";
import { resultOrFault } from "../../../src/core/contracts/transition-system.js";
import { formatProcess } from "../../../src/core/report/algorithm-state.js";
import { joinWords } from "../../../src/core/report/phrases.js";
import { formatStep } from "../../../src/core/report/step.js";
import { engineOf } from "../../../src/tools/stepping/engine-of.js";
import type { Stepper } from "../../../src/tools/stepping/stepper.js";
import type { SpecInput } from "../../types.js";
import { stepperOf } from "../compile.js";

const MAX_TICKS = 1000;

/** Returns the ticks up to the first state in which more than the time has changed, or in which no tick can pass. */
export async function passTime(request: {
  readonly spec: SpecInput;
  readonly state: StepperState;
}): Promise<readonly StepperStep[]> {
  const stepper = await stepperOf(request.spec);
  const engine = engineOf(stepper.model);
  // Each tick changes the values that a step stores, and a `show` of an age. Neither counts.
  const outlookOf = (state: StepperState, steps: readonly StepperStep[]): string =>
    JSON.stringify([
      steps.map(({ step, breaks, fault }) =>
        step.isTick ? [] : [formatStep(step), writesOf(step), step.messages.length, breaks, fault?.span],
      ),
      engine.phaseOf?.(engine.stateOf(state.values)),
      stepper.claims(state).map(({ value, why }) => [value, why?.parts.filter(isTest)]),
      state.shows.filter(isTest),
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

/** Says why no tick can pass in a state of a timed spec that has other steps. */
export function describeStandstill(state: StepperState, { model }: Stepper): string {
  const engine = engineOf(model);
  const due = resultOrFault(() => engine.dueIn?.(engine.stateOf(state.values)));
  if (!Array.isArray(due)) return "";
  if (due.length === 0) return "More time would change nothing.";
  const clauses = Object.entries({ within: "a step of", delay: "a message for" }).flatMap(([bound, words]) => {
    const names = due.flatMap((each) => (each.bound === bound ? formatProcess(each) : []));
    return names.length === 0 ? [] : `${words} ${joinWords(abridgeList(names, 2, 3))} is due`;
  });
  return `Time cannot pass: ${clauses.join(", and ")}.`;
}

function isTest({ value }: { readonly value?: unknown }): boolean {
  return typeof value === "boolean";
}

function writesOf({ accesses = [] }: StepperStep["step"]): readonly string[] {
  return accesses.flatMap(({ kind, variable }) => (kind === "write" ? variable : []));
}
