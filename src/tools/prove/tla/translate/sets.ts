import { arithmetic, isNumber } from "./arithmetic.js";
import { type Bound, fixed, isAtMost, numberIn, scaled, shifted, sum } from "./bounds.js";
import {
  and,
  call,
  chain,
  collection,
  comprehension,
  ifElse,
  infix,
  isFalse,
  isTrue,
  not,
  or,
  over,
  TRUE,
} from "./code.js";
import { allOf, typed } from "./declarations.js";
import type { Code } from "./node.js";
import {
  amongst,
  chainWays,
  elementTypeOf,
  equal,
  evaluationOfAll,
  isType,
  listingOf,
  mapWays,
  member,
  quantify,
  subset,
  wayOver,
  waysOf,
  writeSet,
} from "./relations.js";
import { attempt } from "./scope.js";
import { relation, skippedByLoop } from "./strict.js";
import { refuse, Untranslatable } from "./translation.js";
import {
  clashOf,
  fits,
  innerTypes,
  integers,
  isBounded,
  isWhole,
  join,
  joinAll,
  optionOf,
  type Part,
  partOf,
  soleOf,
  type Type,
} from "./types.js";
import type { Details, Head, Value, Way } from "./value.js";
import {
  after,
  areSafe,
  asSet,
  atom,
  boolean,
  codeOf,
  constant,
  element,
  evaluationOf,
  numberOf,
  numeral,
  only,
  opaque,
  SAFE,
  single,
  truthOf,
} from "./values.js";
import { isSameCode } from "./walk.js";

export const setType = (of: Type): Type => [{ kind: "set", of }];
export const refuseInfinite = (): never => refuse("an infinite set, other than after `\\in` or `\\subseteq`");

/** Returns the details of a set that TLC keeps as a description of these sets. */
export function unbuilt(sets: readonly Value[]): Details {
  const operands = sets.map(asSet);
  return { isLazy: true, isUnbuilt: true, isSafe: areSafe(operands), evaluate: () => evaluationOf(operands) };
}

export function setOf(of: Type, write: (wider: Type) => Code, details?: Details): Value {
  return single({ kind: "set", of }, (wider) => write(wider.of), details);
}

/** Makes a set whose code, in its own type, is written on demand. */
function deferred(of: Type, write: () => Code, details?: Details): Value {
  return setOf(of, (wider) => writeSet(opaque(write(), setType(of)), wider), details);
}

/** The type must be whole. */
export function wholeSet(type: Type, details?: Details): Value {
  return deferred(type, () => allOf(type), { ...SAFE, isExact: true, ...details });
}

function countOf(part: Part): number {
  if (part.kind === "integer") return (numberIn(sum(part.hi, part.lo, -1)) ?? Infinity) + 1;
  if (part.kind === "element") return part.sort.size === undefined ? part.sort.elements.length : Infinity;
  return part.kind === "atom" ? part.atoms.length : Infinity;
}

export function listed(members: readonly Value[]): Value {
  const of = joinAll(members.map(({ type }) => type));
  const literals = new Set(members.map(({ literal }) => literal));
  const size = literals.has(undefined) || clashOf(of, of) ? undefined : fixed(literals.size);
  const isOneNumber = members.length === 1 && members[0]?.bound !== undefined;
  const isExact = isOneNumber || size?.offset === of.reduce((total, part) => total + countOf(part), 0);
  const write = (wider: Type): Code =>
    collection(
      "set",
      members.map((each) => each.as(wider)),
    );
  return setOf(of, write, { members, size, isExact, isSafe: areSafe(members) });
}

const FEW = 12;

/** Returns the elements of a set that has the same few literals at every size. */
export function literalsOf(set: Value): readonly Value[] | undefined {
  if ((numberIn(set.size) ?? Infinity) > FEW) return undefined;
  if (set.members) return [...new Map(set.members.map((each) => [each.literal, each])).values()];
  const part = set.isExact ? soleOf(elementTypeOf(set)) : undefined;
  if (part?.kind === "element") return part.sort.elements.map((_, i) => element(part.sort, i + 1));
  const lo = part?.kind === "integer" ? numberIn(part.lo) : undefined;
  return part && lo !== undefined ? Array.from({ length: countOf(part) }, (_, i) => numeral(lo + i)) : undefined;
}

export function range(from: Value, to: Value): Value {
  const of = integers(partOf(from.type, "integer")?.lo, partOf(to.type, "integer")?.hi);
  const isExact = from.bound !== undefined && to.bound !== undefined;
  const count = shifted(sum(to.bound, from.bound, -1), 1);
  if (isAtMost(count, fixed(0))) return listed([]);
  const write = (): Code => (isExact && isWhole(of) ? allOf(of) : infix("..", numberOf(from), numberOf(to)));
  return deferred(of, write, {
    isExact,
    isSafe: isNumber(from) && isNumber(to),
    isFromOne: numberIn(from.bound) === 1,
    size: isAtMost(fixed(0), count) ? count : undefined,
  });
}

