import {
  and,
  collection,
  ERROR,
  FALSE,
  implies,
  infix,
  isFalse,
  isTrue,
  make,
  natural,
  or,
  TRUE,
  truth,
} from "./code.js";
import { allOf } from "./declarations.js";
import { draft } from "./draft.js";
import type { Code, Quantifier } from "./node.js";
import { refuse } from "./translation.js";
import {
  clashOf,
  compared,
  fits,
  isUnion,
  isWhole,
  join,
  natureOf,
  type Part,
  partOf,
  soleOf,
  type Type,
  tagOf,
} from "./types.js";
import type { Value, Way } from "./value.js";
import {
  after,
  areSafe,
  codeOf,
  evaluationOf,
  failure,
  local,
  only,
  patternOf,
  splitCondition,
  tuple,
} from "./values.js";

/* Equality, membership and quantifiers. */

export const elementTypeOf = (set: Value): Type => partOf(set.type, "set")?.of ?? [];
export const writeSet = (set: Value, of = elementTypeOf(set)): Code => only(set, "set").as([{ kind: "set", of }]);

/** True if the set is all of a declared type. */
export const isType = (set: Value): boolean => set.isExact === true && isWhole(elementTypeOf(set));

export function equal(a: Value, b: Value): Code {
  if (a.type.length === 0 || b.type.length === 0) return codeOf(a.type.length === 0 ? a : b);
  if (a.type.length + b.type.length > 2 && clashOf(a.type, b.type) !== undefined)
    return splitCondition(a, (x) => splitCondition(b, (y) => (clashOf(x.type, y.type) ? ERROR : equal(x, y))));
  const [first, second] = [soleOf(a.type), soleOf(b.type)];
  if (a.literal && b.literal && !clashOf(a.type, b.type)) return truth(a.literal === b.literal);
  if (first && second && a.items && b.items && first.kind === second.kind) {
    const { items } = b;
    if (tagOf(first) !== tagOf(second) || a.items.length !== items.length) return after([a, b], FALSE);
    return and([evaluationOf([a, b]), ...a.items.map((item, i) => equal(item, items[i] as Value))]);
  }
  if (a.ways && b.members?.length === 0) return and([listingOf(a), quantify("forall", waysOf(a), () => FALSE)]);
  if (b.ways && a.members?.length === 0) return equal(b, a);
  const type = compared(a.type, b.type);
  return first && second && type.length > 1 ? after([a, b], FALSE) : infix("==", a.as(type), b.as(type));
}

/** Tests membership in a set whose elements have one nature. */
export function amongst(nature: string, test: (value: Value, part: Part) => Code): (value: Value) => Code {
  return (value) =>
    splitCondition(value, (each, part) => {
      if (natureOf(part) === nature) return test(each, part);
      return natureOf(part) === undefined ? after([each], FALSE) : ERROR;
    });
}

/** True if an operator of `.steps` can compare values of this type with the elements. It evaluates both sides. */
export function isPlainTest(type: Type, set: Value): boolean {
  const of = elementTypeOf(set);
  return !set.has && type.length === 1 && of.length === 1 && !clashOf(type, of) && fits(of, join(type, of));
}

/** It may skip an error of an operand. */
export function member(value: Value, set: Value): Code {
  if (value.type.length === 0) return codeOf(value);
  if (set.has !== undefined) return set.has(value);
  const of = elementTypeOf(set);
  if (value.type.length > 1 && (of.length === 1 || clashOf(value.type, of)))
    return splitCondition(value, (each) => (clashOf(each.type, of) ? ERROR : member(each, set)));
  if (set.members?.every(({ literal }) => literal) && (value.literal || of.length !== 1))
    return or(set.members.map((each) => equal(value, each)));
  const type = compared(value.type, of);
  if (of.length > 0 && fits(of, type)) return infix("in", value.as(type), writeSet(set, type));
  return quantify("exists", waysOf(set), (each) => equal(value, each));
}

/** It may skip an error of an operand. */
export function subset(a: Value, b: Value): Code {
  const [small, large] = [elementTypeOf(a), elementTypeOf(b)];
  if (!b.has && !a.ways && small.length > 0 && !clashOf(small, large)) {
    const type = compared(small, large);
    if (fits(small, type) && fits(large, type)) return infix("subset of", writeSet(a, type), writeSet(b, type));
  }
  return a.members
    ? and(a.members.map((each) => member(each, b)))
    : quantify("forall", waysOf(a), (each) => member(each, b));
}

