import { present } from "../../core/base/present.js";
import { takeVaried } from "../../core/base/take-varied.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Engine } from "../../core/contracts/engine.js";
import { actorKeyOf, asLabelStep } from "../../core/contracts/label-step.js";
import {
  BlockedBranches,
  type Needs,
  nearestFirst,
  nearnessAmong,
  withoutUnfair,
} from "../../core/contracts/nearest-first.js";
import type { Explanation, IdleActor, Loop, Trace, TraceStep } from "../../core/contracts/result.js";
import type { BlockedBranch } from "../../core/contracts/step-code.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { type Cycle, cycleOf, LoopSurvey, type SurveyedActor } from "./loop-survey.js";

/*
 * Finds why processes and action instances take no step in a deadlock, or in the loop of a liveness failure. It needs
 * only the states, so a picture gets the same facts from a walk or from a saved run.
 */

/** Bounds the actors in all, and those with one name and cause. */
const [MAX_ACTORS, MAX_ALIKE] = [40, 6];

interface Candidate extends Omit<IdleActor, "waits"> {
  readonly actor: SurveyedActor;
}

/** Explains the loop of a trace, if it has one. Call it last, so that no time limit can strike before the verdict. */
export function withIdleActors<S>(
  trace: Trace,
  engine: Engine<S>,
  stateAt: (index: number) => S,
  why?: Explanation,
): Trace {
  if (trace.loop === undefined) return trace;
  const found = findIdleActors(engine, cycleOf(trace, stateAt), why);
  const isIntended = found.idle && isIntendedStop(trace, engine, stateAt, found.idle);
  return { ...trace, loop: { ...trace.loop, ...found, ...(isIntended && { isIntendedStop: true }) } };
}

/**
 * True if no step is left, and `done when` has become true. One that is true from the start only turns off the check
 * for deadlocks. TLA+ marks its end by an action that leaves all variables unchanged.
 */
export function isIntendedStop<S>(
  { loop, states, language }: Trace,
  { system }: Engine<S>,
  stateAt: (index: number) => S,
  idle: readonly IdleActor[],
): boolean {
  const unblocked = idle.filter(({ cause }) => cause !== "blocked");
  if (loop === undefined || loop.back !== undefined || unblocked.some(({ cause }) => cause !== "stuttering"))
    return false;
  if (language === "tla")
    return unblocked.some(({ step }) => !isOfProcess(step) && !step.accesses?.some(({ kind }) => kind === "write"));
  const mayEndIn = (at: number) => system.mayTerminate(stateAt(at));
  return mayEndIn(loop.start) === true && states.some((_, at) => mayEndIn(at) === false);
}

/** Returns nothing if the states have too many branches to try them all. `why` explains the false property. */
export function findIdleActors<S>(
  engine: Engine<S>,
  cycle: Cycle<S>,
  why?: Explanation,
): Pick<Loop, "idle" | "hasMoreIdle"> {
  const survey = new LoopSurvey(engine, cycle);
  // A condition of fairness can fail on a step that the search has not needed. The violation stands.
  if (!unlessThrown([EvaluationFault], () => survey.run())) return {};
  const values = new Set(why?.bindings.map(({ value }) => JSON.stringify(value)));
  const rankOf = ({ actor, step }: Candidate): number => {
    const isWitness = [step.process?.self, ...step.arguments].some((value) => values.has(JSON.stringify(value)));
    return (isWitness ? 0 : 4) + (actor.enabled.size === 0 || actor.isMoving ? 2 : Number(!isOfProcess(step)));
  };
  const nearness = rateActors([...survey.actors.values()], cycle.start, goalOf(engine, why));
  const nearnessOf = ({ actor, cause }: Candidate): number => (cause === "blocked" ? present(nearness.get(actor)) : 0);
  const all = withoutImpossible([...survey.actors.values()])
    .flatMap((actor) => classify(actor, survey) ?? [])
    .sort((one, other) => rankOf(one) - rankOf(other) || nearnessOf(other) - nearnessOf(one));
  const varied = firstOfEach(all, 1, ({ step, cause }) =>
    cause === "blocked" ? actorKeyOf({ ...step, arguments: step.arguments.slice(0, 1) }) : actorKeyOf(step),
  );
  const take = (some: readonly Candidate[]) => takeVaried(firstOfEach(some, MAX_ALIKE, kindOf), MAX_ACTORS, kindOf);
  // Those that reports hide must not displace the others.
  const taken = new Set([...take(varied), ...take(withoutUnfair(varied))]);
  const listed = varied.filter((each) => taken.has(each));
  const waits = describeWaits(engine, cycle, listed);
  const idle = listed
    .map(({ actor, ...facts }) => ({ ...facts, waits: nearestFirst(waits.get(actor)?.list() ?? []) }))
    .filter(({ cause, waits }) => waits.length > 0 || (cause !== "blocked" && cause !== "branch"));
  return { idle, ...(listed.length < all.length && { hasMoreIdle: true }) };
}

