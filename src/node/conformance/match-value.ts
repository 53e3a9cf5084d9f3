import { withoutKind } from "../../check/report/formats/itf-forms.js";
import type { Datum } from "../../core/contracts/datum.js";
import { componentsOf, type Type, typeName } from "../../core/contracts/types.js";
import { formatJson, isObject } from "./plain-values.js";

/*
 * Compares a value of a spec with one in the JSON form, which may use the encodings of ITF. TLA+ has no types, so the
 * value of the spec decides whether an array stands for a set, a sequence or a function.
 */

type Entry = readonly [key: Datum, value: Datum];

/** Stands for a local outside its call or loop. This object matches every value. */
export const BLANK: Datum = { variant: "any value" };

/** A label of a procedure. It matches its written name, `rpc.await`, and its path, `charge.rpc.await`. */
export class LabelInCall {
  constructor(
    readonly variant: string,
    readonly path: string,
  ) {}
}

/**
 * @param isTyped true for a `.steps` spec, in which `{"tag": "Some", "value": v}` can stand for v
 * @param given the type, if it is known. It decides between two readings, so that a value matches only one datum
 */
export function matches(datum: Datum, value: unknown, isTyped: boolean, given?: Type): boolean {
  if (datum === value || datum === BLANK) return true;
  if (datum instanceof LabelInCall && matches({ variant: datum.path }, value, isTyped, given)) return true;
  const type = given?.kind === "option" ? given.of : given;
  const fits = (part: unknown, of: Type | undefined): boolean => of !== undefined && findMisfit(part, of) === undefined;
  if (datum === null) return value === undefined || (tagOf(value) === "None" && isUnit(value) && !fits(value, type));
  if (isTyped && tagOf(value) === "Some" && !fits(value, type) && matches(datum, member(value, "value"), isTyped, type))
    return true;
  const plain = isTyped ? undefined : withoutKind(value);
  if (plain !== undefined && matches(datum, plain, isTyped)) return true;
  if (typeof datum !== "object") return typeof datum === "number" && member(value, "#bigint") === String(datum);
  if ("string" in datum) return datum.string === value;
  if ("variant" in datum) {
    const { variant, arguments: values, fields = [] } = datum;
    if (values === undefined) return variant === value || (isTyped && tagOf(value) === variant && isUnit(value));
    const record = values.map((each, at) => [fields[at] ?? "", each] as const);
    const content = tagOf(value) === variant ? member(value, "value") : undefined;
    if (content === undefined) return false;
    const declared = type?.kind === "variants" ? type.variants.find(({ name }) => name === variant) : undefined;
    const named: Type | undefined = declared && { kind: "record", fields: declared.fields };
    if (matches({ record }, content, isTyped, named)) return true;
    // Quint writes a single field without its name.
    if (values.length > 1 || fits(content, named)) return false;
    return values.every((each) => matches(each, content, isTyped, declared?.fields[0]?.type));
  }
  const parts = type === undefined ? [] : componentsOf(type);
  const same: Same = (part, other, at = 0) => matches(part, other, isTyped, parts[Math.min(at, parts.length - 1)]);
  if ("set" in datum) return isSameSet(datum.set, listIn(value, "#set"), same);
  if ("record" in datum) {
    const { record } = datum;
    if (isObject(value) && Object.keys(value).length === record.length && !("#map" in value))
      return record.every(([name, each], at) => Object.hasOwn(value, name) && same(each, value[name], at));
    const entries = datum.record.map(([string, each]): Entry => [{ string }, each]);
    return isSameFunction(entries, value, false, (key, other) => matches(key, other, isTyped), same);
  }
  if ("function" in datum) {
    const entries = datum.function;
    const sameValue: Same = (part, other) => same(part, other, 1);
    // In TLA+, the keys are part of the value.
    const low = isTyped ? entries[0]?.[0] : 0;
    const isDense = Array.isArray(value) && entries.every(([key], at) => typeof key === "number" && key - at === low);
    const values = isDense && datum.sparse !== true ? entries.map(([, each]) => each) : undefined;
    if (values && isSameList(values, value, sameValue)) return true;
    if (!isSameFunction(entries, value, datum.sparse === true, same, sameValue)) return false;
    const [keys, ofValues] = parts;
    if (keys?.kind !== "range" || !Array.isArray(value) || value.length !== keys.high - keys.low + 1) return true;
    return !value.every((each) => fits(each, ofValues));
  }
  const items = "tuple" in datum ? datum.tuple : datum.seq;
  if (isSameList(items, listIn(value, "#tup"), same)) return true;
  // In TLA+, a sequence is a function.
  if (isTyped || typeof value !== "object") return false;
  const entries = items.map((each, at): Entry => [at + 1, each]);
  return isSameFunction(entries, value, false, same, same);
}

