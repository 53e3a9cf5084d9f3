import { laneFinder } from "../../../check/report/messages/space-time-diagram.js";
import { unrolled } from "../../../check/report/rising-loop.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Explanation, Trace, TraceStep } from "../../../core/contracts/result.js";
import { shownName } from "../../../core/contracts/scopes.js";
import { formatProcess } from "../../../core/report/algorithm-state.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { formatArguments, formatBrief, formatDatum } from "../../../core/report/values.js";
import { engineOf } from "../engine-of.js";
import type { Causality } from "./causality.js";
import type { Cause } from "./claim-causes.js";
import type { ClaimChange } from "./claim-changes.js";
import { listFailings } from "./claim-reason.js";
import { type ColumnFinder, textOf } from "./participant-labels.js";
import type { Waiting } from "./waits.js";

/** A state of a participant that lasts. Its ends are indices of states. */
export interface Band {
  readonly column: number;
  readonly from: number;
  /** Undefined if it lasts beyond the last step. */
  readonly to: number | undefined;
  /** What is new at its start: `in critical section`, `role = leader`. */
  readonly labels: readonly string[];
  /** Those of the labels that hold since an earlier step. */
  readonly earlierLabels?: readonly string[];
  /** True if this state makes the claim false. */
  readonly isFault: boolean;
}

interface Scene {
  readonly trace: Trace;
  readonly causality: Causality;
  readonly findColumn: ColumnFinder;
  /** For each state, the parts of the claim that change there. They replace the label of a compound value. */
  readonly changes?: readonly (readonly ClaimChange[])[] | undefined;
}

const [MAX_LABELS, MAX_VALUE] = [3, 30];
/** Bounds the states that are searched for the start of a wait. */
const MAX_WAITING_STATES = 100;

/**
 * Returns the bands of all lanes. A band of the fault is the last of its lane. If there are `witnesses`, only they have
 * one.
 */
export function findBands(
  scene: Scene,
  causes: readonly Cause[],
  starved: Band | undefined,
  witnesses: readonly string[],
): readonly Band[] {
  const { trace, causality, findColumn } = scene;
  const owners = (trace.states[0]?.shows ?? []).map(({ name, key }) =>
    key === undefined ? -1 : findColumn(name, key),
  );
  const drawn = causes.flatMap((cause) => splitShared(scene, cause));
  return causality.columns.flatMap((name, column) => {
    const lines = [...owners.keys()].filter((at) => owners[at] === column);
    const own = drawn
      .filter((cause) => (ownerOf(scene, cause) ?? causality.events[cause.since - 1]?.column) === column)
      .sort((one, other) => other.since - one.since);
    const bands = lines.length > 0 ? bandsOfShows(scene, column, lines) : bandsOfCause(scene, column, own);
    const caused = witnesses.length === 0 || witnesses.includes(name) ? faultOf(scene, column, own, lines) : undefined;
    const witnessed = witnesses.includes(name) ? witnessBandOf(scene, column, lines) : undefined;
    const fault = starved?.column === column ? starved : (caused ?? witnessed);
    if (fault === undefined) return bands;
    const earlier = bands.filter(({ from }) => from < fault.from);
    return [...earlier.map((band) => ({ ...band, to: Math.min(band.to ?? fault.from, fault.from) })), fault];
  });
}

/** Returns a band for each participant of a deadlock, from the state since which it is blocked. */
export function findWaitingBands({ trace, causality, findColumn }: Scene, model: Outline): readonly Band[] {
  const { waits = [], events } = causality;
  const [engine, participantOf] = [engineOf(model), laneFinder(trace)];
  const enabled: (readonly number[])[] = [];
  const isEnabled = (column: number, at: number): boolean => {
    enabled[at] ??= engine
      .branches(engine.stateOf(trace.states[at]?.values ?? []), true)
      .flatMap(({ step }) => (step.isCrash || step.kind === "lose" ? [] : findColumn(participantOf(step))));
    return enabled[at].includes(column);
  };
  return waits.flatMap((lines, column) => {
    if (lines.length === 0) return [];
    const last = events.findLast((event) => event.column === column && !event.isLoss)?.state ?? 0;
    const earliest = Math.max(last, trace.states.length - MAX_WAITING_STATES);
    const from = 1 + trace.states.findLastIndex((_, at) => at < earliest || isEnabled(column, at));
    return { column, from, to: undefined, labels: [], isFault: true };
  });
}

/** True for the label of a process, which nearly every step changes. */
function isLabel({ variable }: Cause): boolean {
  return variable.role === "pc" || variable.name === "pc";
}

