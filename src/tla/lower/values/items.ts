import { present } from "../../../core/base/present.js";
import { compare, type Value } from "../../values/index.js";
import {
  ALWAYS,
  all,
  and,
  assuming,
  count,
  type Guarded,
  grouped,
  implies,
  less,
  NEVER,
  type Node,
  not,
  or,
  some,
} from "../terms/index.js";
import { elementsIn, functionOf, listOf, membersOf, numberOf } from "./access.js";
import { casesOf, countCases } from "./cases.js";
import { isListed, same } from "./equality.js";
import { merge } from "./merge.js";
import type { Run } from "./run.js";
import { type List, type Members, type Single, type Symbolic, set, sortedMembers } from "./symbolic.js";

/*
 * A set like `{log[i] : i \in DOMAIN log}` is made of few values, its items, and has many possible elements. Operators
 * work on the items if they can, so that the possible elements are never listed.
 */

/** A set is wide if an item has more cases than this. */
const MANY_CASES = 128;
/** The most items of which all pairs are compared. */
const MAX_PAIRED = 16;

function mostCases(items: List): number {
  return items.reduce((most, { value }) => Math.max(most, countCases(value)), 0);
}

/** True if the items are far fewer than the elements that they can be. */
export function areFew(items: List): boolean {
  return items.length > 0 && 2 * items.length <= mostCases(items);
}

/** Returns the items of a set that has many more possible elements than `known`. */
export function wideListOf(whole: Symbolic, known = 0): List | undefined {
  const items = listOf(whole);
  return items !== undefined && mostCases(items) > known + MANY_CASES ? items : undefined;
}

export function membersFrom(run: Run, items: List): Map<Value, Node> {
  const cases = grouped(items).flatMap(({ guard, value }) =>
    casesOf(run, value).map((each) => ({ guard: and(assuming(each.guard, guard), each.guard), value: each.value })),
  );
  return sortedMembers(run, grouped(cases));
}

/** Like `membersOf`. An item with far more cases than the keys is compared with these, and fails if it is none. */
export function membersAmong(run: Run, whole: Symbolic, keys: ReadonlyMap<Value, unknown>): Members {
  const items = wideListOf(whole, keys.size);
  if (items === undefined) return membersOf(run, whole);
  const narrowed = items.flatMap((item): List => {
    if (countCases(item.value) <= keys.size + MANY_CASES) return [item];
    const constants = Array.from(keys.keys(), (key) => run.constant(key));
    const matches = constants.map((value) => ({ guard: same(run, item.value, value), value }));
    run.fail(and(item.guard, not(some(matches.map(({ guard }) => guard)))));
    return matches.map(({ guard, value }) => ({ guard: and(item.guard, guard), value }));
  });
  return membersFrom(run, narrowed);
}

/** Returns the set of storable values, no two of which clash. */
export function setFrom(run: Run, given: List): Single {
  const items = given.filter(({ guard }) => guard !== NEVER);
  if (!areFew(items)) return set(run, membersFrom(run, items));
  let members: Map<Value, Node> | undefined;
  return {
    form: "set",
    kind: "set",
    items,
    get members() {
      members ??= membersFrom(run, items);
      return members;
    },
  };
}

/**
 * Runs an operation that tests all items, where the evaluator stops at the first element that decides. So it can fail
 * needlessly. Returns undefined in that case, if the possible elements are few enough to be tested in order.
 */
export function inAnyOrder<T>(run: Run, sets: readonly Symbolic[], operation: () => T): T | undefined {
  const { value, failure } = run.attempt(operation);
  if (failure !== NEVER && !sets.some((each) => wideListOf(each))) return undefined;
  run.fail(failure);
  return value;
}

/** Tests the elements of a set. */
export function areAll(run: Run, whole: Symbolic, test: (element: Symbolic) => Node): Node {
  const items = wideListOf(whole);
  return items === undefined ? run.every(elementsIn(run, whole), test) : passAll(run, items, test);
}

/** Like `Run.every`, but a false case does not hide the failure of a later one. */
export function passAll<T>(run: Run, cases: readonly Guarded<T>[], test: (value: T) => Node): Node {
  return all(run.map(cases, test).map(({ guard, value }) => implies(guard, value)));
}

export function sizeOf(run: Run, whole: Symbolic): Node {
  const items = listOf(whole);
  if (items === undefined || items.length > MAX_PAIRED) return count([...membersOf(run, whole).values()]);
  return count(items.map(({ guard, value }, at) => and(guard, not(isListed(run, value, items.slice(0, at))))));
}

/** `CHOOSE`. Undefined if it needs the possible elements. */
export function chooseItem(run: Run, whole: Symbolic, test: (item: Symbolic) => Node): Symbolic | undefined {
  const items = listOf(whole);
  if (items === undefined || items.length > MAX_PAIRED) return undefined;
  const beatsEarlier = items.map((item, at) => items.slice(0, at).map(({ value }) => precedes(run, item.value, value)));
  if (beatsEarlier.flat().includes(undefined)) return undefined;
  const fits = inAnyOrder(run, [whole], () => items.map(({ guard, value }) => run.andThen(guard, () => test(value))));
  if (fits === undefined) return undefined;
  run.fail(not(some(fits)));
  // Of equal items, the first wins.
  const beats = (one: number, other: number): Node =>
    one > other ? present(beatsEarlier[one]?.[other]) : not(beats(other, one));
  const wins = (at: number): Node =>
    all(fits.map((isFit, other) => (other === at ? isFit : implies(isFit, beats(at, other)))));
  return merge(
    run,
    items.map(({ value }, at) => ({ guard: wins(at), value })),
  );
}

/** The strict order of values/order.ts. Undefined if it would take long code. */
function precedes(run: Run, a: Symbolic, b: Symbolic): Node | undefined {
  run.graph.tick();
  if (a.form === "constant" && b.form === "constant") return compare(run.heap, a.value, b.value) < 0 ? ALWAYS : NEVER;
  if (a.kind === "integer" && b.kind === "integer") return less(numberOf(run, a), numberOf(run, b));
  if (a.kind === "function" && b.kind === "function") return precedesByEntries(run, a, b);
  if (countCases(a) * countCases(b) > MANY_CASES) return undefined;
  const isAfter = (constant: Value): Node =>
    some(casesOf(run, b).map(({ guard, value }) => (compare(run.heap, constant, value) < 0 ? guard : NEVER)));
  return some(casesOf(run, a).map(({ guard, value }) => and(guard, isAfter(value))));
}

function precedesByEntries(run: Run, a: Symbolic, b: Symbolic): Node | undefined {
  const [left, right] = [functionOf(run, a).entries, functionOf(run, b).entries];
  if (left.size !== right.size) return undefined;
  let byLaterKeys = NEVER;
  for (const [key, own] of [...left].reverse()) {
    const other = right.get(key);
    if (own.guard !== ALWAYS || other?.guard !== ALWAYS) return undefined;
    const byKey = precedes(run, own.value, other.value);
    if (byKey === undefined) return undefined;
    byLaterKeys = or(byKey, and(same(run, own.value, other.value), byLaterKeys));
  }
  return byLaterKeys;
}
