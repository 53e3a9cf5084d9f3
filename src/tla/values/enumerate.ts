import { apply, functionOf, tupleLength } from "./functions.js";
import type { Filter, Heap, PartsTest } from "./heap.js";
import { operand } from "./lazy-sets.js";
import {
  DIFFERENCE,
  FILTERED,
  FUNCTIONS,
  HAS_LAZY,
  INTEGERS,
  INTERSECTION,
  INTERVAL,
  kindTag,
  LAZY_FUNCTION,
  MAX_SET_SIZE,
  NATURALS,
  PRODUCT,
  SEQUENCES,
  SET,
  STRINGS,
  SUBSETS,
  TAG,
  UNBOUNDED,
  UNION,
  type Value,
} from "./nodes.js";
import { expected, fromInteger } from "./scalars.js";
import { contains } from "./set-operations.js";
import { elementAt, elementsOf, setOf, sizeOf, sortedSetOf } from "./sets.js";
import { brief } from "./show.js";
import { SMALLER_CONSTANTS, TooLargeValue, ValueError } from "./value-error.js";

/** Returns false to end the enumeration. */
type Visitor = (element: Value) => boolean;

const MAX_FORCED = 1 << 20;

/** A described set with up to this many elements is worth building for its loops. */
const MAX_BUILT = 1 << 16;

/** Returns the header of a set. */
export function requireSet(h: Heap, value: Value): number {
  const header = h.header(value);
  if (kindTag(header) !== SET) throw expected(h, "a set", value);
  return header;
}

/** @throws ValueError if the value is no set */
export function isEnumerable(h: Heap, set: Value): boolean {
  return (requireSet(h, set) & UNBOUNDED) === 0;
}

/** True if the set is known to be infinite. A set such as `{n \in Nat : n < 3}` is neither this nor enumerable. */
export function isInfinite(h: Heap, set: Value): boolean {
  if (isEnumerable(h, set)) return false;
  const first = operand(h, set, 0);
  switch (h.header(set) & TAG) {
    case NATURALS:
    case INTEGERS:
    case STRINGS:
      return true;
    case SUBSETS:
      return isInfinite(h, first);
    case SEQUENCES:
      return isInhabited(h, first);
    case FUNCTIONS:
      return isInhabited(h, first) && isInfinite(h, operand(h, set, 1));
    case PRODUCT:
      return factorsOf(h, set).every((factor) => isInhabited(h, factor));
    case UNION:
      return partsOfUnion(h, set).some((part) => isInfinite(h, part));
    case DIFFERENCE:
      return isInfinite(h, first) && isEnumerable(h, operand(h, set, 1));
    default:
      return false;
  }
}

function isInhabited(h: Heap, set: Value): boolean {
  return isEnumerable(h, set) ? !forEachBriefly(h, set, () => false) : isInfinite(h, set);
}

/** Returns the range of each key in a set of functions with a finite domain. */
function factorsOf(h: Heap, set: Value): Value[] {
  const isProduct = (h.header(set) & TAG) === PRODUCT;
  return Array.from({ length: sizeOf(h, operand(h, set, 0)) }, (_, i) => operand(h, set, isProduct ? 1 + i : 1));
}

/** Returns the canonical form of a value, or the value itself if it cannot be enumerated. */
export function force(h: Heap, value: Value): Value {
  const header = h.header(value);
  if ((header & TAG) <= SET || header & UNBOUNDED) return value;
  return h.forced.get(value) ?? build(h, value, header & TAG);
}

/** True if the form of a finite set shows that it cannot be built. */
export function isTooLarge(h: Heap, set: Value): boolean {
  const tag = h.header(set) & TAG;
  return tag > SET && tag <= PRODUCT && count(h, set) > MAX_SET_SIZE;
}

