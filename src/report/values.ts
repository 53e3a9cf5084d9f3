import type { NamedValue } from "../engine/result.js";
import type { Datum } from "../values/datum.js";
import { briefText, datumText, keyText } from "../values/datum-text.js";
import { sanitize } from "./printable-text.js";

/** Formats a value for printing: `{1, 2}`, `[1: true, 2: false]`, `Plan(1)`, `none`. */
export function formatDatum(datum: Datum): string {
  return sanitize(datumText(datum));
}

/** Formats a value in about `maxLength` characters: `{1, 2, … 4,094 more}`. */
export function formatBrief(datum: Datum, maxLength: number): string {
  return sanitize(briefText(datum, maxLength));
}

/** Formats arguments: `(1, John)`; empty if there are none. */
export function formatArguments(values: readonly Datum[]): string {
  return values.length === 0 ? "" : `(${values.map(formatDatum).join(", ")})`;
}

/** Formats a value between brackets: `1`, and `1, 2` for a pair. */
export function formatKey(key: Datum): string {
  return sanitize(keyText(key));
}

/**
 * Formats bindings: `i = 1, j = 2`. Equal ones appear once, for example if a `for` chooses the same value in each
 * iteration.
 */
export function formatBindings(bindings: readonly NamedValue[]): string {
  return [...new Set(bindings.map(({ name, value }) => `${sanitize(name)} = ${formatDatum(value)}`))].join(", ");
}
