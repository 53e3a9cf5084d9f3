import { takeVaried } from "../../core/base/take-varied.js";
import type { Datum } from "../../core/contracts/datum.js";
import { withShownValue } from "../../core/contracts/language/bit-words.js";
import { nearestFirst } from "../../core/contracts/nearest-first.js";
import type { Trace, Wait, WaitingWay } from "../../core/contracts/result.js";
import { DONE, formatProcess, positionsIn } from "../../core/report/algorithm-state.js";
import { groupDigits, joinWords } from "../../core/report/phrases.js";
import { groupBy, hasForm } from "../../core/report/plain-data.js";
import { sanitize, widthOf } from "../../core/report/printable-text.js";
import { formatLine } from "../../core/report/source-excerpt.js";
import type { Style } from "../../core/report/style.js";
import { formatArguments, formatDatum } from "../../core/report/values.js";
import { formatOneLine } from "./explain-violation.js";

/* Explains why steps, or initial states, are not enabled: the process, its label, the condition, and the values. */

/** Further lines are only counted. */
const MAX_LINES = 24;
/** A longer list gets one line for each action and condition. */
const MAX_UNMERGED = 16;
/** If a condition and its values are wider than this, the values go on the next line. */
const MAX_LINE_WIDTH = 120;

/** Returns one line for each blocked step, with the values that block it, indented like the reasons of a claim. */
export function formatBlockedLines(waits: readonly Wait[], style: Style, isFull = false): string[] {
  return listBlocked(waits, isFull ? Infinity : MAX_LINES).flatMap(({ text, values }) => {
    if (values === "") return [`     ${text}`];
    if (widthOf(text) + widthOf(values) + 8 <= MAX_LINE_WIDTH) return [`     ${text} — ${style.changed(values)}`];
    return [`     ${text}`, `       — ${style.changed(values)}`];
  });
}

export function formatBlocked(waits: readonly Wait[], most = MAX_LINES): string[] {
  return listBlocked(waits, most).map(({ text, values }) => text + (values === "" ? "" : ` — ${values}`));
}

export interface BlockedGroup {
  readonly text: string;
  readonly values: string;
}

interface CountedGroup extends BlockedGroup {
  /** The first one of the group. */
  readonly wait: Wait;
  /** The blocked branches, or 1 for a process of PlusCal. */
  readonly count: number;
}

/** Shortens a long list. Lines about the same variables give way first. */
function listBlocked(waits: readonly Wait[], most: number): readonly BlockedGroup[] {
  const all = countBlocked(waits);
  if (most === Infinity || all.length <= Math.min(most, MAX_UNMERGED)) return all;
  const merged = [...groupBy(all, ({ wait }) => conditionKeyOf(wait)).values()].map(([first, ...others]) => {
    if (others.length === 0) return first;
    const count = others.reduce((sum, each) => sum + each.count, 0);
    const more = others.some(({ wait }) => wait.isSampled) ? "more" : `${groupDigits(count)} more`;
    return { ...first, values: [first.values, `this condition blocks ${more}`].filter(Boolean).join("; ") };
  });
  if (merged.length <= most) return merged;
  const rest = { text: `and ${groupDigits(merged.length - most)} more`, values: "" };
  return [...takeVaried(merged, most, ({ wait }) => subjectOf(wait)), rest];
}

function conditionKeyOf({ kind, name, from, line, text }: Wait): string {
  return JSON.stringify([kind, name, from, line, text]);
}

/** Returns a key for what a condition reads. `phase[j] = "new"` and `phase[k] = "done"` have the same. */
export function subjectOf({ text, ways: [way] }: Wait): string {
  const places = (way?.parts ?? []).map((part) => part.text.replace(/\[.*?\]/g, ""));
  return places.find((place) => !place.includes(" ")) ?? text;
}

/** Drops the numbers of calls, as the rows of a trace do: in `acquire[2].take`, the 2 looks like a lock's index. */
export function formatWaitingLabel(label = ""): string {
  return sanitize(label).replace(/\[\d+\](?=\.)/g, "");
}

/** Groups the processes and action instances that the same condition blocks with the same values. */
export function groupBlocked(waits: readonly Wait[]): readonly BlockedGroup[] {
  return countBlocked(waits).map(({ text, values }) => ({ text, values }));
}

function countBlocked(given: readonly Wait[]): readonly CountedGroup[] {
  const waits = nearestFirst(given);
  const byProcess = groupBy(
    waits.filter(({ process }) => process !== undefined),
    ({ process }) => (process ? `${formatProcess(process)} at ${sanitize(process.from)}` : ""),
  );
  if (byProcess.size === 0) return groupByCondition(waits);
  const others = waits.filter((wait) => !wait.process && !isAtOtherLabel(wait) && !isTermination(wait));
  const processes = [...byProcess].map(([place, own]) => ({ ...describeProcess(place, own), wait: own[0], count: 1 }));
  return [...processes, ...groupByCondition(others)];
}

