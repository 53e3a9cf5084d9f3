import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { hasForm } from "../../../core/report/plain-data.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import type { Form, Itf } from "./itf-forms.js";

/*
 * Writes a value of TLA+ in the form of its `@type`, whose notation is that of Apalache, ADR-002. For example,
 * `<<5, 7>>` is a list under `Seq(Int)`, a `#tup` under `<<Int, Int>>`, and a `#map` under `Int -> Int`.
 */

type Write = Form["write"];

/** A type that cannot be read, or a value outside it. */
class Misfit extends Error {}

/** Returns undefined unless the type can be read and all values have it. */
export function declaredForm(type: string, data: readonly Datum[]): Form | undefined {
  return unlessThrown([Misfit, RangeError], () => {
    const tokens = type.match(/->|<<|>>|\w+|\S/g) ?? [];
    const write = readType(tokens);
    data.forEach(write);
    return tokens.length === 0 ? { type, write } : undefined;
  });
}

function misfit(): never {
  throw new Misfit();
}

function accept(tokens: string[], token: string): boolean {
  return tokens[0] === token && tokens.shift() === token;
}

/** Reads items that commas separate, and the closing bracket. */
function readList<T>(tokens: string[], close: string, read: (tokens: string[]) => T): T[] {
  const items: T[] = [];
  while (!accept(tokens, close)) items.push(items.length === 0 || accept(tokens, ",") ? read(tokens) : misfit());
  return items;
}

function readEnclosed(tokens: string[]): Write {
  const [type, other] = accept(tokens, "(") ? readList(tokens, ")", readType) : [];
  return type !== undefined && other === undefined ? type : misfit();
}

function readType(tokens: string[]): Write {
  const key = readOperand(tokens);
  if (!accept(tokens, "->")) return key;
  const value = readType(tokens);
  return (datum) => ({ "#map": entriesIn(datum).map(([from, to]) => [key(from), value(to)]) });
}

function readOperand(tokens: string[]): Write {
  if (tokens[0] === "(") return readEnclosed(tokens);
  if (accept(tokens, "{")) return recordOf(new Map(readList(tokens, "}", readField)));
  if (accept(tokens, "[")) return recordOf(new Map(readList(tokens, "]", readField)));
  if (accept(tokens, "<<")) return tupleOf(readList(tokens, ">>", readType));
  if (accept(tokens, "Set")) {
    const element = readEnclosed(tokens);
    return (datum) => ({ "#set": hasForm(datum, "set") ? datum.set.map(element) : misfit() });
  }
  if (accept(tokens, "Seq")) {
    const item = readEnclosed(tokens);
    return (datum) => (hasForm(datum, "seq") ? datum.seq.map(item) : misfit());
  }
  if (tokens[1] === "(") return readVariants(tokens);
  if (accept(tokens, "Bool")) return (datum) => (typeof datum === "boolean" ? datum : misfit());
  if (accept(tokens, "Int")) return (datum) => ({ "#bigint": typeof datum === "number" ? String(datum) : misfit() });
  // The values of an uninterpreted type, such as `NODE`, are strings or model values.
  return /^(Str|[A-Z_][A-Z\d_]*)$/.test(tokens.shift() ?? "") ? textOf : misfit();
}

function readField(tokens: string[]): [string, Write] {
  const name = tokens.shift() ?? "";
  return /^\w+$/.test(name) && accept(tokens, ":") ? [name, readType(tokens)] : misfit();
}

/** The module Variants stores a variant as a record with the fields `tag` and `value`. */
function readVariants(tokens: string[]): Write {
  const options = new Map<string, Write>();
  do options.set(tokens.shift() ?? "", readEnclosed(tokens));
  while (accept(tokens, "|"));
  return (datum) => {
    const fields = new Map(entriesIn(datum).map(([name, field]) => [textOf(name), field]));
    const tag = textOf(fields.get("tag") ?? null);
    const write = options.get(tag) ?? misfit();
    return fields.size === 2 ? { tag, value: write(fields.get("value") ?? null) } : misfit();
  };
}

/** A value may lack fields, as the record types in square brackets allow. */
function recordOf(fields: ReadonlyMap<string, Write>): Write {
  const entryOf = (name: string, value: Datum): [string, Itf] => [name, (fields.get(name) ?? misfit)(value)];
  return (datum) => Object.fromEntries(entriesIn(datum).map(([name, value]) => entryOf(textOf(name), value)));
}

function tupleOf(types: readonly Write[]): Write {
  return (datum) => {
    const items = hasForm(datum, "seq") && datum.seq.length === types.length ? datum.seq : misfit();
    return { "#tup": types.map((write, at) => write(items[at] ?? null)) };
  };
}

function entriesIn(datum: Datum): ReturnType<typeof entriesOf> {
  return ["seq", "record", "function"].some((form) => hasForm(datum, form)) ? entriesOf(datum) : misfit();
}

function textOf(datum: Datum): string {
  return hasForm(datum, "string") ? datum.string : hasForm(datum, "variant") ? datum.variant : misfit();
}
