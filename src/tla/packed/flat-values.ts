import type { FlatForm, FlatReader, FlatWriter } from "../../speed/abi/flat-form.js";
import type { MemoryViews } from "../../speed/wasm/memory.js";
import {
  domainOf,
  elementAt,
  FALSE,
  fromInteger,
  fromString,
  functionOf,
  type Heap,
  modelValue,
  sizeOf,
  sortedSetOf,
  TRUE,
  toInteger,
  tupleLength,
  tupleOf,
  type Value,
  valueAt,
} from "../values/index.js";
import { INTEGER, MODEL, SET, STRING, TAG } from "../values/nodes.js";
import { textFrom, textOf } from "../values/scalars.js";
import type { Layout } from "./layout.js";

/*
 * The flat form of a value starts with a number: its kind in the low three bits, and a count or a small value above.
 * The elements of a set are in the order of values, which depends on no id.
 */

const Kind = { boolean: 0, small: 1, integer: 2, string: 3, model: 4, set: 5, tuple: 6, function: 7 } as const;
const MAX_SMALL = 1 << 28;

export class FlatValues implements FlatForm {
  readonly #heap: Heap;
  readonly #views: MemoryViews;
  readonly #layout: Layout;
  readonly #variables: number;
  readonly #tokens: readonly string[];
  /** The strings and model values that are tokens, by the first number of their flat form. */
  readonly #named = new Map<number, Value>();
  /** A buffer for each depth of the recursion. */
  readonly #buffers: Value[][] = [];

  constructor(heap: Heap, views: MemoryViews, layout: Layout, variables: number) {
    this.#heap = heap;
    this.#views = views;
    this.#layout = layout;
    this.#variables = variables;
    this.#tokens = [...heap.ranks.keys()];
  }

  writeKey(address: number, to: FlatWriter): void {
    this.#write(this.#views.get(address), to);
    to.number(this.#views.get(address + 4));
  }

  write(address: number, to: FlatWriter): void {
    const { values, dropped } = this.#layout;
    const { words } = this.#views;
    for (let at = 0; at < this.#variables; at++) this.#write(words[(address >>> 2) + values + at] as Value, to);
    if (dropped !== undefined) to.number(words[(address >>> 2) + dropped] as number);
  }

  read(from: FlatReader, address: number): void {
    const { values, dropped } = this.#layout;
    for (let at = 0; at < this.#variables; at++) this.#views.put(address + 4 * (values + at), this.#read(from, 0));
    if (dropped !== undefined) this.#views.put(address + 4 * dropped, from.number());
  }

  #write(value: Value, to: FlatWriter): void {
    if (value & 1 && value > 0 && value < MAX_SMALL) to.number(((value >> 1) << 3) | Kind.small);
    else if (value === FALSE || value === TRUE) to.number(value === TRUE ? 8 : 0);
    else if (!to.recall(value, 0)) {
      const start = to.length;
      this.#writeAnew(value, to);
      to.remember(value, 0, start);
    }
  }

  #writeAnew(value: Value, to: FlatWriter): void {
    const heap = this.#heap;
    const tag = heap.header(value) & TAG;
    if (tag === INTEGER) {
      const number = toInteger(heap, value);
      to.number(Kind.integer);
      to.number((number << 1) ^ (number >> 31));
    } else if (tag === STRING || tag === MODEL) {
      const text = textOf(heap, value);
      const rank = heap.ranks.get(text) ?? -1;
      to.number(((rank + 1) << 3) | (tag === STRING ? Kind.string : Kind.model));
      if (rank >= 0) return;
      to.number(text.length);
      for (let at = 0; at < text.length; at++) to.number(text.charCodeAt(at));
    } else if (tag === SET) {
      const size = sizeOf(heap, value);
      to.number((size << 3) | Kind.set);
      for (let at = 0; at < size; at++) this.#write(elementAt(heap, value, at), to);
    } else {
      const domain = domainOf(heap, value);
      const size = sizeOf(heap, domain);
      const isTuple = tupleLength(heap, value) >= 0;
      to.number((size << 3) | (isTuple ? Kind.tuple : Kind.function));
      if (!isTuple) this.#write(domain, to);
      for (let at = 0; at < size; at++) this.#write(valueAt(heap, value, at), to);
    }
  }

  #read(from: FlatReader, depth: number): Value {
    const heap = this.#heap;
    const first = from.number();
    const count = first >>> 3;
    switch (first & 7) {
      case Kind.boolean:
        return count === 0 ? FALSE : TRUE;
      case Kind.small:
        return (count << 1) | 1;
      case Kind.integer: {
        const folded = from.number();
        return fromInteger(heap, (folded >>> 1) ^ -(folded & 1));
      }
      case Kind.set:
        return sortedSetOf(heap, this.#readParts(from, count, depth), count);
      case Kind.tuple:
        return tupleOf(heap, this.#readParts(from, count, depth), count);
      case Kind.function:
        return functionOf(heap, this.#read(from, depth), this.#readParts(from, count, depth));
      default:
        return this.#named.get(first) ?? this.#readText(from, first);
    }
  }

  #readParts(from: FlatReader, count: number, depth: number): readonly Value[] {
    if (depth === this.#buffers.length) this.#buffers.push([]);
    const parts = this.#buffers[depth] as Value[];
    for (let at = 0; at < count; at++) parts[at] = this.#read(from, depth + 1);
    return parts;
  }

  #readText(from: FlatReader, first: number): Value {
    const token = this.#tokens[(first >>> 3) - 1];
    const text = token ?? textFrom(from.number(), () => from.number());
    const value = (first & 7) === Kind.string ? fromString(this.#heap, text) : modelValue(this.#heap, text);
    if (token !== undefined) this.#named.set(first, value);
    return value;
  }
}
