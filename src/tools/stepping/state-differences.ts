import type { Datum } from "../../core/contracts/datum.js";
import type { Trace, TraceState, TraceVariable } from "../../core/contracts/result.js";
import { isInternal } from "../../core/contracts/scopes.js";
import { MAX_DENSE_KEYS } from "../../core/contracts/types.js";
import { hasForm } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { withSameKeys } from "../../core/report/sparse-maps.js";
import { partsInScope, partsOf } from "../../core/report/state.js";
import { formatKey } from "../../core/report/values.js";

/* Compares values and states of two models. Their variables, and the order of their values, may differ. */

/** Returns a text that is equal for equal values, whatever the order of declarations in their specs. */
export function valueKey(value: Datum): string {
  if (value === null || typeof value !== "object") return String(value);
  if ("string" in value) return JSON.stringify(value.string);
  if ("variant" in value) return `${value.variant}(${(value.arguments ?? []).map(valueKey)})`;
  if ("tuple" in value) return `(${value.tuple.map(valueKey)})`;
  if ("seq" in value) return `[${value.seq.map(valueKey)}]`;
  if ("set" in value) return `{${value.set.map(valueKey).sort()}}`;
  if ("record" in value) return `<${value.record.map(([name, part]) => `${name}:${valueKey(part)}`).sort()}>`;
  // Runs of releases without sparse maps list every key.
  const entries = value.function.filter(([, part]) => part !== null || value.function.length <= MAX_DENSE_KEYS);
  return `|${entries.map(([key, part]) => `${valueKey(key)}:${valueKey(part)}`).sort()}|`;
}

export function isSameValue(one: Datum, other: Datum): boolean {
  return one === other || valueKey(one) === valueKey(other);
}

/** The variables, locals and mailboxes of a state by their names. The labels of processes are not among them. */
export type Parts = ReadonlyMap<string, { readonly value: Datum; readonly isMailbox: boolean }>;

/** `hasBlanks`: it also has the locals that are out of scope. */
export function namedParts(
  variables: readonly TraceVariable[],
  { values }: Pick<TraceState, "values">,
  hasBlanks = false,
): Parts {
  const trace: Trace = { variables, states: [{ step: undefined, values, shows: [] }] };
  const parts = variables.flatMap((variable, slot) => {
    if (variable.role === "pc" || isInternal(variable)) return [];
    return hasBlanks ? partsOf(variable, values[slot] ?? null, trace) : partsInScope(trace, slot, values);
  });
  return new Map(parts.map(({ path, value, kind }) => [path, { value, isMailbox: kind === "mailbox" }]));
}

/** A part of a state, such as `flag[0]`, with its values in two states. */
export interface ValueDifference {
  readonly path: string;
  readonly first: Datum;
  readonly second: Datum;
}

/** Returns the differences between two states, in the variables, keys and fields that both have. */
export function differencesOf(first: Parts, second: Parts): ValueDifference[] {
  return [...first].flatMap(([path, { value }]) => differencesAt(path, value, second.get(path)?.value));
}

function differencesAt(path: string, first: Datum, second: Datum | undefined): ValueDifference[] {
  if (second === undefined || isSameValue(first, second)) return [];
  const [one, other] = withSameKeys(first, second).map(childrenOf);
  if (one === undefined || other === undefined) return [{ path, first, second }];
  return [...one].flatMap(([suffix, value]) => differencesAt(path + suffix, value, other.get(suffix)));
}

function childrenOf(value: Datum): ReadonlyMap<string, Datum> | undefined {
  if (hasForm(value, "function")) return new Map(value.function.map(([key, part]) => [`[${formatKey(key)}]`, part]));
  if (hasForm(value, "record")) return new Map(value.record.map(([name, part]) => [`.${sanitize(name)}`, part]));
  return undefined;
}
