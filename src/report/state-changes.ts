import type { Datum } from "../engine/datum.js";
import type { Trace, TraceState, TraceStep } from "../engine/result.js";
import { isInScope } from "../engine/scopes.js";
import type { CallEvent } from "../engine/trace-step.js";
import { groupBy, hasForm, isSameDatum } from "./plain-data.js";
import { widthOf } from "./printable-text.js";
import { withSameKeys } from "./sparse-maps.js";
import { partsOf, type StatePart } from "./state.js";
import { formatActor, formatStep, isShownByMessages } from "./step.js";
import { plain } from "./style.js";
import { isCompound } from "./untyped-values.js";
import { currentNotation, formatDatum, formatField, formatKey } from "./values.js";

type Before = Pick<TraceState, "values">;
type After = Pick<TraceState, "values" | "step">;

/** Returns the changes that neither the step's own line nor its messages show. Paths omit the prefix `own`. */
export function describeChanges(
  trace: Trace,
  before: Before,
  after: After,
  style = plain,
  isHidden?: (slot: number) => boolean,
  own = "",
): string[] {
  return trace.variables.flatMap((variable, slot) => {
    if (isHidden?.(slot)) return [];
    if (after.step?.process !== undefined && (variable.processes !== undefined || variable.isStack)) return [];
    const old = partsOf(variable, before.values[slot] ?? null, trace);
    const present = partsOf(variable, after.values[slot] ?? null, trace);
    const entered: string[] = [];
    const found = old.flatMap((part, at): Change[] => {
      const value = present[at]?.value ?? null;
      if (isShown(part, value, after.step) || !isInScope(variable, trace, after.values, at)) return [];
      const path = variable.role === "local" && part.path.startsWith(own) ? part.path.slice(own.length) : part.path;
      const call = variable.scope && callOf(part, after.step);
      if (call !== undefined || !isInScope(variable, trace, before.values, at)) {
        const isArgument = call?.arguments?.some(({ name }) => part.path.endsWith(`.${name}`));
        if (!isArgument) entered.push(`${path} = ${style.changed(formatDatum(value))}`);
        return [];
      }
      if (part.kind === "value") return findChanges(path, part.value, value);
      return isSameDatum(part.value, value) ? [] : [{ path, before: part.value, after: value }];
    });
    return [...entered, ...formatChangeLines(found).map(({ paths, text }) => `${paths}: ${style.changed(text)}`)];
  });
}

/** Returns the call by which a step gives a local or a parameter its first value. */
function callOf({ path }: StatePart, step: TraceStep | undefined): CallEvent | undefined {
  return step?.calls?.find(
    ({ kind, procedure }) => kind === "call" && path.startsWith(`${formatActor(step)}.${procedure}.`),
  );
}

/** True if the line of the step or its messages show this change. */
function isShown(part: StatePart, after: Datum, step: TraceStep | undefined): boolean {
  if (step === undefined) return false;
  if (part.kind === "pc") return step.kind === "label" && formatStep(step).startsWith(`${part.path}: `);
  return part.kind === "mailbox" && isShownByMessages(part, after, step);
}

interface Change {
  readonly path: string;
  readonly before: Datum;
  readonly after: Datum;
}

/** Returns the changes at the smallest paths that an assignment could have: `number[2]`, `c[1].log`. */
export function findChanges(path: string, before: Datum, after: Datum): Change[] {
  if (isSameDatum(before, after)) return [];
  const pairs = findInnerChanges(path, ...withSameKeys(before, after));
  if (pairs === undefined) return [{ path, before, after }];
  return pairs.flatMap((pair) => findChanges(pair.path, pair.before, pair.after));
}

/** One line of a report, with paths `b[1], b[2]` and text `true → false`. */
export interface ChangeLine {
  readonly paths: string;
  readonly text: string;
}

/** Formats changes. Equal ones share a line. */
export function formatChangeLines(found: readonly Change[]): ChangeLine[] {
  const equal = [...groupBy(found, formatChange)];
  return equal.map(([text, changes]) => ({ paths: changes.map(({ path }) => path).join(", "), text }));
}

