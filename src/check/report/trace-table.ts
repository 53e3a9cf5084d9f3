import type { Datum } from "../../core/contracts/datum.js";
import type { Shown, Trace, TraceStep } from "../../core/contracts/result.js";
import { abridgeList, pluralize } from "../../core/report/phrases.js";
import { hasForm, isEqual, without } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { keysOf } from "../../core/report/untyped-values.js";
import { formatBrief, formatDatum, formatKey } from "../../core/report/values.js";
import { formatLoopNote } from "./rising-loop.js";
import { firstOfRow, formatNumbers, formatTicks, isMerged } from "./steps/ticks.js";
import type { Figure } from "./titled-traces.js";
import { type Column, type ColumnGroup, OUT_OF_SCOPE } from "./trace-columns.js";

/* The rows and cells of a trace as a table. The page, Markdown and CSV share them. */

export interface TraceTable {
  /** `MutualExclusion fails`; undefined for a trace that is no result. */
  readonly title: string | undefined;
  readonly rows: readonly Row[];
  readonly groups: readonly ColumnGroup[];
  /** `wanted = attack`, for variables that are left out because they never change. */
  readonly unchanged: readonly string[];
}

export interface Row {
  /** A state, the step back to the start of a loop, stuttering for ever, or a step that ends in an error. */
  readonly kind: "state" | "loop" | "stuttering" | "failing";
  /** Index of the state whose values it has; undefined for a failing step. A rising loop adds a state. */
  readonly state: number | undefined;
  /** Index of the state before the step. */
  readonly before: number | undefined;
  readonly step: TraceStep | undefined;
  /** What stands in place of a step: `initial state`. */
  readonly text: string;
  /** `the loop begins here`; empty for most rows. */
  readonly note: string;
}

export function listRows({ trace, failing }: Figure): Row[] {
  const { states, loop } = trace;
  const last = states.length - 1;
  const all = states.map(
    ({ step }, state): Row => ({
      kind: "state",
      state,
      before: state === 0 ? undefined : state - 1,
      step,
      text: state > 0 ? "" : nameFirstState(trace),
      note: loop?.back !== undefined && loop.start === state ? "the loop begins here" : "",
    }),
  );
  const rows = all.flatMap((row, state): Row | Row[] => {
    if (isMerged(trace, state)) return [];
    const first = firstOfRow(trace, state);
    return row.step?.isTick
      ? { ...row, before: first - 1, step: undefined, text: formatTicks(state - first + 1) }
      : row;
  });
  const end = { before: last, step: undefined, text: "", note: "" };
  if (failing !== undefined)
    rows.push({ ...end, kind: "failing", state: undefined, step: failing, note: "ends in an error" });
  else if (loop?.back !== undefined) {
    const state = loop.rising ? states.length : loop.start;
    rows.push({ ...end, kind: "loop", state, step: loop.back, note: formatLoopNote(trace) });
  } else if (loop !== undefined) rows.push({ ...end, kind: "stuttering", state: last, text: "stays here for ever" });
  return rows;
}

/** Returns the number of the state, or a sign for a row after the last state. */
export function markerOf({ kind, state = 0, before = -1 }: Row): string {
  return kind === "state" ? formatNumbers(before + 1, state) : kind === "failing" ? "✗" : "↻";
}

/** Formats the whole value of a cell. */
export function formatShown(value: Shown): string {
  if (hasForm(value, "said")) return sanitize(value.said);
  return hasForm(value, "fault") ? `? (${sanitize(value.fault)})` : formatDatum(value);
}

/** A cell for people to read. */
export interface Cell {
  /** One line, or one for each change of a long value. */
  readonly lines: readonly string[];
  readonly isChanged: boolean;
}

/** Characters of a value that is repeated in every row. */
const MAX_REPEATED = 40;
/** About the most characters of a line in a cell. */
const MAX_LINE = 120;
/** The most changes in a cell. */
const MAX_CHANGES = 8;

/** Returns a cell. A long collection is not repeated: its cell has the change, or `…` if there is none. */
export function cellOf({ values }: Column, { state, before }: Row): Cell {
  const value = state === undefined ? undefined : values[state];
  if (value === undefined || value === OUT_OF_SCOPE) return { lines: [], isChanged: false };
  const old = before === undefined ? undefined : values[before];
  const isChanged = old !== undefined && !isEqual(old, value);
  if (!isDatum(value)) return { lines: [formatShown(value)], isChanged };
  const text = formatBrief(value, MAX_LINE);
  if (text.length <= MAX_REPEATED || old === undefined) return { lines: [text], isChanged };
  if (!isChanged) return { lines: ["…"], isChanged };
  const lines = abridgeList(isDatum(old) ? listChanges(old, value) : [], MAX_CHANGES, MAX_CHANGES + 1);
  return { lines: lines.length > 0 ? lines : [text], isChanged };
}

/** Returns `wanted = attack` for each variable or `show` that never changes and is not in the table. */
export function listUnchanged(all: readonly ColumnGroup[], shown: readonly ColumnGroup[]): string[] {
  return all.flatMap(({ name, columns }) => {
    if (shown.some((each) => each.name === name) || columns.some(({ isChanging }) => isChanging)) return [];
    const texts = columns.map(({ values: [value = null] }) =>
      isDatum(value) ? formatBrief(value, MAX_REPEATED) : formatShown(value),
    );
    const isUniform = columns.length > 1 && columns.every(({ values }) => isEqual(values[0], columns[0]?.values[0]));
    if (isUniform) return texts[0] === "" ? [] : [`each ${name} = ${texts[0]}`];
    return columns.flatMap((column, at) => (texts[at] === "" ? [] : [`${column.name} = ${texts[at]}`]));
  });
}

function isDatum(value: Shown): value is Datum {
  return !hasForm(value, "said") && !hasForm(value, "fault");
}

/** Returns `− old` and `+ new` for elements, and `[key]: new` for a function. Empty for other changes. */
function listChanges(before: Datum, after: Datum): string[] {
  const brief = (value: Datum): string => formatBrief(value, MAX_LINE);
  const signed = (sign: string, elements: readonly Datum[]) => elements.map((each) => `${sign} ${brief(each)}`);
  if (hasForm(before, "set") && hasForm(after, "set"))
    return [...signed("−", without(before.set, after.set)), ...signed("+", without(after.set, before.set))];
  if (hasForm(before, "seq") && hasForm(after, "seq"))
    return [...signed("−", without(before.seq, after.seq)), ...signed("+", without(after.seq, before.seq))];
  if (!hasForm(before, "function") || !hasForm(after, "function")) return [];
  return [
    ...without(keysOf(before), keysOf(after)).map((key) => `− [${formatKey(key)}]`),
    ...without(after.function, before.function).map(([key, value]) => `[${formatKey(key)}]: ${brief(value)}`),
  ];
}

export function nameFirstState({ omitted, arbitrary }: Pick<Trace, "omitted" | "arbitrary">): string {
  if (arbitrary) return "a type-correct state";
  return omitted ? `the state after ${pluralize(omitted, "step")}` : "initial state";
}
