import { withCause } from "../../core/base/cause.js";
import { explicit, force, forEachBriefly, isEnumerable, partsOfUnion, requireSet } from "./enumerate.js";
import { domainOf, valueAt } from "./functions.js";
import type { Heap } from "./heap.js";
import { interval, lazyNode, operand } from "./lazy-sets.js";
import {
  ANYTHING,
  DIFFERENCE,
  FILTERED,
  FUNCTION,
  FUNCTIONS,
  HAS_LAZY,
  HAS_MODEL,
  INTEGER,
  INTEGERS,
  INTERSECTION,
  INTERVAL,
  IS_TUPLE,
  kindTag,
  MODEL,
  NATURALS,
  PRODUCT,
  SEQUENCES,
  SET,
  STRING,
  STRINGS,
  SUBSETS,
  TAG,
  UNION,
  type Value,
} from "./nodes.js";
import { equal } from "./order.js";
import { describe, expected, isExplicit, isStorable, toInteger } from "./scalars.js";
import { elementAt, elementsOf, has, merge, select, setOf, sizeOf, sortedSetOf } from "./sets.js";
import { brief } from "./show.js";
import { ValueError } from "./value-error.js";

/** An interval of up to this many elements is built when it is an operand of `\cup`, `\cap` or `\`. */
export const MAX_EAGER_INTERVAL = 1024;
/** Unions nested up to this depth are tested by recursion, without allocation. */
const MAX_UNION_DEPTH = 16;

/** True for the header of an explicit set that contains nothing lazy. */
function isPlain(header: number): boolean {
  return (header & (TAG | HAS_LAZY)) === SET;
}

/** `item \in set` */
export function contains(h: Heap, set: Value, item: Value): boolean {
  const header = h.header(set);
  const itemHeader = h.header(item);
  switch (header & TAG) {
    case SET:
      return (header | itemHeader) & HAS_LAZY ? containsLazy(h, set, item) : has(h, set, item);
    case INTERVAL: {
      if (itemHeader !== INTEGER) return otherKind(h, set, item);
      const n = toInteger(h, item);
      return n >= operand(h, set, 0) && n <= operand(h, set, 1);
    }
    case NATURALS:
      return itemHeader === INTEGER ? toInteger(h, item) >= 0 : otherKind(h, set, item);
    case INTEGERS:
      return itemHeader === INTEGER || otherKind(h, set, item);
    case STRINGS:
      return itemHeader === STRING || otherKind(h, set, item);
    case FUNCTIONS:
    case PRODUCT:
    case SEQUENCES:
      if ((itemHeader & TAG) === FUNCTION)
        return isKnownMember(h, set, item) || learnMember(h, set, item, containsFunction(h, set, header & TAG, item));
      return kindTag(itemHeader) === FUNCTION ? containsLazyFunction(h, set, item) : otherKind(h, set, item);
    case SUBSETS:
      if (kindTag(itemHeader) !== SET) return otherKind(h, set, item);
      return isKnownMember(h, set, item) || learnMember(h, set, item, isSubset(h, item, operand(h, set, 0)));
    case UNION:
      return isKnownMember(h, set, item) || learnMember(h, set, item, unionContains(h, set, item, 0));
    case INTERSECTION:
      return contains(h, operand(h, set, 0), item) && contains(h, operand(h, set, 1), item);
    case DIFFERENCE:
      return contains(h, operand(h, set, 0), item) && !contains(h, operand(h, set, 1), item);
    case FILTERED:
      return contains(h, operand(h, set, 0), item) && h.tests[operand(h, set, 1)]?.admits(force(h, item)) === true;
    case ANYTHING:
      return true;
    default:
      throw expected(h, "a set", set);
  }
}

function unionContains(h: Heap, set: Value, item: Value, depth: number): boolean {
  if ((h.header(set) & TAG) !== UNION) return contains(h, set, item);
  if (depth === MAX_UNION_DEPTH) return someContains(h, partsOfUnion(h, set), item);
  return unionContains(h, operand(h, set, 0), item, depth + 1) || unionContains(h, operand(h, set, 1), item, depth + 1);
}

function someContains(h: Heap, sets: readonly Value[], item: Value): boolean {
  return sets.some((set) => contains(h, set, item));
}

function pairAt({ members }: Heap, set: Value, item: Value): number {
  return (Math.imul(Math.imul(set, 0x85eb_ca6b) + item, 0x9e37_79b1) >>> 8) & (members.length - 2);
}

/** The parts of a new value are mostly old, so a test of a type invariant finds them here. */
function isKnownMember(h: Heap, set: Value, item: Value): boolean {
  const at = pairAt(h, set, item);
  return h.members[at] === set && h.members[at + 1] === item;
}

function learnMember(h: Heap, set: Value, item: Value, isMember: boolean): boolean {
  // The test of a filter can read the state.
  if (!isMember || h.tests.length > 0 || h.regions !== undefined || !isStorable(h, item)) return isMember;
  const at = pairAt(h, set, item);
  h.members[at] = set;
  h.members[at + 1] = item;
  return true;
}

function containsLazy(h: Heap, set: Value, item: Value): boolean {
  const forced = force(h, item);
  if (isStorable(h, set) && isStorable(h, forced)) return has(h, set, forced);
  const elements = elementsOf(h, set);
  return elements.includes(forced) || elements.some((element) => equal(h, forced, element));
}

