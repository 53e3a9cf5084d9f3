import type { Memory } from "../../wasm/memory.js";
import { createTableMemory, PAGE } from "../runtime/instance.js";
import { bytesOf, instantiate, MAX_PAGES, plansOf, type Segment, type StateIndexShape } from "./index-code.js";

const SYSTEM_PAGE = 4096;

/** Maps packed states to their numbers, and back. */
export interface StateNumbering {
  /** Returns the numbers of `count` states. */
  find(states: Uint8Array, count: number): Uint32Array;
  copyStates(numbers: Uint32Array, into: Int32Array): void;
}

/**
 * A numbering in its own WebAssembly memory. It grows by segments, each with a hash table of its own states
 * (index-code.ts), so no state is inserted twice. A lookup begins in the newest segment, where most steps lead.
 */
export class StateIndex implements StateNumbering {
  shape: StateIndexShape;
  readonly memory: Memory;
  readonly #worker: number;
  /** The newest first. */
  readonly #segments: Segment[] = [];
  #bytes: Uint8Array = new Uint8Array();
  #words: Uint32Array = new Uint32Array();
  #next = 0;

  /**
   * @param memory the memory of the index if another worker has created it
   * @throws RangeError if there is no memory
   */
  constructor(
    shape: StateIndexShape,
    worker = 0,
    memory = createTableMemory(pagesOf(shape), MAX_PAGES, shape.workers > 1),
  ) {
    this.shape = shape;
    this.memory = memory;
    this.#worker = worker;
    this.grow(shape);
  }

  /**
   * Adds the further segments of a shape.
   *
   * @throws RangeError if there is no memory
   */
  grow(shape: StateIndexShape): void {
    const { memory } = this;
    const missing = pagesOf(shape) - memory.buffer.byteLength / PAGE;
    if (missing > 0) memory.grow(missing);
    this.shape = shape;
    this.#bytes = new Uint8Array(memory.buffer);
    this.#words = new Uint32Array(memory.buffer);
    for (const plan of plansOf(shape, this.#worker).slice(this.#segments.length)) {
      this.#segments.unshift(instantiate(plan, memory));
      // A page that is read before its first write causes two faults.
      if (this.#worker === 0) for (let at = plan.table; at < plan.states; at += SYSTEM_PAGE) this.#bytes[at] = 0;
    }
  }

  /** Visits the memory of the states from number `first` up to `end`, in pieces. It must be filled before `insert`. */
  eachArea(first: number, end: number, visit: (first: number, area: Uint8Array) => void): void {
    const size = 8 * this.shape.words64;
    this.#eachSegment(first, end, ({ plan }, from, count) => {
      const start = plan.states + from * size;
      visit(plan.first + from, this.#bytes.subarray(start, start + count * size));
    });
  }

  /** Inserts the states from number `first` up to `end`. All inserts must be finished before the first lookup. */
  insert(first: number, end: number, isParallel = false): void {
    this.#eachSegment(first, end, (segment, from, count) => segment.insert(from, count, isParallel));
  }

  copyStates(numbers: Uint32Array, into: Int32Array): void {
    const size = 2 * this.shape.words64;
    let to = 0;
    for (const number of numbers) {
      const { plan } = this.#segmentOf(number);
      const from = (plan.states >>> 2) + (number - plan.first) * size;
      for (let word = 0; word < size; word++) into[to++] = this.#words[from + word] ?? 0;
    }
  }

  /** The result is valid until the next call. */
  find(states: Uint8Array, count: number): Uint32Array {
    const { batch, words64 } = this.shape;
    if (count <= batch) return this.#findBatch(states, count);
    const found = new Uint32Array(count);
    for (let from = 0; from < count;) {
      const end = Math.min(count, from + batch);
      found.set(this.#findBatch(states.subarray(8 * words64 * from, 8 * words64 * end), end - from), from);
      from = end;
    }
    return found;
  }

  #findBatch(states: Uint8Array, count: number): Uint32Array {
    const { plan, expected } = this.#segmentOf(this.#next);
    this.#bytes.set(states, plan.batch);
    let missing = expected(count, this.#next - plan.first);
    this.#words[plan.next >>> 2] = this.#next + count - missing;
    for (const segment of this.#segments) missing = segment.find(missing);
    if (missing > 0) throw new Error("internal error: a state that was not found before");
    this.#next = this.#words[plan.next >>> 2] ?? 0;
    return this.#words.subarray(plan.found >>> 2, (plan.found >>> 2) + count);
  }

  #segmentOf(number: number): Segment {
    for (const segment of this.#segments) if (number >= segment.plan.first) return segment;
    throw new Error("internal error: an index without segments");
  }

  /** `from` counts from the first state of the segment. */
  #eachSegment(first: number, end: number, visit: (segment: Segment, from: number, count: number) => void): void {
    for (const segment of this.#segments) {
      const from = Math.max(0, first - segment.plan.first);
      const count = Math.min(segment.plan.count, end - segment.plan.first) - from;
      if (count > 0) visit(segment, from, count);
    }
  }
}

function pagesOf(shape: StateIndexShape): number {
  const pages = Math.ceil(bytesOf(shape) / PAGE);
  if (pages > MAX_PAGES) throw new RangeError("more memory than an address reaches");
  return pages;
}
