import { cached } from "../../base/cached.js";
import { present } from "../../base/present.js";
import { takeVaried } from "../../base/take-varied.js";
import type { Engine } from "../../engine/engine.js";
import { actorKeyOf, asLabelStep } from "../../engine/label-step.js";
import type { IdleActor, Loop, NamedValue, Trace, TraceStep, Wait } from "../../engine/result.js";
import type { BlockedBranch } from "../../engine/step-code.js";
import { EvaluationFault } from "../../engine/transition-system.js";
import { type Cycle, cycleOf, LoopSurvey, type SurveyedActor } from "./loop-survey.js";

/*
 * Finds why processes and action instances take no step in a deadlock, or in the loop of a liveness failure. It needs
 * only the states, so a picture gets the same facts from a walk or from a saved run.
 */

/** Bounds the actors in all, those with one name and cause, and the branches that are described at one condition. */
const [MAX_ACTORS, MAX_ALIKE, MAX_BRANCHES] = [40, 6, 3];

interface Candidate extends Omit<IdleActor, "waits"> {
  readonly actor: SurveyedActor;
}

/** Explains the loop of a trace, if it has one. Call it last, so that no time limit can strike before the verdict. */
export function withIdleActors<S>(
  trace: Trace,
  engine: Engine<S>,
  stateAt: (index: number) => S,
  witnesses?: readonly NamedValue[],
): Trace {
  if (trace.loop === undefined) return trace;
  return { ...trace, loop: { ...trace.loop, ...findIdleActors(engine, cycleOf(trace, stateAt), witnesses) } };
}

/**
 * Returns nothing if the states have too many branches to try them all.
 *
 * @param witnesses the values for which a property is false
 */
export function findIdleActors<S>(
  engine: Engine<S>,
  cycle: Cycle<S>,
  witnesses: readonly NamedValue[] = [],
): Pick<Loop, "idle" | "hasMoreIdle"> {
  const survey = new LoopSurvey(engine, cycle);
  try {
    if (!survey.run()) return {};
  } catch (error) {
    // A condition of fairness can fail on a step that the search has not needed. The violation stands.
    if (error instanceof EvaluationFault) return {};
    throw error;
  }
  const values = new Set(witnesses.map(({ value }) => JSON.stringify(value)));
  const rankOf = ({ actor, step }: Candidate): number => {
    const isWitness = [step.process?.self, ...step.arguments].some((value) => values.has(JSON.stringify(value)));
    return (isWitness ? 0 : 4) + (isOfProcess(step) ? 0 : 2) + (actor.enabled.size === 0 || actor.isMoving ? 1 : 0);
  };
  const all = withoutImpossible([...survey.actors.values()])
    .flatMap((actor) => classify(actor, survey) ?? [])
    .sort((one, other) => rankOf(one) - rankOf(other) || depthOf(other) - depthOf(one));
  const varied = firstOfEach(all, 1, ({ step, cause }) =>
    cause === "blocked" ? actorKeyOf({ ...step, arguments: step.arguments.slice(0, 1) }) : actorKeyOf(step),
  );
  const listed = takeVaried(firstOfEach(varied, MAX_ALIKE, kindOf), MAX_ACTORS, kindOf);
  const waits = describeWaits(engine, cycle, listed);
  const idle = listed
    .map(({ actor, ...facts }) => ({ ...facts, waits: [...(waits.get(actor)?.values() ?? [])] }))
    .filter(({ cause, waits }) => waits.length > 0 || (cause !== "blocked" && cause !== "branch"));
  return { idle, ...(listed.length < all.length && { hasMoreIdle: true }) };
}

function firstOfEach<T>(all: readonly T[], count: number, keyOf: (each: T) => string): readonly T[] {
  const alike = new Map<string, T[]>();
  return all.filter((each) => cached(alike, keyOf(each), () => []).push(each) <= count);
}

/** Leaves out instances such as `Send(1, 1)`, which no state enables. One stays if constants turn off its action. */
function withoutImpossible(actors: readonly SurveyedActor[]): readonly SurveyedActor[] {
  const isImpossible = ({ enabled, stuttering, blocked }: SurveyedActor): boolean =>
    enabled.size === 0 && !stuttering && [...blocked.values()].every(({ step, depth }) => !isOfProcess(step) && !depth);
  const possible = actors.filter((each) => !isImpossible(each));
  const names = new Set(possible.map(({ name }) => name));
  const turnedOff = actors.filter(({ name }) => !names.has(name));
  return [...possible, ...firstOfEach(turnedOff, 1, ({ name }) => name)];
}

function isOfProcess(step: TraceStep): boolean {
  return asLabelStep(step).kind === "label";
}

function kindOf({ step, cause }: Candidate): string {
  return `${step.name} ${step.from} ${cause}`;
}

/** Most actions fail their first condition, because it is not their turn. One that gets further is waiting. */
function depthOf({ actor, step, state }: Candidate): number {
  return isOfProcess(step) ? 0 : (actor.blocked.get(state)?.depth ?? 0);
}

