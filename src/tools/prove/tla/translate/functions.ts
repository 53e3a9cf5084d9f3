import { avoidEmpty, fixed, numberIn } from "./bounds.js";
import {
  and,
  call,
  comprehension,
  fieldOf,
  ifElse,
  indexed,
  infix,
  isFalse,
  isTrue,
  make,
  natural,
  over,
  TRUE,
  table,
} from "./code.js";
import { allOf, fieldId, typed, writeType } from "./declarations.js";
import { draft } from "./draft.js";
import type { Code } from "./node.js";
import { elementTypeOf, equal, isType, member, writeSet } from "./relations.js";
import { listed, setType, union, wholeSet } from "./sets.js";
import { membership } from "./strict.js";
import {
  asFunction,
  compared,
  domainTypeOf,
  fits,
  innerTypes,
  integers,
  isMapping,
  isSame,
  isSequence,
  isWithin,
  join,
  meet,
  optionOf,
  type Part,
  type PartOf,
  rangeOf,
  soleOf,
  type Type,
  tagOf,
} from "./types.js";
import type { Value } from "./value.js";
import {
  areSafe,
  boolean,
  choice,
  codeOf,
  entryOf,
  failure,
  itemsOf,
  keysOf,
  local,
  numberOf,
  opaque,
  operand,
  SAFE,
  single,
  split,
  truthOf,
  tuple,
  valueAfter,
  withItems,
  writeDomain,
  writeEntry,
  writeFunction,
} from "./values.js";
import { isSameCode } from "./walk.js";

/* Functions in all their forms: tuples, records, sequences, total functions and maps. */

/** Returns the type of the functions on a domain. */
export function functionsOn(domain: Value, of: Type): PartOf<"function"> {
  const key = compared(elementTypeOf(domain));
  const visit = (part: Part): void =>
    part.kind === "integer" ? avoidEmpty(part) : innerTypes(part).flat().forEach(visit);
  if (domain.isExact) key.forEach(visit);
  return { kind: "function", key, of, isTotal: isType(domain) };
}

export function functionOf(domain: Value, at: (key: Value) => Value, name?: string): Value {
  const { key, isTotal } = functionsOn(domain, []);
  if (key.length === 0)
    return valueAfter([opaque(writeSet(domain), setType([]), { isSafe: domain.isExact })], tuple([]));
  const pair = isTotal ? soleOf(key) : undefined;
  const locals = (pair?.kind === "tuple" ? pair.items : [key]).map((type) => local(type, name));
  const keys = locals.map(([, value]) => value);
  const body = at(keys.length > 1 ? tuple(keys) : (keys[0] as Value));
  const heads = () => locals.map(([x, { type }]) => ({ pattern: x, set: isTotal ? allOf(type) : writeSet(domain) }));
  const part = { kind: "function", key, of: body.type, isTotal } as const;
  return single(part, (wider) => writeFunction(over("function", heads(), writeEntry(body, wider)), wider), {
    isSafe: isTotal && body.isSafe,
  });
}

/** `[i \in indices |-> at(i)]`, where the indices are `1..n`. */
export function sequenceOf(indices: Value, at: (index: Value) => Value): Value {
  const [i, index] = local(elementTypeOf(indices), "i");
  const body = at(index);
  return single({ kind: "sequence", of: body.type }, ({ of }) =>
    comprehension("list", body.as(of), [{ pattern: i, set: writeSet(indices) }]),
  );
}

/** Makes a function from entries whose keys differ. */
export function tableOf(entries: readonly (readonly [key: Value, value: Value])[]): Value {
  const part = functionsOn(
    listed(entries.map(([key]) => key)),
    elementTypeOf(listed(entries.map(([, value]) => value))),
  );
  const write = (wider: typeof part): Code =>
    writeFunction(table(entries.map(([key, value]) => [key.as(wider.key), writeEntry(value, wider)])), wider);
  return single(part, write, { isSafe: areSafe(entries.flat()) });
}

export function domainOf(f: Value): Value {
  return split(f, (each, part) => {
    if (!isMapping(part)) return failure();
    if ("items" in part || each.items) return valueAfter([each], listed(keysOf(part, itemsOf(each))));
    if (part.kind === "function" && part.isTotal) return valueAfter([each], wholeSet(part.key));
    const key = domainTypeOf(part);
    if (key.length === 0) return valueAfter([each], listed([]));
    return opaque(writeDomain(codeOf(each), part), setType(key), {
      isSafe: each.isSafe,
      isFromOne: part.kind === "sequence",
    });
  });
}

/** Returns the value as a sequence, or an error if it is none. */
export function asSequence(value: Value): Value {
  return split(value, (each, part) => {
    if (part.kind === "sequence") return each;
    if (!isMapping(part) || part.kind === "record") return failure();
    const type: Type = [{ kind: "sequence", of: rangeOf(part) }];
    if (isSequence(part)) return opaque(each.as(type), type, { isSafe: each.isSafe });
    // If the domain has n elements and includes 1..n, it has no others.
    const size = call("size", [writeSet(domainOf(each))]);
    const indices = opaque(infix("..", natural(1), size), setType(integers(fixed(1))));
    return sequenceOf(indices, (index) => apply(each, index));
  });
}

function writeKey(f: Value, part: PartOf<"function" | "sequence">, given: Value): Code {
  if (part.kind === "sequence") return numberOf(given);
  const own = soleOf(part.key);
  const key = own && !isMapping(own) ? operand(given, tagOf(own)) : given;
  const type = join(part.key, key.type);
  if (fits(part.key, type)) return key.as(type);
  const [x, candidate] = local(part.key);
  return over("the", [{ pattern: x, set: writeDomain(codeOf(f), part) }], equal(candidate, key));
}

