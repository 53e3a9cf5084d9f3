import { formatFairness } from "../../core/contracts/assumed.js";
import { actorKeyOf, asLabelStep } from "../../core/contracts/label-step.js";
import { isFlicker } from "../../core/contracts/memory/buffers.js";
import { withoutUnfair } from "../../core/contracts/nearest-first.js";
import type {
  AlgorithmProcess,
  AvoidedBranch,
  IdleActor,
  Loop,
  LoopFairness,
  Trace,
} from "../../core/contracts/result.js";
import { DONE, formatProcess, positionsIn } from "../../core/report/algorithm-state.js";
import { abridgeList, formatAfterSteps, joinWords, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { advice } from "./advice.js";
import { formatBlocked, formatWaitingLabel, listDone } from "./blocked-steps.js";

/* Describes a lasso: the length of its loop, and why the loop is fair. */

/** Examples: `by stopping after 2 steps`, `in a loop of 3 steps after 2 steps`. */
function formatLasso({ states }: Trace, { start, back }: Loop): string {
  if (back === undefined) return `by stopping ${formatAfterSteps(states.length)}`;
  const since = start === 0 ? "from the start" : formatAfterSteps(start + 1);
  return `in a loop of ${pluralize(states.length - start, "step")} ${since}`;
}

/** Returns the words that follow "fails": `after 2 steps`, `in a loop of 3 steps after 2 steps`. */
export function formatWhen(trace: Trace): string {
  return trace.loop === undefined
    ? formatAfterSteps(trace.states.length + (trace.omitted ?? 0))
    : formatLasso(trace, trace.loop);
}

/** Explains why fairness does not force the behaviour out of its loop, one sentence in each line. */
export function formatFairnessLines(trace: Trace, style: Style, isFull = false): string[] {
  if (trace.loop === undefined) return [];
  const { taken, disabled, unforced } = explainFairness(trace, trace.loop, isFull ? Infinity : MAX_WAITS);
  const lines = [...taken, ...disabled, ...unforced].flatMap((reason) => reason.split("\n"));
  return lines.map((line, at) => `${at === 0 ? style.strong("Fair:") : "     "} ${line}`);
}

interface FairnessReasons {
  /** About steps that could leave the loop, but need not. They are the likely cause, and can have several lines. */
  readonly unforced: readonly string[];
  readonly disabled: readonly string[];
  readonly taken: readonly string[];
}

/** Speaks of processes and actions. A fair group gets a sentence only if none of them accounts for it. */
export function explainFairness(trace: Trace, loop: Loop, maxWaits = MAX_WAITS): FairnessReasons {
  const { fairness, back, start } = loop;
  const idle = withoutUnfair(loop.idle).filter(({ step }) => !isFlicker(step));
  const explained = new Set(idle.flatMap(({ groups = [] }) => groups));
  const unblocked = idle.filter(({ cause }) => cause !== "blocked");
  const alike = groupBy(unblocked, (each) => describeCause(each, loop));
  const reasons = [...alike.values()].map((actors) => {
    const names = actors.map(formatIdleActor);
    return withWaits(`${joinNames(names)} ${describeCause(actors[0], loop, names.length > 1)}`, actors, maxWaits);
  });
  const isEnd = loop.isIntendedStop === true && maxWaits !== Infinity;
  const blocked = lacksOnlyFairness(loop)
    ? []
    : idle.filter((actor) => actor.cause === "blocked" && (!isEnd || isHalfway(actor, trace)));
  const where = back === undefined ? `in state ${start}` : "throughout the loop";
  const values = back === undefined ? "" : `, with the values of state ${start}`;
  const steps = [...trace.states.slice(start + 1).map(({ step }) => step), back].filter((step) => !isFlicker(step));
  const moving = steps.flatMap((step) => (step && step.kind !== "lose" ? formatProcess(asLabelStep(step)) : []));
  // A huge loop lacks `idle`, and so does one from an earlier release.
  const unfair = loop.idle || !hasFairness(loop) ? [] : listUnfair(trace, loop);
  const disabled = loop.idle ? [] : fairness.filter(({ treatment }) => treatment === "never possible");
  return {
    unforced: [
      ...(hasFairness(loop) ? [] : [describeNoFairness(trace, loop)]),
      ...reasons,
      ...describeInterrupted(
        fairness.filter(({ name, treatment }) => treatment === "impossible" && !explained.has(name)),
      ),
      ...describeAll(unfair, "has no fairness of its own", "have no fairness of their own"),
      ...describeBranches(loop),
    ],
    disabled: [
      ...(isEnd ? [`no step is left in state ${start}, where the spec may end`] : []),
      ...(blocked.length === 0 ? [] : [withWaits(`these steps are blocked ${where}${values}`, blocked, maxWaits)]),
      ...describeAll(namesOf(disabled), `can take no step that changes anything ${where}`),
      ...describeAll(listDone(trace), "is done", "are done"),
      ...(loop.hasMoreIdle && !isEnd ? ["further processes or actions take no step"] : []),
    ],
    taken: [
      ...(loop.assumed
        ? [`the spec assumes ${sanitize(formatFairness(loop.assumed, { isFull: maxWaits === Infinity }))}`]
        : []),
      ...describeAll([...new Set(moving)], "takes steps in the loop", "take steps in the loop"),
      ...describeFairLoss(loop),
    ],
  };
}

function describeFairLoss({ fairLoss = [], back }: Loop): string[] {
  return fairLoss.map(({ channel, lost }) => {
    const head = `${sanitize(channel)} is fair lossy`;
    if (back === undefined) return `${head}, but that forces no step`;
    if (lost.length === 0) return `${head}, and loses nothing in the loop`;
    return `${head}, and the loop also receives what it loses: ${joinNames(lost.map(sanitize))}`;
  });
}

/** True for a process that waits at another label than its first. That is news even where the spec may end. */
export function isHalfway(actor: IdleActor, { states }: Trace): boolean {
  const step = asLabelStep(actor.step);
  const first = states.find((state) => state.step && actorKeyOf(state.step) === actorKeyOf(step))?.step;
  return step.kind === "label" && first !== undefined && asLabelStep(first).from !== step.from;
}

/** True if the behaviour stops although a step is enabled, and the spec has no fairness. */
export function lacksOnlyFairness(loop: Loop): boolean {
  const { back, idle = [] } = loop;
  return !hasFairness(loop) && back === undefined && idle.some(({ cause }) => cause === "unfair");
}

function hasFairness({ fairness, idleWithoutFairness }: Loop): boolean {
  return fairness.length > 0 || idleWithoutFairness !== undefined;
}

function describeAll(names: readonly string[], singular: string, plural = singular): string[] {
  return names.length === 0 ? [] : [`${joinNames(names)} ${names.length === 1 ? singular : plural}`];
}

/** Maximum number of conditions below one sentence. */
const MAX_WAITS = 10;

function withWaits(sentence: string, actors: readonly IdleActor[], most: number): string {
  const waits = actors.flatMap((each) => each.waits);
  return waits.length === 0 ? sentence : [`${sentence}:`, ...formatBlocked(waits, most)].join("\n  ");
}

/** `P(1) at wait`, `Serve(1)` */
function formatIdleActor(actor: IdleActor): string {
  const step = asLabelStep(actor.step);
  return formatProcess(step) + (step.kind === "label" ? ` at ${formatWaitingLabel(step.from)}` : "");
}

/** Returns the words that follow the name of an actor. */
export function describeCause(actor: IdleActor, { back }: Pick<Loop, "back">, isPlural = false): string {
  const { cause, state, enabledIn, groups = [], step } = actor;
  const [is, has, it] = isPlural ? ["are", "have", "them"] : ["is", "has", "it"];
  const lasting = back === undefined ? "" : " throughout the loop";
  const enabled = `${is} enabled${enabledIn === undefined ? lasting : ` in state ${enabledIn}`}`;
  // A step that is interrupted without any fairness has a bound.
  const rule = groups.length > 0 ? "weak fairness" : "`within`";
  switch (cause) {
    case "blocked":
      return `${is} blocked${lasting}`;
    case "branch":
      return `always ${has} a blocked branch, as in state ${state}`;
    case "stuttering": {
      const effects = sanitize(step.says ?? step.effects?.join("; ") ?? "");
      const example = back === undefined ? effects : `in state ${state}, ${effects}`;
      return `can only take steps that change nothing${effects === "" ? "" : ` (${example})`}`;
    }
    case "interrupted":
      if (step.isTick) return `${enabled}, but time may pass only in the states in which nothing ages`;
      return `${enabled} but not in state ${state}, so ${rule} does not force ${it}`;
    case "unfair":
      return `${enabled}, but the spec has no fairness for ${isPlural ? "these steps" : "this step"}`;
    case "overtaken":
      return `${enabled}, but other steps satisfy the fairness of ${joinWords(groups.map(sanitize))}`;
    case "unforced":
      return `${enabled}, but fairness covers ${it} only in some states`;
  }
}

function describeNoFairness(trace: Trace, { back }: Loop): string {
  const may = back === undefined ? "stop here for ever" : "repeat this loop for ever";
  return `${processesOf(trace).length === 0 ? advice().noFairness : "nothing is fair"}, so a behaviour may ${may}`;
}

export function processesOf({ variables }: Trace): readonly AlgorithmProcess[] {
  return variables.flatMap(({ processes }) => processes ?? []);
}

/** Maximum number of declarations that are proposed for branches. */
const MAX_PROPOSED = 3;

/** Returns one avoided branch for each declaration of fairness that would force it. */
export function unfairBranchesOf({ avoidedBranches = [], fairness }: Loop): AvoidedBranch[] {
  // A branch that has fairness already is explained with its group.
  const unfair = avoidedBranches.filter(({ name }) => fairness.every((group) => group.name !== name));
  return [...groupBy(unfair, ({ declaration }) => declaration).values()].map(([first]) => first).slice(0, MAX_PROPOSED);
}

export function describeAvoided({ name, isAlwaysEnabled }: AvoidedBranch): string {
  return `${sanitize(name)} is ${isAlwaysEnabled ? "always enabled" : "enabled now and then"}, and never taken`;
}

function describeBranches(loop: Loop): string[] {
  const lines = unfairBranchesOf(loop).map((branch) => `  ${describeAvoided(branch)}`);
  return lines.length === 0 ? [] : [`fairness does not choose among the branches of a step:\n${lines.join("\n")}`];
}

/** Returns the processes and actions that have no fairness, and take no step in the loop. */
export function listUnfair(trace: Trace, { fairness, start, back, idleWithoutFairness }: Loop): string[] {
  if (idleWithoutFairness !== undefined) return idleWithoutFairness.map(sanitize);
  const groups = fairness.map(({ name }) => sanitize(name).replace(/ outside .*/, ""));
  if (processesOf(trace).length < 2 || (back === undefined && groups.includes("Next"))) return [];
  const steps = [back, ...trace.states.slice(start + 1).map(({ step }) => step)];
  const moving = steps.flatMap((step) => (step?.process ? formatProcess(step.process) : []));
  return positionsIn(trace, trace.states[start]?.values ?? [])
    .flatMap(({ process, label }) => (label === DONE ? [] : formatProcess(process)))
    .filter((name) => !moving.includes(name) && !groups.includes(name));
}

function namesOf(groups: readonly LoopFairness[]): string[] {
  return groups.map(({ name }) => sanitize(name));
}

/** Maximum number of states for which the disabled groups get a line of their own. */
const MAX_STATES = 3;

/** Lists the weakly fair groups that are not continuously enabled, by the state in which they are disabled. */
function describeInterrupted(groups: readonly LoopFairness[]): string[] {
  const sorted = groups.toSorted((one, other) => (one.state ?? 0) - (other.state ?? 0));
  const byState = [...groupBy(sorted, ({ state = 0 }) => String(state))];
  const others = byState.length > MAX_STATES + 1 ? byState.splice(MAX_STATES).flatMap(([, own]) => own) : [];
  const lines = byState.map(([at, own]) => {
    const [are, they, them] = own.length === 1 ? ["is", "it", "it"] : ["are", "they", "them"];
    const never = `${joinNames(namesOf(own))} ${are} never continuously enabled`;
    const disabled = `in state ${at} ${they} can take no step that changes anything`;
    return `${never} (${disabled}), so weak fairness does not force ${them}`;
  });
  return others.length === 0 ? lines : [...lines, `the same holds for ${joinNames(namesOf(others))}, in other states`];
}

/** Maximum number of groups of one process or action that are listed in full. */
const MAX_NAMED = 4;
/** Sorts `P(2)` before `P(10)`. Created on first use, because that takes 10 ms. */
let byNumbers: Intl.Collator | undefined;
const MAX_LISTED = 12;

/** Counts many names of one process or action: `Send(1, 2), Send(1, 3) and 7 more of Send`. */
function joinNames(names: readonly string[]): string {
  const texts = [...groupBy(names, stemOf)].flatMap(([stem, unordered]) => {
    byNumbers ??= new Intl.Collator("en", { numeric: true });
    const members = unordered.toSorted(byNumbers.compare);
    if (members.length <= MAX_NAMED) return members;
    return [...members.slice(0, 2), `${members.length - 2} more of ${stem}`];
  });
  return joinWords(abridgeList(texts, MAX_LISTED - 1, MAX_LISTED));
}

/** The name, the arguments and the optional part of `P(2).fire`. */
const INSTANCE = /^([A-Za-z]\w*)(\(.*\))((?<! when .*)(?:\.| at )\S+)?$/;

/** Returns `P` for `P(2)`. A group declared for several processes or actions, or with `_`, keeps its name. */
function stemOf(name: string): string {
  if (name.includes(" or ") || name.includes("_)") || name.includes("_, ")) return name;
  return name.replace(INSTANCE, "$1$3");
}