/** `P(1) at get, line 7: await free, or line 8: with m \in inbox` */
function describeProcess(place: string, waits: readonly Wait[]): BlockedGroup {
  const conditions = waits.map((wait) => {
    const statement = wait.reason === "empty" ? wait.text.replace(/^\\E/, "with") : `await ${wait.text}`;
    return `${formatLine(wait)}: ${formatOneLine(statement)}`;
  });
  const values = waits.flatMap((wait) => [
    ...wait.ways.map((way) => formatValues(wait, way)),
    wait.untold > 0 ? `${groupDigits(wait.untold)} more` : "",
  ]);
  return { text: `${place}, ${conditions.join(", or ")}`, values: [...new Set(values)].filter(Boolean).join("; ") };
}

/** True for the guard of the action by which an algorithm stutters at its end. */
export function isTermination({ text }: Wait): boolean {
  return /^\(?(\\A self \\in ProcSet ?: pc\[self\]|pc) = "Done"\)?$/.test(text);
}

/** Returns the lines that follow the blocked steps of a deadlock. */
export function formatDeadlockNotes(trace: Trace): readonly string[] {
  const done = trace.language === "tla" ? listDone(trace) : [];
  return done.length === 0 ? [] : [`     ${joinWords(done)} ${done.length === 1 ? "is" : "are"} done`];
}

/** Returns the processes that are done in the last state, and in all states of a loop. */
export function listDone(trace: Trace): string[] {
  const doneIn = (values: readonly Datum[]): string[] => [
    ...positionsIn(trace, values).flatMap(({ label, process }) => (label === DONE ? formatProcess(process) : [])),
    ...trace.variables.flatMap(({ role, process: name = "" }, slot) => {
      const value = role === "pc" ? values[slot] : undefined;
      const isDone = (label: Datum | undefined): boolean => hasForm(label, "variant") && label.variant === "done";
      if (!hasForm(value, "function")) return isDone(value) ? sanitize(name) : [];
      return value.function.flatMap(([key, label]) => (isDone(label) ? formatProcess({ name, arguments: [key] }) : []));
    }),
  ];
  const [first = [], ...others] = trace.states.slice(trace.loop?.start ?? -1).map(({ values }) => doneIn(values));
  return first.filter((name) => others.every((names) => names.includes(name)));
}

function groupByCondition(waits: readonly Wait[]): readonly CountedGroup[] {
  const groups = new Map<string, { readonly wait: Wait; readonly values: string; readonly actors: string[] }>();
  const relevant = waits.filter((wait) => !isAtOtherLabel(wait));
  for (const wait of relevant.length > 0 ? relevant : waits) {
    for (const branch of wait.ways) {
      const values = formatValues(wait, branch);
      const key = conditionKeyOf(wait) + values;
      const group = groups.get(key) ?? { wait, values, actors: [] };
      const actor = sanitize(wait.name) + formatArguments(branch.arguments);
      if (!group.actors.includes(actor)) group.actors.push(actor);
      groups.set(key, group);
    }
    if (wait.untold > 0) groups.set(`${groups.size} more`, { wait, values: "", actors: [] });
  }
  return [...groups.values()].map(({ wait, values, actors: processes }) => ({
    text: formatGroup(wait, processes),
    values,
    wait,
    count: processes.length || wait.untold,
  }));
}

/** True for the guard `pc[self] = "try"` of the action `try`, as PlusCal generates it. */
export function isAtOtherLabel({ name, text }: Wait): boolean {
  return /^pc(?:\[.*\])? = "(\w+)"$/.exec(text)?.[1] === name.split("!").at(-1);
}

/** `P(1) and P(2) at wait, line 23: when not chosen[3]` */
function formatGroup(wait: Wait, processes: readonly string[]): string {
  const { kind, name, from, text, untold } = wait;
  if (processes.length === 0) {
    const counted = `${groupDigits(untold)} more ${untold === 1 ? "branch" : "branches"}`;
    const branches = wait.isSampled ? "more branches" : counted;
    return `${kind === "start" ? "other initial values" : `${branches} of ${sanitize(name)}`}, ${formatLine(wait)}`;
  }
  const at = kind === "label" ? ` at ${formatWaitingLabel(from)}` : "";
  return `${joinWords(processes)}${at}, ${formatLine(wait)}: ${formatOneLine(text)}`;
}

/**
 * Formats values such as `chosen[3] is true` after the earlier choices of the step. For a full mailbox, says that it is
 * full.
 */
function formatValues({ reason, text, process }: Wait, { parts, bindings, parameters = [] }: WaitingWay): string {
  const unexplained = text.split(/\W+/).filter((word) => parts.every((part) => part.text !== word));
  const used = process ? [] : parameters.filter(({ name }) => unexplained.includes(name));
  const named = [...used, ...bindings].map(({ name, ...rest }) => ({ text: name, ...rest }));
  const values = [...named, ...parts]
    .map(withShownValue)
    .map(({ text, value }) => `${formatOneLine(text)} is ${formatDatum(value)}`);
  return [...new Set(values)].join(", ") + (reason === "full" ? ", which is full" : "");
}
