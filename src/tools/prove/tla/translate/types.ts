import { type Bound, fixed, hull, type Interval, isAtMost, keyOfBound, numberIn } from "./bounds.js";
import { draft } from "./draft.js";
import { refuse, type Sort, UsedAsNumbers } from "./translation.js";

/* A type is a set of TLA+ values. That of an expression contains each value that it has without an error. */

export type Part =
  | { readonly kind: "boolean" }
  | ({ readonly kind: "integer" } & Interval)
  /** Model values by their names, and strings after a `"`. */
  | { readonly kind: "atom"; readonly atoms: readonly string[] }
  | { readonly kind: "element"; readonly sort: Sort }
  | { readonly kind: "set"; readonly of: Type }
  | { readonly kind: "sequence"; readonly of: Type }
  | { readonly kind: "tuple"; readonly items: readonly Type[] }
  | { readonly kind: "record"; readonly names: readonly string[]; readonly items: readonly Type[] }
  /** If it is total, its domain is exactly `key`. */
  | { readonly kind: "function"; readonly key: Type; readonly of: Type; readonly isTotal: boolean };

export type PartOf<K extends Part["kind"]> = Extract<Part, { kind: K }>;
export type Mapping = PartOf<"sequence" | "tuple" | "record" | "function">;

/** Sorted by tags. No value belongs to two parts. */
export type Type = readonly Part[];

export const integers = (lo?: Bound, hi?: Bound): Type => [{ kind: "integer", lo, hi }];
export const soleOf = (type: Type): Part | undefined => (type.length === 1 ? type[0] : undefined);
export const isMapping = (part: Part): part is Mapping => "items" in part || ("of" in part && part.kind !== "set");

export function partOf<K extends Part["kind"]>(type: Type, kind: K): PartOf<K> | undefined {
  return type.find((part): part is PartOf<K> => part.kind === kind);
}

export function tagOf(part: Part): string {
  if (part.kind === "element") return `element ${part.sort.id}`;
  if (part.kind === "record") return `record ${JSON.stringify(part.names)}`;
  return part.kind === "tuple" ? `tuple ${part.items.length}` : part.kind;
}

export function innerTypes(part: Part): readonly Type[] {
  if (part.kind === "function") return [part.key, part.of];
  return "items" in part ? part.items : "of" in part ? [part.of] : [];
}

const keys = new WeakMap<Part, string>();

/** Equal exactly for equal types. */
export function keyOf(type: Type): string {
  const sole = soleOf(type);
  // Each condition and each numeral has a new part, whose key costs less than its entry in the cache.
  if (sole?.kind === "boolean" || sole?.kind === "integer") return keyOfPart(sole);
  return type.map((part) => keys.getOrInsertComputed(part, keyOfPart)).join("|");
}

function keyOfPart(part: Part): string {
  if (part.kind === "boolean") return part.kind;
  if (part.kind === "integer") return `${part.lo ? keyOfBound(part.lo) : ""}..${part.hi ? keyOfBound(part.hi) : ""}`;
  if (part.kind === "atom") return JSON.stringify(part.atoms);
  const key = `${tagOf(part)}${part.kind === "function" && part.isTotal ? "!" : ""}(${innerTypes(part).map(keyOf)})`;
  return key.length < 50_000 ? key : refuse("values that nest without a bound");
}

export const isSame = (a: Type, b: Type): boolean => a === b || keyOf(a) === keyOf(b);
export const isWithin = (a: Type, b: Type): boolean => isSame(join(a, b), b);
export const joinAll = (types: readonly Type[]): Type => types.reduce(join, []);

/** Returns the sort of a part, if its elements are numbers. */
export function numberSortOf(part: Part): Sort | undefined {
  return part.kind === "element" && part.sort.least !== undefined ? part.sort : undefined;
}

/**
 * Call it before values of different parts are taken to differ. The elements of a sort of numbers differ only from the
 * integers below its least one.
 *
 * @throws UsedAsNumbers
 */
