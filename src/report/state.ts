import type { Trace, TraceVariable } from "../engine/result.js";
import type { Datum } from "../values/datum.js";
import { sanitize, widthOf } from "./printable-text.js";
import { formatDatum, formatKey, isSameDatum } from "./values.js";

/*
 * A state in the terms of the language: `P(1), P(2) at Li0`, `P(1).unchecked = {2}`, `road[John] = [Plan(1)]`, `k = 1`.
 * Variables with equal values share a line.
 */

/** A part of a state that an assignment could name, and its value. `mailbox` and `pc` have formats of their own. */
export interface StatePart {
  readonly path: string;
  readonly kind: "value" | "mailbox" | "pc";
  readonly value: Datum;
}

/** Splits the value of a variable into the parts that have names in the language. */
export function partsOf(variable: TraceVariable, value: Datum, trace: Trace): StatePart[] {
  const name = sanitize(variable.name);
  switch (variable.role) {
    case "variable":
      return [{ path: name, kind: "value", value }];
    case "channel":
      return splitByMailbox(name, value);
    case "pc":
      return splitByInstance(sanitize(variable.process ?? name), "", "pc", value, trace, variable);
    case "local": {
      const process = sanitize(variable.process ?? "");
      const local = name.startsWith(`${process}.`) ? name.slice(process.length) : `.${name}`;
      return splitByInstance(process, local, "value", value, trace, variable);
    }
  }
}

/** A line about a state, and whether it differs from the previous state. */
export interface StateLine {
  readonly text: string;
  readonly changed: boolean;
}

/** Returns the lines of a whole state, in the order of declaration. Parts share a line if all or none changed. */
export function formatStateLines(
  trace: Trace,
  values: readonly Datum[],
  before: readonly Datum[] = values,
): StateLine[] {
  return trace.variables.flatMap((variable, slot) =>
    formatVariableLines(trace, variable, values[slot] ?? null, before[slot] ?? null),
  );
}

function formatVariableLines(trace: Trace, variable: TraceVariable, value: Datum, old: Datum): StateLine[] {
  const changed = !isSameDatum(value, old);
  switch (variable.role) {
    case "variable":
      return formatValueLines(sanitize(variable.name), value, old, changed);
    case "channel":
      return formatChannelLines(partsOf(variable, value, trace), partsOf(variable, old, trace), variable, changed);
    case "pc":
      return formatSharedLines(partsOf(variable, value, trace), partsOf(variable, old, trace), " at ");
    case "local":
      return formatSharedLines(partsOf(variable, value, trace), partsOf(variable, old, trace), " = ");
  }
}

function formatChannelLines(
  parts: readonly StatePart[],
  old: readonly StatePart[],
  { name }: TraceVariable,
  changed: boolean,
): StateLine[] {
  if (parts.every(({ value }) => isEmpty(value))) return [{ text: `${sanitize(name)} empty`, changed }];
  return parts.flatMap(({ path, value }, at) => {
    if (isEmpty(value)) return [];
    return [{ text: `${path} = ${formatDatum(value)}`, changed: !isSameDatum(value, old[at]?.value ?? null) }];
  });
}

function formatSharedLines(parts: readonly StatePart[], old: readonly StatePart[], separator: string): StateLine[] {
  const equal = new Map<string, { readonly paths: string[]; readonly value: Datum; readonly changed: boolean }>();
  for (const [at, { path, value }] of parts.entries()) {
    const changed = !isSameDatum(value, old[at]?.value ?? null);
    const group = `${changed} ${formatDatum(value)}`;
    const line = equal.get(group) ?? { paths: [], value, changed };
    line.paths.push(path);
    equal.set(group, line);
  }
  return [...equal.values()].map(({ paths, value, changed }) => ({
    text: paths.join(", ") + separator + formatDatum(value),
    changed,
  }));
}

/** Longer functions are printed key by key. */
const MAX_FUNCTION_WIDTH = 90;

/**
 * Formats a value: `k = [1: true, 2: false]`. For a long function, the most frequent value as `k[_] = none`, and the
 * keys that differ.
 */
export function formatValueLines(name: string, value: Datum, old: Datum, changed: boolean): StateLine[] {
  const whole = { text: `${name} = ${formatDatum(value)}`, changed };
  if (!isFunction(value) || widthOf(whole.text) <= MAX_FUNCTION_WIDTH) return [whole];
  const frequency = new Map<string, number>();
  for (const [, each] of value.function) frequency.set(formatDatum(each), (frequency.get(formatDatum(each)) ?? 0) + 1);
  const [usual, times] = [...frequency].reduce((most, each) => (each[1] > most[1] ? each : most));
  if (times === 1) return [whole];
  const before = isFunction(old) ? old.function : [];
  const parts = value.function.map(
    ([key, each]): StatePart => ({ path: `${name}[${formatKey(key)}]`, kind: "value", value: each }),
  );
  const shown = parts.flatMap((part, at) => {
    const was = { ...part, value: before[at]?.[1] ?? null };
    const isUsual = formatDatum(part.value) === usual && isSameDatum(part.value, was.value);
    return isUsual ? [] : [{ part, was }];
  });
  const lines = formatSharedLines(
    shown.map(({ part }) => part),
    shown.map(({ was }) => was),
    " = ",
  );
  return [...lines, { text: `${name}[_] = ${usual}`, changed: false }];
}

function splitByMailbox(name: string, value: Datum): StatePart[] {
  if (!isFunction(value)) return [{ path: name, kind: "mailbox", value }];
  return value.function.map(([key, mailbox]) => ({
    path: `${name}[${formatKey(key)}]`,
    kind: "mailbox",
    value: mailbox,
  }));
}

/** Returns one part for each instance of the process. Without a parameter, there is one instance. */
function splitByInstance(
  process: string,
  local: string,
  kind: "value" | "pc",
  value: Datum,
  trace: Trace,
  variable: TraceVariable,
): StatePart[] {
  if (!isFunction(value) || !hasParameter(trace, variable)) return [{ path: process + local, kind, value }];
  return value.function.map(([key, own]) => ({ path: `${process}(${formatDatum(key)})${local}`, kind, value: own }));
}

/** Tests whether the label is a function. A local proves nothing, because it may be a function in any process. */
function hasParameter(trace: Trace, { process }: TraceVariable): boolean {
  const slot = trace.variables.findIndex((variable) => variable.role === "pc" && variable.process === process);
  return isFunction(trace.states[0]?.values[slot] ?? null);
}

function isFunction(value: Datum): value is Extract<Datum, { function: unknown }> {
  return value !== null && typeof value === "object" && "function" in value;
}

function isEmpty(mailbox: Datum): boolean {
  return isSameDatum(mailbox, { seq: [] });
}
