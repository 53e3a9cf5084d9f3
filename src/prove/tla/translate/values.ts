import { type Bound, fixed, type Interval, numberIn, printBound } from "./bounds.js";
import {
  allOf,
  argumentsOf,
  atomId,
  fieldId,
  isBoxed,
  present,
  printRecord,
  printType,
  typed,
  variantId,
} from "./declarations.js";
import { draft } from "./draft.js";
import { call, ERROR, ifElse } from "./text.js";
import { refuse, type Sort } from "./translation.js";
import {
  fits,
  hasSameForm,
  isMapping,
  isSequence,
  isUnion,
  join,
  joinAll,
  type Mapping,
  onlyAtomOf,
  optionOf,
  type Part,
  type PartOf,
  partOf,
  soleOf,
  type Type,
  tagOf,
} from "./types.js";
import type { Details, Value } from "./value.js";

/* Builds values, takes them apart, and writes them in wider types. */

export const SAFE: Details = { isSafe: true };
export const failure = (text = ERROR): Value => ({ type: [], as: () => text });
export const textOf = (value: Value): string => value.as(value.type);
export const areSafe = (values: readonly Pick<Details, "isSafe">[]): boolean => values.every(({ isSafe }) => isSafe);

/** Returns the text, or an error if one of the values is one. */
export function after(values: readonly Value[], text: string): string {
  return values.reduceRight((rest, each) => {
    if (each.isSafe) return rest;
    const parts = each.items ?? each.members;
    if (parts !== undefined) return after(parts, rest);
    const evaluated = each.evaluate?.() ?? textOf(each);
    return evaluated === "true" ? rest : `(let ${draft.local()} = ${evaluated}: ${rest})`;
  }, text);
}

/** Returns a condition that is true, or an error if one of the values is one. */
export const evaluationOf = (values: readonly Value[]): string => after(values, "true");

export function valueAfter(values: readonly Value[], value: Value): Value {
  return areSafe(values) ? value : { type: value.type, as: (type) => after(values, value.as(type)) };
}

/** Makes a value of one kind. `write` gets a part of the same form that contains its own. */
export function single<P extends Part>(part: P, write: (wider: P) => string, details?: Details): Value {
  const as = (type: Type): string => {
    const home = homeOf(part, type);
    if (type.length > 1) return inMixture(value, home, type);
    return draft.spend(hasSameForm(part, home) ? write(home as P) : reshaped(value, part as Mapping, home as Mapping));
  };
  const value: Value = { ...details, type: [part], as };
  return value;
}

function homeOf(part: Part, type: Type): Part {
  const general = (isSequence(part) ? partOf(type, "sequence") : undefined) ?? partOf(type, "function");
  const home = type.find((each) => tagOf(each) === tagOf(part)) ?? (isMapping(part) ? general : undefined);
  return home ?? refuse("this mixture of values");
}

function inMixture(value: Value, home: Part, type: Type): string {
  if (!isUnion(type)) return home.kind === "atom" ? after([value], "none") : value.as([home]);
  const [types, values] = home.kind === "record" ? [home.items, itemsOf(value)] : [[[home]], [value]];
  const isStored = types.map((each) => onlyAtomOf(each) === undefined);
  const args = values.flatMap((each, i) => (isStored[i] ? [each.as(types[i] ?? [])] : []));
  printType(type);
  return after(
    values.filter((_, i) => !isStored[i]),
    call(variantId(type, home), args),
  );
}

export function boolean(text: string, isSafe = false): Value {
  return single({ kind: "boolean" }, () => text, { isSafe: isSafe || text === "true" || text === "false" });
}

export function integer(text: string, { lo, hi }: Interval = {}, details?: Details): Value {
  return single({ kind: "integer", lo, hi }, () => text, details);
}

export function constant(bound: Bound): Value {
  const literal = numberIn(bound) === undefined ? undefined : `#${bound.offset}`;
  return integer(printBound(bound), { lo: bound, hi: bound }, { ...SAFE, bound, literal });
}

export const numeral = (value: number): Value => constant(fixed(value));

export function atom(literal: string): Value {
  const write = (wider: Part): string => {
    printType([wider]);
    return atomId(literal);
  };
  return single({ kind: "atom", atoms: [literal] }, write, { ...SAFE, literal });
}

export function element(sort: Sort, index: number): Value {
  return single({ kind: "element", sort }, () => `${index}`, { ...SAFE, literal: `#${sort.id} ${index}` });
}