function classify<S>(actor: SurveyedActor, survey: LoopSurvey<S>): Candidate | undefined {
  const { enabled, blocked, stuttering } = actor;
  if (actor.hasFault) return undefined;
  if (actor.isMoving) return findBlockedBranch(actor);
  if (enabled.size > 0) return classifyEnabled(actor, survey);
  // A translation of PlusCal stutters at its end.
  if (stuttering?.step.name === "Terminating") return undefined;
  if (stuttering) return { actor, cause: "stuttering", ...stuttering };
  const { start: state, states } = survey.cycle;
  // The set of a parameter can depend on the state, so an instance need not exist in all states.
  if (blocked.size < states.length) return undefined;
  return { actor, step: present(blocked.get(state)).step, cause: "blocked", state };
}

function classifyEnabled<S>(actor: SurveyedActor, { enabledGroups, takenGroups }: LoopSurvey<S>): Candidate {
  const enabled = [...actor.enabled];
  const groups = [...new Set(enabled.flatMap(([, each]) => [...each.groups]))];
  const starved = groups.filter((group) => !takenGroups.has(group));
  const [enabledIn, { step }] =
    enabled.find(([, each]) => starved.some((group) => each.groups.has(group))) ?? present(enabled[0]);
  const [gap] =
    [...enabledGroups].find(([at, here]) => !actor.enabled.has(at) && starved.every((group) => !here.has(group))) ?? [];
  if (starved.length > 0 && gap !== undefined)
    return { actor, step, cause: "interrupted", state: gap, enabledIn, groups: starved };
  const facts = { actor, step, state: enabledIn, ...(enabled.length < enabledGroups.size && { enabledIn }) };
  if (groups.length === 0) return { ...facts, cause: "unfair" };
  return starved.length === 0 ? { ...facts, cause: "overtaken", groups } : { ...facts, cause: "unforced" };
}

/** Finds a label at which a process always takes a step, and always passes by the same blocked branch. */
function findBlockedBranch(actor: SurveyedActor): Candidate | undefined {
  for (const [state, { step, points }] of actor.blocked) {
    if (!isOfProcess(step) || !actor.enabled.has(state)) continue;
    if ([...points].some((point) => isLasting(actor, step, point))) return { actor, step, cause: "branch", state };
  }
  return undefined;
}

/** True if a condition blocks a branch in each state in which the actor is at the label of this step. */
function isLasting({ statesAtLabel, statesAtPoint }: SurveyedActor, step: TraceStep, point: string): boolean {
  return statesAtPoint.get(point)?.size === statesAtLabel.get(asLabelStep(step).from)?.size;
}

function describeWaits<S>(engine: Engine<S>, { start, states }: Cycle<S>, listed: readonly Candidate[]) {
  const waits = new Map<SurveyedActor, Map<string, Wait>>();
  const add = ({ actor, cause }: Candidate, { step, point, describe }: BlockedBranch): void => {
    const own = cached(waits, actor, () => new Map<string, Wait>());
    const known = own.get(point);
    if (known !== undefined) {
      const isFull = known.ways.length >= MAX_BRANCHES;
      const more = isFull ? { untold: known.untold + 1 } : { ways: [...known.ways, ...describe().ways] };
      own.set(point, { ...known, ...more });
      return;
    }
    const wait = describe();
    // If the set has elements in another state, the steps there can have other names or more arguments.
    const isIncomplete = cause === "blocked" && wait.reason === "empty" && !isOfProcess(step);
    if ((cause === "branch" || isIncomplete) && !isLasting(actor, step, point)) return;
    // A guard after a choice only selects among the values.
    if (cause === "branch" && wait.reason === "false" && step.bindings.some(({ name }) => name !== "self")) return;
    own.set(point, wait);
  };
  const waiting = listed.filter(({ actor, cause, state }) => cause === "branch" || !actor.enabled.has(state));
  for (const at of new Set(waiting.map(({ state }) => state))) {
    const here = new Map(waiting.filter(({ state }) => state === at).map((each) => [actorKeyOf(each.step), each]));
    const absent = [...here.values()].filter(({ actor, cause }) => cause === "interrupted" && !actor.blocked.has(at));
    (engine.code ?? engine.actions)?.eachBlocked(present(states[at - start]), (branch) => {
      const candidate = here.get(actorKeyOf(branch.step));
      if (candidate !== undefined) add(candidate, branch);
      for (const each of absent) if (isCutByReplacement(each.step, branch)) add(each, branch);
    });
  }
  return waits;
}

/** True if an instance `A(n)` is missing because the S of `\E n \in S : A(n)` is empty, and made of a replaced set. */
function isCutByReplacement(instance: TraceStep, { step, leadsTo, describe }: BlockedBranch): boolean {
  if (!leadsTo?.(instance.name)) return false;
  const valuesOf = (each: TraceStep): string[] =>
    [...each.arguments, ...each.bindings.map(({ value }) => value)].map((value) => JSON.stringify(value));
  return valuesOf(step).every((value) => valuesOf(instance).includes(value)) && describe().replaced !== undefined;
}
