import {
  domainOf,
  elementAt,
  elementsOf,
  explicit,
  type Heap,
  isStorable,
  kindOf,
  sizeOf,
  sortedSetOf,
  UNSET,
  type Value,
  valueAt,
} from "../values/index.js";
import { Edges, TARGET } from "./edges.js";
import type { Input } from "./site.js";

/*
 * Selects the elements of a set that satisfy a condition on the element alone, as in `{m \in msgs : m.type = "1a"}`. A
 * variable can have millions of values that are made of a few hundred elements. Each element gets a number, so its set
 * is a mask of bits, and so is the condition. The bits that they share identify the result.
 *
 * The same selects keys of a function. A key then has a number for each value that it has occurred with.
 */

const MAX_WORDS = 32;
const MAX_ELEMENTS = 32 * MAX_WORDS;
const MAX_NODES = 2 ** 30;
const MAX_CONDITIONS = 1 << 12;

/** The elements that have occurred in the values of one variable. */
export class Elements {
  readonly list: Value[] = [];
  /** The bits of the set that was loaded last, and the number of words in use. */
  readonly mask = new Int32Array(MAX_WORDS);
  words = 0;
  /** The numbers of its elements, in their order. */
  readonly order = new Uint16Array(MAX_ELEMENTS);
  size = 0;
  /** The greatest element of that set; `UNSET` if it is empty. */
  last: Value = UNSET;
  /** Leads from the words of a mask to its set. The root is 1. */
  readonly subsets: Edges;
  nodes = 1;
  readonly #heap: Heap;
  readonly #numbers = new Edges();
  #loaded: Value = UNSET;
  #isFull = false;

  /** @param isKeyed true for the keys of functions */
  constructor(
    heap: Heap,
    readonly isKeyed = false,
  ) {
    this.#heap = heap;
    this.subsets = new Edges(heap.cacheBytes);
  }

  /** True if the set that was loaded last has an element. */
  has(element: Value): boolean {
    const at = this.#numbers.find(1, element);
    const number = at < 0 ? -1 : (this.#numbers.table[at + TARGET] as number);
    return number >= 0 && ((this.mask[number >> 5] as number) & (1 << (number & 31))) !== 0;
  }

  /** Returns false if the value is of another kind, or there are too many elements. */
  load(whole: Value): boolean {
    if (whole === this.#loaded) return whole !== UNSET;
    const { mask, list, order, isKeyed } = this;
    const heap = this.#heap;
    const numbers = this.#numbers;
    if (this.#isFull || whole === UNSET || kindOf(heap, whole) !== (isKeyed ? "function" : "set")) return false;
    const set = isKeyed ? domainOf(heap, whole) : whole;
    const size = sizeOf(heap, set);
    this.size = size;
    this.#loaded = UNSET;
    this.last = UNSET;
    for (let at = 0; at < this.words; at++) mask[at] = 0;
    for (let index = 0; index < size; index++) {
      const element = elementAt(heap, set, index);
      this.last = element;
      const node = isKeyed ? valueAt(heap, whole, index) : 1;
      const at = numbers.find(node, element);
      const number = at < 0 ? list.length : (numbers.table[at + TARGET] as number);
      if (at < 0) {
        this.#isFull = number === MAX_ELEMENTS;
        if (this.#isFull) return false;
        numbers.add(node, element, number);
        this.words = (list.push(element) + 31) >> 5;
      }
      order[index] = number;
      mask[number >> 5] = (mask[number >> 5] as number) | (1 << (number & 31));
    }
    this.#loaded = whole;
    return true;
  }
}

/** The condition for some values of its inputs. */
class Condition {
  /** Pairs of words: the elements that were tested, and those that passed. */
  readonly bits: number[] = [];
  hasEvents = false;
  readonly inner = new Map<Value, Condition>();
}

export class Selection {
  readonly #root = new Condition();
  #conditions = 0;

  constructor(
    readonly heap: Heap,
    readonly elements: Elements,
    readonly inputs: readonly Input[],
    readonly test: (element: Value) => boolean,
    readonly watch: { events: number } | undefined,
  ) {}

  /** Of a function with too many entries, it returns all keys. */
  of(whole: Value): Value {
    const condition = this.elements.nodes < MAX_NODES && this.elements.load(whole) ? this.#condition() : undefined;
    if (condition === undefined) return this.elements.isKeyed ? domainOf(this.heap, whole) : this.#filter(whole);
    const { mask, words } = this.elements;
    const { bits } = condition;
    const results = this.elements.subsets;
    if (results.isFull) results.clear();
    while (bits.length < 2 * words) bits.push(0);
    if (condition.hasEvents && this.watch !== undefined) this.watch.events += 1;
    let node = 1;
    for (let word = 0; word < words; word++) {
      const present = mask[word] as number;
      if ((present & ~(bits[2 * word] as number)) !== 0) this.#learn(condition, word, present);
      const selected = present & (bits[2 * word + 1] as number);
      if (selected !== 0) node = this.#step(this.#step(node, word), selected);
    }
    if (node === 1) return this.heap.emptySet;
    const at = results.find(node, -1);
    if (at >= 0) return results.table[at + TARGET] as Value;
    const result = this.#build(condition);
    results.add(node, -1, result);
    return result;
  }

  #step(node: number, key: number): number {
    const results = this.elements.subsets;
    const at = results.find(node, key);
    if (at >= 0) return results.table[at + TARGET] as number;
    results.add(node, key, ++this.elements.nodes);
    return this.elements.nodes;
  }

  #condition(): Condition | undefined {
    let condition = this.#root;
    for (const { value } of this.inputs) {
      let inner = condition.inner.get(value);
      if (inner === undefined) {
        if (this.#conditions++ >= MAX_CONDITIONS || !isStorable(this.heap, value)) return undefined;
        inner = new Condition();
        condition.inner.set(value, inner);
      }
      condition = inner;
    }
    return condition;
  }

  #learn(condition: Condition, word: number, present: number): void {
    const { bits } = condition;
    const events = this.watch?.events;
    for (let bit = 0; bit < 32; bit++) {
      if ((present & ~(bits[2 * word] as number) & (1 << bit)) === 0) continue;
      const passes = this.test(this.elements.list[32 * word + bit] as Value);
      condition.hasEvents ||= this.watch?.events !== events;
      bits[2 * word] = (bits[2 * word] as number) | (1 << bit);
      if (passes) bits[2 * word + 1] = (bits[2 * word + 1] as number) | (1 << bit);
    }
  }

  #build({ bits }: Condition): Value {
    const { list, order, size } = this.elements;
    const passed: Value[] = [];
    for (let at = 0; at < size; at++) {
      const number = order[at] as number;
      if (((bits[2 * (number >> 5) + 1] as number) & (1 << number)) !== 0) passed.push(list[number] as Value);
    }
    return sortedSetOf(this.heap, passed);
  }

  #filter(set: Value): Value {
    return sortedSetOf(this.heap, elementsOf(this.heap, explicit(this.heap, set)).filter(this.test));
  }
}
