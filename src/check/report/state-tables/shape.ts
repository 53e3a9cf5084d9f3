import type { Datum } from "../../../core/contracts/datum.js";
import { hasForm } from "../../../core/report/plain-data.js";
import { currentNotation, formatDatum, formatKey } from "../../../core/report/values.js";

/*
 * Describes the values that one place of a state has had. Tables take their rows, columns and widths from shapes and
 * not from the current value, so they keep their layout from step to step. No declared type is used.
 */

/** `name` is a variant without arguments. */
export type Form = "none" | "bool" | "number" | "name" | "variant" | "record" | "tuple" | "set" | "seq" | "function";

export interface Key {
  readonly key: Datum;
  /** True if the key had a value that is not blank. */
  isUsed: boolean;
}

/** The field that holds the name of a variant. */
export const KIND = "";

export class Shape {
  readonly forms = new Set<Form>();
  /** Characters of the longest text of a value. */
  width = 1;
  /** The largest number of elements. */
  length = 0;
  leastLength = Number.POSITIVE_INFINITY;
  /** The fields of records and variants, and the positions of tuples. */
  readonly fields = new Map<string, Shape>();
  /** The keys of functions, by their text. */
  readonly keys = new Map<string, Key>();
  /** The number of values that were added, other than `none`. */
  count = 0;
  #nones = 0;
  #element: Shape | undefined;

  /** The shape of the elements of sets and sequences, and of the values of functions. */
  get element(): Shape {
    this.#element ??= new Shape();
    return this.#element;
  }

  /** True if there are values other than `none`, and each has one of these forms. */
  is(...forms: readonly Form[]): boolean {
    return this.count > 0 && [...this.forms].every((form) => form === "none" || forms.includes(form));
  }

  /** True if every value other than `none` has this field. */
  isCommon(field: Shape): boolean {
    return field.count + field.#nones >= this.count;
  }

  /** Adds a value, and returns the approximate width of its text. */
  add(datum: Datum): number {
    this.forms.add(formOf(datum));
    if (datum !== null) this.count += 1;
    else this.#nones += 1;
    const width = this.#addParts(datum);
    this.width = Math.max(this.width, width);
    return width;
  }

  #addParts(datum: Datum): number {
    if (datum === null) return "none".length;
    if (typeof datum !== "object") return String(datum).length;
    if ("string" in datum) return formatDatum(datum).length;
    const { entries, fieldArrow } = currentNotation();
    const [, arrow, separator] = entries;
    const entrySigns = arrow.length + separator.length + " ".length;
    let width = 0;
    if ("function" in datum) {
      for (const [key, value] of datum.function) {
        const text = formatKey(key);
        const known = this.keys.getOrInsert(text, { key, isUsed: false });
        known.isUsed ||= !isBlank(value);
        width += text.length + this.element.add(value) + entrySigns;
      }
    } else if ("set" in datum || "seq" in datum) {
      const elements = elementsOf(datum);
      this.length = Math.max(this.length, elements.length);
      this.leastLength = Math.min(this.leastLength, elements.length);
      for (const element of elements) width += this.element.add(element) + 2;
    } else {
      const fields = fieldsOf(datum);
      const hasNames = "record" in datum || ("variant" in datum && fields.length > 2);
      for (const [name, value] of fields) {
        const field = this.fields.getOrInsertComputed(name, () => new Shape());
        if (name === KIND && hasForm(value, "variant")) width += field.#addName(value.variant);
        else width += field.add(value) + 2 + (hasNames ? name.length + fieldArrow.length : 0);
      }
      return width;
    }
    return Math.max(2, width);
  }

  #addName(name: string): number {
    this.forms.add("name");
    this.count += 1;
    this.width = Math.max(this.width, name.length);
    return name.length;
  }
}

export function formOf(datum: Datum): Form {
  if (datum === null) return "none";
  if (typeof datum !== "object") return typeof datum === "number" ? "number" : "bool";
  if ("string" in datum) return "name";
  if ("variant" in datum) return datum.arguments === undefined ? "name" : "variant";
  if ("record" in datum) return "record";
  if ("tuple" in datum) return "tuple";
  if ("set" in datum) return "set";
  return "seq" in datum ? "seq" : "function";
}

/** True for `none`, an empty text, and a value that consists of nothing else. `0` and `false` are not blank. */
export function isBlank(datum: Datum): boolean {
  if (datum === null) return true;
  if (typeof datum !== "object" || "tuple" in datum) return false;
  if ("string" in datum) return datum.string === "";
  if ("variant" in datum) return datum.variant === "";
  if ("function" in datum) return datum.function.every(([, value]) => isBlank(value));
  if ("record" in datum) return datum.record.every(([, value]) => isBlank(value));
  return elementsOf(datum).length === 0;
}

/** Returns the elements of a set or a sequence. Other values have none. */
export function elementsOf(datum: Datum | undefined): readonly Datum[] {
  if (hasForm(datum, "set")) return datum.set;
  return hasForm(datum, "seq") ? datum.seq : [];
}

/** Returns the fields of a record, a variant or a tuple. The first field of a variant is `KIND`. */
export function fieldsOf(datum: Datum | undefined): readonly (readonly [string, Datum])[] {
  if (hasForm(datum, "record")) return datum.record;
  if (hasForm(datum, "tuple")) return datum.tuple.map((value, at) => [`${at + 1}`, value]);
  if (!hasForm(datum, "variant")) return [];
  const named = (datum.arguments ?? []).map((value, at) => [datum.fields?.[at] ?? `${at + 1}`, value] as const);
  return [[KIND, { variant: datum.variant }], ...named];
}

/** Returns a field. Each field of `none` is `none`. */
export function fieldOf(datum: Datum | undefined, name: string): Datum | undefined {
  return datum === null ? null : fieldsOf(datum).find(([each]) => each === name)?.[1];
}

/** Returns the values of a function by the text of their keys. */
export function entriesOf(datum: Datum | undefined): ReadonlyMap<string, Datum> {
  return new Map(hasForm(datum, "function") ? datum.function.map(([key, value]) => [formatKey(key), value]) : []);
}
