import { cached } from "../../base/cached.js";
import { isForced } from "../../base/shortcuts.js";
import type { NodeWriter } from "../../engine/abi/node-store.js";
import { hasParts, internWords, isNode, wordsOf } from "./copy.js";
import type { Heap } from "./heap.js";
import { HAS_LAZY, type Value } from "./nodes.js";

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

interface Region {
  readonly opened: Moment;
  /** The first unit that may be freed. It is at least that of each outer region. */
  start: number;
}

export class Regions {
  now: Moment = BEGINNING;
  readonly #heap: Heap;
  readonly #writer: NodeWriter;
  readonly #open: Region[] = [];
  /** By the number of a node. */
  readonly #listeners = new Map<number, (() => void)[]>();
  readonly #isForced = isForced("scratch");

  constructor(heap: Heap, writer: NodeWriter) {
    this.#heap = heap;
    this.#writer = writer;
  }

  /** Runs code in a new region. What it does not free passes to the region around it. */
  within<T>(code: () => T): T {
    const depth = this.#open.length;
    this.#open.push({ opened: ++this.now, start: this.#writer.top });
    try {
      return code();
    } finally {
      while (this.#open.length > depth) this.#open.pop();
    }
  }

  /** Runs a call, and frees all but its result. */
  call(code: () => Value): Value {
    return this.within(() => this.freeAllBut(code(), MIN_FREED.afterCall));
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
    const outermost = this.#open.find(({ start }) => start > owner >> 1);
    if (outermost !== undefined) this.hold(value, outermost.opened - 1);
  }

  #raise(start: number, since: Moment): void {
    for (let at = this.#open.length - 1; at >= 0; at--) {
      const region = this.#open[at] as Region;
      if (region.opened <= since) return;
      region.start = Math.max(region.start, start);
    }
  }

  whenFreed(node: Value, forget: () => void): void {
    cached(this.#listeners, node >> 1, (): (() => void)[] => []).push(forget);
  }

  /** Empties the innermost region. */
  free(): void {
    const start = this.#start;
    if (start < this.#writer.top) this.#writer.truncate(start, this.#onFreed, this.#isForced);
  }

  readonly #onFreed = (node: number): void => {
    const listeners = this.#listeners.get(node);
    if (listeners === undefined) return;
    for (const forget of listeners) forget();
    this.#listeners.delete(node);
  };

  get #start(): number {
    return (this.#open[this.#open.length - 1] as Region).start;
  }

  /** Like `free`, but builds one value again. Returns its new id. Frees nothing if the value is lazy. */
  freeAllBut(value: Value, minUnits = MIN_FREED.afterPass): Value {
    const heap = this.#heap;
    const start = this.#start;
    const isLittle = this.#writer.top - start < minUnits && !this.#isForced;
    if (isLittle || heap.header(value) & HAS_LAZY) return value;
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
  if (regions !== undefined) return (given) => regions.within(() => regions.freeAllBut(pass(given)));
  return (given) => {
    heap.checkCredit();
    return pass(given);
  };
}