function build(h: Heap, lazy: Value, tag: number): Value {
  const { unrepeatable } = h;
  let result: Value;
  if (tag === LAZY_FUNCTION) {
    const domain = force(h, operand(h, lazy, 0));
    const values = elementsOf(h, domain).map((key) => apply(h, lazy, key));
    result = functionOf(h, domain, values);
  } else if (tag === UNION) {
    const items = new Set<Value>();
    for (const part of partsOfUnion(h, lazy)) {
      forEach(h, force(h, part), (element) => items.add(element).size <= MAX_SET_SIZE);
      if (items.size > MAX_SET_SIZE) throw tooLarge(h, lazy);
    }
    result = setOf(h, [...items]);
  } else {
    const items: Value[] = [];
    const since = h.now;
    const add = (element: Value): boolean => items.push(h.held(element, since)) <= MAX_SET_SIZE;
    if (isTooLarge(h, lazy) || !forEachBriefly(h, lazy, add)) throw tooLarge(h, lazy);
    result = sortedSetOf(h, items);
  }
  if (h.forced.size === MAX_FORCED) h.forced.clear();
  if (h.unrepeatable !== unrepeatable || !h.keepsForced) return result;
  h.regions?.holdWith(result, lazy);
  h.regions?.whenFreed(Math.max(lazy, result), () => h.forced.delete(lazy));
  h.forced.set(lazy, result);
  return result;
}

/** Returns the distinct operands of nested unions, from the left. They may nest deeper than the stack allows. */
export function partsOfUnion(h: Heap, set: Value): Value[] {
  const parts: Value[] = [];
  const seen = new Set<Value>();
  const pending = [set];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (seen.has(next)) continue;
    seen.add(next);
    if ((h.header(next) & TAG) === UNION) pending.push(operand(h, next, 1), operand(h, next, 0));
    else parts.push(next);
  }
  return parts;
}

function tooLarge(h: Heap, set: Value): ValueError {
  return new TooLargeValue(
    `the set ${brief(h, set)} has more than ${MAX_SET_SIZE.toLocaleString("en-US")} elements, too many to build`,
    SMALLER_CONSTANTS,
  );
}

function notEnumerable(h: Heap, set: Value): ValueError {
  return new ValueError(
    "limit",
    `cannot enumerate ${brief(h, set)}, which ${isInfinite(h, set) ? "is" : "is built from"} an infinite set`,
    `use a finite set here${FINITE_FORMS.get(infiniteTagIn(h, set)) ?? ""}. A bound can hide a bug that needs more`,
  );
}

/** How to bound each infinite set. A configuration cannot replace `STRING`. */
const FINITE_FORMS: ReadonlyMap<number, string> = new Map([
  [NATURALS, ", or replace the infinite one in the .cfg file, as in `CONSTANT Nat <- SmallNat`"],
  [INTEGERS, ", or replace the infinite one in the .cfg file, as in `CONSTANT Int <- SmallInt`"],
  [SEQUENCES, ", such as `UNION {[1..n -> S] : n \\in 0..3}` for `Seq(S)`"],
]);

/** Returns the tag of the first infinite set from which this one is built, such as `Nat` or `Seq(S)`. */
function infiniteTagIn(h: Heap, given: Value): number {
  for (let set = given; ;) {
    const tag = h.header(set) & TAG;
    if (![SUBSETS, FUNCTIONS, PRODUCT, UNION, INTERSECTION, DIFFERENCE, FILTERED].includes(tag)) return tag;
    const operands = tag === PRODUCT ? factorsOf(h, set) : [operand(h, set, 0), operand(h, set, 1)];
    set = operands.find((each) => !isEnumerable(h, each)) ?? h.emptySet;
  }
}

/** Returns the explicit form of a finite set. */
export function explicit(h: Heap, set: Value): Value {
  if ((h.header(set) & TAG) === SET) return set;
  if (!isEnumerable(h, set)) throw notEnumerable(h, set);
  return force(h, set);
}

/** Visits the elements of a finite set in sorted order. Returns false if the visitor did. */
export function forEach(h: Heap, set: Value, visit: Visitor): boolean {
  const header = h.header(set);
  if ((header & TAG) === SET) {
    for (let i = 0, size = sizeOf(h, set); i < size; i++) if (!visit(elementAt(h, set, i))) return false;
    return true;
  }
  if ((header & TAG) === INTERVAL) {
    const high = operand(h, set, 1);
    for (let n = operand(h, set, 0); n <= high; n++) if (!visit(fromInteger(h, n))) return false;
    return true;
  }
  return forEachLazily(h, set, visit);
}

