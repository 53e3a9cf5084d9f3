import { type Bound, fixed, type Interval, numberIn, writeBound } from "./bounds.js";
import {
  bare,
  call,
  collection,
  comprehension,
  ERROR,
  fieldOf,
  ifElse,
  indexed,
  infix,
  isTrue,
  letIn,
  make,
  NONE,
  natural,
  over,
  TRUE,
  table,
  WILDCARD,
} from "./code.js";
import {
  allOf,
  argumentsOf,
  boxed,
  fieldId,
  isBoxed,
  present,
  typed,
  unboxed,
  variantId,
  writeAtom,
  writeRecord,
  writeType,
} from "./declarations.js";
import { draft } from "./draft.js";
import type { Code, Id } from "./node.js";
import { refuse, type Sort } from "./translation.js";
import {
  fits,
  hasSameForm,
  integers,
  isMapping,
  isSequence,
  isUnion,
  join,
  joinAll,
  type Mapping,
  meet,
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
import { isSameCode } from "./walk.js";

/* Builds values, takes them apart, and writes them in wider types. */

export const SAFE: Details = { isSafe: true };
export const failure = (code = ERROR): Value => ({ type: [], as: () => code });
export const codeOf = (value: Value): Code => value.as(value.type);
export const areSafe = (values: readonly Pick<Details, "isSafe">[]): boolean => values.every(({ isSafe }) => isSafe);

/** Returns the code, or an error if one of the values is one. */
export function after(values: readonly Value[], code: Code): Code {
  return values.reduceRight((rest, each) => {
    if (each.isSafe) return rest;
    const parts = each.items ?? each.members;
    if (parts !== undefined) return after(parts, rest);
    const evaluated = each.evaluate?.() ?? codeOf(each);
    return isTrue(evaluated) ? rest : letIn(draft.local(), evaluated, rest);
  }, code);
}

/** Returns a condition that is true, or an error if one of the values is one. */
export const evaluationOf = (values: readonly Value[]): Code => after(values, TRUE);

export function valueAfter(values: readonly Value[], value: Value): Value {
  return areSafe(values) ? value : { type: value.type, as: (type) => after(values, value.as(type)) };
}

/** Makes a value of one kind. `write` gets a part of the same form that contains its own. */
export function single<P extends Part>(part: P, write: (wider: P) => Code, details?: Details): Value {
  const as = (type: Type): Code => {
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

function inMixture(value: Value, home: Part, type: Type): Code {
  if (!isUnion(type)) return home.kind === "atom" ? after([value], NONE) : value.as([home]);
  const [types, values] = home.kind === "record" ? [home.items, itemsOf(value)] : [[[home]], [value]];
  const isStored = types.map((each) => onlyAtomOf(each) === undefined);
  const args = values.flatMap((each, i) => (isStored[i] ? [each.as(types[i] ?? [])] : []));
  writeType(type);
  return after(
    values.filter((_, i) => !isStored[i]),
    call(variantId(type, home), args),
  );
}

export function boolean(code: Code, isSafe = false): Value {
  return single({ kind: "boolean" }, () => code, { isSafe: isSafe || code.kind === "boolean" });
}

export function integer(code: Code, { lo, hi }: Interval = {}, details?: Details): Value {
  return single({ kind: "integer", lo, hi }, () => code, details);
}

export function constant(bound: Bound): Value {
  const literal = numberIn(bound) === undefined ? undefined : `#${bound.offset}`;
  return integer(writeBound(bound), { lo: bound, hi: bound }, { ...SAFE, bound, literal });
}

export const numeral = (value: number): Value => constant(fixed(value));

export function atom(literal: string): Value {
  const write = (wider: Part): Code => {
    writeType([wider]);
    return writeAtom(literal);
  };
  return single({ kind: "atom", atoms: [literal] }, write, { ...SAFE, literal });
}

export function element(sort: Sort, index: number): Value {
  return single({ kind: "element", sort }, () => natural(index), { ...SAFE, literal: `#${sort.id} ${index}` });
}

const written = (items: readonly Value[], types: readonly Type[]) => items.map((item, i) => item.as(types[i] ?? []));

export function tuple(items: readonly Value[]): Value {
  const types = items.map(({ type }) => type);
  const details = { items, isSafe: areSafe(items) };
  if (items.length < 2)
    return single(
      { kind: "sequence", of: types[0] ?? [] },
      ({ of }) => collection("sequence", written(items, [of])),
      details,
    );
  return single({ kind: "tuple", items: types }, (wider) => collection("tuple", written(items, wider.items)), details);
}

export function record(fields: readonly (readonly [name: string, value: Value])[]): Value {
  const sorted = fields.toSorted(([a], [b]) => (a < b ? -1 : 1));
  const items = sorted.map(([, value]) => value);
  const part = { kind: "record", names: sorted.map(([name]) => name), items: items.map(({ type }) => type) } as const;
  return single(part, (wider) => writeRecord(wider, written(items, wider.items)), { items, isSafe: areSafe(items) });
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
  const code = codeOf(value);
  return part.items.map((type, i) => {
    if (part.kind === "record") {
      const field = fieldOf(code, fieldId(part.names[i] ?? ""));
      return opaque(field, type, { isSafe, place: place && field });
    }
    const x = draft.local();
    const places = part.items.map((_, j) => (j === i ? x : WILDCARD));
    return opaque(letIn(collection("tuple", places), code, x), type, { isSafe });
  });
}

/** Returns the keys that belong to the items. */
export function keysOf(part: Part, items: readonly unknown[]): readonly Value[] {
  return part.kind === "record" ? part.names.map((name) => atom(`"${name}`)) : items.map((_, i) => numeral(i + 1));
}

/** Makes a value from its code in the representation of its own type. */
export function opaque(code: Code, type: Type, details?: Details): Value {
  if (type.length === 0) return failure();
  const part = soleOf(type);
  const value: Value = part
    ? single(part, (wider) => (fits(type, [wider]) ? code : rebuilt(value, part, wider)), details)
    : { ...details, type, as: (wider) => (fits(type, wider) ? code : split(value, (each) => each).as(wider)) };
  return value;
}

/** Returns a new name, and its value. */
export function local(type: Type, name?: string): readonly [id: Id, value: Value] {
  const id = draft.local(name);
  draft.recording.localTypes.set(id.id, type);
  return [id, opaque(id, type, SAFE)];
}

/** Writes a value whose parts have another representation in `wider`. */
function rebuilt(value: Value, part: Part, wider: Part): Code {
  if ("items" in part) return withItems(part, itemsOf(value)).as([wider]);
  if (part.kind !== "set" && part.kind !== "sequence") return reshaped(value, part as Mapping, wider as Mapping);
  const [x, element] = local(part.of);
  if (part.of.length === 0) return after([value], collection(part.kind, []));
  const item = element.as((wider as typeof part).of);
  return comprehension(part.kind === "set" ? "image" : "list", item, [{ pattern: x, set: codeOf(value) }]);
}

export function writeEntry(value: Value, part: PartOf<"function">): Code {
  return isBoxed(part) ? boxed(value.as(part.of)) : value.as(part.of);
}

/** Only `[k in K: …]` tells the compiler its type. */
export function writeFunction(entries: Code, part: PartOf<"function">): Code {
  return part.isTotal && entries.kind === "function" ? entries : typed(entries, [part]);
}

export function writeDomain(code: Code, part: PartOf<"function" | "sequence">): Code {
  if (part.kind === "sequence") return infix("..", natural(1), call("len", [code]));
  return part.isTotal ? allOf(part.key) : call("domain", [code]);
}

/** Returns the value of a function or a sequence for a key; an error outside its domain. */
export function entryOf(code: Code, part: PartOf<"function" | "sequence">, key: Code, details?: Details): Value {
  const entry = indexed(code, key);
  if (part.kind === "sequence" || part.isTotal) return opaque(entry, part.of, details);
  return opaque(isBoxed(part) ? unboxed(entry) : present(entry, part.of), part.of);
}

/** Writes a function of any form as a sequence, or as a function with other keys. */
function reshaped(value: Value, part: Mapping, wider: Mapping): Code {
  if ("items" in wider) return refuse("this mixture of values");
  if ("items" in part || value.items !== undefined) {
    const items = itemsOf(value);
    if (wider.kind === "sequence")
      return collection(
        "sequence",
        items.map((item) => item.as(wider.of)),
      );
    const keys = keysOf(part, items).map((key) => key.as(wider.key));
    return writeFunction(table(items.map((item, i) => [keys[i] as Code, writeEntry(item, wider)])), wider);
  }
  if (part.kind === "sequence" && part.of.length === 0) return after([value], tuple([]).as([wider]));
  const f = draft.local();
  const [x, key] = local(part.kind === "function" ? part.key : [{ kind: "integer", lo: fixed(1) }]);
  const heads = [{ pattern: x, set: writeDomain(f, part) }];
  const within = (code: Code): Code => letIn(f, codeOf(value), code);
  if (wider.kind === "sequence") return within(comprehension("list", entryOf(f, part, x).as(wider.of), heads));
  const newKey = key.as(wider.key);
  if (isSameCode(newKey, x))
    return within(writeFunction(over("function", heads, writeEntry(entryOf(f, part, x), wider)), wider));
  const y = draft.local();
  const entry = writeEntry(entryOf(f, part, over("the", heads, bare("==", newKey, y))), wider);
  const newKeys = comprehension("image", newKey, heads);
  return within(writeFunction(over("function", [{ pattern: y, set: newKeys }], entry), wider));
}

/** Returns a pattern for one variant of a union, and the value that it matches. */
export function patternOf(type: Type, part: Part): readonly [pattern: Code, value: Value] {
  const locals = new Map(argumentsOf(part).map((each) => [each.name, local(each.type, each.name)]));
  const bound = (name: string, own: Type = []): Value => locals.get(name)?.[1] ?? atom(onlyAtomOf(own) as string);
  const value =
    part.kind === "record"
      ? record(part.names.map((name, i) => [name, bound(name, part.items[i])]))
      : bound(part.kind, [part]);
  writeType(type);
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
  if (type.length < 2) return type[0] === undefined ? failure(codeOf(value)) : treat(value, type[0]);
  const code = codeOf(value);
  const option = optionOf(type);
  if (option !== undefined) {
    const some = () => treat(opaque(code, [option.some], SAFE), option.some);
    return choice(infix("==", code, NONE), () => treat(atom(option.none), type[0] as Part), some);
  }
  const arms = type.map((part) => {
    const [pattern, matched] = patternOf(type, part);
    return { pattern, result: treat(matched, part) };
  });
  return {
    type: joinAll(arms.map(({ result }) => result.type)),
    as: (wider) => {
      const cases = arms.map(({ pattern, result }) => make({ kind: "arm", pattern, parts: [result.as(wider)] }));
      return make({ kind: "match", parts: [code, ...cases] });
    },
  };
}

export function splitCondition(value: Value, test: (value: Value, part: Part) => Code): Code {
  return codeOf(split(value, (each, part) => boolean(test(each, part))));
}

export function choice(condition: Code, ifTrue: () => Value, ifFalse: () => Value): Value {
  if (condition.kind === "boolean") return isTrue(condition) ? ifTrue() : ifFalse();
  const [a, b] = [ifTrue(), ifFalse()];
  return {
    type: join(a.type, b.type),
    cases: [condition, a, b],
    as: (type) => draft.spend(ifElse(condition, a.as(type), b.as(type))),
  };
}

/** Returns the value, or an error if it has another tag. */
export function only(value: Value, tag: string): Value {
  if (tag === "integer") meet(value.type, integers());
  return split(value, (each, part) => (tagOf(part) === tag ? each : failure()));
}

/** Like `only`, for a use at which `none` is an error anyway. */
export function operand(value: Value, tag: string): Value {
  const some = optionOf(value.type)?.some;
  return some !== undefined && tagOf(some) === tag ? opaque(codeOf(value), [some]) : only(value, tag);
}

export const asSet = (value: Value): Value => only(value, "set");
export const numberOf = (value: Value): Code => codeOf(operand(value, "integer"));
export const truthOf = (value: Value): Code => codeOf(only(value, "boolean"));
