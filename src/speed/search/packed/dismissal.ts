import type { Threads } from "../runtime/team.js";

/*
 * Workers must not cost a verdict. Their threads get a bounded share of the memory, and a search that is about to run
 * out of it ends them and goes on alone.
 */

const MIB = 2 ** 20;

/** Resident bytes of a thread with its buffers: for compiled code, and for an evaluator. */
export const THREAD_BYTES = { compiled: 24 * MIB, hosted: 72 * MIB } as const;

const THREAD_SHARE = 1 / 3;

/** Returns how many threads may start in this much memory. */
export function affordableThreads(memory: number, bytesEach: number): number {
  return Math.max(0, Math.floor((THREAD_SHARE * memory) / bytesEach));
}

/** Ends threads for good, with their forks. A search and its lowered versions share one. */
export class Dismissal {
  #isDone = false;
  readonly #threads: Threads;
  readonly #onDone: () => void;

  constructor(threads: Threads, onDone: () => void) {
    this.#threads = threads;
    this.#onDone = onDone;
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  /** No phase may be in progress. Returns false if the threads were dismissed before. */
  dismiss(): boolean {
    if (this.#isDone) return false;
    this.#isDone = true;
    this.#threads.end();
    this.#threads.awaitEnd?.();
    this.#onDone();
    return true;
  }
}
