import { isForced } from "../../core/base/shortcuts.js";
import type { NodeWriter } from "../../speed/abi/node-store.js";
import { hasParts, internWords, isNode, wordsOf } from "./copy.js";
import type { Heap } from "./heap.js";
import { HAS_LAZY, UNSET, type Value } from "./nodes.js";

/*
 * FREEING IN A SCRATCH HEAP
 *
 * Its nodes form a stack, and refer only to older ones. A loop or a call opens a region at the top. Freeing the region
 * removes the nodes above its start, and their ids are used again (Tofte and Talpin, "Region-based memory management").
 *
 * So plain code that stores an id beyond the pass or call in progress must call `hold`, or `whenFreed` for a cache.
 * docs/internals/tla-evaluation.md lists all such places.
 */

/** Counts the regions that were opened so far. */
export type Moment = number;

/** The moment of a holder that lasts as long as the heap. */
export const BEGINNING: Moment = 0;

/** Fewer units are not worth moving a result. */
const MIN_FREED = { afterPass: 16, afterCall: 1 << 12 };

/** While the whole heap is smaller, passes and calls free nothing. Later ones then find their values. */
const SMALL_HEAP_UNITS = 1 << 15;

export class Regions {
  now: Moment = BEGINNING;
  readonly #heap: Heap;
  readonly #writer: NodeWriter;
  /** For each open region: when it was opened, and the first unit that it may free. Both rise towards the innermost. */
  readonly #opened: Moment[] = [];
  readonly #starts: number[] = [];
  #depth = 0;
  /** By the number of a node. */
  readonly #listeners = new Map<number, (() => void)[]>();
  /** No greater node has a listener. */
  #lastWatched = 0;
  readonly #isForced = isForced("scratch");
  readonly #smallUnits = this.#isForced || isForced("scratch-moves") ? 0 : SMALL_HEAP_UNITS;

  constructor(heap: Heap, writer: NodeWriter) {
    this.#heap = heap;
    this.#writer = writer;
  }

  /** Runs code in a new region. What it does not free passes to the region around it. */
  within<T>(code: () => T): T {
    const depth = this.#open();
    try {
      return code();
    } finally {
      this.#depth = depth;
    }
  }

  /** Runs a call or a pass, and frees all but its result. */
  call(code: (given: Value) => Value, given: Value = UNSET, minUnits = MIN_FREED.afterCall): Value {
    this.#heap.checkEffort();
    const depth = this.#open();
    try {
      return this.freeAllBut(code(given), minUnits);
    } finally {
      this.#depth = depth;
    }
  }

  /** Returns the number of regions around the new one. */
  #open(): number {
    this.#opened[this.#depth] = ++this.now;
    this.#starts[this.#depth] = this.#writer.top;
    return this.#depth++;
  }

  /** Keeps a value for a holder that exists since a moment: no region that was opened later frees it. */
  hold(value: Value, since: Moment): void {
    if (isNode(value)) this.#raise(this.#writer.after(value >> 1), since);
  }

  /** Like `hold`, for all values so far. */
  holdAll(since: Moment): void {
    this.#raise(this.#writer.top, since);
  }

  /** Keeps a value in the regions that cannot free `owner`. */
  holdWith(value: Value, owner: Value): void {
    const outermost = this.#starts.findIndex((start, at) => at === this.#depth || start > owner >> 1);
    if (outermost >= 0 && outermost < this.#depth) this.hold(value, (this.#opened[outermost] as Moment) - 1);
  }

  #raise(start: number, since: Moment): void {
    for (let at = this.#depth - 1; at >= 0 && (this.#opened[at] as Moment) > since; at--)
      this.#starts[at] = Math.max(this.#starts[at] as number, start);
  }

  whenFreed(node: Value, forget: () => void): void {
    this.#listeners.getOrInsert(node >> 1, []).push(forget);
    this.#lastWatched = Math.max(this.#lastWatched, node >> 1);
  }

  freeAfterPass(): void {
    if (this.#writer.top >= this.#smallUnits) this.free();
  }

  /** Empties the innermost region. */
  free(): void {
    const start = this.#start;
    if (start >= this.#writer.top) return;
    this.#writer.truncate(start, this.#onFreed, this.#isForced);
    this.#lastWatched = Math.min(this.#lastWatched, start - 1);
  }

  readonly #onFreed = (node: number): void => {
    const listeners = node > this.#lastWatched ? undefined : this.#listeners.get(node);
    if (listeners === undefined) return;
    for (const forget of listeners) forget();
    this.#listeners.delete(node);
  };

  get #start(): number {
    return this.#starts[this.#depth - 1] as number;
  }

  /** Like `free`, but builds one value again. Returns its new id. Frees nothing if the value is lazy. */
  freeAllBut(value: Value, minUnits = MIN_FREED.afterPass): Value {
    const start = this.#start;
    const { top } = this.#writer;
    const isLittle = (top - start < minUnits || top < this.#smallUnits) && !this.#isForced;
    if (isLittle || this.#heap.header(value) & HAS_LAZY) return value;
    if (isNode(value) && value >> 1 >= start) return this.#rebuilt(value, start);
    this.free();
    return value;
  }

  #rebuilt(value: Value, start: number): Value {
    const heap = this.#heap;
    /** Parts come first. */
    const saved = new Map<Value, number[]>();
    const save = (each: Value): void => {
      if (!isNode(each) || each >> 1 < start || saved.has(each)) return;
      const words = wordsOf(heap, each);
      if (hasParts(words[0] as number)) for (let at = 1; at < words.length; at++) save(words[at] as Value);
      saved.set(each, words);
    };
    save(value);
    this.free();
    const ids = new Map<Value, Value>();
    const renamed = (each: Value): Value => ids.get(each) ?? each;
    for (const [old, words] of saved) ids.set(old, internWords(heap, words, renamed));
    return renamed(value);
  }
}

/** Wraps one pass of a loop, so that only its result remains in a scratch heap. */
export function briefly(heap: Heap, pass: (given: Value) => Value): (given: Value) => Value {
  const { regions } = heap;
  if (regions !== undefined) return (given) => regions.call(pass, given, MIN_FREED.afterPass);
  return (given) => {
    heap.checkCredit();
    return pass(given);
  };
}