/** `Nat` or `Int` */
export function numbers(cut: Bound, hasNegatives: boolean): Value {
  const of = integers(hasNegatives ? scaled(cut, -1) : fixed(0), cut);
  return setOf(of, refuseInfinite, {
    ...unbuilt([]),
    has: amongst("a number", (value) =>
      hasNegatives ? after([value], TRUE) : codeOf(arithmetic[">="](value, numeral(0))),
    ),
    ways: (name) => [{ ...wayOver(allOf(of), of, name), isCut: true }],
  });
}

/** `STRING`. No type contains its elements, so it serves only for tests of membership. */
export function strings(): Value {
  const has = amongst("a string", (value, part) => {
    if (part.kind !== "atom") return refuse("`STRING` beside a set whose size varies");
    return member(value, listed(part.atoms.filter((each) => each.startsWith('"')).map(atom)));
  });
  return setOf([{ kind: "atom", atoms: ['"'] }], refuseInfinite, { ...unbuilt([]), has, ways: refuseInfinite });
}

/** Makes a set from its ways. Its code evaluates the `operands` first, since the ways may skip them. */
export function described(
  ways: (name: string) => readonly Way[],
  operands: readonly Value[],
  details: Details,
  type?: Type,
): Value {
  const write = (wider: Type): Code => {
    const parts = ways("x").map(({ heads, guard, value, isCut }) => {
      if (isCut) refuseInfinite();
      const [head, second] = heads;
      const code = value.as(wider);
      if (head === undefined) {
        const sole = collection("set", [code]);
        return isTrue(guard) ? sole : ifElse(guard, sole, collection("set", []));
      }
      if (head.binds && isSameCode(head.pattern, code) && !second)
        return isTrue(guard) ? head.set : over("filter", heads, guard);
      return comprehension("image", code, heads, isTrue(guard) ? undefined : guard);
    });
    return after(operands, parts.length < 2 ? (parts[0] ?? collection("set", [])) : chain("union", parts));
  };
  const has = (value: Value): Code => quantify("exists", ways("x"), (each) => equal(value, each));
  const evaluate = (): Code => and([evaluationOf(operands), evaluationOfAll(ways("x"))]);
  return setOf(type ?? typeOfWays(ways("x")), write, { ways, has, evaluate, ...details });
}

const typeOfWays = (ways: readonly Way[]): Type => joinAll(ways.map(({ value }) => value.type));

/** `{e : x \in S, y \in T}`. The ways range over the sets. */
export function imageOf(sets: readonly Value[], ways: (name: string) => readonly Way[], details?: Details): Value {
  const sample = ways("x");
  const isSafe = areSafe([...sets.map(asSet), ...sample.map(({ value }) => value)]);
  return described(ways, skippedByLoop(sets), { ...details, isSafe }, typeOfWays(sample));
}

/** @param others the operands that only `condition` reads */
export function filtered(set: Value, condition: (value: Value) => Value, others: readonly Value[] = []): Value {
  const test = (value: Value): Code => truthOf(condition(value));
  const ways = (name: string): readonly Way[] => {
    const all = waysOf(set, name).map((way) => ({ ...way, guard: and([way.guard, test(way.value)]) }));
    const live = all.filter(({ guard }) => !isFalse(guard));
    const isEvaluated = ({ set, isSafe }: Head) => isSafe || live.some(({ heads }) => isSameCode(heads[0]?.set, set));
    return all.filter((way) => live.includes(way) || !way.heads.every(isEvaluated));
  };
  const has = (value: Value): Code => {
    const isMember = member(value, set);
    return isFalse(isMember) ? isMember : and([isMember, test(value)]);
  };
  const of = elementTypeOf(set);
  const { isLazy, isUnbuilt } = set;
  const isTestSafe = () => waysOf(set).every(({ value }) => only(condition(value), "boolean").isSafe);
  const isSafe = areSafe([asSet(set), ...others]) && attempt(isTestSafe) === true;
  const operands = [...skippedByLoop([set]), ...others];
  const details = {
    has,
    failsInWays: areSafe(operands),
    isLazy,
    isUnbuilt,
    isSafe,
    ...(isUnbuilt && { evaluate: () => evaluationOf([set, ...others]) }),
  };
  return described(ways, operands, details, isLazy || of.length < 2 ? of : undefined);
}

/** True if the join of two types has no value that both lack. */
function joinsExactly(a: Type, b: Type): boolean {
  if ([...a, ...b].some((part) => innerTypes(part).length > 0)) return false;
  const [x, y] = [partOf(a, "integer"), partOf(b, "integer")];
  if (x === undefined || y === undefined) return true;
  const [low, high] = isAtMost(x.lo, y.lo) ? [x, y] : [y, x];
  if (!isAtMost(low.lo, high.lo)) return false;
  return isAtMost(high.hi, low.hi) || (isAtMost(low.hi, high.hi) && isAtMost(high.lo, shifted(low.hi, 1)));
}