/** `at`: the position of the part in its value. */
type Same = (datum: Datum, value: unknown, at?: number) => boolean;

function member(value: unknown, name: string): unknown {
  return isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
}

/** Returns the tag of `{tag, value}` or `{tag}`. */
function tagOf(value: unknown): unknown {
  const tag = member(value, "tag");
  return tag !== undefined && Object.keys(value as object).every((name) => name === "tag" || name === "value")
    ? tag
    : undefined;
}

/** True if a tagged value has no content. The writers of ITF have several forms for that. */
function isUnit(tagged: unknown): boolean {
  return ["null", "{}", "[]", '"U_OF_UNIT"', '{"tag": "UNIT"}'].includes(formatJson(member(tagged, "value") ?? null));
}

function listIn(value: unknown, form: string): readonly unknown[] | undefined {
  const list = member(value, form) ?? value;
  return Array.isArray(list) ? list : undefined;
}

function isSameList(items: readonly Datum[], list: unknown, same: Same): boolean {
  return Array.isArray(list) && list.length === items.length && items.every((item, at) => same(item, list[at], at));
}

/** Each element has to occur equally often. */
function isSameSet(elements: readonly Datum[], list: readonly unknown[] | undefined, same: Same): boolean {
  if (list?.length !== elements.length) return false;
  const inOrder = elements.findIndex((element, at) => !same(element, list[at]));
  if (inOrder < 0) return true;
  const left = new Map<unknown, number>();
  for (const item of list.slice(inOrder)) left.set(item, (left.get(item) ?? 0) + 1);
  const take = (item: unknown): boolean => {
    const count = left.get(item) ?? 0;
    return count > 1 ? left.set(item, count - 1).size > 0 : left.delete(item);
  };
  return elements.slice(inOrder).every((element) => {
    if (take(scalarOf(element))) return true;
    for (const other of left.keys()) if (same(element, other)) return take(other);
    return false;
  });
}

/** Returns the number, boolean or string that stands for a value; undefined if it has parts. */
export function scalarOf(datum: Datum): number | boolean | string | null | undefined {
  if (typeof datum !== "object" || datum === null) return datum;
  if ("string" in datum) return datum.string;
  return "variant" in datum && datum.arguments === undefined ? datum.variant : undefined;
}

/** Returns the entries of an object, of a map, or of an array of pairs. */
function pairsIn(value: unknown): readonly (readonly unknown[])[] | undefined {
  const list = listIn(value, "#map");
  if (list === undefined) return isObject(value) ? Object.entries(value) : undefined;
  return list.every((pair) => Array.isArray(pair) && pair.length === 2) ? (list as unknown[][]) : undefined;
}

