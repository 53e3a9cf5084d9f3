import { present } from "../base/present.js";
import type { Datum } from "../contracts/datum.js";
import { shownValues } from "../contracts/language/bit-words.js";
import { waitingWritesIn } from "../contracts/memory/buffers.js";
import type { Trace, TraceVariable } from "../contracts/result.js";
import { isInScope, isInternal, shownName } from "../contracts/scopes.js";
import { formatPlace, formatProcess, isInRecursion, type Position, positionsIn } from "./algorithm-state.js";
import { formatSelector } from "./differences.js";
import { groupBy, hasForm, isSameDatum } from "./plain-data.js";
import { sanitize, widthOf } from "./printable-text.js";
import { isNone, isSparseMap, withSameKeys } from "./sparse-maps.js";
import { entriesOf, isCompound } from "./untyped-values.js";
import { currentNotation, formatDatum, formatKey } from "./values.js";

/*
 * A state in the terms of the language: `P(1), P(2) at Li0`, `P(1).unchecked = {2}`, `road[John] = [Plan(1)]`, `k = 1`.
 * Variables with equal values share a line.
 */

/** A part of a state that an assignment could name, and its value. `mailbox` and `pc` have formats of their own. */
export interface StatePart {
  readonly path: string;
  readonly kind: "value" | "mailbox" | "pc";
  readonly value: Datum;
  /** The key of the mailbox, or the member of the process. */
  readonly key?: Datum;
}

/** Splits the value of a variable into the parts that have names in the language. */
export function partsOf(variable: TraceVariable, value: Datum, trace: Trace): StatePart[] {
  const name = sanitize(shownName(variable));
  if (variable.role === "variable") return [{ path: name, kind: "value", value }];
  if (variable.role === "channel") {
    const kind = "mailbox";
    if (!hasForm(value, "function")) return [{ path: name, kind, value }];
    return value.function.map(([key, box]) => ({ path: `${name}[${formatKey(key)}]`, kind, value: box, key }));
  }
  const kind = variable.role === "pc" ? "pc" : "value";
  const process = sanitize(variable.process ?? (kind === "pc" ? name : ""));
  const local = kind === "pc" ? "" : name.startsWith(`${process}.`) ? name.slice(process.length) : `.${name}`;
  if (!hasForm(value, "function") || !hasParameter(trace, variable)) return [{ path: process + local, kind, value }];
  const pathOf = (key: Datum): string => `${process}(${formatDatum(key)})${local}`;
  return value.function.map(([key, own]) => ({ path: pathOf(key), kind, value: own, key }));
}

/** Like `partsOf`, for the parts that a state shows. */
export function partsInScope(trace: Trace, slot: number, values: readonly Datum[]): StatePart[] {
  const variable = present(trace.variables[slot]);
  return partsOf(variable, values[slot] ?? null, trace).filter((_, at) => isInScope(variable, trace, values, at));
}

/** A line about a state, and whether it differs from the previous state. */
export interface StateLine {
  readonly text: string;
  readonly changed: boolean;
}

/** Returns the lines of a whole state, in the order of declaration. Parts share a line if all or none changed. */
export function formatStateLines(
  trace: Trace,
  state: readonly Datum[],
  previous: readonly Datum[] = state,
  slots?: readonly number[],
): StateLine[] {
  const [values, before] = [shownValues(state, trace.variables), shownValues(previous, trace.variables)];
  const [positions, earlier] = [positionsIn(trace, values), positionsIn(trace, before)];
  const called = positions.flatMap(({ calls }) => calls.map(({ procedure }) => procedure));
  const isUnused = ({ procedure }: TraceVariable): boolean =>
    procedure !== undefined && positions.length > 0 && !trace.arbitrary && !called.includes(procedure);
  return trace.variables.flatMap((variable, slot) => {
    if (slots === undefined ? isUnused(variable) : !slots.includes(slot)) return [];
    if (variable.isBuffer) return formatBufferLines(trace, variable, values[slot] ?? null, before[slot] ?? null);
    if (variable.scope !== undefined && slots === undefined) {
      const old = new Map(partsInScope(trace, slot, before).map(({ path, value }) => [path, value]));
      const parts = partsInScope(trace, slot, values).map((part) => ({ ...part, old: old.get(part.path) }));
      return formatSharedLines(parts, " = ");
    }
    const control = trace.arbitrary || slots ? undefined : formatControlLines(variable, positions, earlier, true);
    return control ?? formatVariableLines(trace, variable, values[slot] ?? null, before[slot] ?? null);
  });
}

/** Returns the lines that replace `pc` or `stack` of PlusCal. `isShared`: processes at one place share a line. */
function formatControlLines(
  { isStack, processes }: TraceVariable,
  positions: readonly Position[],
  earlier: readonly Position[],
  isShared: boolean,
): StateLine[] | undefined {
  if (positions.length === 0) return undefined;
  if (processes === undefined) return isStack && !positions.some(isInRecursion) ? [] : undefined;
  const all = positions.map((each, at) => {
    const place = formatPlace(each);
    return { name: formatProcess(each.process), place, changed: place !== formatPlace(earlier[at] ?? each) };
  });
  const groups = groupBy(all, ({ name, place, changed }) => (isShared ? `${changed} ${place}` : name));
  return [...groups.values()].map((group) => ({
    text: `${group.map(({ name }) => name).join(", ")} at ${group[0].place}`,
    changed: group[0].changed,
  }));
}

