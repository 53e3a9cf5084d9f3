import { force } from "./enumerate.js";
import type { Heap } from "./heap.js";
import { BODY, HAS_LAZY, HEADER, headerIn, INHERITED, LENGTH, nodeAt, SET, TAG, type Value } from "./nodes.js";
import { compare, compareStrictly } from "./order.js";

/*
 * An explicit set is a node (nodes.ts) with the ids of its elements from `BODY` on, distinct and sorted by order.ts.
 * `LENGTH` also counts the header. `item & 1` tests for a small integer, whose id is 2n + 1, so `item >> 1` is n.
 *
 *   {3, 1}   LENGTH: 3   HEADER: SET   BODY: 3, 7
 */

/** Up to this size a scan for an id is faster than a binary search by structure. */
export const MAX_SCANNED = 48;
const MAX_INSERTION_SORT = 128;

export function sizeOf(h: Heap, set: Value): number {
  return h.word(nodeAt(set) + LENGTH) - 1;
}

export function elementAt(h: Heap, set: Value, index: number): Value {
  return h.word(nodeAt(set) + BODY + index);
}

export function elementsOf(h: Heap, set: Value): Value[] {
  const at = nodeAt(set) + BODY;
  const size = sizeOf(h, set);
  const { words } = h;
  const elements: Value[] = [];
  for (let i = 0; i < size; i++) elements.push(words[at + i] as Value);
  return elements;
}

/** Returns the flags that a set or function inherits from these parts. */
export function flagsOf(h: Heap, items: ArrayLike<Value>, count: number): number {
  let flags = 0;
  for (let i = 0; i < count; i++) flags |= h.header(items[i] as Value);
  return flags & INHERITED;
}

export function forceAll(h: Heap, items: ArrayLike<Value>, count: number): Value[] {
  const forced: Value[] = [];
  for (let i = 0; i < count; i++) forced.push(force(h, items[i] as Value));
  return forced;
}

/** Returns the set of the first `count` items, which are in any order and may repeat. */
export function setOf(h: Heap, items: ArrayLike<Value>, count: number = items.length): Value {
  const flags = flagsOf(h, items, count);
  if ((flags & HAS_LAZY) === 0) return sortIntoSet(h, items, count, flags);
  const forced = forceAll(h, items, count);
  return sortIntoSet(h, forced, count, flagsOf(h, forced, count));
}

function sortIntoSet(h: Heap, unsorted: ArrayLike<Value>, count: number, flags: number): Value {
  const items = count > MAX_INSERTION_SORT ? sorted(h, unsorted, count) : unsorted;
  const start = h.begin(count + 1) + 1;
  const { words } = h;
  let end = start;
  for (let i = 0; i < count; i++) {
    const item = items[i] as Value;
    const side = end === start ? 1 : compareStrictly(h, words, item, words[end - 1] as Value);
    if (side > 0) words[end++] = item;
    else if (side < 0) {
      const found = search(h, words, start, end - 1, item);
      if (found >= 0) continue;
      for (let at = end++; at > -found; at--) words[at] = words[at - 1] as Value;
      words[-found] = item;
    }
  }
  words[start - 1] = SET | flags;
  return h.finish(end - start + 1);
}

function sorted(h: Heap, items: ArrayLike<Value>, count: number): Value[] {
  const distinct = new Set<Value>();
  for (let i = 0; i < count; i++) distinct.add(items[i] as Value);
  const result = [...distinct].sort((a, b) => compare(h, a, b));
  while (result.length < count) result.push(result[result.length - 1] as Value);
  return result;
}

/** Returns the set of the first `count` items, which are forced, sorted and distinct. */
export function sortedSetOf(h: Heap, items: ArrayLike<Value>, count: number = items.length): Value {
  const flags = flagsOf(h, items, count);
  const at = h.begin(count + 1);
  const { words } = h;
  words[at] = SET | flags;
  for (let i = 0; i < count; i++) words[at + 1 + i] = items[i] as Value;
  return h.finish(count + 1);
}

