import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Value } from "../../values/index.js";
import { INTERVAL, TAG } from "../../values/nodes.js";
import { MAX_EAGER_INTERVAL } from "../../values/set-operations.js";
import { and, type Guarded, type Node, not, some } from "../terms/index.js";
import { contentsOf, forced, isLazy, isListable, keysOfAll, membersOf, NO_MEMBERS, only, storable } from "./access.js";
import { contains, described } from "./described.js";
import { mayClash } from "./equality.js";
import { areFew, membersFrom, setFrom, wideListOf } from "./items.js";
import { mergeTruth } from "./merge.js";
import type { Run } from "./run.js";
import { guardedOf, type List, type Members, type Single, type Symbolic, set, unguarded } from "./symbolic.js";

/*
 * Operators that make sets. Whether the evaluator builds a result, and in which order it tests the operands, can depend
 * on the state. So each operator fails wherever one of these ways does.
 */

function checked(run: Run, members: Map<Value, Node>): Single {
  const result = set(run, members);
  run.fail(run.clashes.between(members, members));
  return result;
}

/** Returns the set of the forced values whose guards hold. */
export function setOf(run: Run, items: List): Single {
  for (const { value } of items) storable(run, value);
  const isBetterListed =
    areFew(items) &&
    !haveClash(
      run,
      items.map((item) => [item]),
    );
  return isBetterListed ? setFrom(run, items) : checked(run, membersFrom(run, items));
}

/** True if items of different lists may clash. */
function haveClash(run: Run, lists: readonly List[]): boolean {
  return lists.some((list, at) => mayClash(run, list, lists.slice(0, at).flat()));
}

export function filterItems(run: Run, items: List, test: (item: Symbolic) => Node): Single {
  return setFrom(run, run.filter(items, test));
}

export function filter(run: Run, members: Members, test: (element: Single) => Node): Single {
  const kept = run.filter(guardedOf(members), (element) => test(run.constant(element)));
  return set(run, new Map(kept.map(({ guard, value }) => [value, guard])));
}

export function isInterval({ heap }: Run, value: Symbolic): boolean {
  if (value.form === "described") return value.isInterval === true;
  return value.form === "constant" && (heap.header(value.value) & TAG) === INTERVAL;
}

/** True if the evaluator builds the set in every state when it is an operand. */
function isBuilt(run: Run, value: Symbolic): boolean {
  return !isLazy(run, value) || (isInterval(run, value) && membersOf(run, value).size <= MAX_EAGER_INTERVAL);
}

function builtPart(run: Run, value: Symbolic): Members {
  if (!isLazy(run, value) || isInterval(run, value)) return membersOf(run, value);
  only(run, value, "set");
  return (value.form === "described" ? value.built?.() : undefined) ?? NO_MEMBERS;
}

function requireListable(run: Run, value: Symbolic): void {
  if (!isListable(run, value)) throw new Unsupported("an infinite set that depends on the state", undefined);
}

function unite(run: Run, sets: readonly Guarded<Symbolic>[], listMembers: typeof membersOf): Single {
  const parts = run.map(sets, (part) => listMembers(run, part));
  const guards = new Map(keysOfAll(run, unguarded(parts)).map((key): [Value, Node[]] => [key, []]));
  for (const { guard, value } of parts) {
    value.forEach((isThere, element) => {
      run.graph.tick();
      guards.get(element)?.push(and(guard, isThere));
    });
  }
  return checked(run, new Map(Array.from(guards, ([element, each]) => [element, some(each)])));
}

/** Undefined unless a part is wide, and the items of all parts are still few. */
function uniteItems(run: Run, parts: readonly Guarded<Symbolic>[]): Single | undefined {
  const areBuilt = parts.every(({ value }) => value.kind === "set" && !isLazy(run, value));
  if (!areBuilt || !parts.some(({ value }) => wideListOf(value))) return undefined;
  const lists = parts.map((part) =>
    contentsOf(run, part.value).map(({ guard, value }) => ({ guard: and(part.guard, guard), value })),
  );
  return areFew(lists.flat()) && !haveClash(run, lists) ? setFrom(run, lists.flat()) : undefined;
}

/** Returns the union of the sets whose guards hold. */
export function union(run: Run, parts: readonly Guarded<Symbolic>[]): Single {
  const listed = uniteItems(run, parts);
  if (listed !== undefined) return listed;
  const built = unite(run, parts, builtPart);
  if (parts.every(({ value }) => isBuilt(run, value))) return built;
  for (const { value } of parts) requireListable(run, value);
  return described({
    has: (element) => some(parts.map(({ guard, value }) => run.andThen(guard, () => contains(run, value, element)))),
    list: () => membersOf(run, unite(run, parts, membersOf)),
    built: () => membersOf(run, built),
  });
}

/** Chooses among sets, of which some are not built. */
export function alternatives(run: Run, cases: readonly Guarded<Symbolic>[]): Single {
  const finite = cases.filter(({ value }) => isListable(run, value));
  if (finite.length === cases.length) return union(run, cases);
  const force = (value: Symbolic): Symbolic => forced(run, value);
  // The evaluator may build the finite ones.
  run.map(cases, force);
  const has = (element: Single): Node => mergeTruth(run.map(cases, (value) => contains(run, value, element)));
  return described({ has, list: undefined, built: () => membersOf(run, union(run, run.map(finite, force))) });
}

/** Returns the elements of a set that pass a test. */
function restricted(run: Run, whole: Symbolic, test: (element: Symbolic) => Node): Single {
  const items = wideListOf(whole);
  if (items !== undefined) return filterItems(run, items, test);
  const built = filter(run, builtPart(run, whole), test);
  if (isBuilt(run, whole)) return built;
  requireListable(run, whole);
  return described({
    has: (element) => run.andThen(contains(run, whole, element), () => test(element)),
    list: () => membersOf(run, filter(run, membersOf(run, whole), test)),
    built: () => membersOf(run, built),
  });
}

export function difference(run: Run, a: Symbolic, b: Symbolic): Single {
  only(run, b, "set");
  return restricted(run, a, (element) => not(contains(run, b, element)));
}

export function intersection(run: Run, a: Symbolic, b: Symbolic): Single {
  const isSwapped = isBuilt(run, b) ? !isBuilt(run, a) : !isListable(run, a);
  const [whole, other] = isSwapped ? [b, a] : [a, b];
  only(run, other, "set");
  if (!isBuilt(run, other)) filter(run, builtPart(run, other), (element) => contains(run, whole, element));
  return restricted(run, whole, (element) => contains(run, other, element));
}
