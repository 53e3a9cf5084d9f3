import { findIdleActors, isIntendedStop } from "../../../check/outcome/idle-actors.js";
import { cycleOf } from "../../../check/outcome/loop-survey.js";
import { forbiddenDeadlock } from "../../../check/point-of-no-return.js";
import { isAtOtherLabel, isTermination, listDone, subjectOf } from "../../../check/report/blocked-steps.js";
import { describeAvoided, describeCause, isHalfway } from "../../../check/report/loop-fairness.js";
import { laneFinder } from "../../../check/report/messages/space-time-diagram.js";
import { unrolled } from "../../../check/report/rising-loop.js";
import { asLabelStep } from "../../../core/contracts/label-step.js";
import { withoutUnfair } from "../../../core/contracts/nearest-first.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { IdleActor, NamedValue, Trace, TraceStep, Wait } from "../../../core/contracts/result.js";
import type { Part } from "../../../core/contracts/transition-system.js";
import { formatProcess } from "../../../core/report/algorithm-state.js";
import { joinWords } from "../../../core/report/phrases.js";
import { groupBy, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize, truncate } from "../../../core/report/printable-text.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { engineOf } from "../engine-of.js";
import type { Failure } from "../failure.js";
import { withValues } from "./claim-reason.js";

/* Says in a clause why a participant takes no step in a deadlock, or in the loop of a liveness failure. */

/** Bounds the clauses of a picture, the conditions of a clause, and the values of a condition. */
const [MAX_CLAUSES, MAX_CONDITIONS, MAX_PARTS] = [8, 2, 5];
/** Bounds the further clauses about variables that no other clause names, and the names in a list. */
const [MAX_EXTRA, MAX_NAMES] = [6, 3];
const [MAX_TEXT, MAX_VALUE] = [100, 60];

export interface Waiting {
  readonly step?: TraceStep;
  readonly participant: string;
  readonly text: string;
  /** True for the first blocked step. */
  readonly isNearest?: boolean;
}

interface Clause extends Waiting {
  /** What its conditions read. */
  readonly subject?: string;
}

/**
 * Returns undefined unless the trace ends in a deadlock, or has a loop and a `failure`. Each participant gets a clause
 * before any gets a second one, and enabled steps come before blocked ones.
 */
export function listWaiting(trace: Trace, model: Outline, failure: Failure): readonly Waiting[] | undefined {
  const { loop } = trace;
  const { states } = unrolled(trace);
  if (loop === undefined ? !endsInDeadlock(trace, model) : failure.violated === undefined) return undefined;
  const engine = engineOf(model);
  const stateAt = (at: number) => engine.stateOf(states[at]?.values ?? []);
  const cycle = cycleOf(trace, stateAt);
  const idle = withoutUnfair(loop?.idle ?? findIdleActors(engine, cycle, failure.why).idle);
  const isEnd = isIntendedStop(trace, engine, stateAt, idle);
  const isNews = (actor: IdleActor) => !actor.waits.every(isOfTranslation) && (!isEnd || isHalfway(actor, trace));
  const relevant = idle.filter((actor) => actor.cause !== "blocked" || isNews(actor));
  const nearest = relevant.find(({ cause }) => cause === "blocked");
  const participantOf = laneFinder(trace);
  const turns = [...groupBy(relevant, ({ step }) => participantOf(step))].flatMap(([participant, own]) => {
    const byAction = groupBy(own, ({ step, cause }) => `${step.name} ${cause}`);
    const actors = [...byAction.values()].map(([actor]) => actor);
    return [...groupBy(actors, obstacleOf).values()].map(([actor, ...alike], turn) => {
      const rank = actor.cause === "blocked" ? turn + 0.5 : turn;
      const others = alike.map(({ step }) => formatProcess(step));
      const text = describeActor(actor, participant, trace) + formatOthers("this value also blocks", others);
      const subject = actor.waits.map(subjectOf).join();
      return { step: actor.step, participant, text, rank, subject, isNearest: actor === nearest };
    });
  });
  const clauses = turns.sort((one, other) => one.rank - other.rank);
  const avoided = (loop?.back && engine.temporal().avoidedBranches?.(cycle.states, cycle.end)) ?? [];
  const branches = avoided.flatMap((branch) => {
    const step = cycle.steps.find((each) => branch.name.startsWith(`${formatProcess(each)}.`));
    return step ? { step, participant: participantOf(step), text: `the branch ${describeAvoided(branch)}` } : [];
  });
  const done = loop ? listDone(trace).map((participant) => ({ participant, text: "is done" })) : [];
  return selectClauses([...branches.slice(0, MAX_CONDITIONS), ...clauses, ...done]);
}

/** Returns a key that is equal for actions that the same values block. */
function obstacleOf({ step, cause, waits }: IdleActor): string {
  const facts = waits.map((wait) => describeWait(wait).facts);
  const mayMerge = cause === "blocked" && asLabelStep(step).kind !== "label" && facts.every(Boolean);
  return mayMerge ? facts.join() : `${step.name} ${cause}`;
}

