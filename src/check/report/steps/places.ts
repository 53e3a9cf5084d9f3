import type { Datum } from "../../../core/contracts/datum.js";
import type { Trace, TraceStep, TraceVariable } from "../../../core/contracts/result.js";
import { shownName } from "../../../core/contracts/scopes.js";
import type { StepAccess } from "../../../core/contracts/trace-step.js";
import { formatSelector } from "../../../core/report/differences.js";
import { hasForm, isEqual } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { isSparseMap } from "../../../core/report/sparse-maps.js";
import { partsOf } from "../../../core/report/state.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { endOfLoop } from "../rising-loop.js";

/** A variable, or a part of it. */
export interface Place {
  /** Index into `Trace.variables`. */
  readonly slot: number;
  /** As in `StepAccess.keys`. */
  readonly keys: readonly Datum[];
}

export interface NamedPlace extends Place {
  /** As the step names it: `jobs[1].status`, `j` for its own local, and `P(2).j` for that of another process. */
  readonly place: string;
  /** True if it belongs to the process that takes the step. */
  readonly isLocal: boolean;
}

export function isWithin(inner: Place, outer: Place): boolean {
  return inner.slot === outer.slot && outer.keys.every((key, at) => isEqual(key, inner.keys[at]));
}

export function isOverlapping(one: Place, other: Place): boolean {
  return isWithin(one, other) || isWithin(other, one);
}

/** Undefined if the state has no such place. */
export function valueAt(values: readonly Datum[], { slot, keys }: Place): Datum | undefined {
  return keys.reduce(partAt, values[slot]);
}

function partAt(whole: Datum | undefined, key: Datum): Datum | undefined {
  if (whole === undefined) return undefined;
  if (hasForm(whole, "variant") && hasForm(key, "string"))
    return whole.arguments?.[whole.fields?.indexOf(key.string) ?? -1];
  const entry = entriesOf(whole).find(([each]) => isEqual(each, key));
  return entry === undefined && isSparseMap(whole) ? null : entry?.[1];
}

export function isFromBuffer(read: Place & Pick<StepAccess, "seen">, before: readonly Datum[]): boolean {
  return read.seen !== undefined && !isEqual(read.seen, valueAt(before, read));
}

/** False for channels, and for the labels, stacks and locals of processes. */
export function isShared({ role, scope, isLocal, procedure, processes, isStack }: TraceVariable): boolean {
  return role === "variable" && !(scope ?? isLocal ?? procedure ?? processes ?? isStack);
}

export function namePlace(trace: Trace, step: TraceStep, { slot, keys }: Place): NamedPlace {
  const named = (start: string, skipped: number, isLocal: boolean): NamedPlace => {
    return { slot, keys, place: start + keys.slice(skipped).map(formatSelector).join(""), isLocal };
  };
  const variable = trace.variables[slot];
  if (variable === undefined) return named("", 0, false);
  const name = sanitize(shownName(variable));
  const [first] = keys;
  if (step.process !== undefined && (variable.isLocal || variable.procedure !== undefined)) {
    const self = variable.isLocal ? step.process.arguments[0] : step.process.self;
    const isIndexed = self !== undefined && first !== undefined;
    return isIndexed && !isEqual(first, self) ? named(name, 0, false) : named(name, isIndexed ? 1 : 0, true);
  }
  if (variable.role === "variable" || variable.role === "channel") return named(name, 0, false);
  const [part] = partsOf(variable, first === undefined ? null : { function: [[first, null]] }, trace);
  const isOwn = step.kind === "label" && step.name === variable.process && isEqual(part?.key, step.arguments[0]);
  const start = isOwn && variable.role === "local" ? name.slice(sanitize(step.name).length + 1) : part?.path;
  return named(start ?? name, part?.key === undefined ? 0 : 1, isOwn);
}

/** Returns the accesses of a step with their places. */
export function accessesOf({ variables }: Trace, { accesses = [] }: TraceStep) {
  return accesses.map((access) => ({ ...access, slot: variables.findIndex(({ name }) => name === access.variable) }));
}

/** Returns the values before and after the step with this index in a diagram. A failing step has none after it. */
export function valuesAround({ states, loop }: Trace, state: number) {
  const next = states[state] ?? (loop?.back && endOfLoop({ states, loop }));
  return [states[state - 1]?.values ?? [], next?.values] as const;
}