/** Returns the indices of the states in which a cause has a new value. */
function changesOf({ history }: Cause): readonly number[] {
  return [...history.keys()].filter((state) => state > 0 && !isSameDatum(history[state], history[state - 1]));
}

/** Splits a set of participants into a cause for each. Drops a shared value that is too long for a label. */
function splitShared(scene: Scene, cause: Cause): readonly Cause[] {
  if (ownerOf(scene, cause) !== undefined) return [cause];
  const elementsOf = (value: Datum | undefined): readonly Datum[] => (hasForm(value, "set") ? value.set : []);
  const value = cause.history.at(-1) ?? null;
  const members = elementsOf(value).map((key): Cause => {
    const history = cause.history.map((old) => elementsOf(old).some((each) => isSameDatum(each, key)));
    return { ...cause, keys: [key], history, since: history.lastIndexOf(false) + 1, isMembership: true };
  });
  const isParticipant = (member: Cause): boolean => ownerOf(scene, member) !== undefined && !mayBeData(scene, member);
  if (members.length > 0 && members.every(isParticipant)) return members;
  return formatDatum(value).length > 2 * MAX_VALUE ? [] : [cause];
}

/** A text that never changes stands under the name of its column, and has no band. */
function bandsOfShows(scene: Scene, column: number, lines: readonly number[]): readonly Band[] {
  const [trace, { causality }] = [unrolled(scene.trace), scene];
  const changing = lines.filter((line) => new Set(trace.states.map((_, at) => shownIn(trace, at, [line])[0])).size > 1);
  const own = causality.events.filter((event) => event.column === column && !event.isLoss);
  const reached = (state: number): number => (state < trace.states.length ? state : (trace.loop?.start ?? state - 1));
  const starts = [{ state: 0, labels: [] }, ...own]
    .map(({ state, labels = [] }) => ({ state, labels, text: shownIn(trace, reached(state), changing).join() }))
    .filter(({ text }, at, all) => text !== all[at - 1]?.text);
  return starts.flatMap(({ state, labels, text }, at) =>
    text === "" ? [] : [{ column, from: state, to: starts[at + 1]?.state, labels, isFault: false }],
  );
}

function shownIn({ states }: Trace, state: number, lines: readonly number[]): readonly string[] {
  return lines.flatMap((at) => {
    const line = states[state]?.shows[at];
    return (line !== undefined && line.value !== false && textOf(line)) || [];
  });
}

/** Without a `show`, a lane has the earlier values of its latest cause. */
function bandsOfCause(scene: Scene, column: number, causes: readonly Cause[]): readonly Band[] {
  const cause = causes.find(
    (each) => !isLabel(each) && !each.variable.scope && isScalar(each) && ownerOf(scene, each) === column,
  );
  if (cause === undefined) return [];
  const format = formatterOf(scene, cause);
  return changesOf(cause).flatMap((from, at, changes) => {
    if (cause.isMembership && !cause.history[from]) return [];
    const labels = [format(cause.history[from] ?? null)];
    return { column, from, to: changes[at + 1], labels, isFault: false };
  });
}

/** The band begins once all causes of its participant hold. A `show` that depends on a cause speaks for it. */
function faultOf(scene: Scene, column: number, all: readonly Cause[], lines: readonly number[]): Band | undefined {
  const from = all[0]?.since;
  if (from === undefined) return undefined;
  // A shared value is no state of the participant, so it stands only at the step that wrote it.
  const causes = all.filter((cause) => cause.since === from || ownerOf(scene, cause) !== undefined);
  const plain = causes.filter((cause) => isScalar(cause) || cause.shows.some((line) => lines.includes(line)));
  const changes = plain.length > 0 ? [] : (scene.changes?.[from] ?? []);
  const parts = changes.flatMap(({ text }) => text ?? []).filter(({ length }) => length <= MAX_VALUE);
  if (parts.length > 0) return { column, from, to: undefined, labels: parts.slice(0, MAX_LABELS), isFault: true };
  const labelsOf = (cause: Cause): readonly string[] => {
    const own = cause.shows.filter((line) => lines.includes(line));
    // No trial has found the lines that depend on a value that never changes.
    const shown = shownIn(scene.trace, from, from === 0 ? lines : own);
    return shown.length > 0 ? shown : [formatterOf(scene, cause)(cause.history[from] ?? null)];
  };
  const labels = [...new Set((plain.length > 0 ? plain : causes).flatMap(labelsOf))].slice(0, MAX_LABELS);
  const latest = causes.filter(({ since }) => since === from).flatMap(labelsOf);
  const earlierLabels = labels.filter((label) => !latest.includes(label));
  return { column, from, to: undefined, labels, earlierLabels, isFault: true };
}