/** Returns the index of an item in a sorted range of words, or minus the index at which it belongs. */
function search(h: Heap, words: Int32Array, start: number, end: number, item: Value): number {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = low + ((high - low) >> 1);
    const side = compareStrictly(h, words, item, words[middle] as Value);
    if (side === 0) return middle;
    if (side < 0) high = middle;
    else low = middle + 1;
  }
  return -low;
}

/** Returns the index of an id in an explicit set, or -1. Values of different kinds count as different. */
export function indexIn(h: Heap, set: Value, item: Value): number {
  const { words } = h;
  const start = nodeAt(set) + BODY;
  const size = (words[nodeAt(set) + LENGTH] as number) - 1;
  if (item & 1 && size > 0) {
    const inInterval = (item >> 1) - ((words[start] as number) >> 1);
    if (inInterval >= 0 && inInterval < size && words[start + inInterval] === item) return inInterval;
  }
  let low = 0;
  let high = size;
  if (size > MAX_SCANNED && (h.header(item) & TAG) <= SET) {
    while (high - low > MAX_SCANNED) {
      const middle = (low + high) >>> 1;
      if (compare(h, item, words[start + middle] as Value) < 0) high = middle;
      else low = middle;
    }
  }
  for (let i = low; i < high; i++) if (words[start + i] === item) return i;
  return -1;
}

/** Returns the union of two explicit sets. */
export function merge(h: Heap, a: Value, b: Value): Value {
  const large = sizeOf(h, a) >= sizeOf(h, b) ? a : b;
  const small = large === a ? b : a;
  const largeSize = sizeOf(h, large);
  const smallSize = sizeOf(h, small);
  if (a === b || smallSize === 0) return large;
  if (smallSize === 1 && largeSize <= MAX_SCANNED && indexIn(h, large, elementAt(h, small, 0)) >= 0) return large;
  const start = h.begin(largeSize + smallSize + 1);
  const { words } = h;
  let to = start + 1;
  let from = nodeAt(large) + BODY;
  const end = from + largeSize;
  for (let i = 0; i < smallSize; i++) {
    const item = words[nodeAt(small) + BODY + i] as Value;
    const found = from < end && words[from] === item ? from : search(h, words, from, end, item);
    const before = found < 0 ? -found : found;
    while (from < before) words[to++] = words[from++] as Value;
    if (found >= 0) from++;
    words[to++] = item;
  }
  if (to - start - 1 + end - from === largeSize) return large;
  while (from < end) words[to++] = words[from++] as Value;
  words[start] = (words[nodeAt(a) + HEADER] as number) | (words[nodeAt(b) + HEADER] as number);
  return h.finish(to - start);
}

/** True if an explicit set has an item. Neither contains a lazy value. Interns nothing. */
export function has(h: Heap, set: Value, item: Value): boolean {
  const { words } = h;
  const start = nodeAt(set) + BODY;
  const end = start + (words[nodeAt(set) + LENGTH] as number) - 1;
  if (end - start > MAX_SCANNED) return search(h, words, start, end, item) >= 0;
  for (let at = start; at < end; at++) if (words[at] === item) return true;
  // Model values come first, so the last element shows the kind of the others.
  if (end > start) compareStrictly(h, words, item, words[end - 1] as Value);
  return false;
}

/** Returns the elements of `a` that are in `b`, or those that are not. Neither set contains a lazy value. */
export function select(h: Heap, a: Value, b: Value, isInB: boolean): Value {
  const size = sizeOf(h, a);
  const start = h.begin(size + 1);
  const { words } = h;
  let to = start + 1;
  let flags = 0;
  for (let i = 0; i < size; i++) {
    const item = words[nodeAt(a) + BODY + i] as Value;
    if (has(h, b, item) !== isInB) continue;
    words[to++] = item;
    flags |= headerIn(words, item);
  }
  if (to - start - 1 === size) return a;
  words[start] = SET | (flags & INHERITED);
  return h.finish(to - start);
}