export function meet(a: Type, b: Type): void {
  const parts = [...a, ...b];
  for (const sort of parts.map(numberSortOf)) {
    if (sort?.least === undefined) continue;
    const { least } = sort;
    const mayBeElement = (part: Part): boolean =>
      part.kind === "integer" ? (numberIn(part.hi) ?? Infinity) >= least : (numberSortOf(part) ?? sort) !== sort;
    if (!parts.some(mayBeElement)) continue;
    if (draft.isFinished) refuse(`the elements of \`${sort.name}\` as numbers`);
    throw new UsedAsNumbers(sort);
  }
}

/** Returns a type that contains both. */
export function join(a: Type, b: Type): Type {
  if (b.length === 0 || isSame(a, b)) return a;
  meet(a, b);
  const parts = new Map<string, Part>();
  for (const part of inOneForm([...a, ...b])) {
    const known = parts.get(tagOf(part));
    parts.set(tagOf(part), known === undefined ? part : joinParts(known, part));
  }
  return [...parts].sort(([x], [y]) => (x < y ? -1 : 1)).map(([, part]) => part);
}

/** A function can equal a tuple, a sequence or a record. Where they meet, all take the most general form. */
function inOneForm(parts: readonly Part[]): readonly Part[] {
  const mappings = parts.filter(isMapping);
  const domains = mappings.map((part) => (part.kind === "function" ? `${part.isTotal} ${keyOf(part.key)}` : ""));
  if (mappings.some((part) => part.kind === "function" && !isSequence(part)))
    return parts.map((part) => (isMapping(part) ? asFunction(part) : part));
  if (new Set(domains).size < 2 && !partOf(parts, "sequence")) return parts;
  return parts.map((part) => (isSequence(part) ? { kind: "sequence", of: rangeOf(part as Mapping) } : part));
}

/** True if all its values are sequences. */
export function isSequence(part: Part): boolean {
  if (part.kind !== "function") return part.kind === "sequence" || part.kind === "tuple";
  const key = soleOf(part.key);
  return part.isTotal && key?.kind === "integer" && numberIn(key.lo) === 1;
}

export const rangeOf = (part: Mapping): Type => ("of" in part ? part.of : joinAll(part.items));

export function domainTypeOf(part: Mapping): Type {
  if (part.kind === "function") return part.key;
  if (part.kind === "record") return joinAll(part.names.map((name) => [{ kind: "atom", atoms: [`"${name}`] }]));
  if (part.kind === "tuple") return integers(fixed(1), fixed(part.items.length));
  return part.of.length === 0 ? [] : integers(fixed(1));
}

export function asFunction(part: Mapping): PartOf<"function"> {
  if (part.kind === "function") return part;
  const key = domainTypeOf(part);
  return { kind: "function", key, of: rangeOf(part), isTotal: "items" in part && isWhole(key) };
}

/** Both have the same tag. */
function joinParts(a: Part, b: Part): Part {
  if (a.kind === "integer") return { ...a, ...hull(a, b as typeof a) };
  if (a.kind === "atom") {
    const atoms = [...new Set([...a.atoms, ...(b as typeof a).atoms])].sort();
    draft.unite(atoms);
    return { ...a, atoms };
  }
  if (a.kind === "function") {
    const { key, of, isTotal } = b as typeof a;
    return { ...a, key: join(a.key, key), of: join(a.of, of), isTotal: a.isTotal && isTotal && isSame(a.key, key) };
  }
  if ("of" in a) return { ...a, of: join(a.of, (b as typeof a).of) };
  return "items" in a ? { ...a, items: a.items.map((item, i) => join(item, innerTypes(b)[i] ?? [])) } : a;
}

/** Gives up the bounds that have moved since `old`, so that types become stable. */
export function widened(old: Type, type: Type): Type {
  return type.map((part): Part => {
    const before = old.find((each) => tagOf(each) === tagOf(part));
    if (before === undefined) return part;
    if (part.kind === "integer" && before.kind === "integer") {
      const lo = [before.lo, fixed(0), fixed(-1)].find((each) => isAtMost(each, part.lo));
      return { ...part, lo, hi: lo && isAtMost(part.hi, before.hi) ? before.hi : undefined };
    }
    const inner = (each: Type, i: number): Type => widened(innerTypes(before)[i] ?? [], each);
    if (part.kind === "function")
      return { ...part, key: part.isTotal ? part.key : inner(part.key, 0), of: inner(part.of, 1) };
    if ("of" in part) return { ...part, of: inner(part.of, 0) };
    return "items" in part ? { ...part, items: part.items.map(inner) } : part;
  });
}