/** A function with more keys than this has a line only for those with an unusual value. */
const MAX_FIXED_KEYS = 20;

/**
 * Returns the lines of a state that is read after another one, so equal values share no line. Each process has one line
 * with its label and its locals. A long function, or one to records or functions, has a line for each key.
 *
 * @param isBrief true if such a function has `_` for the keys that have only `none`
 */
export function formatFixedLines(
  trace: Trace,
  values: readonly Datum[],
  before = values,
  isBrief = false,
): StateLine[] {
  const lineOf = (text: string, value: Datum, old: Datum | undefined) => ({ text, changed: !isSameDatum(value, old) });
  const partsAt = (variable: TraceVariable, slot: number) => {
    const old = partsOf(variable, before[slot] ?? null, trace);
    return partsOf(variable, values[slot] ?? null, trace).map((part, at) => ({
      ...part,
      old: old[at]?.value,
      variable,
    }));
  };
  const [positions, earlier] = [positionsIn(trace, values), positionsIn(trace, before)];
  return trace.variables.flatMap((variable, slot) => {
    const control = trace.arbitrary ? undefined : formatControlLines(variable, positions, earlier, false);
    if (control !== undefined) return control;
    const [value = null, old = null] = [values[slot], before[slot]];
    if (variable.isBuffer) return formatBufferLines(trace, variable, value, old);
    if (variable.role === "local" || isInternal(variable)) return [];
    if (variable.role === "pc") {
      const locals = trace.variables.flatMap((each, at) =>
        each.role === "local" && each.process === variable.process ? [partsAt(each, at)] : [],
      );
      return partsAt(variable, slot).map((label, at) => {
        const own = locals
          .flatMap((parts) => parts[at] ?? [])
          .filter((part) => isInScope(part.variable, trace, values, at));
        const texts = own.map((part) => `, ${part.path.slice(label.path.length + 1)} = ${formatDatum(part.value)}`);
        const changed = [label, ...own].some((part) => !isSameDatum(part.value, part.old));
        return { text: `${label.path} at ${formatDatum(label.value)}${texts.join("")}`, changed };
      });
    }
    if (variable.role === "channel" || !hasForm(value, "function") || value.function.length > MAX_FIXED_KEYS)
      return formatVariableLines(trace, variable, value, old);
    const name = sanitize(variable.name);
    const whole = lineOf(`${name} = ${formatDatum(value)}`, value, old);
    const isNested = value.function.some(([, each]) => hasForm(each, "record") || hasForm(each, "function"));
    if (isSparseMap(value) || isSparseMap(old)) return [whole];
    if (!isNested && widthOf(whole.text) <= MAX_FUNCTION_WIDTH) return [whole];
    const olds = hasForm(old, "function") ? old.function : [];
    const oldAt = (key: Datum) => olds.find(([each]) => isSameDatum(each, key))?.[1];
    const format = isBrief ? formatWithoutNones : formatDatum;
    const unused = value.function.filter(([key, each]) => isBrief && isNone(each) && isSameDatum(each, oldAt(key)));
    const folded = unused.length > 1 ? unused : [];
    const listed = value.function.filter((entry) => !folded.includes(entry));
    return [
      ...listed.map(([key, each]) => lineOf(`${name}[${formatKey(key)}] = ${format(each)}`, each, oldAt(key))),
      ...folded.slice(0, 1).map(([, each]) => lineOf(`${name}[_] = ${format(each)}`, each, each)),
    ];
  });
}

/** `[Zoe: attack, _: none]` */
function formatWithoutNones(value: Datum): string {
  if (!hasForm(value, "function")) return formatDatum(value);
  const [unused, another] = value.function.filter(([, each]) => isNone(each));
  if (unused === undefined || another === undefined) return formatDatum(value);
  const used = value.function.filter(([, each]) => !isNone(each));
  const entries = used.map(([key, each]) => `${formatDatum(key)}: ${formatWithoutNones(each)}`);
  return `[${[...entries, `_: ${formatWithoutNones(unused[1])}`].join(", ")}]`;
}

/** `waiting in P(0): flag[0] := true, turn := 1`. An empty buffer has no line. */
function formatBufferLines(trace: Trace, variable: TraceVariable, value: Datum, old: Datum): StateLine[] {
  const before = partsOf(variable, old, trace);
  return partsOf(variable, value, trace).flatMap(({ key, value: queue }, at) => {
    const writes = waitingWritesIn(queue).map((write) => `${sanitize(write.place)} := ${formatDatum(write.value)}`);
    const owner = sanitize(variable.process ?? "") + (key === undefined ? "" : `(${formatDatum(key)})`);
    const changed = !isSameDatum(queue, before[at]?.value);
    return writes.length === 0 ? [] : { text: `waiting in ${owner}: ${writes.join(", ")}`, changed };
  });
}

