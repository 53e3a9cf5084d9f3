import { limits } from "../../core/base/limits.js";
import type { Datum } from "../../core/contracts/datum.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";

/*
 * Values of a spec in two forms. A driver receives the plain form, with `Set` and `Map`. Observed and logged values are
 * compared in the JSON form, in which a set is an array, and a `Map` is `{"#map": [[key, value]]}` as in ITF.
 */

export type Members = Readonly<Record<string, unknown>>;

export function isObject(value: unknown): value is Members {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns the plain form, or the JSON form. */
export function toPlain(datum: Datum, isJson = false): unknown {
  const part = (each: Datum): unknown => toPlain(each, isJson);
  if (datum === null || typeof datum !== "object") return datum;
  if ("string" in datum) return datum.string;
  if ("variant" in datum) {
    const { variant: tag, arguments: values, fields = [] } = datum;
    return values ? { tag, value: Object.fromEntries(values.map((each, at) => [fields[at], part(each)])) } : tag;
  }
  if ("record" in datum) return Object.fromEntries(datum.record.map(([name, value]) => [name, part(value)]));
  if ("set" in datum) return isJson ? datum.set.map(part) : new Set(datum.set.map(part));
  if (!("function" in datum)) return ("tuple" in datum ? datum.tuple : datum.seq).map(part);
  const entries = datum.function.map(([key, value]) => [part(key), part(value)] as const);
  return isJson ? { "#map": entries } : new Map(entries);
}

/** Of equal names, the first counts. */
export function toMembers(
  values: readonly { readonly name: string; readonly value: Datum }[],
  isJson = false,
): Members {
  const firsts = values.filter(({ name }, at) => values.findIndex((each) => each.name === name) === at);
  return Object.fromEntries(firsts.map(({ name, value }) => [name, toPlain(value, isJson)]));
}

/**
 * Copies a value into the JSON form. What JSON lacks, such as `NaN`, stays and equals no value of a spec.
 *
 * @throws TypeError for a cycle or a promise
 */
export function toJson(value: unknown, depth = 0): unknown {
  if (typeof value === "bigint" && Number.isSafeInteger(Number(value))) return Number(value);
  if (typeof value !== "object" || value === null) return value ?? null;
  if (depth > limits.nesting.value) throw new TypeError("the value contains itself");
  if (typeof Reflect.get(value, "then") === "function") throw new TypeError("a part of the value is a promise");
  const copy = (part: unknown): unknown => toJson(part, depth + 1);
  if (!(Symbol.iterator in value)) {
    const entries = Object.entries(value).map(([name, part]) => [name, copy(part)]);
    // An instance without visible fields is not empty.
    const kind = value.constructor?.name ?? "Object";
    return entries.length === 0 && kind !== "Object" ? Symbol(kind) : Object.fromEntries(entries);
  }
  const items = Array.from(value as Iterable<unknown>, copy);
  // Unlike `instanceof`, this also works for a map of another realm.
  return Reflect.get(value, Symbol.toStringTag) === "Map" ? { "#map": items } : items;
}

/** Formats a value in the JSON form on one line. */
export function formatJson(value: unknown, maxLength = 400): string {
  return truncate(sanitize(write(value, 0)), maxLength);
}

export function formatExpected(datum: Datum): string {
  return formatJson(toPlain(datum, true));
}

const MAX_SHOWN_DEPTH = 20;

function write(value: unknown, depth: number): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  if (depth > MAX_SHOWN_DEPTH) return "…";
  const part = (each: unknown): string => write(each, depth + 1);
  if (Array.isArray(value)) return `[${value.map(part).join(", ")}]`;
  const entries = Object.entries(value);
  const [[name, content] = []] = entries;
  if (entries.length === 1 && name === "#bigint" && typeof content === "string") return content;
  if (entries.length === 1 && (name === "#set" || name === "#tup")) return part(content);
  const pairs: unknown = entries.length === 1 && name === "#map" ? content : entries;
  const isFlat = Array.isArray(pairs) && pairs.every((pair) => Array.isArray(pair) && typeof pair[0] !== "object");
  return isFlat ? `{${pairs.map(([key, each]) => `${part(String(key))}: ${part(each)}`).join(", ")}}` : part(pairs);
}
