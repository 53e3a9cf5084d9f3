import { present } from "../../../core/base/present.js";
import {
  add,
  all,
  and,
  eq,
  highOf,
  intVariable,
  isNode,
  ite,
  le,
  lowOf,
  max,
  not,
  or,
  some,
  sortOf,
  sub,
  sum,
  type Term,
} from "../terms/term.js";
import { equal, less } from "./compare.js";
import { countElements } from "./counts.js";
import { type Construct, refuseTooLarge, refuseUnlisted, SIZE } from "./errors.js";
import { forSome, given, times } from "./logic.js";
import type { Guarded, Member, SymbolicSet, SymbolicValue } from "./values.js";
import { asOption, asTerm, firstOf, identityOf, isConstant, isTerm, memoised, merge, NONE } from "./values.js";

type Predicate = (element: SymbolicValue) => Term;

/** A longer interval is not listed. */
export const MAX_LISTED_INTEGERS = 256;
/** Sorting computed elements takes a quadratic number of comparisons. */
const MAX_SORTED = 64;

export function setOf(elements: readonly Guarded[]): SymbolicSet {
  const byIdentity = new Map<string, Member>();
  for (const { guard, value } of elements) {
    if (guard === false) continue;
    const identity = identityOf(value);
    byIdentity.set(identity, { unknowns: [], guard: or(byIdentity.get(identity)?.guard ?? false, guard), value });
  }
  const members = [...byIdentity.values()];
  const computed = members.filter(({ value }) => !isConstant(value));
  const isAmong = (candidates: readonly Member[], element: SymbolicValue): Term =>
    some(candidates.map(({ guard, value }) => and(guard, equal(value, element))));
  const has: Predicate = (element) =>
    isConstant(element)
      ? or(byIdentity.get(identityOf(element))?.guard ?? false, isAmong(computed, element))
      : isAmong(members, element);
  return { kind: "set", isListed: true, members: () => members, has: memoised(has) };
}

export function setOfValues(values: readonly SymbolicValue[]): SymbolicSet {
  return setOf(values.map((value) => ({ guard: true, value })));
}

export function unlistedSet(members: () => readonly Member[], has?: Predicate): SymbolicSet {
  const search: Predicate = (element) => someElement(set, (value) => equal(value, element));
  const set: SymbolicSet = { kind: "set", isListed: false, members, has: memoised(has ?? search) };
  return set;
}

/** Makes a listed set whose elements are computed only if more than membership is needed. */
export function lazySet(list: () => readonly Guarded[], has: Predicate): SymbolicSet {
  let listed: SymbolicSet | undefined;
  const members = (): readonly Member[] => {
    listed ??= setOf(list());
    return listed.members();
  };
  return { kind: "set", isListed: true, members, has };
}

/** False for `none`. Otherwise the result of the test. */
export function isSomeAnd(value: SymbolicValue, test: Predicate): Term {
  const { isSome, content } = asOption(value);
  return content !== undefined && and(isSome, test(content));
}

export function interval(low: Term, high: Term): SymbolicSet {
  const has: Predicate = (value) => isSomeAnd(value, (x) => and(le(low, asTerm(x)), le(asTerm(x), high)));
  const member = (value: Term): Guarded => ({ guard: has(value), value });
  const [first, last, distance] = [lowOf(low), highOf(high), distanceOf(low, high)];
  const setOfInterval = (): SymbolicSet => {
    if (last - first < MAX_LISTED_INTEGERS)
      return lazySet(() => times(last - first + 1, (at) => member(first + at)), has);
    if (distance < MAX_SORTED) return lazySet(() => times(distance + 1, (at) => member(add(low, at))), has);
    return unlistedSet(() => {
      const variable = intVariable("i", first, last);
      return [{ unknowns: [variable], ...member(variable) }];
    }, has);
  };
  return { ...setOfInterval(), interval: [low, high] };
}

/** Returns an upper bound of `high - low`, for intervals such as `x + 1..x + 3`. */
function distanceOf(low: Term, high: Term): number {
  const split = (term: Term) => (isNode(term) && term.operator === "+" ? term.operands : [term, 0]);
  const [[base, from], [other, to]] = [split(low), split(high)];
  return base === other ? highOf(present(to)) - lowOf(present(from)) : Infinity;
}

export function someElement(set: SymbolicSet, test: Predicate): Term {
  return some(set.members().map(({ unknowns, guard, value }) => forSome(unknowns, and(guard, test(value)))));
}

export function everyElement(set: SymbolicSet, test: (element: SymbolicValue, guard: Term) => Term): Term {
  const holdsFor = ({ unknowns, guard, value }: Member): Term =>
    not(forSome(unknowns, and(guard, not(given(guard, test(value, guard))))));
  return all(set.members().map(holdsFor));
}

export function hasElement(set: SymbolicSet): Term {
  return set.interval ? le(...set.interval) : someElement(set, () => true);
}

export function isSubset(left: SymbolicSet, right: SymbolicSet): Term {
  return left === right || everyElement(left, (element) => right.has(element));
}

export function filter(set: SymbolicSet, test: Predicate): SymbolicSet {
  const members = () => set.members().map((member) => ({ ...member, guard: and(member.guard, test(member.value)) }));
  if (set.isListed) return setOf(members());
  return unlistedSet(members, (element) => {
    const isMember = set.has(element);
    return isMember !== false && and(isMember, test(element));
  });
}

export function image(set: SymbolicSet, change: (element: SymbolicValue) => SymbolicValue): SymbolicSet {
  const members = () => set.members().map((member) => ({ ...member, value: change(member.value) }));
  return set.isListed ? setOf(members()) : unlistedSet(members);
}