/** Like `forEach`. A scratch heap frees each element with all that its visit has built, unless that was the last. */
export function forEachBriefly(h: Heap, set: Value, visit: Visitor): boolean {
  if ((h.header(set) & TAG) >= UNION && isEnumerable(h, set) && !h.forced.has(set))
    return forEachOfOperands(h, set, visit, forEachBriefly);
  const { regions } = h;
  if (regions === undefined) {
    return forEach(h, set, (element) => {
      h.checkCredit();
      return visit(element);
    });
  }
  const since = regions.now;
  let isFirst = true;
  const visitAndFree = (element: Value): boolean => {
    // By now, the enumeration has built all that it needs for the other elements.
    if (isFirst) regions.holdAll(since);
    isFirst = false;
    h.checkEffort();
    if (!visit(element)) return false;
    regions.freeAfterPass();
    return true;
  };
  return regions.within(() => forEach(h, set, visitAndFree));
}

function forEachLazily(h: Heap, set: Value, visit: Visitor): boolean {
  if (!isEnumerable(h, set)) throw notEnumerable(h, set);
  const forced = h.forced.get(set);
  if (forced !== undefined) return forEach(h, forced, visit);
  const tag = h.header(set) & TAG;
  const first = operand(h, set, 0);
  switch (tag) {
    case SUBSETS:
      return forEachSubset(h, elementsOf(h, force(h, first)), visit);
    case FUNCTIONS:
    case PRODUCT:
      return forEachFunction(h, first, factorsOf(h, set), visit);
    default:
      return forEachOfOperands(h, set, visit, forEach);
  }
}

/** Enumerates a set whose elements are among those of its operands. */
function forEachOfOperands(h: Heap, set: Value, visit: Visitor, each: typeof forEach): boolean {
  const tag = h.header(set) & TAG;
  const first = operand(h, set, 0);
  switch (tag) {
    case INTERSECTION:
    case DIFFERENCE: {
      const second = operand(h, set, 1);
      return each(h, first, (element) => contains(h, second, element) !== (tag === INTERSECTION) || visit(element));
    }
    case FILTERED: {
      const { admits, admitsParts } = h.tests[operand(h, set, 1)] as Filter;
      // A scratch heap frees what the test has built only together with an element.
      if (admitsParts !== undefined && (h.header(first) & TAG) === PRODUCT && h.regions === undefined)
        return forEachFunction(h, operand(h, first, 0), factorsOf(h, first), visit, admitsParts);
      return each(h, first, (element) => !admits(element) || visit(element));
    }
    default:
      return (layersOf(h, set) ?? [force(h, set)]).every((layer) => each(h, layer, visit));
  }
}

/**
 * Returns the parts of a large union such as `UNION {[1..n -> S] : n \in 0..9}`, in the order of their elements.
 * Undefined unless each part has functions of its own size.
 */
function layersOf(h: Heap, union: Value): Value[] | undefined {
  const keysIn = (part: Value): number => {
    const tag = h.header(part) & TAG;
    if (tag === FUNCTIONS || tag === PRODUCT) return sizeOf(h, operand(h, part, 0));
    return tag === SET && sizeOf(h, part) === 1 ? tupleLength(h, elementAt(h, part, 0)) : -1;
  };
  const parts = partsOfUnion(h, union);
  const sizes = new Set(parts.map(keysIn));
  if (sizes.has(-1) || sizes.size < parts.length || parts.every((part) => count(h, part) <= MAX_BUILT))
    return undefined;
  return parts.sort((one, other) => keysIn(one) - keysIn(other));
}

function forEachSubset(h: Heap, elements: readonly Value[], visit: Visitor): boolean {
  for (let size = 0; size <= elements.length; size++) if (!forEachCombination(h, elements, size, visit)) return false;
  return true;
}

/** Visits the sets of `size` of the sorted elements, in sorted order. */
export function forEachCombination(h: Heap, elements: readonly Value[], size: number, visit: Visitor): boolean {
  if (size < 0 || size > elements.length) return true;
  const indices = Array.from({ length: size }, (_, i) => i);
  const items = elements.slice(0, size);
  for (;;) {
    if (!visit(sortedSetOf(h, items, size))) return false;
    let at = size - 1;
    while (at >= 0 && indices[at] === elements.length - size + at) at--;
    if (at < 0) return true;
    for (let index = (indices[at] as number) + 1; at < size; at++, index++) {
      indices[at] = index;
      items[at] = elements[index] as Value;
    }
  }
}