function containsFunction(h: Heap, set: Value, tag: number, f: Value): boolean {
  const domain = domainOf(h, f);
  const size = sizeOf(h, domain);
  if (tag === SEQUENCES) {
    if ((h.header(f) & IS_TUPLE) === 0) return otherKind(h, set, f);
  } else if (domain !== operand(h, set, 0)) {
    // This throws if the keys cannot be compared.
    if (!equal(h, domain, operand(h, set, 0))) return false;
  }
  for (let i = 0; i < size; i++) {
    const range = operand(h, set, tag === PRODUCT ? 1 + i : tag === FUNCTIONS ? 1 : 0);
    if (!contains(h, range, valueAt(h, f, i))) return false;
  }
  return true;
}

function containsLazyFunction(h: Heap, set: Value, f: Value): boolean {
  const forced = force(h, f);
  if (isExplicit(h, forced)) return contains(h, set, forced);
  throw new ValueError("limit", `cannot decide whether a function with an infinite domain is in ${brief(h, set)}`);
}

/** A model value without a type is in no described set. For a value of any other kind the answer is open. */
function otherKind(h: Heap, set: Value, item: Value): false {
  if (h.header(item) === (MODEL | HAS_MODEL)) return false;
  const question = `whether ${describe(h, item)} is in ${brief(h, set)}`;
  const message = `cannot decide ${question}, whose elements are of another kind`;
  const hint = `use values of one kind, or a model value in place of ${brief(h, item)}`;
  throw withCause(new ValueError("type", message, hint), "mixed membership");
}

/** `a \subseteq b` */
export function isSubset(h: Heap, a: Value, b: Value): boolean {
  const tag = h.header(a) & TAG;
  requireSet(h, b);
  if (a === b) return true;
  if (tag !== SET) return isLazySubset(h, a, b, tag);
  const size = sizeOf(h, a);
  for (let i = 0; i < size; i++) if (!contains(h, b, elementAt(h, a, i))) return false;
  return true;
}

function isLazySubset(h: Heap, a: Value, b: Value, tag: number): boolean {
  const tagOfB = h.header(b) & TAG;
  if (tag === INTERVAL) {
    if (tagOfB === INTERVAL) return operand(h, a, 0) >= operand(h, b, 0) && operand(h, a, 1) <= operand(h, b, 1);
    if (tagOfB === NATURALS || tagOfB === INTEGERS) return tagOfB === INTEGERS || operand(h, a, 0) >= 0;
  }
  if (tag === SUBSETS && tagOfB === SUBSETS) return isSubset(h, operand(h, a, 0), operand(h, b, 0));
  if (tag === NATURALS && tagOfB === INTEGERS) return true;
  return forEachBriefly(h, a, (element) => contains(h, b, element));
}

/** Checks that an operand is a set, and builds it if it is a short interval. */
function eager(h: Heap, set: Value): Value {
  if ((requireSet(h, set) & TAG) !== INTERVAL) return set;
  return operand(h, set, 1) - operand(h, set, 0) < MAX_EAGER_INTERVAL ? force(h, set) : set;
}

/** `a \cup b` */
export function union(h: Heap, a: Value, b: Value): Value {
  const left = eager(h, a);
  const right = eager(h, b);
  if (isExplicit(h, left) && isExplicit(h, right)) return merge(h, left, right);
  if (left === right || right === h.emptySet) return left;
  if (left === h.emptySet) return right;
  const isBounded = isEnumerable(h, left) && isEnumerable(h, right);
  // TLC tests an explicit operand first, so `"none" \in Nat \cup {"none"}` is no error.
  return isExplicit(h, right) ? lazyNode(h, UNION, isBounded, right, left) : lazyNode(h, UNION, isBounded, left, right);
}

/** `a \cap b` */
export function intersection(h: Heap, a: Value, b: Value): Value {
  if (isPlain(h.header(a)) && isPlain(h.header(b))) return select(h, a, b, true);
  if ((requireSet(h, a) & TAG) === INTERVAL && (requireSet(h, b) & TAG) === INTERVAL) {
    return interval(h, Math.max(operand(h, a, 0), operand(h, b, 0)), Math.min(operand(h, a, 1), operand(h, b, 1)));
  }
  const right = eager(h, b);
  const left = isExplicit(h, right) ? a : eager(h, a);
  if (isExplicit(h, left)) return selectLazily(h, left, b, true);
  if (isExplicit(h, right)) return selectLazily(h, right, a, true);
  // The enumeration runs through the first operand.
  return isEnumerable(h, a)
    ? lazyNode(h, INTERSECTION, true, a, b)
    : lazyNode(h, INTERSECTION, isEnumerable(h, b), b, a);
}

/** `a \ b` */
export function difference(h: Heap, a: Value, b: Value): Value {
  const left = eager(h, a);
  if (isPlain(requireSet(h, b)) && isPlain(h.header(left))) return select(h, left, b, false);
  if (isExplicit(h, left)) return selectLazily(h, left, b, false);
  return b === h.emptySet ? a : lazyNode(h, DIFFERENCE, isEnumerable(h, a), a, b);
}

function selectLazily(h: Heap, a: Value, b: Value, isInB: boolean): Value {
  return sortedSetOf(
    h,
    elementsOf(h, a).filter((element) => contains(h, b, element) === isInB),
  );
}

/** `UNION sets` */
export function unionAll(h: Heap, sets: Value): Value {
  const outer = explicit(h, sets);
  const count = sizeOf(h, outer);
  if (count <= 8 || !isStorable(h, outer)) {
    let result = h.emptySet;
    for (let i = 0; i < count; i++) result = union(h, result, elementAt(h, outer, i));
    return result;
  }
  const items: Value[] = [];
  for (let i = 0; i < count; i++) {
    const inner = explicit(h, elementAt(h, outer, i));
    for (let j = 0, size = sizeOf(h, inner); j < size; j++) items.push(elementAt(h, inner, j));
  }
  return setOf(h, items);
}