const written = (items: readonly Value[], types: readonly Type[]) => items.map((item, i) => item.as(types[i] ?? []));

export function tuple(items: readonly Value[]): Value {
  const types = items.map(({ type }) => type);
  const details = { items, isSafe: areSafe(items) };
  if (items.length < 2)
    return single({ kind: "sequence", of: types[0] ?? [] }, ({ of }) => `[${written(items, [of])}]`, details);
  return single({ kind: "tuple", items: types }, (wider) => `(${written(items, wider.items).join(", ")})`, details);
}

export function record(fields: readonly (readonly [name: string, value: Value])[]): Value {
  const sorted = fields.toSorted(([a], [b]) => (a < b ? -1 : 1));
  const items = sorted.map(([, value]) => value);
  const part = { kind: "record", names: sorted.map(([name]) => name), items: items.map(({ type }) => type) } as const;
  return single(part, (wider) => printRecord(wider, written(items, wider.items)), { items, isSafe: areSafe(items) });
}

/** Returns a tuple or record like `part`, with these items. */
export function withItems(part: Part, items: readonly Value[]): Value {
  return part.kind === "record" ? record(items.map((item, i) => [part.names[i] ?? "", item])) : tuple(items);
}

/** Returns the items of a value that is a tuple or a record of one shape. */
export function itemsOf(value: Value): readonly Value[] {
  if (value.items !== undefined) return value.items;
  const part = soleOf(value.type) as PartOf<"tuple" | "record">;
  const { isSafe, place } = value;
  const text = textOf(value);
  return part.items.map((type, i) => {
    if (part.kind === "record") {
      const field = `${text}.${fieldId(part.names[i] ?? "")}`;
      return opaque(field, type, { isSafe, place: place && field });
    }
    const x = draft.local();
    return opaque(`(let (${part.items.map((_, j) => (j === i ? x : "_")).join(", ")}) = ${text}: ${x})`, type, {
      isSafe,
    });
  });
}

/** Returns the keys that belong to the items. */
export function keysOf(part: Part, items: readonly unknown[]): readonly Value[] {
  return part.kind === "record" ? part.names.map((name) => atom(`"${name}`)) : items.map((_, i) => numeral(i + 1));
}

/** Makes a value from its text in the representation of its own type. */
export function opaque(text: string, type: Type, details?: Details): Value {
  if (type.length === 0) return failure();
  const part = soleOf(type);
  const value: Value = part
    ? single(part, (wider) => (fits(type, [wider]) ? text : rebuilt(value, part, wider)), details)
    : { ...details, type, as: (wider) => (fits(type, wider) ? text : split(value, (each) => each).as(wider)) };
  return value;
}

/** Returns a new name, and its value. */
export function local(type: Type, name?: string): readonly [id: string, value: Value] {
  const id = draft.local(name);
  return [id, opaque(id, type, SAFE)];
}

/** Writes a value whose parts have another representation in `wider`. */
function rebuilt(value: Value, part: Part, wider: Part): string {
  if ("items" in part) return withItems(part, itemsOf(value)).as([wider]);
  if (part.kind !== "set" && part.kind !== "sequence") return reshaped(value, part as Mapping, wider as Mapping);
  const [x, element] = local(part.of);
  const inside = part.of.length === 0 ? "" : `${element.as((wider as typeof part).of)} for ${x} in ${textOf(value)}`;
  return after(inside === "" ? [value] : [], part.kind === "set" ? `{${inside}}` : `[${inside}]`);
}

export function printEntry(value: Value, part: PartOf<"function">): string {
  return isBoxed(part) ? `{v: ${value.as(part.of)}}` : value.as(part.of);
}

/** Only `[k in K: …]` tells the compiler its type. */
export function printFunction(entries: string, part: PartOf<"function">): string {
  return part.isTotal && /^\w+ in /.test(entries) ? `[${entries}]` : typed(`[${entries}]`, [part]);
}

export function printDomain(text: string, part: PartOf<"function" | "sequence">): string {
  return part.kind === "sequence" ? `(1..len(${text}))` : part.isTotal ? allOf(part.key) : `domain(${text})`;
}

/** Returns the value of a function or a sequence for a key; an error outside its domain. */
export function entryOf(text: string, part: PartOf<"function" | "sequence">, key: string, details?: Details): Value {
  const entry = `${text}[${key}]`;
  if (part.kind === "sequence" || part.isTotal) return opaque(entry, part.of, details);
  return opaque(isBoxed(part) ? `${entry}.v` : present(entry, part.of), part.of);
}