function firstOfEach<T>(all: readonly T[], count: number, keyOf: (each: T) => string): readonly T[] {
  const alike = new Map<string, T[]>();
  return all.filter((each) => alike.getOrInsert(keyOf(each), []).push(each) <= count);
}

/** Leaves out instances such as `Send(1, 1)`, which no state enables. One stays if constants turn off its action. */
function withoutImpossible(actors: readonly SurveyedActor[]): readonly SurveyedActor[] {
  const possible = actors.filter(({ enabled, stuttering, isPossible }) => enabled.size > 0 || stuttering || isPossible);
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

/** Rates each actor by its nearest branch in a state. Among equals, one that tests a variable of the goal wins. */
function rateActors(actors: readonly SurveyedActor[], state: number, goal: ReadonlySet<string>) {
  const needsOf = ({ blocked }: SurveyedActor) => blocked.get(state)?.needs ?? [];
  const nearnessOf = nearnessAmong(actors.flatMap(needsOf));
  const rate = (needs: Needs): number =>
    nearnessOf(needs) +
    (needs.requirements.some(({ text }) => wordsOf(text).some((word) => goal.has(word))) ? 0.75 : 0);
  return new Map(actors.map((actor) => [actor, Math.max(0, ...needsOf(actor).map(rate))]));
}

/** Returns the variables that the explanation of a property names. */
function goalOf<S>({ variables }: Engine<S>, why: Explanation | undefined): ReadonlySet<string> {
  const words = (why ? [why, ...why.parts] : []).flatMap(({ text }) => wordsOf(text));
  return new Set(words.filter((word) => variables.some(({ name }) => name === word)));
}

function wordsOf(text: string): readonly string[] {
  return text.split(/[^\p{L}\d_]+/u);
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
  const { step } = present(blocked.get(state));
  return { actor, step, cause: "blocked", state, ...(actor.isUnfair && { lacksFairness: true }) };
}

function classifyEnabled<S>(actor: SurveyedActor, { engine, enabledGroups, takenGroups }: LoopSurvey<S>): Candidate {
  const enabled = [...actor.enabled];
  const groups = [...new Set(enabled.flatMap(([, each]) => [...each.groups]))];
  const starved = groups.filter((group) => !takenGroups.has(group));
  const [enabledIn, { step }] =
    enabled.find(([, each]) => starved.some((group) => each.groups.has(group))) ?? present(enabled[0]);
  const [gap] =
    [...enabledGroups].find(([at, here]) => !actor.enabled.has(at) && starved.every((group) => !here.has(group))) ?? [];
  const names = [step.name, `${step.name}.${step.from}`, step.from];
  const isOnlyBounded = groups.length === 0 && engine.model.time?.deadlines.some(({ name }) => names.includes(name));
  if ((starved.length > 0 || isOnlyBounded) && gap !== undefined)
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
  const waits = new Map<SurveyedActor, BlockedBranches>();
  const isListed = new Map<string, boolean>();
  const add = ({ actor, cause, step: own }: Candidate, branch: BlockedBranch): void => {
    const { step, point, describe } = branch;
    const mayList = (): boolean => {
      const { reason } = describe();
      // If the set has elements in another state, the steps there can have other names or more arguments.
      const isIncomplete = cause === "blocked" && reason === "empty" && !isOfProcess(step);
      if ((cause === "branch" || isIncomplete) && !isLasting(actor, step, point)) return false;
      // A guard after a choice only selects among the values.
      return cause !== "branch" || reason !== "false" || step.bindings.every(({ name }) => name === "self");
    };
    if (isListed.getOrInsertComputed(`${actorKeyOf(own)} ${point}`, mayList))
      waits.getOrInsertComputed(actor, () => new BlockedBranches()).add(point, branch);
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
