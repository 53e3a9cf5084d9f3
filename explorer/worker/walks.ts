import type { StepperState, StepperStep, Trace } from "everystep";
import { findStep, type Stepper } from "../../src/explore/stepper.js";
import { stateFingerprint, stepFingerprint } from "../fingerprints.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";
import { withDenseMaps } from "./dense-maps.js";

/* Builds walks from initial states, traces and links. */

/** Maximum number of initial states in the page's list. */
const MAX_LISTED = 200;
/** Maximum number of initial states that are compared with the first state of a link. */
const MAX_COMPARED = 20_000;

export interface InitialStateList {
  /** Each label has the values that distinguish the state from the others. */
  readonly states: readonly { readonly state: StepperState; readonly label: string }[];
  readonly isComplete: boolean;
}

export async function firstState(spec: SpecInput): Promise<StepperState | undefined> {
  return (await stepperOf(spec)).initialStates(1)[0];
}

export async function listInitialStates(spec: SpecInput): Promise<InitialStateList> {
  const stepper = await stepperOf(spec);
  const all = stepper
    .initialStates(MAX_LISTED + 1)
    .map((state) => ({ state, lines: stepper.describe(state).map(({ text }) => text) }));
  const common = new Set(all[0]?.lines.filter((line) => all.every(({ lines }) => lines.includes(line))));
  const states = all.map(({ state, lines }) => ({
    state,
    label: lines.filter((line) => !common.has(line)).join(", "),
  }));
  return { states: states.slice(0, MAX_LISTED), isComplete: all.length <= MAX_LISTED };
}

/** Returns the steps of a trace. It ends early if the spec does not take one of them. */
export async function replayTrace({ spec, trace }: { readonly spec: SpecInput; readonly trace: Trace }): Promise<Walk> {
  const stepper = await stepperOf(spec);
  const [first, ...others] = trace.states;
  if (first === undefined) throw new Error("The trace has no state.");
  const start = { values: first.values, shows: first.shows };
  const steps: StepperStep[] = [];
  for (const next of others) {
    const step = findStep(stepper, steps.at(-1)?.state ?? start, next);
    if (step === undefined) break;
    // The trace also has the state and the step of a refined spec.
    const state = step.state && { ...step.state, shows: next.shows, seen: next.seen };
    steps.push({ ...step, state });
  }
  return { start, steps, back: loopStep(trace, steps, stepper) };
}

function loopStep({ states, loop }: Trace, steps: readonly StepperStep[], stepper: Stepper): Walk["back"] {
  const [last, first] = [steps.at(-1)?.state ?? states[0], loop && states[loop.start]];
  if (last === undefined || first === undefined || loop?.back === undefined || steps.length + 1 < states.length)
    return undefined;
  const step = findStep(stepper, last, { ...first, step: loop.back });
  return step && { step, to: loop.start };
}

interface LinkRequest {
  readonly spec: SpecInput;
  readonly fingerprints: readonly number[];
  /** Further states in which the walk may start, such as that of a counterexample to induction. */
  readonly starts: readonly StepperState[];
}

/** Returns the walk with these fingerprints. It ends early if one of its steps is not enabled. */
export async function replayLink({
  spec,
  fingerprints: [first, ...others],
  starts,
}: LinkRequest): Promise<Walk | undefined> {
  const stepper = await stepperOf(spec);
  const isFirst = (state: StepperState): boolean => stateFingerprint(state) === first;
  const asDense = (state: StepperState): StepperState => withDenseMaps(state, stepper.variables);
  const find = (is: typeof isFirst) => starts.find(is) ?? stepper.initialStates(MAX_COMPARED).find(is);
  const start = find(isFirst) ?? find((state) => isFirst(asDense(state)));
  if (start === undefined) return undefined;
  const steps: StepperStep[] = [];
  for (const fingerprint of others) {
    const last = steps.at(-1);
    const from = last === undefined ? start : last.state;
    const all = from === undefined ? [] : stepper.steps(from);
    const step =
      all.find((each) => stepFingerprint(each) === fingerprint) ??
      all.find((each) => each.state && stepFingerprint({ ...each, state: asDense(each.state) }) === fingerprint);
    if (step === undefined) break;
    steps.push(step);
  }
  return { start, steps };
}