/** Binds a name to each element of a set that is given by its code. */
export function wayOver(set: Code, type: Type, name: string, isSafe = set.kind === "name"): Way {
  const [pattern, value] = local(type, name);
  return { heads: [{ pattern, set, isSafe, binds: { type } }], guard: TRUE, value };
}

/** Returns ways that together reach all elements of a set. */
export function waysOf(set: Value, name = "x"): readonly Way[] {
  if (set.ways !== undefined) return set.ways(name);
  const [sole, second] = set.members ?? [];
  if (sole?.isSafe && !second) return [{ heads: [], guard: TRUE, value: sole }];
  const type = elementTypeOf(set);
  if (type.length === 0) {
    if (set.isSafe && soleOf(set.type)?.kind === "set") return [];
    const heads = [{ pattern: draft.local(), set: after([only(set, "set")], infix("..", natural(1), natural(0))) }];
    return [{ heads, guard: TRUE, value: failure() }];
  }
  const code = isType(set) && !set.base ? allOf(type) : writeSet(set);
  const matching = (pattern: Code, value: Value): Way => ({
    heads: [{ pattern, set: code, isSafe: set.isSafe }],
    guard: TRUE,
    value,
  });
  if (isUnion(type)) return type.map((part) => matching(...patternOf(type, part)));
  const part = soleOf(type);
  if (part?.kind !== "tuple") return [wayOver(code, type, name, set.isSafe === true)];
  const locals = part.items.map((item) => local(item, name));
  const ids = locals.map(([id]) => id);
  return [matching(collection("tuple", ids), tuple(locals.map(([, value]) => value)))];
}

export function mapWays<T, U>(ways: readonly Way<T>[], change: (value: T) => U): readonly Way<U>[] {
  return ways.map((way) => ({ ...way, value: change(way.value) }));
}

/** Continues each way by the ways that follow from its value. */
export function chainWays<T, U>(ways: readonly Way<T>[], next: (value: T) => readonly Way<U>[]): readonly Way<U>[] {
  return ways.flatMap((first) =>
    next(first.value).map((second) => ({
      heads: [...first.heads, ...second.heads],
      guard: draft.spend(and([first.guard, second.guard])),
      value: second.value,
      isCut: first.isCut || second.isCut,
    })),
  );
}

/** Returns the ways to take one element from each set. */
export function crossWays(sets: readonly Value[], names: readonly string[]): readonly Way<readonly Value[]>[] {
  return sets.reduce<readonly Way<readonly Value[]>[]>(
    (ways, set, i) => chainWays(ways, (row) => mapWays(waysOf(set, names[i]), (value) => [...row, value])),
    [{ heads: [], guard: TRUE, value: [] }],
  );
}

/** Returns a condition that is true, or an error if a head, a guard or a value is one for some element. */
export function evaluationOfAll(ways: readonly Way[]): Code {
  // The condition is true at each cut, or an error from some cut on.
  const uncut = ways.map((way) => ({ ...way, isCut: false }));
  return quantify("forall", uncut, (value) => evaluationOf([value]));
}

/** Like `evaluationOf`, for a set whose elements are all listed. */
export function listingOf(set: Value): Code {
  return and([evaluationOf([set]), set.isUnbuilt && !set.isSafe ? evaluationOfAll(waysOf(set)) : TRUE]);
}

/**
 * A quantifier over a cut of `Nat` has its true value from some cut on, if its body does not depend on the cut.
 *
 * @param isMerged true if it could be moved out to join an enclosing quantifier over a cut
 */
export function quantify<T>(
  quantifier: Quantifier,
  ways: readonly Way<T>[],
  test: (value: T, way: Way<T>) => Code,
  isMerged = false,
): Code {
  const isAll = quantifier === "forall";
  const parts = ways.map((way) => {
    const body = isAll ? implies(way.guard, test(way.value, way)) : and([way.guard, test(way.value, way)]);
    if (way.heads.length === 0 || ((isAll ? isTrue(body) : isFalse(body)) && areSafe(way.heads))) return body;
    const { heads, isCut = false } = way;
    const code = draft.spend(make({ kind: quantifier, heads, isCut: isCut && !isMerged, parts: [body] }));
    if (isCut && (body.dependsOnCut || heads.some(({ set }) => set.dependsOnCut)))
      refuse("a quantifier over an infinite set that depends on another one", undefined, "give the inner one a bound");
    return code;
  });
  return isAll ? and(parts) : or(parts);
}
