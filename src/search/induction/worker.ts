import { FALSE, TRUE } from "../../compiler/abi/abi.js";
import { HEAP_BYTES, initializeHeap } from "../../compiler/abi/heap-layout.js";
import { type InductionCode, NOT_PRESERVED } from "../../compiler/abi/induction.js";
import { type Memory, MemoryViews } from "../../compiler/wasm/memory.js";
import { cell } from "../packed/worker/memory-map.js";
import { ChoiceRange, rangeStatus } from "./choice-range.js";

const PAGE = 65536;

/** Bytes of interned values at which a worker starts with an empty heap. No state refers to them. */
const MAX_HEAP_BYTES = 1 << 24;

interface Instance {
  readonly views: MemoryViews;
  readonly cells: readonly ((() => number) | undefined)[];
  readonly checkSteps: () => number;
  readonly rehash: (() => void) | undefined;
}

/** Builds the states of a range in the order of the interpreter, and checks their steps. */
export class InductionWorker {
  readonly #code: InductionCode;
  readonly #module: WebAssembly.Module;
  #instance: Instance;
  /** For each cell, the index of its value in the state. */
  readonly #values: Int32Array;
  /** For each cell, the bitwise or of the truths of all parts before it. */
  readonly #truths: Int32Array;

  constructor(code: InductionCode) {
    this.#code = code;
    this.#module = new WebAssembly.Module(code.module);
    this.#values = new Int32Array(code.sizes.length);
    this.#truths = new Int32Array(code.sizes.length + 1).fill(TRUE);
    this.#instance = this.#instantiate();
  }

  /** Makes up to this many choices in a range. */
  advance(range: ChoiceRange, choices: number): void {
    if (!range.is("open")) return;
    if (this.#instance.views.bytes.length > this.#code.end + MAX_HEAP_BYTES) this.#instance = this.#instantiate();
    const { checkSteps, rehash } = this.#instance;
    rehash?.();
    const { sizes } = this.#code;
    const { chosen, ends } = range;
    let [status = 0, , satisfying = 0, steps = 0] = range.head;
    let depth = range.get("depth") | 0;
    for (let at = 0; at < depth; at++) this.#choose(at, chosen[at] ?? 0);
    for (let left = choices; left > 0 && status === rangeStatus.open; left--) {
      const next = (chosen[depth] ?? 0) + 1;
      if (next === ends[depth]) {
        if (depth-- === 0) status = rangeStatus.done;
        continue;
      }
      chosen[depth] = next;
      if (!this.#choose(depth, next)) continue;
      if (depth < sizes.length - 1) {
        depth += 1;
        chosen[depth] = -1;
        ends[depth] = sizes[depth] ?? 0;
        continue;
      }
      const count = this.#truths[sizes.length] === TRUE ? checkSteps() : NOT_PRESERVED;
      if (count === NOT_PRESERVED) status = rangeStatus.failed;
      else {
        satisfying += 1;
        steps += count;
      }
    }
    range.head.set([status, depth, satisfying, steps]);
  }

  /** Gives a cell a value. Returns false if a part is false then. An error counts only in a complete state. */
  #choose(at: number, value: number): boolean {
    const { state, first, differences } = this.#code;
    const { views, cells } = this.#instance;
    const { words } = views;
    const bits = differences[at];
    const before = this.#values[at] ?? 0;
    for (let word = 0, { length } = first; word < length; word++) {
      const changed = (bits?.[before * length + word] ?? 0) ^ (bits?.[value * length + word] ?? 0);
      words[(state >>> 2) + word] = (words[(state >>> 2) + word] ?? 0) ^ changed;
    }
    this.#values[at] = value;
    const truth = cells[at]?.() ?? TRUE;
    this.#truths[at + 1] = (this.#truths[at] ?? TRUE) | truth;
    return truth !== FALSE;
  }

  #instantiate(): Instance {
    const { end, state, first, sizes } = this.#code;
    const heapStart = Math.ceil(end / 64) * 64 + 64;
    const memory = new WebAssembly.Memory({ initial: Math.ceil((heapStart + HEAP_BYTES) / PAGE) });
    const views = new MemoryViews(memory);
    initializeHeap(views.words, heapStart);
    const { exports } = new WebAssembly.Instance(this.#module, { env: { memory } });
    const named = (name: string) => exports[name] as () => number;
    views.words.set(first, state >>> 2);
    this.#values.fill(0);
    const cells = sizes.map((_, at) => named(`cell${at}`));
    return { views, cells, checkSteps: named("checkSteps"), rehash: named("rehash") };
  }
}

/** The data with which a thread starts. */
export interface InductionThreadSetup {
  readonly index: number;
  readonly induction: InductionCode;
  /** Holds the cells of the barrier. `cell.count` is the number of choices in a phase. */
  readonly memory: Memory;
  /** Shared bytes with the range of this thread. */
  readonly range: Uint8Array;
}

/** Returns the worker of a thread, which advances its range in each phase. */
export function inductionThread({ induction, memory, range }: InductionThreadSetup) {
  const views = new MemoryViews(memory);
  const worker = new InductionWorker(induction);
  return { views, run: () => worker.advance(new ChoiceRange(range), views.get(cell.count)) };
}