/** Writes a function of any form as a sequence, or as a function with other keys. */
function reshaped(value: Value, part: Mapping, wider: Mapping): string {
  if ("items" in wider) return refuse("this mixture of values");
  if ("items" in part || value.items !== undefined) {
    const items = itemsOf(value);
    if (wider.kind === "sequence") return `[${items.map((item) => item.as(wider.of)).join(", ")}]`;
    const keys = keysOf(part, items).map((key) => key.as(wider.key));
    return printFunction(items.map((item, i) => `${keys[i]}: ${printEntry(item, wider)}`).join(", "), wider);
  }
  if (part.kind === "sequence" && part.of.length === 0) return after([value], tuple([]).as([wider]));
  const f = draft.local();
  const [x, key] = local(part.kind === "function" ? part.key : [{ kind: "integer", lo: fixed(1) }]);
  const head = `${x} in ${printDomain(f, part)}`;
  const within = (text: string): string => `(let ${f} = ${textOf(value)}: ${text})`;
  if (wider.kind === "sequence") return within(`[${entryOf(f, part, x).as(wider.of)} for ${head}]`);
  const newKey = key.as(wider.key);
  if (newKey === x) return within(printFunction(`${head}: ${printEntry(entryOf(f, part, x), wider)}`, wider));
  const y = draft.local();
  const entry = printEntry(entryOf(f, part, `(the ${head}: ${newKey} == ${y})`), wider);
  return within(printFunction(`${y} in {${newKey} for ${head}}: ${entry}`, wider));
}

/** Returns a pattern for one variant of a union, and the value that it matches. */
export function patternOf(type: Type, part: Part): readonly [pattern: string, value: Value] {
  const locals = new Map(argumentsOf(part).map((each) => [each.name, local(each.type, each.name)]));
  const bound = (name: string, own: Type = []): Value => locals.get(name)?.[1] ?? atom(onlyAtomOf(own) as string);
  const value =
    part.kind === "record"
      ? record(part.names.map((name, i) => [name, bound(name, part.items[i])]))
      : bound(part.kind, [part]);
  printType(type);
  return [
    call(
      variantId(type, part),
      [...locals.values()].map(([id]) => id),
    ),
    value,
  ];
}

/** Treats each kind that a value can have by itself. */
export function split(value: Value, treat: (value: Value, part: Part) => Value): Value {
  const { type } = value;
  if (type.length < 2) return type[0] === undefined ? failure(textOf(value)) : treat(value, type[0]);
  const text = textOf(value);
  const option = optionOf(type);
  if (option !== undefined) {
    const some = () => treat(opaque(text, [option.some], SAFE), option.some);
    return choice(`(${text} == none)`, () => treat(atom(option.none), type[0] as Part), some);
  }
  const arms = type.map((part) => {
    const [pattern, matched] = patternOf(type, part);
    return { pattern, result: treat(matched, part) };
  });
  return {
    type: joinAll(arms.map(({ result }) => result.type)),
    as: (wider) =>
      `(match ${text} { ${arms.map(({ pattern, result }) => `${pattern}: ${result.as(wider)}`).join(", ")} })`,
  };
}

export function splitCondition(value: Value, test: (value: Value, part: Part) => string): string {
  return textOf(split(value, (each, part) => boolean(test(each, part))));
}

export function choice(condition: string, ifTrue: () => Value, ifFalse: () => Value): Value {
  if (condition === "true" || condition === "false") return condition === "true" ? ifTrue() : ifFalse();
  const [a, b] = [ifTrue(), ifFalse()];
  return {
    type: join(a.type, b.type),
    cases: [condition, a, b],
    as: (type) => draft.spend(ifElse(condition, a.as(type), b.as(type))),
  };
}

/** Returns the value, or an error if it has another tag. */
export function only(value: Value, tag: string): Value {
  return split(value, (each, part) => (tagOf(part) === tag ? each : failure()));
}

/** Like `only`, for a use at which `none` is an error anyway. */
export function operand(value: Value, tag: string): Value {
  const some = optionOf(value.type)?.some;
  return some !== undefined && tagOf(some) === tag ? opaque(textOf(value), [some]) : only(value, tag);
}

export const asSet = (value: Value): Value => only(value, "set");
export const numberOf = (value: Value): string => textOf(operand(value, "integer"));
export const truthOf = (value: Value): string => textOf(only(value, "boolean"));
