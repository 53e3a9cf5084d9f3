import type { StepperState, StepperStep } from "everystep";
import { uniform } from "../../src/search/walk/policies.js";
import { Random } from "../../src/search/walk/random-walk.js";
import { walkFrom } from "../../src/search/walk/take-steps.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

/* A model that holds has no counterexample to draw. The most eventful of a few random runs shows how it works. */

const [RUNS, MAX_STEPS] = [16, 26];
/** Of all runs together. The worker answers nothing else meanwhile. */
const MAX_BRANCHES = 3000;

interface ExampleRequest {
  readonly spec: SpecInput;
  readonly start: StepperState;
}

/** Returns the same run for the same request. It has no error, violates no invariant, and repeats no state. */
export async function exampleWalk({ spec, start }: ExampleRequest): Promise<Walk | undefined> {
  const stepper = await stepperOf(spec);
  const policy = uniform(new Random(1));
  let branches = 0;
  const takeRun = (isPrompt: boolean): Walk => {
    const seen = new Set<string>();
    const stepsAfter = ({ state }: Pick<StepperStep, "state">): StepperStep[] => {
      if (state === undefined || branches >= MAX_BRANCHES) return [];
      seen.add(JSON.stringify(state.values));
      const all = stepper.steps(state);
      branches += all.length;
      const fresh = all.filter((each) => each.state && !each.breaks[0] && !seen.has(JSON.stringify(each.state.values)));
      const receiving = fresh.filter((each) => receivedBy(each).length > 0);
      return isPrompt && receiving.length > 0 ? receiving : fresh;
    };
    return { start, steps: [...walkFrom({ state: start }, stepsAfter, policy, MAX_STEPS)] };
  };
  // A uniform run leaves most messages in transit, so every second run delivers them at once.
  const walks = Array.from({ length: RUNS }, (_, run) => takeRun(run % 2 === 1));
  return walks.filter(({ steps }) => steps.length > 0).sort((one, other) => varietyOf(other) - varietyOf(one))[0];
}

/** Counts the different steps, sentences and shown values, and the messages that arrive. */
function varietyOf({ steps }: Walk): number {
  const shown = steps.flatMap(({ step, state }) => [[step.name, step.from], step.says, ...(state?.shows ?? [])]);
  return new Set(shown.map((each) => JSON.stringify(each))).size + 2 * steps.flatMap(receivedBy).length;
}

function receivedBy({ step }: Pick<StepperStep, "step">) {
  return step.messages.filter(({ kind }) => kind === "receive");
}