const isAlwaysKey = (part: Part, key: Value): boolean =>
  part.kind === "function" && part.isTotal && isWithin(key.type, part.key);

/** Returns the position of a literal key among the items, or -1. */
function indexOf(part: Part, key: Value): number {
  return part.kind === "record"
    ? part.names.findIndex((name) => `"${name}` === key.literal)
    : (numberIn(key.bound) ?? 0) - 1;
}

export function apply(f: Value, key: Value): Value {
  const some = optionOf(f.type)?.some;
  return split(some?.kind === "record" ? operand(f, tagOf(some)) : f, (each, part) => {
    if (!isMapping(part) || key.type.length === 0) return failure();
    if (part.kind !== "record") meet(domainTypeOf(part), key.type);
    if (key.literal && ("items" in part || each.items)) {
      const item = itemsOf(each)[indexOf(part, key)];
      return item ? valueAfter(each.items?.filter((other) => other !== item) ?? [], item) : failure();
    }
    if ("items" in part) return apply(generalised(each, part), key);
    const [code, index] = [codeOf(each), writeKey(each, part, key)];
    const isSafe = areSafe([each, key]) && isAlwaysKey(part, key);
    const entry = entryOf(code, part, index, { isSafe, place: each.place && indexed(code, index) });
    if (each.place || part.kind === "sequence" || !part.isTotal || isAlwaysKey(part, key)) return entry;
    // The compiler may take a function without a declared type for a map, which has `none` for any other key.
    return choice(infix("in", index, allOf(part.key)), () => entry, failure);
  });
}

function generalised(f: Value, part: PartOf<"tuple" | "record">): Value {
  const type = [asFunction(part)];
  return opaque(f.as(type), type, { isSafe: f.isSafe });
}

/** `[f EXCEPT !path = replace(@)]`, which is f if a key is outside the domain. */
export function except(f: Value, path: readonly Value[], replace: (old: Value) => Value): Value {
  const [key, ...rest] = path;
  if (key === undefined) return replace(f);
  const inner = (old: Value): Value => except(old, rest, replace);
  return split(f, (each, part) => {
    if (!isMapping(part) || key.type.length === 0) return failure();
    if (!("items" in part)) return exceptEntry(each, part, key, inner);
    const keys = keysOf(part, part.items);
    const old = itemsOf(each);
    const items = old.map((item, i) =>
      choice(
        equal(key, keys[i] as Value),
        () => inner(item),
        () => item,
      ),
    );
    const whole = valueAfter([each], withItems(part, items));
    const at = indexOf(part, key);
    const [before, now] = [old[at], items[at]];
    if (part.kind !== "record" || each.items || !before || !now || !isWithin(now.type, before.type)) return whole;
    const code = () => now.as(before.type);
    const field = fieldId(part.names[at] ?? "");
    const change = changeOf(each, TRUE, (base) => fieldOf(base, field), before, now, code);
    return opaque(make({ kind: "withField", field, parts: [declared(each, each.type), code()] }), each.type, {
      change,
      isSafe: areSafe([each, now]),
    });
  });
}

function exceptEntry(
  f: Value,
  part: PartOf<"function" | "sequence">,
  key: Value,
  replace: (old: Value) => Value,
): Value {
  const isKey = isAlwaysKey(part, key) ? boolean(TRUE) : membership(key, domainOf({ ...f, ...SAFE }));
  const guard = truthOf(isKey);
  if (isFalse(guard)) return f;
  const before = apply(f, key);
  const now = replace(before);
  const wider = { ...part, of: join(part.of, now.type) };
  const index = writeKey(f, part, key);
  const step = (subject: Code): Code => indexed(subject, index);
  const code = () => (wider.kind === "function" ? writeEntry(now, wider) : now.as(wider.of));
  const base = declared(f, [wider]);
  const changed = make({ kind: "withEntry", parts: [base, index, code()] });
  const change = isSame([wider], f.type) ? changeOf(f, guard, step, before, now, code) : undefined;
  const isSafe = areSafe([f, key, isKey, now]);
  return opaque(draft.spend(isTrue(guard) ? changed : ifElse(guard, changed, base)), [wider], { change, isSafe });
}

/** `with` checks a new value against the type that the compiler has for the old one. */
function declared(f: Value, type: Type): Code {
  const isStored = f.place !== undefined || f.change !== undefined;
  return isStored && isSameCode(writeType(f.type), writeType(type)) ? f.as(type) : typed(f.as(type), type);
}

function changeOf(
  { place: base }: Value,
  guard: Code,
  step: (base: Code) => Code,
  before: Value,
  now: Value,
  code: () => Code,
) {
  if (base === undefined) return undefined;
  const { change } = now;
  if (change === undefined || !isSameCode(before.place, change.base)) return { base, guard, place: step(base), code };
  return { ...change, base, guard: and([guard, change.guard]) };
}

/** `f @@ g` */
export function merged(f: Value, g: Value): Value {
  const first = domainOf(f);
  const at = (key: Value): Value =>
    choice(
      member(key, first),
      () => apply(f, key),
      () => apply(g, key),
    );
  const old = soleOf(g.type);
  if (old?.kind === "function" && old.isTotal && isWithin(elementTypeOf(first), old.key))
    return valueAfter([g], functionOf(wholeSet(old.key), at));
  return functionOf(union(first, domainOf(g)), at);
}