/** A key may be missing if its value is `none`. The keys of an object are texts. */
function isSameFunction(
  entries: readonly Entry[],
  value: unknown,
  isSparse: boolean,
  sameKey: Same,
  same: Same,
): boolean {
  const pairs = pairsIn(value);
  if (pairs === undefined) return false;
  const isInOrder = ([key, each]: Entry, at: number): boolean =>
    pairs[at]?.[0] === scalarOf(key)?.toString() && same(each, pairs[at]?.[1], at);
  if (isObject(value) && !("#map" in value) && pairs.length === entries.length && entries.every(isInOrder)) return true;
  const left = new Set(pairs);
  const byText = new Map(pairs.flatMap((pair) => (typeof pair[0] === "object" ? [] : [[String(pair[0]), pair]])));
  const find = (key: Datum): readonly unknown[] | undefined => {
    const scalar = scalarOf(key);
    const known = scalar === undefined ? undefined : byText.get(String(scalar));
    if (known !== undefined || byText.size === pairs.length) return known;
    for (const pair of left) if (sameKey(key, pair[0])) return pair;
    return undefined;
  };
  for (const [at, [key, each]] of entries.entries()) {
    const pair = find(key);
    if (!same(each, pair?.[1], at) || (pair !== undefined && !left.delete(pair))) return false;
  }
  return [...left].every(([, each]) => isSparse && same(null, each));
}

/** A part of a value that no value of a type can match, whatever its bounds. */
export interface Misfit {
  readonly problem: string;
  /** Present for an unknown variant or field. */
  readonly unknown?: { readonly name: string; readonly known: readonly string[] };
}

/** True for the only way to write an integer in a string. */
export function isIntegerText(text: unknown): boolean {
  return typeof text === "string" && /^(0|-?[1-9]\d*)$/.test(text);
}

export function findMisfit(value: unknown, type: Type): Misfit | undefined {
  const wrong = { problem: `${formatJson(value, 60)} is no value of the type \`${typeName(type)}\`` };
  const first = (parts: readonly unknown[] | undefined, typeAt: (at: number) => Type | undefined) =>
    parts === undefined ? wrong : parts.map((part, at) => findMisfit(part, typeAt(at) as Type)).find(Boolean);
  const [part, second] = componentsOf(type);
  switch (type.kind) {
    case "bool":
      return typeof value === "boolean" ? undefined : wrong;
    case "int":
    case "range":
      return Number.isInteger(value) || isIntegerText(member(value, "#bigint")) ? undefined : wrong;
    case "option":
      if (matches(null, value, true) || findMisfit(value, type.of) === undefined) return undefined;
      return findMisfit(tagOf(value) === "Some" ? member(value, "value") : value, type.of);
    case "symmetric": {
      const known = Array.from({ length: type.size }, (_, at) => `${type.name}#${at + 1}`);
      if (typeof value !== "string") return wrong;
      return known.includes(value) ? undefined : { ...wrong, unknown: { name: value, known } };
    }
    case "variants": {
      const name = tagOf(value) ?? value;
      const fields = type.variants.find((variant) => variant.name === name)?.fields;
      if (typeof name !== "string") return wrong;
      if (fields === undefined) return { ...wrong, unknown: { name, known: type.variants.map((each) => each.name) } };
      const content = member(value, "value");
      const [only, other] = fields;
      if (only === undefined || (!other && content !== undefined && !findMisfit(content, only.type))) return undefined;
      return findMisfit(content ?? value, { kind: "record", fields });
    }
    case "record": {
      const known = type.fields.map(({ name }) => name);
      if (!isObject(value)) return wrong;
      const name = Object.keys(value).find((each) => !known.includes(each));
      if (name !== undefined) return { ...wrong, unknown: { name, known } };
      if (type.fields.some((field) => field.type.kind !== "option" && !Object.hasOwn(value, field.name))) return wrong;
      const values = known.map((each) => member(value, each));
      return first(values, (at) => type.fields[at]?.type);
    }
    case "tuple": {
      const items = listIn(value, "#tup");
      return first(items?.length === type.items.length ? items : undefined, (at) => type.items[at]);
    }
    case "set":
    case "seq":
      return first(listIn(value, type.kind === "set" ? "#set" : "#tup"), () => part);
    case "function": {
      if (Array.isArray(value) && first(value, () => second) === undefined) return undefined;
      const fromText = (key: string) => (isIntegerText(key) || /^(true|false|null)$/.test(key) ? JSON.parse(key) : key);
      const pairs = pairsIn(value)?.flatMap(([key, each]) => [typeof key === "string" ? fromText(key) : key, each]);
      return first(pairs, (at) => (at % 2 === 0 ? part : second));
    }
  }
}
