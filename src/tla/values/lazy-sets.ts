import { force, isEnumerable, requireSet } from "./enumerate.js";
import { tupleDomain, tupleOf } from "./functions.js";
import type { Filter, Heap, PartsTest } from "./heap.js";
import {
  ANYTHING,
  BODY,
  FILTERED,
  FUNCTIONS,
  HAS_LAZY,
  INTEGERS,
  INTERVAL,
  NATURALS,
  nodeAt,
  PRODUCT,
  SEQUENCES,
  STRINGS,
  SUBSETS,
  UNBOUNDED,
  type Value,
} from "./nodes.js";
import { setOf, sizeOf } from "./sets.js";

/* Sets that are given by a description. They are built only if they become part of a value. */

/** Returns a lazy node with two operands. */
export function lazyNode(h: Heap, tag: number, isBounded: boolean, first = 0, second = 0): Value {
  const at = h.begin(3);
  const { words } = h;
  words[at] = tag | HAS_LAZY | (isBounded ? 0 : UNBOUNDED);
  words[at + 1] = first;
  words[at + 2] = second;
  return h.finish(3);
}

export function operand(h: Heap, node: Value, index: number): number {
  return h.word(nodeAt(node) + BODY + index);
}

/** `low..high` */
export function interval(h: Heap, low: number, high: number): Value {
  return low > high ? h.emptySet : lazyNode(h, INTERVAL, true, low, high);
}

/** `SUBSET set` */
export function subsets(h: Heap, set: Value): Value {
  return lazyNode(h, SUBSETS, isEnumerable(h, set), set);
}

/** `[domain -> range]` */
export function functionSet(h: Heap, domain: Value, range: Value): Value {
  requireSet(h, range);
  if (!isEnumerable(h, domain)) return lazyNode(h, FUNCTIONS, false, domain, range);
  const keys = force(h, domain);
  if (keys === h.emptySet) return onlyEmptyTuple(h);
  return range === h.emptySet ? range : lazyNode(h, FUNCTIONS, isEnumerable(h, range), keys, range);
}

/** `[a: A, b: B]`. `fields` is an explicit set, and `sets` is in its order. */
export function recordSet(h: Heap, fields: Value, sets: ArrayLike<Value>): Value {
  const count = sizeOf(h, fields);
  const empty = h.emptySet;
  let header = PRODUCT | HAS_LAZY;
  let isEmpty = false;
  for (let i = 0; i < count; i++) {
    if (!isEnumerable(h, sets[i] as Value)) header |= UNBOUNDED;
    isEmpty ||= sets[i] === empty;
  }
  if (isEmpty) return empty;
  const at = h.begin(count + 2);
  const { words } = h;
  words[at] = header;
  words[at + 1] = fields;
  for (let i = 0; i < count; i++) words[at + 2 + i] = sets[i] as Value;
  return h.finish(count + 2);
}

/** `A \X B \X C` */
export function product(h: Heap, sets: ArrayLike<Value>): Value {
  return recordSet(h, tupleDomain(h, sets.length), sets);
}

/** `Seq(set)` */
export function sequences(h: Heap, set: Value): Value {
  requireSet(h, set);
  return set === h.emptySet ? onlyEmptyTuple(h) : lazyNode(h, SEQUENCES, false, set);
}

function onlyEmptyTuple(h: Heap): Value {
  return setOf(h, [tupleOf(h, [], 0)], 1);
}

export function naturals(h: Heap): Value {
  return lazyNode(h, NATURALS, false);
}

export function integers(h: Heap): Value {
  return lazyNode(h, INTEGERS, false);
}

export function strings(h: Heap): Value {
  return lazyNode(h, STRINGS, false);
}

export function anything(h: Heap): Value {
  return lazyNode(h, ANYTHING, false);
}

/** `{x \in base : admits(x)}`. The result has a meaning in this thread only, and the heap keeps `admits`. */
export function filtered(h: Heap, base: Value, admits: Filter["admits"], admitsParts?: PartsTest): Value {
  return nodeWithCode(h, FILTERED, base, h.tests, { admits, admitsParts });
}

/** The node is new. So all values that the code has captured are older, and are not freed before it. */
export function nodeWithCode<T>(h: Heap, tag: number, set: Value, codes: T[], code: T): Value {
  const index = codes.length;
  const node = lazyNode(h, tag, isEnumerable(h, set), set, index);
  codes.push(code);
  h.regions?.whenFreed(node, () => codes.splice(index));
  return node;
}