/** A clause beyond the limit stays if its subject is new. If it repeats a clause, that one names its participant. */
function selectClauses(all: readonly Clause[]): readonly Waiting[] {
  const isNew = ({ subject }: Clause, at: number): boolean =>
    Boolean(subject) && all.findIndex((each) => each.subject === subject) === at;
  const shown = all.filter((clause, at) => at < MAX_CLAUSES || isNew(clause, at)).slice(0, MAX_CLAUSES + MAX_EXTRA);
  const omitted = all.filter((clause) => !shown.includes(clause));
  return shown.map((clause) => {
    const isLast = shown.findLast(({ text }) => text === clause.text) === clause;
    const others = omitted.flatMap(({ text, participant }) => (isLast && text === clause.text ? participant : []));
    return { ...clause, text: clause.text + formatOthers("likewise", others) };
  });
}

function formatOthers(words: string, names: readonly string[]): string {
  if (names.length === 0) return "";
  const listed = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), "others"] : names;
  return `; ${words} ${joinWords(listed)}`;
}

function isOfTranslation(wait: Wait): boolean {
  return isAtOtherLabel(wait) || isTermination(wait);
}

function endsInDeadlock({ states }: Trace, model: Outline): boolean {
  const [engine, last] = [engineOf(model), states.at(-1)];
  return last !== undefined && forbiddenDeadlock(engine).state?.(engine.stateOf(last.values)) === true;
}

/** Returns the words that follow the name of the participant. */
function describeActor(actor: IdleActor, participant: string, { loop }: Trace): string {
  const step = asLabelStep(actor.step);
  const needs = describeWaits(actor.waits);
  const action = step.kind === "label" || formatProcess(step) === participant ? "" : formatProcess(step);
  const label = step.kind === "label" ? `at ${sanitize((step.written ?? step).from ?? "")}` : "";
  const words =
    actor.cause === "blocked"
      ? [action, "waits", label, loop?.back && `for ever, as in state ${actor.state}`]
      : [action, label, describeCause(actor, { back: loop?.back })];
  return words.filter(Boolean).join(" ") + (needs && `: ${needs}`);
}

/** Describes the conditions at which the branches of a step are blocked. */
function describeWaits(waits: readonly Wait[]): string {
  const conditions = waits.map((wait, at) => (at < MAX_CONDITIONS ? describeWait(wait).text : "…"));
  return [...new Set(conditions)].join("; or ");
}

/** `needs turn == 0, but turn = 1`, `requests is full`. It describes the first branch that is blocked there. */
function describeWait(wait: Wait): { text: string; facts: string } {
  const { written, condition, named } = fillWait(wait);
  if (wait.reason === "full") return { text: `${named[0]?.text} is full`, facts: "" };
  const informative = named.filter((part) => part.text !== formatDatum(part.value));
  // The values of the operands show which test of the condition fails.
  const isRepeated = (part: Part): boolean =>
    [written, condition].includes(part.text) || (isTest(part) && condition.includes(part.text));
  const operands = informative.filter((part) => !isRepeated(part));
  const shown = operands.length > 0 ? operands : informative;
  const facts = [...new Set(shown.map(formatPart))].slice(0, MAX_PARTS).join(", ");
  const isStatement = /^(receive|pick) /.test(condition);
  return { text: `needs ${isStatement ? "to " : ""}${condition}${facts && `, but ${facts}`}`, facts };
}

/** Returns the condition and the parts of the first branch, with values in place of its bound names and keys. */
export function fillWait({ text, process, ways: [way] }: Wait) {
  const { parts = [], bindings = [], parameters = [] } = way ?? {};
  const self = process?.self === undefined ? [] : [{ name: "self", value: process.self }];
  const names = [...bindings.toReversed(), ...parameters, ...self];
  const written = text.replace(/^when /, "");
  // A part of a definition can use the same name for another value.
  const isShadowed = ({ name, value }: NamedValue): boolean =>
    parts.some((part) => part.text === name && !isSameDatum(part.value, value));
  const outer = names.filter((each) => !isShadowed(each));
  const filled = parts.map((part) => ({ ...part, text: withValues(part.text, outer) }));
  // `free[1]` says more than `free[right(0)]`. A name without arguments may be bound by a quantifier.
  const isClosed = (key: Part): boolean => !/[\p{L}_][\p{L}\d_]*(?![\p{L}\d_(])/u.test(key.text);
  const keys = filled.filter(
    (key) => isClosed(key) && !isCompound(key.value) && filled.some((part) => part.text.includes(`[${key.text}]`)),
  );
  const withKeys = (whole: string): string =>
    keys.reduce((rest, key) => rest.replaceAll(`[${key.text}]`, () => `[${formatDatum(key.value)}]`), whole);
  const condition = truncate(withKeys(withValues(written, names)), MAX_TEXT);
  const named = filled
    .filter((part) => !keys.includes(part) || condition.includes(part.text))
    .map((part) => ({ ...part, text: withKeys(part.text) }));
  return { written, condition, named };
}

function isTest({ text, value }: Part): boolean {
  return typeof value === "boolean" && text.replace(/\[.*?\]/g, "").includes(" ");
}

function formatPart(part: Part): string {
  const verb = isTest(part) || part.text.endsWith(",") ? "is" : "=";
  return `${truncate(part.text, MAX_VALUE)} ${verb} ${formatBrief(part.value, MAX_VALUE)}`;
}