/** The value of the last key varies fastest. */
function forEachFunction(h: Heap, domain: Value, factors: Value[], visit: Visitor, admits?: PartsTest): boolean {
  const ranges = factors.map((factor) => force(h, factor));
  if (ranges.includes(h.emptySet)) return true;
  const indices = ranges.map(() => 0);
  const values = ranges.map((range) => elementAt(h, range, 0));
  for (;;) {
    if (admits !== undefined) h.checkCredit();
    if (admits?.(values) !== false && !visit(functionOf(h, domain, values))) return false;
    for (let at = ranges.length - 1; ; at--) {
      if (at < 0) return true;
      const range = ranges[at] as Value;
      const index = ((indices[at] as number) + 1) % sizeOf(h, range);
      indices[at] = index;
      values[at] = elementAt(h, range, index);
      if (index > 0) break;
    }
  }
}

/** Draws an element of a finite set without building the set. `random` returns a whole number below its argument. */
export function randomElement(h: Heap, set: Value, random: (bound: number) => number): Value {
  if (!isEnumerable(h, set)) throw notEnumerable(h, set);
  const tag = h.header(set) & TAG;
  if (tag === INTERVAL) return fromInteger(h, operand(h, set, 0) + random(count(h, set)));
  if (tag === SUBSETS) {
    const drawn = elementsOf(h, force(h, operand(h, set, 0))).filter(() => random(2) === 1);
    return sortedSetOf(h, drawn);
  }
  if (tag === FUNCTIONS || tag === PRODUCT) {
    const values = factorsOf(h, set).map((factor) => randomElement(h, factor, random));
    return functionOf(h, operand(h, set, 0), values);
  }
  const elements = force(h, set);
  if (elements === h.emptySet) throw new ValueError("empty", "cannot draw an element of the empty set");
  return elementAt(h, elements, random(sizeOf(h, elements)));
}

/** Returns the number of elements of a finite set. It may exceed the 32-bit integers. */
export function cardinality(h: Heap, set: Value): number {
  const header = h.header(set);
  if ((header & (TAG | HAS_LAZY)) === SET) return sizeOf(h, set);
  if (!isEnumerable(h, set)) throw notEnumerable(h, set);
  return count(h, set, true);
}

/** True if a finite set has more than `MAX_BUILT` elements. It does not build one like `(SUBSET S) \ {{}}`. */
export function isLarge(h: Heap, set: Value): boolean {
  const lacksListed = (h.header(set) & TAG) === DIFFERENCE && (h.header(operand(h, set, 1)) & TAG) === SET;
  if (lacksListed && count(h, operand(h, set, 0)) - sizeOf(h, operand(h, set, 1)) > MAX_BUILT) return true;
  return cardinality(h, set) > MAX_BUILT;
}

/** @param isExact false if an upper bound will do for a set that contains infinite sets */
function count(h: Heap, set: Value, isExact = false): number {
  const header = h.header(set);
  switch (header & TAG) {
    case SET:
      if (!isExact || (header & HAS_LAZY) === 0 || sizeOf(h, set) === 1) return sizeOf(h, set);
      throw new ValueError("limit", `cannot count the elements of ${brief(h, set)}, as they contain infinite sets`);
    case INTERVAL:
      return operand(h, set, 1) - operand(h, set, 0) + 1;
    case SUBSETS:
      return 2 ** count(h, operand(h, set, 0), isExact);
    case FUNCTIONS:
      return count(h, operand(h, set, 1), isExact) ** count(h, operand(h, set, 0), isExact);
    case PRODUCT:
      return factorsOf(h, set).reduce((size, factor) => size * count(h, factor, isExact) || 0, 1);
    case UNION:
      return (layersOf(h, set) ?? [force(h, set)]).reduce((size, layer) => size + count(h, layer, isExact), 0);
    default:
      return count(h, force(h, set), isExact);
  }
}