/** Returns the changes inside two values of the same structure. Undefined if the whole value is easier to read. */
function findInnerChanges(path: string, before: Datum, after: Datum): Change[] | undefined {
  if (hasForm(before, "function") && hasForm(after, "function")) {
    const keys = before.function.map(([key]) => key);
    if (!isSameDatum({ seq: keys }, { seq: after.function.map(([key]) => key) })) return undefined;
    return zip(before.function, after.function, ([key]) => `${path}[${formatKey(key)}]`);
  }
  if (hasForm(before, "record") && hasForm(after, "record")) {
    const isRenamed = before.record.some(([name], at) => name !== after.record[at]?.[0]);
    if (before.record.length !== after.record.length || isRenamed) return undefined;
    return zip(before.record, after.record, ([name]) => path + formatField(name));
  }
  if (hasForm(before, "seq") && hasForm(after, "seq")) return findElementChange(path, before.seq, after.seq);
  return undefined;
}

function zip<Key>(
  before: readonly (readonly [Key, Datum])[],
  after: readonly (readonly [Key, Datum])[],
  path: (entry: readonly [Key, Datum]) => string,
): Change[] {
  return before.map((entry, at) => ({ path: path(entry), before: entry[1], after: after[at]?.[1] ?? null }));
}

function findElementChange(path: string, before: readonly Datum[], after: readonly Datum[]): Change[] | undefined {
  const isNested = currentNotation().sequenceIsFunction && before.some(isCompound);
  if (before.length !== after.length || (before.length < 2 && !isNested)) return undefined;
  const differing = before.flatMap((element, at) => {
    const other = after[at] ?? null;
    return isSameDatum(element, other) ? [] : [{ path: `${path}[${at + 1}]`, before: element, after: other }];
  });
  return differing.length === 1 || isNested ? differing : undefined;
}

/**
 * If the change of a set or sequence is wider than this, only the added and removed elements are shown. For a set of
 * records, such as messages, they always are.
 */
const MAX_CHANGE_WIDTH = 60;

export function formatChange({ before, after }: Change): string {
  const whole = `${formatDatum(before)} → ${formatDatum(after)}`;
  if (widthOf(whole) <= MAX_CHANGE_WIDTH && ![before, after].some(isSetOfRecords)) return whole;
  return formatDifference(before, after) ?? whole;
}

function isSetOfRecords(value: Datum): boolean {
  const hasFields = (element: Datum): boolean =>
    hasForm(element, "record") ||
    (hasForm(element, "variant") && element.arguments !== undefined) ||
    (hasForm(element, "tuple") && element.tuple.length > 2);
  return hasForm(value, "set") && value.set.some(hasFields);
}

function formatDifference(before: Datum, after: Datum): string | undefined {
  if (hasForm(before, "set") && hasForm(after, "set")) return formatSetDifference(before.set, after.set);
  if (hasForm(before, "seq") && hasForm(after, "seq")) return formatSeqDifference(before.seq, after.seq);
  return undefined;
}

/** `+ Prepared(2), − Abort` */
function formatSetDifference(before: readonly Datum[], after: readonly Datum[]): string {
  const old = new Set(before.map(formatDatum));
  const present = new Set(after.map(formatDatum));
  const added = [...present].filter((element) => !old.has(element));
  const removed = [...old].filter((element) => !present.has(element));
  return [...added.map((element) => `+ ${element}`), ...removed.map((element) => `− ${element}`)].join(", ");
}

function formatSeqDifference(before: readonly Datum[], after: readonly Datum[]): string | undefined {
  const hasPrefix = (whole: readonly Datum[], part: readonly Datum[]): boolean =>
    part.length > 0 && isSameDatum({ seq: whole.slice(0, part.length) }, { seq: part });
  if (hasPrefix(after, before))
    return `… ${currentNotation().concatenation} ${formatDatum({ seq: after.slice(before.length) })}`;
  if (hasPrefix(before, after)) return `cut to the first ${after.length} of ${before.length}`;
  if (after.length === 0)
    return before.length === 1 ? "its only element removed" : `all ${before.length} elements removed`;
  const removed = before.length - after.length;
  if (removed > 0 && isSameDatum({ seq: before.slice(removed) }, { seq: after })) {
    return `${formatDatum({ seq: before.slice(0, removed) })} removed from the front`;
  }
  return undefined;
}
