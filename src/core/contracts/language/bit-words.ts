import type { Count, Datum } from "../datum.js";

/* A number that a spec takes apart with bit operators is a word. Reports show its bits: `0b11000`, not `24`. */

/**
 * The least number of bits to show of the words in a value, by the name of the field that they are in. The name is
 * empty outside all fields.
 */
export type WordWidths = Readonly<Record<string, Count>>;

/** Describes a value. */
export interface WithWords {
  /** Present if the value is a word, or contains some. */
  readonly words?: WordWidths | undefined;
}

/** A longer word is shown in hexadecimal. */
const MAX_BINARY = 16;
/** More digits are grouped by four. */
const MAX_UNGROUPED = 8;

/** Formats a word as a literal: `0b011`, `0b10_0000_0001`, `0x4000_0001`. */
export function wordText(value: number, width: number): string {
  const binary = value.toString(2).padStart(width, "0");
  const grouped = (digits: string): string => digits.replace(/\B(?=(\w{4})+$)/g, "_");
  if (binary.length <= MAX_BINARY) return `0b${binary.length > MAX_UNGROUPED ? grouped(binary) : binary}`;
  const hexadecimal = value.toString(16).toUpperCase();
  return `0x${grouped(hexadecimal.padStart(Math.ceil(width / 4), "0"))}`;
}

/** Returns a value that is only for showing: each of its words is a name, with the text of `wordText`. */
export function withBits(datum: Datum, words: WordWidths | undefined, field = ""): Datum {
  if (words === undefined || datum === null || typeof datum === "boolean") return datum;
  if (typeof datum === "number")
    return Object.hasOwn(words, field) && datum >= 0 ? { variant: wordText(datum, words[field] ?? 0) } : datum;
  const inner = (part: Datum): Datum => withBits(part, words, field);
  if ("record" in datum) return { record: datum.record.map(([name, part]) => [name, withBits(part, words, name)]) };
  if ("function" in datum) return { ...datum, function: datum.function.map(([key, part]) => [key, inner(part)]) };
  return "seq" in datum ? { seq: datum.seq.map(inner) } : datum;
}

/** Applies `withBits` to the value of a name or of an expression. */
export function withShownValue<T extends WithWords & { readonly value: Datum }>(each: T): T {
  return each.words === undefined ? each : { ...each, value: withBits(each.value, each.words) };
}

/** Applies `withBits` to the values of a state. */
export function shownValues(values: readonly Datum[], variables: readonly WithWords[]): readonly Datum[] {
  return values.map((value, slot) => withBits(value, variables[slot]?.words));
}