export function union(left: Value, right: Value): Value {
  const [a, b] = [only(left, "set"), only(right, "set")];
  if (a.members && b.members) return listed([...a.members, ...b.members]);
  const [first, second] = [elementTypeOf(a), elementTypeOf(b)];
  const isLazy = a.isLazy || b.isLazy;
  const write = (wider: Type): Code => {
    const code = infix("union", writeSet(a, wider), writeSet(b, wider));
    // The compiler takes the type of a union from its left side.
    return optionOf(wider) && !optionOf(first) ? typed(code, setType(wider)) : code;
  };
  return setOf(join(first, second), write, {
    operands: [left, right],
    isLazy,
    isUnbuilt: a.isUnbuilt || b.isUnbuilt,
    isSafe: areSafe([a, b]),
    evaluate: () => evaluationOf([a, b]),
    isExact: a.isExact && b.isExact && joinsExactly(first, second) && isBounded(join(first, second)),
    has: (value) => or([member(value, a), member(value, b)]),
    ways: isLazy ? (name) => [...waysOf(a, name), ...waysOf(b, name)] : undefined,
  });
}

export function intersection(a: Value, b: Value): Value {
  // TLC tests each element of the operand that it has listed.
  const isSwapped = (a.isLazy && !b.isLazy) || (a.isUnbuilt && !b.isUnbuilt);
  return isSwapped ? intersection(b, a) : restricted(a, "intersect", b, (value) => member(value, b));
}

export function difference(a: Value, b: Value): Value {
  const [whole, taken] = [a, b].map((set) => (isType(set) ? soleOf(elementTypeOf(set)) : undefined));
  if (whole?.kind === "integer" && taken?.kind === "integer" && numberIn(sum(whole.lo, taken.lo, -1)) === 0) {
    const lo = shifted(taken.hi, 1);
    if (lo && whole.hi) return range(constant(lo), constant(whole.hi));
  }
  return restricted(a, "\\", b, (value) => not(member(value, b)));
}

function restricted(a: Value, operator: "intersect" | "\\", b: Value, test: (value: Value) => Code): Value {
  const isSafe = areSafe([a, b].map(asSet));
  const kept = isSafe ? a.members?.map(test) : undefined;
  if (a.members && kept?.every((each) => each.kind === "boolean"))
    return listed(a.members.filter((_, i) => isTrue(kept[i] as Code)));
  const [of, other] = [elementTypeOf(a), elementTypeOf(b)];
  if (a.isLazy || b.isLazy || of.length === 0 || clashOf(of, other) || !fits(of, join(of, other)))
    return filtered(a, (value) => relation([value, b], test(value)), [asSet(b)]);
  const type = join(of, other);
  return deferred(of, () => infix(operator, writeSet(a, type), writeSet(b, type)), { isSafe });
}

export function subsets(base: Value): Value {
  const { isExact } = base;
  const has = amongst("a set", (value) => subset(value, base));
  return deferred(setType(elementTypeOf(base)), () => call("powerset", [writeSet(base)]), {
    base,
    has,
    isExact,
    ...unbuilt([base]),
  });
}

/** TLC lists the elements of a set of sets to compare them. Returns a condition with the errors that this adds. */
function comparisonOf(set: Value): Code {
  const ways = set.isUnbuilt && !set.isSafe ? attempt(() => waysOf(set)) : [];
  return ways instanceof Untranslatable ? TRUE : evaluationOfAll(ways);
}

export function unionOfAll(sets: Value): Value {
  if (sets.members !== undefined) {
    const { members } = sets;
    const all = members.reduce(union, listed([]));
    if (members.length < 2 || !all.isUnbuilt) return all;
    return { ...all, evaluate: () => and([evaluationOf([all]), ...members.map(comparisonOf)]) };
  }
  const has = (value: Value): Code => quantify("exists", waysOf(sets), (set) => member(value, set));
  // A set that is not safe has a way even if it has no elements, so the outer heads are still evaluated.
  const kept = (set: Value): Value =>
    elementTypeOf(set).length === 0 && !sets.isSafe ? opaque(codeOf(set), set.type) : set;
  const ways = (name: string) => chainWays(waysOf(sets).map(guardInHead), (set) => waysOf(kept(set), name));
  const parts = mapWays(waysOf(sets), asSet);
  const areSets = soleOf(elementTypeOf(sets))?.kind === "set";
  const details = {
    has,
    isLazy: true,
    isUnbuilt: parts.some(({ value }) => value.isUnbuilt),
    isSafe: areSets && asSet(sets).isSafe,
    evaluate: () => {
      const compared = mapWays(parts, (part) => boolean(comparisonOf(part)));
      const tests = evaluationOfAll(compared.filter(({ value }) => !value.isSafe));
      return and([listingOf(asSet(sets)), areSets ? TRUE : evaluationOfAll(parts), tests]);
    },
  };
  return described(ways, skippedByLoop([sets]), details, partOf(elementTypeOf(sets), "set")?.of ?? []);
}

/** Lets the guard of a way act before any later head is evaluated. */
function guardInHead(way: Way): Way {
  const last = way.heads.at(-1);
  if (isTrue(way.guard) || last === undefined) return way;
  const set = comprehension("image", last.pattern, [last], way.guard);
  return { ...way, heads: [...way.heads.slice(0, -1), { ...last, set, isSafe: false }], guard: TRUE };
}