export function union(left: SymbolicSet, right: SymbolicSet): SymbolicSet {
  if (left === right) return left;
  const members = () => [...left.members(), ...right.members()];
  if (left.isListed) return right.isListed ? setOf(members()) : union(right, left);
  if (left.parts && right.isListed) return union(left.parts[0], union(left.parts[1], right));
  const set = unlistedSet(members, (element) => or(left.has(element), right.has(element)));
  return right.isListed ? { ...set, parts: [left, right] } : set;
}

export function mergeSets(condition: Term, left: SymbolicSet, right: SymbolicSet): SymbolicSet {
  if (left === right) return left;
  if (left.isListed && right.isListed) {
    const guardsOf = (set: SymbolicSet) => new Map(set.members().map(({ guard, value }) => [identityOf(value), guard]));
    const [these, those] = [guardsOf(left), guardsOf(right)];
    const guardOf = (key: string): Term => ite(condition, these.get(key) ?? false, those.get(key) ?? false);
    const members = [...left.members(), ...right.members()];
    return setOf(members.map(({ value }) => ({ guard: guardOf(identityOf(value)), value })));
  }
  const [base, added] = left.parts ?? [left, setOf([])];
  const [otherBase, otherAdded] = right.parts ?? [right, setOf([])];
  if (base === otherBase) return union(base, mergeSets(condition, added, otherAdded));
  const [these, those] = [filter(left, () => condition), filter(right, () => not(condition))];
  return union(these, those);
}

/** Returns the least interval that has all members, if they are integers. */
function hullOf(members: readonly Member[]): readonly [low: number, high: number] {
  let [low, high] = [Infinity, -Infinity];
  for (const { value } of members) {
    if (!isTerm(value) || sortOf(value) !== "Int") return [-Infinity, Infinity];
    [low, high] = [Math.min(low, lowOf(value)), Math.max(high, highOf(value))];
  }
  return [low, high];
}

/** Lists a set whose elements are few integers, such as the senders of unboundedly many messages. */
export function listedIfPossible(set: SymbolicSet): SymbolicSet {
  if (set.isListed) return set;
  const [low, high] = hullOf(set.members());
  if (high - low >= MAX_LISTED_INTEGERS) return set;
  return setOf(times(high - low + 1, (at) => ({ guard: set.has(low + at), value: low + at })));
}

/** Lists the elements so that no two with true guards are equal. `construct` is the one to refuse. */
export function distinctElements(set: SymbolicSet, construct: Construct): readonly Guarded[] {
  const listed = listedIfPossible(set);
  if (!listed.isListed) refuseUnlisted(construct);
  const elements: Guarded[] = listed.members().filter(({ value }) => isConstant(value));
  for (const { guard, value } of listed.members()) {
    if (isConstant(value)) continue;
    const isRepeated = some(elements.map((other) => and(other.guard, equal(other.value, value))));
    elements.push({ guard: and(guard, not(isRepeated)), value });
  }
  return elements;
}

export function hasConstantElements(set: SymbolicSet): boolean {
  return set.isListed && set.members().every(({ value }) => isConstant(value));
}

/** Lists the elements so that those with true guards are in canonical order. */
export function orderedElements(set: SymbolicSet, construct: Construct): readonly Guarded[] {
  if (set.interval && set.isListed) return set.members();
  const elements = distinctElements(set, construct);
  const sorted = elements.filter(({ value }) => isConstant(value));
  sorted.sort((one, other) => (less(one.value, other.value) === true ? -1 : 1));
  if ((elements.length - sorted.length) * elements.length > MAX_SORTED ** 2) refuseTooLarge();
  return elements.slice(sorted.length).reduce(insert, sorted);
}

function insert(sorted: readonly Guarded[], element: Guarded): Guarded[] {
  const select = (condition: Term, one: Guarded, other: Guarded): Guarded => ({
    guard: ite(condition, one.guard, other.guard),
    value: merge(condition, one.value, other.value),
  });
  let carried = element;
  const front = sorted.map((other) => {
    const isBefore = and(carried.guard, other.guard, less(carried.value, other.value));
    const placed = select(isBefore, carried, other);
    carried = select(isBefore, other, carried);
    return placed;
  });
  return [...front, carried];
}

export function sizeOfSet(set: SymbolicSet): Term {
  if (set.interval) return max(0, add(sub(set.interval[1], set.interval[0]), 1));
  const listed = listedIfPossible(set);
  if (!listed.isListed) return countElements(set);
  return sum(distinctElements(listed, SIZE).map(({ guard }) => ite(guard, 1, 0)));
}

/** True if the set has `count` elements besides the excluded ones. */
export function hasAtLeast(set: SymbolicSet, count: number, excluded: readonly SymbolicValue[] = []): Term {
  if (count <= 0) return true;
  return someElement(set, (element) => {
    const isNew = all(excluded.map((other) => not(equal(element, other))));
    return isNew !== false && and(isNew, hasAtLeast(set, count - 1, [...excluded, element]));
  });
}

/** Returns one member that stands for all elements. Its guard is false if there is none. */
export function anyElement(set: SymbolicSet, name: string): Member {
  const members = set.members();
  if (members.length < 2) return members[0] ?? { unknowns: [], guard: false, value: NONE };
  const [low, high] = hullOf(members);
  if (set.isListed && high - low < 2 * members.length) {
    const value = intVariable(name, low, high);
    return { unknowns: [value], guard: set.has(value), value };
  }
  const index = intVariable(name, 0, members.length - 1);
  return {
    unknowns: [index, ...new Set(members.flatMap(({ unknowns }) => unknowns))],
    guard:
      members.every(({ guard }) => guard === true) || some(members.map(({ guard }, at) => and(eq(index, at), guard))),
    value: present(firstOf(members.map(({ value }, at) => ({ guard: eq(index, at), value })))),
  };
}
