import type { Stepper, StepperState, StepperStep } from "everystep";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { uniform } from "../../src/speed/search/walk/policies.js";
import { Random } from "../../src/speed/search/walk/random-walk.js";
import { walkFrom } from "../../src/speed/search/walk/take-steps.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";

/* A model that holds has no counterexample to draw. The most eventful of a few random runs shows how it works. */

const [RUNS, MAX_STEPS] = [16, 26];
const MAX_STARTS = 100;
/** Of one series of runs. The worker answers nothing else meanwhile. */
const MAX_BRANCHES = 3000;

interface ExampleRequest {
  readonly spec: SpecInput;
  readonly start: StepperState;
  /** True if the user has chosen that state, even if it is the first. */
  readonly keepsStart?: boolean;
}

export interface ExampleWalk extends Walk {
  /** True if a step could still change its last state. */
  readonly isCutShort: boolean;
}

/** Returns the same run for the same request. It has no error, violates no invariant, and repeats no state. */
export async function exampleWalk(request: ExampleRequest): Promise<ExampleWalk | undefined> {
  const stepper = await stepperOf(request.spec);
  const walk = chooseExample(stepper, request);
  if (walk === undefined) return undefined;
  const last = walk.steps.at(-1)?.state ?? walk.start;
  return { ...walk, isCutShort: stepper.steps(last).some(({ state }) => !isSameDatum(state?.values, last.values)) };
}

function chooseExample(stepper: Stepper<Outline>, { spec, start, keepsStart }: ExampleRequest): Walk | undefined {
  const own = chooseRun(stepper, [start], ({ steps }) => steps.length > 0);
  if (!/\bmarks\b/.test(spec.text) || (own && hasMark(own))) return own;
  const starts = stepper.initialStates(MAX_STARTS);
  const isChosen = JSON.stringify(start.values) !== JSON.stringify(starts[0]?.values);
  if (keepsStart || isChosen || starts.length < 2) return own;
  // The first initial state is often the one without faults, such as an empty set of traitors.
  return chooseRun(stepper, starts.slice(1), hasMark) ?? own;
}

function chooseRun(
  stepper: Stepper<Outline>,
  starts: readonly StepperState[],
  isFit: (walk: Walk) => boolean,
): Walk | undefined {
  const policy = uniform(new Random(1));
  let branches = 0;
  const takeRun = (start: StepperState, isPrompt: boolean): Walk => {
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
  const walks = Array.from({ length: RUNS }, (_, run) =>
    takeRun(present(starts[Math.floor((run * starts.length) / RUNS)]), run % 2 === 1),
  );
  return walks.filter(isFit).sort((one, other) => varietyOf(other) - varietyOf(one))[0];
}

function hasMark({ steps }: Walk): boolean {
  return steps.some(({ step }) => step.mark !== undefined);
}

/** Counts the different steps, sentences and shown values, and the messages that arrive. */
function varietyOf({ steps }: Walk): number {
  const shown = steps.flatMap(({ step, state }) => [[step.name, step.from], step.says, ...(state?.shows ?? [])]);
  return new Set(shown.map((each) => JSON.stringify(each))).size + 2 * steps.flatMap(receivedBy).length;
}

function receivedBy({ step }: Pick<StepperStep, "step">) {
  return step.messages.filter(({ kind }) => kind === "receive");
}
