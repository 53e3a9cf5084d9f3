import type { StepperState, StepperStep, Trace } from "everystep";
import { endOfLoop } from "../../src/check/report/rising-loop.js";
import { completeTrace } from "../../src/tools/stepping/complete-trace.js";
import { findStep, type Stepper } from "../../src/tools/stepping/stepper.js";
import {
  detailOf,
  failureFingerprint,
  stateFingerprint,
  stepFingerprint,
  UP_TO_0_3,
  type Visit,
} from "../fingerprints.js";
import type { SpecInput, Walk } from "../types.js";
import { stepperOf } from "./compile.js";
import { withDenseMaps } from "./dense-maps.js";

/* Builds walks from initial states, traces and links. */

/** Maximum number of initial states in the page's list. */
const MAX_LISTED = 200;
/** Maximum number of initial states that are compared with the first state of a link. */
const MAX_COMPARED = 20_000;
/** Maximum number of walks that are followed side by side, if a link fits several. */
const MAX_FOLLOWED = 64;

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
export async function replayTrace(request: { readonly spec: SpecInput; readonly trace: Trace }): Promise<Walk> {
  const stepper = await stepperOf(request.spec);
  const trace = completeTrace(request.trace, stepper);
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
  const [last, first] = [steps.at(-1)?.state ?? states[0], endOfLoop({ states, loop })];
  if (last === undefined || first === undefined || loop?.back === undefined || steps.length + 1 < states.length)
    return undefined;
  const step = findStep(stepper, last, { ...first, step: loop.back });
  return step && { step, to: loop.start, ...(loop.rising && { rising: loop.rising }) };
}

interface Link {
  readonly spec: SpecInput;
  readonly fingerprints: readonly number[];
  /** Links of releases up to 0.3.0 have none. */
  readonly details?: readonly number[] | undefined;
}

interface LinkRequest extends Link {
  /** How a game has ended: by a stop, or by the step with this `failureFingerprint`. */
  readonly end?: "stop" | number | undefined;
  /** Further states in which the walk may start, such as that of a counterexample to induction. */
  readonly starts: readonly StepperState[];
}

/** A walk that fits the start of a link, as a list from its last step to its first state. */
interface Candidate {
  readonly visit: Visit & { readonly state: StepperState };
  readonly before: Candidate | undefined;
  /** True if another walk that fits leads to the same state. */
  isAmbiguous: boolean;
}

/**
 * Returns the walk of a link. It ends early if one of its steps is not enabled. If the link fits several walks, this
 * returns the first of the longest.
 */
export async function replayLink(link: LinkRequest): Promise<(Walk & { readonly isAmbiguous: boolean }) | undefined> {
  const stepper = await stepperOf(link.spec);
  const follow = (
    at: number,
    from: readonly (Candidate | undefined)[],
    next: (from?: Candidate) => readonly Visit[],
  ) => {
    const byState = new Map<string, Candidate>();
    for (const before of from) {
      for (const { state, ...rest } of fitting(next(before), at, link, stepper)) {
        if (state === undefined) continue;
        const key = JSON.stringify(state.values);
        const first = byState.get(key);
        if (first === undefined) byState.set(key, { visit: { ...rest, state }, before, isAmbiguous: false });
        else first.isAmbiguous ||= first.before !== before || detailOf(first.visit) !== detailOf({ ...rest, state });
      }
    }
    return [...byState.values()].slice(0, MAX_FOLLOWED);
  };
  const begin = (states: readonly StepperState[]) => follow(0, [undefined], () => states.map((state) => ({ state })));
  let candidates = begin(link.starts);
  if (candidates.length === 0) candidates = begin(stepper.initialStates(MAX_COMPARED));
  let isAmbiguous = false;
  for (let at = 1; at < link.fingerprints.length; at++) {
    const next = follow(at, candidates, (from) => (from === undefined ? [] : stepper.steps(from.visit.state)));
    if (next.length === 0) break;
    isAmbiguous ||= candidates.length === MAX_FOLLOWED;
    candidates = next;
  }
  const path: Candidate[] = [];
  for (let each = candidates[0]; each !== undefined; each = each.before) path.push(each);
  const [first, ...steps] = path.map(({ visit }) => visit).reverse();
  isAmbiguous ||= candidates.length > 1 || path.some((each) => each.isAmbiguous);
  const last = path.length === link.fingerprints.length ? path[0]?.visit.state : undefined;
  const end = last && findEnd(link, last, stepper);
  return first && { start: first.state, steps: steps as StepperStep[], isAmbiguous, ...(end && { end }) };
}

function findEnd({ end }: LinkRequest, last: StepperState, stepper: Stepper): Walk["end"] {
  if (typeof end !== "number") return end;
  return stepper.steps(last).find((step) => step.state === undefined && failureFingerprint(step) === end);
}

/** Returns the first of these traces that fits a whole link, with its index. */
export async function findLinkedTrace(
  link: Link & { readonly traces: readonly (Trace | undefined)[] },
): Promise<{ readonly index: number; readonly walk: Walk } | undefined> {
  const { spec, fingerprints, details, traces } = link;
  const stepper = await stepperOf(spec);
  for (const [index, trace] of traces.entries()) {
    if (trace?.states.length !== fingerprints.length) continue;
    const walk = await replayTrace({ spec, trace });
    const visits = [{ state: walk.start }, ...walk.steps];
    const fits = (visit: Visit, at: number): boolean => {
      if (details === undefined) return fitting([visit], at, link, stepper).length > 0;
      if (detailOf(visit) === details[at]) return true;
      // An earlier release may have had another sentence. Then no step has the link's detail.
      const before = visits[at - 1]?.state;
      return before !== undefined && fitting([visit, ...stepper.steps(before)], at, link, stepper).includes(visit);
    };
    if (visits.length === fingerprints.length && visits.every(fits)) return { index, walk };
  }
  return undefined;
}

/** Returns the visits that have the checksums at one position of a link, as this or an earlier release computes them. */
function fitting(visits: readonly Visit[], at: number, link: Link, { variables }: Stepper): readonly Visit[] {
  const has = ({ step, state }: Visit, members?: string[]): boolean =>
    link.fingerprints[at] ===
    (step ? stepFingerprint({ step, state }, members) : state && stateFingerprint(state, members));
  const found = visits.filter((visit) => has(visit));
  if (link.details !== undefined) {
    const exact = found.filter((visit) => detailOf(visit) === link.details?.[at]);
    return exact.length > 0 ? exact : found;
  }
  const earlier = found.length > 0 ? found : visits.filter((visit) => has(visit, UP_TO_0_3));
  return earlier.length > 0 ? earlier : visits.filter((visit) => has(withDenseMaps(visit, variables)));
}
