import type { Datum } from "./datum.js";

/*
 * Formats values in the syntax of the language: `Plan(1)`, `{from: 1, at: 3}`, `(1, 2)`, `{1, 2}`, `[a, b]`, `[1: true,
 * 2: false]`. Text for people also has the names of a variant's fields if there are several: `Append(term: 1, leader:
 * 2)`. This file imports no code, so that a page can use it without the engine.
 */

export function datumText(datum: Datum): string {
  return write(datum, { maxLength: Number.POSITIVE_INFINITY, hasFieldNames: true });
}

/** Formats a value in about `maxLength` characters: `{1, 2, … 4,094 more}`. */
export function briefText(datum: Datum, maxLength: number): string {
  return write(datum, { maxLength, hasFieldNames: true });
}

/** Formats a value as an expression of the language, without the names of a variant's fields. */
export function expressionText(datum: Datum): string {
  return write(datum, { maxLength: Number.POSITIVE_INFINITY, hasFieldNames: false });
}

/** Formats the text between the brackets of `m[a, b]`. A pair as a key has no parentheses of its own. */
export function keyText(key: Datum): string {
  return key !== null && typeof key === "object" && "tuple" in key
    ? key.tuple.map(datumText).join(", ")
    : datumText(key);
}

interface TextOptions {
  readonly maxLength: number;
  readonly hasFieldNames: boolean;
}

function write(datum: Datum, options: TextOptions): string {
  if (datum === null) return "none";
  if (typeof datum !== "object") return String(datum);
  if ("string" in datum) return JSON.stringify(datum.string);
  const { maxLength } = options;
  const writeValue = (part: Datum, room: number): string => write(part, { ...options, maxLength: room });
  const writePair = ([name, part]: readonly [string, Datum], room: number): string =>
    `${name}: ${writeValue(part, room)}`;
  if ("variant" in datum) {
    const { variant, arguments: values, fields } = datum;
    if (values === undefined) return variant;
    if (!options.hasFieldNames || fields === undefined || values.length < 2)
      return `${variant}(${writeParts(values, maxLength, writeValue)})`;
    const named = values.map((part, at) => [fields[at] ?? "_", part] as const);
    return `${variant}(${writeParts(named, maxLength, writePair)})`;
  }
  if ("record" in datum) return `{${writeParts(datum.record, maxLength, writePair)}}`;
  if ("tuple" in datum) return `(${writeParts(datum.tuple, maxLength, writeValue)})`;
  if ("set" in datum) return `{${writeElements(datum.set, maxLength, writeValue)}}`;
  if ("seq" in datum) return `[${writeElements(datum.seq, maxLength, writeValue)}]`;
  const writeEntry: Write<readonly [Datum, Datum]> = ([key, part], room) =>
    writePair([writeValue(key, room), part], room);
  return `[${writeElements(datum.function, maxLength, writeEntry)}]`;
}

type Write<Item> = (item: Item, maxLength: number) => string;

/** Writes all parts, each with its share of the room that is left. */
export function writeParts<Item>(items: readonly Item[], maxLength: number, write: Write<Item>): string {
  let remaining = maxLength;
  return items
    .map((item, at) => {
      const text = write(item, remaining / (items.length - at));
      remaining -= text.length;
      return text;
    })
    .join(", ");
}

/** Writes the first element, as many others as there is room for, and the number of the rest. */
export function writeElements<Item>(
  items: readonly Item[],
  maxLength: number,
  write: Write<Item>,
  separator = ", ",
): string {
  const texts: string[] = [];
  let remaining = maxLength;
  for (const item of items) {
    const text = write(item, remaining);
    if (texts.length > 0 && text.length > remaining) {
      texts.push(`… ${(items.length - texts.length).toLocaleString("en-US")} more`);
      break;
    }
    texts.push(text);
    remaining -= text.length + separator.length;
  }
  return texts.join(separator);
}