/** A witness without a cause of its own is red in the last state. A `show` that has changed says most about it. */
function witnessBandOf({ trace }: Scene, column: number, lines: readonly number[]): Band {
  const from = trace.states.length - 1;
  const texts = shownIn(trace, from, lines).filter(({ length }) => length <= MAX_VALUE);
  const changed = texts.filter((text) => !shownIn(trace, 0, lines).includes(text));
  const labels = (changed.length > 0 ? changed : texts).slice(0, MAX_LABELS);
  return { column, from, to: undefined, labels, isFault: true };
}

/** Returns the band of the participant for which something never happens. */
export function findStarvedBand(scene: Scene, why: Explanation, waiting: readonly Waiting[] = []): Band | undefined {
  const { trace, causality, findColumn } = scene;
  const [due] = listFailings(why).flatMap((failing) => {
    if (failing.kind === "leads to nothing") return { from: failing.state, goal: failing.right };
    if (failing.kind === "never true") return { from: failing.state, goal: failing.text };
    return failing.kind === "no more" ? { from: trace.loop?.start ?? 0, goal: failing.text } : [];
  });
  if (due === undefined) return undefined;
  const { from, goal } = due;
  const named = [
    ...causality.events.flatMap(({ state, column }) => (isNamedIn(goal, trace.states[state]?.step) ? column : [])),
    ...waiting.flatMap(({ step, participant }) => (isNamedIn(goal, step) ? findColumn(participant) : [])),
  ];
  const columns = new Set(named).size === 1 ? named : why.bindings.map(({ value }) => findColumn("", value));
  const [column, other] = new Set(columns.filter((each) => each >= 0));
  if (column === undefined || other !== undefined) return undefined;
  const labels = [goal.length > MAX_VALUE ? "waits forever" : `never: ${goal}`];
  return { column, from, to: undefined, labels, isFault: true };
}

/** True if the text reads the label of this step's process. */
function isNamedIn(text: string, step: TraceStep | undefined): boolean {
  const self = step?.process?.self;
  if (self !== undefined) return text.includes(`pc[${formatDatum(self)}]`);
  return step?.kind === "label" && [" ", "("].some((edge) => ` ${text}`.includes(`${edge}${formatProcess(step)} at `));
}

function isScalar({ history }: Cause): boolean {
  return !isCompound(history.at(-1) ?? null);
}

/** Returns the column of the participant that a cause belongs to; undefined for a shared variable. */
function ownerOf(scene: Scene, cause: Cause): number | undefined {
  const { findColumn } = scene;
  const { variable, keys } = cause;
  const { process } = variable;
  if (process !== undefined)
    return [process + formatArguments(keys.slice(0, 1)), process].map((name) => findColumn(name)).find((at) => at >= 0);
  const column = findColumn(variable.name, keys[0]);
  const isEverOwn = changesOf(cause).some((at) => scene.causality.events[at - 1]?.column === column);
  return column < 0 || (mayBeData(scene, cause) && !isEverOwn && typeof cause.history.at(-1) !== "boolean")
    ? undefined
    : column;
}

/** True if the key is a number under which other participants write. It can then be the index of a slot, or a value. */
function mayBeData({ findColumn, causality }: Scene, cause: Cause): boolean {
  const [key] = cause.keys;
  return (
    typeof key === "number" &&
    changesOf(cause).some((at) => causality.events[at - 1]?.column !== findColumn(cause.variable.name, key))
  );
}

/** Formats `at cs` or `role = leader`, without the key that names the participant. Reads the whole history once. */
function formatterOf(scene: Scene, cause: Cause): (value: Datum) => string {
  const { variable, selectors } = cause;
  if (cause.isMembership) return () => `in ${sanitize(variable.name)}${selectors.join("")}`;
  const isOwned = ownerOf(scene, cause) !== undefined;
  if (isLabel(cause) && isOwned)
    return (value) => `at ${hasForm(value, "string") ? sanitize(value.string) : formatDatum(value)}`;
  const hasOwnKey = isOwned && (variable.process === undefined || scene.findColumn(variable.process) < 0);
  const name = sanitize(variable.role === "local" ? shownName(variable).replace(/.*?\./, "") : variable.name);
  const isIndexOmitted =
    hasOwnKey && (variable.role === "local" || !mayBeData(scene, cause)) && !selectors[1]?.startsWith("[");
  return (value) => `${name}${selectors.slice(isIndexOmitted ? 1 : 0).join("")} = ${formatBrief(value, MAX_VALUE)}`;
}
