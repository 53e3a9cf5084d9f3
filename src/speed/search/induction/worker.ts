import { type InductionCode, STOPPED } from "../../abi/induction.js";
import { MemoryViews } from "../../wasm/memory.js";
import { CELLS_END } from "../runtime/barrier.js";
import { createMemory, Instance } from "../runtime/instance.js";
import type { RunPhase, TaggedSetup } from "../runtime/team.js";
import { ChoiceRange } from "./choice-range.js";

/** The address of the number of choices in a phase, in the memory that the workers share. */
export const CHOICES_CELL = CELLS_END;

/** Bytes of interned values at which a worker starts with an empty heap. No state refers to them. */
const MAX_HEAP_BYTES = 1 << 24;

/** Builds the states of a range in the order of the interpreter, and checks their steps. */
export class InductionWorker {
  readonly #code: InductionCode;
  #instance: Instance;

  constructor(code: InductionCode) {
    this.#code = code;
    this.#instance = this.#instantiate();
  }

  /** Makes up to this many choices in a range. */
  advance(range: ChoiceRange, choices: number): void {
    if (!range.is("open")) return;
    if (this.#instance.views.bytes.length > this.#code.end + MAX_HEAP_BYTES) this.#instance = this.#instantiate();
    const instance = this.#instance;
    const { views } = instance;
    const address = this.#code.range;
    instance.rehash();
    views.bytes.set(range.bytes, address);
    const depth = range.get("depth");
    for (let at = 0; at < depth; at++) instance.call(`choose${at}`, range.chosen[at] ?? 0);
    let left = choices;
    const last = Math.min(depth, this.#code.sizes.length - 1);
    for (let at = last; at >= 0 && left !== STOPPED; at--) left = instance.call(`visit${at}`, left);
    range.bytes.set(views.bytes.subarray(address, address + range.bytes.length));
    if (left !== STOPPED) range.close();
  }

  #instantiate(): Instance {
    const { module, end } = this.#code;
    return new Instance(module, createMemory({ end: end + 64, hasHeap: true }));
  }
}

/** The data with which a thread starts. */
export interface InductionThreadSetup extends TaggedSetup<"induction"> {
  readonly induction: InductionCode;
  /** Shared bytes with the range of this thread. */
  readonly range: Uint8Array;
}

/** Returns the worker of a thread, which advances its range in each phase. */
export function inductionThread({ induction, memory, range }: InductionThreadSetup): RunPhase {
  const views = new MemoryViews(memory);
  const worker = new InductionWorker(induction);
  return () => worker.advance(new ChoiceRange(range), views.get(CHOICES_CELL));
}
