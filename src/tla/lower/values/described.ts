import {
  contains as containsValue,
  fromBoolean,
  fromInteger,
  isSubset as isSubsetValue,
  type Kind,
  tupleOf,
  type Value,
} from "../../values/index.js";
import { operand } from "../../values/lazy-sets.js";
import * as Tag from "../../values/nodes.js";
import { ALWAYS, and, atMost, literal, NEVER, type Node, not, some } from "../terms/index.js";
import {
  computedTruth,
  functionOf,
  guardedItems,
  isLazy,
  isListable,
  itemsOf,
  keysOf,
  listOf,
  membersOf,
  numberOf,
  only,
  storable,
  truthOf,
} from "./access.js";
import { byOptions, functionsFrom, numbers, subsetCases, tabulated } from "./cases.js";
import { clash, clashOfSets, equal, sameDomain } from "./equality.js";
import { isAmong } from "./functions.js";
import { areAll, wideListOf } from "./items.js";
import type { Run } from "./run.js";
import {
  type Described,
  guardedOf,
  type Members,
  type Single,
  type Symbolic,
  sortedMembers,
  type Table,
} from "./symbolic.js";

/* Membership, and the sets that are given by a description. It follows values/set-operations.ts. */

/** `element \in given`, for a forced element. */
export function contains(run: Run, given: Symbolic, element: Symbolic): Node {
  const set = only(run, given, "set");
  if (set === undefined) return NEVER;
  return byOptions(run, element, (option) => {
    if (set.form === "constant" && option.form === "constant")
      return computedTruth(run, () => containsValue(run.heap, set.value, option.value));
    storable(run, option);
    if (set.form === "described") return set.has(option);
    const items = option.form === "constant" ? wideListOf(set) : listOf(set);
    if (items !== undefined)
      return some(items.map(({ guard, value }) => run.andThen(guard, () => equal(run, option, value))));
    if (set.form === "constant" && isLazy(run, set)) return lazyHas(run, set.value, option);
    return has(run, membersOf(run, set), option);
  });
}

function has(run: Run, members: Members, element: Single): Node {
  if (element.form === "constant") run.fail(run.clashes.with(element.value, members));
  else
    run.fail(some(guardedOf(members).map(({ guard, value }) => and(guard, clash(run, element, run.constant(value))))));
  return isAmong(run, element, members);
}

/** `a \subseteq b` */
export function isSubset(run: Run, a: Symbolic, b: Symbolic): Node {
  if (a.form === "constant" && b.form === "constant")
    return computedTruth(run, () => isSubsetValue(run.heap, a.value, b.value));
  only(run, b, "set");
  return areAll(run, a, (element) => contains(run, b, element));
}

/** Tests an element that is no constant. */
function lazyHas(run: Run, set: Value, element: Single): Node {
  const { heap } = run;
  const part = (at: number): Single => run.constant(operand(heap, set, at));
  const isIn = (at: number): Node => contains(run, part(at), element);
  const tag = heap.header(set) & Tag.TAG;
  switch (tag) {
    case Tag.INTERVAL:
      return interval(run, literal(operand(heap, set, 0)), literal(operand(heap, set, 1))).has(element);
    case Tag.NATURALS:
      return atMost(literal(0), numberOf(run, element));
    case Tag.INTEGERS:
      return ofKind(run, "integer", () => ALWAYS)(element);
    case Tag.SUBSETS:
      return subsets(run, part(0)).has(element);
    case Tag.SEQUENCES:
      return sequences(run, part(0)).has(element);
    case Tag.FUNCTIONS:
    case Tag.PRODUCT: {
      const keys = [...membersOf(run, part(0)).keys()];
      const range = (at: number) => ({ guard: ALWAYS, value: part(tag === Tag.PRODUCT ? at + 1 : 1) });
      return functions(run, new Map(keys.map((key, at) => [key, range(at)]))).has(element);
    }
    case Tag.UNION:
      return not(run.andThen(not(isIn(0)), () => not(isIn(1))));
    case Tag.INTERSECTION:
      return run.andThen(isIn(0), () => isIn(1));
    case Tag.DIFFERENCE:
      return run.andThen(isIn(0), () => not(isIn(1)));
    case Tag.ANYTHING:
      return ALWAYS;
    default:
      if (element.kind !== "integer" && isListable(run, run.constant(set)))
        return run.andThen(isIn(0), () => isAmong(run, element, membersOf(run, run.constant(set))));
      return truthOf(
        run,
        tabulated(run, [element], (value) => fromBoolean(containsValue(heap, set, value))),
      );
  }
}

/** Of all other values, only a model value without a type can be tested. */
function ofKind(run: Run, kind: Kind, test: Described["has"]): Described["has"] {
  return (element) => {
    if (element.kind === kind) return test(element);
    run.fail(element.kind === "model" ? clash(run, element, run.constant(run.heap.emptySet)) : ALWAYS);
    return NEVER;
  };
}

export function described(parts: Omit<Described, "form" | "kind">): Described {
  return { form: "described", kind: "set", ...parts };
}

/** `low..high` */
export function interval(run: Run, low: Node, high: Node): Described {
  const isInside = (number: Node): Node => and(atMost(low, number), atMost(number, high));
  const member = (number: number) => ({ guard: isInside(literal(number)), value: fromInteger(run.heap, number) });
  return described({
    has: ofKind(run, "integer", (element) => isInside(numberOf(run, element))),
    list: () => sortedMembers(run, numbers(low.low, high.high).map(member)),
    isInterval: true,
  });
}

/** `SUBSET base` */
export function subsets(run: Run, base: Symbolic): Described {
  only(run, base, "set");
  const cases = () => subsetCases(run, guardedOf(membersOf(run, base)), () => ALWAYS);
  return described({
    has: ofKind(run, "set", (element) => isSubset(run, element, base)),
    list: isListable(run, base) ? () => sortedMembers(run, cases()) : undefined,
  });
}

function emptyTuple(run: Run, guard: Node): Members {
  return sortedMembers(run, [{ guard, value: tupleOf(run.heap, []) }]);
}

/** `Seq(base)` */
export function sequences(run: Run, base: Symbolic): Described {
  only(run, base, "set");
  const test = (element: Single) => run.every(guardedItems(itemsOf(run, element)), (item) => contains(run, base, item));
  return described({ has: ofKind(run, "function", test), list: undefined, built: () => emptyTuple(run, ALWAYS) });
}

/** Returns the functions that have a value in each of these sets: `[S -> T]`, `[a: S]` or `S \X T`. */
export function functions(run: Run, ranges: Table["entries"]): Described {
  const wanted: Table = { entries: ranges, length: undefined };
  const sets = [...ranges.values()];
  for (const { value } of sets) only(run, value, "set");
  const test = (element: Single): Node => {
    const f = functionOf(run, element);
    run.fail(clashOfSets(run, keysOf(f), keysOf(wanted)));
    const isInRange = (key: Value): Node => {
      const [range, entry] = [ranges.get(key), f.entries.get(key)];
      return range && entry ? contains(run, range.value, entry.value) : NEVER;
    };
    return run.andThen(sameDomain(f, wanted), () => run.every(guardedOf(keysOf(wanted)), isInRange));
  };
  const cases = () => functionsFrom(run, ranges, (range) => guardedOf(membersOf(run, range)));
  return described({
    has: ofKind(run, "function", test),
    list: sets.every(({ value }) => isListable(run, value)) ? () => sortedMembers(run, cases()) : undefined,
    built: () => emptyTuple(run, not(some(sets.map(({ guard }) => guard)))),
  });
}
