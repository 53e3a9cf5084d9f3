/*
 * A value of the language as plain data, as an engine returns it. It describes itself and survives JSON and msgpack.
 * Sets and functions are in canonical order.
 */
export type Datum =
  | boolean
  | Integer
  | null
  /** Only in TLA+, where a model value is a `variant`. */
  | { readonly string: string }
  /**
   * Without arguments: `{ variant: "Ack" }`. Labels of processes and symmetric values (`RM#1`) have this form, too.
   * Runs saved by version 0.1.0 have no `fields`.
   */
  | { readonly variant: string; readonly arguments?: readonly Datum[]; readonly fields?: readonly string[] }
  | { readonly record: readonly (readonly [field: string, value: Datum])[] }
  | { readonly tuple: readonly Datum[] }
  | { readonly set: readonly Datum[] }
  | { readonly seq: readonly Datum[] }
  /** If `sparse`, the keys whose value is `none` are left out. */
  | { readonly function: readonly (readonly [key: Datum, value: Datum])[]; readonly sparse?: true };

/** @asType integer */
export type Integer = number;

/**
 * A whole number that is not negative.
 *
 * @asType integer
 * @minimum 0
 */
export type Count = number;

/** Returns the values directly inside one, without the keys of a function. */
export function partsOf(datum: Exclude<Extract<Datum, object>, { string: string }>): readonly Datum[] {
  if ("variant" in datum) return datum.arguments ?? [];
  if ("record" in datum) return datum.record.map(([, value]) => value);
  if ("function" in datum) return datum.function.map(([, value]) => value);
  return "set" in datum ? datum.set : "seq" in datum ? datum.seq : datum.tuple;
}

/** True if two data, or two lists of them, are equal. */
export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