function formatVariableLines(trace: Trace, variable: TraceVariable, value: Datum, old: Datum): StateLine[] {
  const name = sanitize(variable.name);
  if (variable.role === "variable") return formatValueLines(name, value, old);
  const before = partsOf(variable, old, trace);
  const parts = partsOf(variable, value, trace).map((part, at) => ({ ...part, old: before[at]?.value ?? null }));
  if (variable.role !== "channel") return formatSharedLines(parts, variable.role === "pc" ? " at " : " = ");
  const lines = parts.flatMap((part) => (isEmpty(part.value) ? [] : formatSharedLines([part], " = ")));
  return lines.length > 0 ? lines : [{ text: `${name} empty`, changed: !isSameDatum(value, old) }];
}

function formatSharedLines(
  parts: readonly { path: string; value: Datum; old: Datum | undefined }[],
  sign: string,
): StateLine[] {
  const equal = groupBy(parts, ({ value, old }) => `${isSameDatum(value, old)} ${formatDatum(value)}`);
  return [...equal.values()].map((group) => ({
    text: group.map(({ path }) => path).join(", ") + sign + formatDatum(group[0].value),
    changed: !isSameDatum(group[0].value, group[0].old),
  }));
}

/** Longer functions are printed in another form. */
const MAX_FUNCTION_WIDTH = 90;

/**
 * Formats a value as an expression: `k = [1: true, 2: false]`. A long function has its most frequent value last, as in
 * `k = [3: true, _: false]`, and lists only the keys that have another value or have changed.
 */
export function formatValueLines(name: string, value: Datum, old = value): StateLine[] {
  const whole = { text: `${name} = ${formatDatum(value)}`, changed: !isSameDatum(value, old) };
  if (!currentNotation().hasDefaultEntry)
    return widthOf(whole.text) <= MAX_FUNCTION_WIDTH ? [whole] : (formatLongTlaLines(name, value, old) ?? [whole]);
  if (!hasForm(value, "function") || isSparseMap(value) || widthOf(whole.text) <= MAX_FUNCTION_WIDTH) return [whole];
  const equal = [...groupBy(value.function, ([, each]) => formatDatum(each))];
  const [usual] = equal.reduce((best, each) => (each[1].length > best[1].length ? each : best));
  const earlier = withSameKeys(value, old)[1];
  const before = hasForm(earlier, "function") ? earlier.function : [];
  const shown = value.function.flatMap(([key, each], at) => {
    const changed = !isSameDatum(each, before[at]?.[1]);
    return changed || formatDatum(each) !== usual ? [{ text: formatEntry(key, each), changed }] : [];
  });
  // `_` stands for at least two keys.
  if (value.function.length - shown.length < 2) return [whole];
  return formatEntryLines(name, [...shown, { text: `_: ${usual}`, changed: false }]);
}

/** Gives each key of a nested value a line, and breaks a flat function between entries. Undefined for other values. */
function formatLongTlaLines(name: string, value: Datum, old: Datum): StateLine[] | undefined {
  const before = new Map(entriesOf(old).map(([key, each]) => [formatKey(key), each]));
  const entries = entriesOf(value).map(([key, each]) => ({ key, each, was: before.get(formatKey(key)) ?? null }));
  if (entries.some(({ each }) => isCompound(each)) || hasForm(value, "record")) {
    return entries.flatMap(({ key, each, was }) => formatValueLines(name + formatSelector(key), each, was));
  }
  if (!hasForm(value, "function")) return undefined;
  const lines = entries.map(({ key, each, was }) => ({
    text: formatEntry(key, each),
    changed: !isSameDatum(each, was),
  }));
  return formatEntryLines(name, lines);
}

function formatEntry(key: Datum, value: Datum): string {
  const [, arrow] = currentNotation().entries;
  return formatDatum(key) + arrow + formatDatum(value);
}

/** Lays out `name = [a: 1, b: 2]`. Entries share a line if they fit, and all or none of them changed. */
function formatEntryLines(name: string, entries: readonly StateLine[]): StateLine[] {
  const [open, , separator, close] = currentNotation().entries;
  const head = `${name} = ${open}`;
  const lines: StateLine[] = [];
  for (const [at, { text, changed }] of entries.entries()) {
    const entry = text + (at === entries.length - 1 ? close : separator);
    const last = lines.at(-1);
    if (last?.changed === changed && widthOf(last.text + entry) < MAX_FUNCTION_WIDTH)
      lines[lines.length - 1] = { text: `${last.text} ${entry}`, changed };
    else lines.push({ text: (at === 0 ? head : " ".repeat(widthOf(head))) + entry, changed });
  }
  return lines;
}

/** Tests whether the label is a function. A local proves nothing, because it may be a function in any process. */
function hasParameter(trace: Trace, { process }: TraceVariable): boolean {
  const slot = trace.variables.findIndex((variable) => variable.role === "pc" && variable.process === process);
  return hasForm(trace.states[0]?.values[slot] ?? null, "function");
}

function isEmpty(mailbox: Datum): boolean {
  return isSameDatum(mailbox, { seq: [] });
}
