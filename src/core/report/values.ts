import type { Datum } from "../contracts/datum.js";
import { withShownValue } from "../contracts/language/bit-words.js";
import { isFieldName, type LanguageName, type Notation, notationOf } from "../contracts/notation.js";
import type { NamedValue } from "../contracts/result.js";
import { sanitize } from "./printable-text.js";

/*
 * Nearly every formatter prints values, so the language is a setting and no parameter. A command or a page shows one
 * spec and sets it once. The functions that format a whole result or trace set it for the time of the call.
 */

let current: LanguageName = "steps";

/** Sets the language in whose notation this thread formats values. */
export function useLanguage(language: LanguageName = "steps"): void {
  current = language;
}

/** Runs a synchronous formatter in a language. Undefined leaves the language as it is. */
export function inLanguage<T>(language: LanguageName | undefined, format: () => T): T {
  const outer = current;
  current = language ?? outer;
  try {
    return format();
  } finally {
    current = outer;
  }
}

export function currentLanguage(): LanguageName {
  return current;
}

export function currentNotation(): Notation {
  return notationOf(current);
}

/** Formats a value for printing: `{1, 2}`, `[1: true, 2: false]`, `Plan(1)`, `none`. */
export function formatDatum(datum: Datum): string {
  return sanitize(currentNotation().text(datum));
}

/** Formats a value in the syntax of `.steps`, or of another language. */
export function formatValue(datum: Datum, options?: { readonly language?: LanguageName | undefined }): string {
  return inLanguage(options?.language, () => formatDatum(datum));
}

/** Formats a value in about `maxLength` characters: `{1, 2, … 4,094 more}`. */
export function formatBrief(datum: Datum, maxLength: number): string {
  return sanitize(currentNotation().text(datum, maxLength));
}

/** Formats arguments: `(1, John)`; empty if there are none. */
export function formatArguments(values: readonly Datum[]): string {
  return values.length === 0 ? "" : `(${values.map(formatDatum).join(", ")})`;
}

/** Formats a value between brackets: `1`, and `1, 2` for a pair. */
export function formatKey(key: Datum): string {
  return sanitize(currentNotation().key(key));
}

/** Formats the access to a field: `.term`, or `["a b"]` for a key of a TLA+ record that is no name. */
export function formatField(name: string): string {
  const canFollowDot = !currentNotation().recordIsFunction || isFieldName(name);
  return canFollowDot ? `.${sanitize(name)}` : `[${formatKey({ string: name })}]`;
}

/**
 * Formats bindings: `i = 1, j = 2`. Equal ones appear once, for example if a `for` chooses the same value in each
 * iteration.
 */
export function formatBindings(bindings: readonly NamedValue[]): string {
  return [
    ...new Set(bindings.map(withShownValue).map(({ name, value }) => `${sanitize(name)} = ${formatDatum(value)}`)),
  ].join(", ");
}