/** Returns the only value of a type, if that is an atom. */
export function onlyAtomOf(type: Type): string | undefined {
  const part = soleOf(type);
  return part?.kind === "atom" && part.atoms.length === 1 ? part.atoms[0] : undefined;
}

/** Returns the parts of a type that is one atom beside one other kind of value. */
export function optionOf(type: Type): { readonly none: string; readonly some: Part } | undefined {
  const [first, some, third] = type;
  const none = first && onlyAtomOf([first]);
  return none !== undefined && some !== undefined && third === undefined ? { none, some } : undefined;
}

export const isUnion = (type: Type): boolean => type.length > 1 && optionOf(type) === undefined;

/** True if the declared type is finite, and has no other values than this one, at every size. */
export function isWhole(type: Type): boolean {
  const isWholePart = (part: Part): boolean => {
    if (part.kind === "integer") return isAtMost(part.lo, part.hi);
    if (part.kind !== "atom") return part.kind !== "sequence" && innerTypes(part).every(isWhole);
    const [first = "", second] = part.atoms;
    return second === undefined ? type.length > 1 : draft.enumOf(first).length === part.atoms.length;
  };
  return type.length > 0 && type.every(isWholePart);
}

export function isBounded(type: Type): boolean {
  return type.every((part) =>
    part.kind === "integer" ? part.lo && part.hi : part.kind !== "sequence" && innerTypes(part).every(isBounded),
  );
}

/** True if the code of a value of the type `from` means the same value in the wider type `to`. */
export function fits(from: Type, to: Type): boolean {
  if (from.length === 0 || isSame(from, to)) return true;
  if (from.length !== to.length || isUnion(to)) return false;
  return from.every((part, i) => {
    const other = to[i] as Part;
    if (!hasSameForm(part, other)) return false;
    if (part.kind === "function" && !part.isTotal && part.of.length === 0) return false;
    // What is declared for a type without values fits no other type.
    return innerTypes(part).every((inner, j) => {
      const wider = innerTypes(other)[j] ?? [];
      return inner.length === 0 ? wider.length === 0 : fits(inner, wider);
    });
  });
}

export function hasSameForm(a: Part, b: Part): boolean {
  if (a.kind === "function" && b.kind === "function") return a.isTotal === b.isTotal && isSame(a.key, b.key);
  return tagOf(a) === tagOf(b);
}

/** Returns what sort of thing the values are; undefined for model values, which differ from everything else. */
export function natureOf(part: Part): string | undefined {
  if (part.kind === "atom") return part.atoms.some((atom) => atom.startsWith('"')) ? "a string" : undefined;
  if (numberSortOf(part)) return "a number";
  if (part.kind === "element")
    return part.sort.elements.some((each) => typeof each === "object" && "string" in each) ? "a string" : undefined;
  return isMapping(part) ? "a function" : { boolean: "a Boolean", integer: "a number", set: "a set" }[part.kind];
}

/** Describes two values of these types of which TLA+ does not say whether they are equal, like 1 and "a". */
export function clashOf(a: Type, b: Type): string | undefined {
  return a.flatMap((x) => b.map((y) => clashOfParts(x, y))).find(Boolean);
}

function clashOfParts(a: Part, b: Part): string | undefined {
  meet([a], [b]);
  const [first, second] = [natureOf(a), natureOf(b)];
  if (first === undefined || second === undefined) return undefined;
  if (first !== second) return `${first} with ${second}`;
  if (tagOf(a) === tagOf(b))
    return innerTypes(a)
      .map((inner, i) => clashOf(inner, innerTypes(b)[i] ?? []))
      .find(Boolean);
  if (a.kind === b.kind || !isMapping(a) || !isMapping(b)) return undefined;
  if ([a, b].some((part) => part.kind === "sequence" && part.of.length === 0)) return undefined;
  return clashOfParts(asFunction(a), asFunction(b));
}

/** Returns the type in which values of both are compared. */
export function compared(a: Type, b: Type = a): Type {
  const clash = clashOf(a, b);
  return clash === undefined ? join(a, b) : refuse(`a comparison of ${clash}, whose result TLA+ leaves open`);
}
