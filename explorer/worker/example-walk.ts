import type { StepperState, StepperStep } from "everystep";
import { Random } from "../../src/search/walk/random-walk.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

/* A model that holds has no counterexample to draw. The most eventful of a few random runs shows how it works. */

const [RUNS, MAX_STEPS] = [16, 26];
/** Of all runs together. The worker answers nothing else meanwhile. */
const MAX_BRANCHES = 3000;

/** Returns the same run for the same spec. It has no error, violates no invariant, and repeats no state. */
export async function exampleWalk(spec: SpecInput): Promise<Walk | undefined> {
  const stepper = await stepperOf(spec);
  const starts = stepper.initialStates(RUNS);
  const random = new Random(1);
  let branches = 0;
  const walkFrom = (start: StepperState): Walk => {
    const steps: StepperStep[] = [];
    const seen = new Set<string>();
    for (let state: StepperState | undefined = start; state && steps.length < MAX_STEPS && branches < MAX_BRANCHES; ) {
      seen.add(JSON.stringify(state.values));
      const all: readonly StepperStep[] = stepper.steps(state);
      branches += all.length;
      const open = all.filter((each) => each.state && !each.breaks[0] && !seen.has(JSON.stringify(each.state.values)));
      const step = open.length === 0 ? undefined : open[random.below(open.length)];
      if (step !== undefined) steps.push(step);
      state = step?.state;
    }
    return { start, steps };
  };
  const walks = Array.from({ length: RUNS }, (_, run) => starts[run % starts.length]).flatMap((start) =>
    start === undefined ? [] : walkFrom(start),
  );
  return walks.filter(({ steps }) => steps.length > 0).sort((one, other) => varietyOf(other) - varietyOf(one))[0];
}

/** Counts the different steps, sentences and shown values, and the messages that arrive. */
function varietyOf({ steps }: Walk): number {
  const shown = steps.flatMap(({ step, state }) => [[step.name, step.from], step.says, ...(state?.shows ?? [])]);
  const received = steps.flatMap(({ step }) => step.messages.filter(({ kind }) => kind === "receive"));
  return new Set(shown.map((each) => JSON.stringify(each))).size + 2 * received.length;
}
