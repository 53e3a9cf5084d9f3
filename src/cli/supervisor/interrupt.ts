import { HeapWatch } from "../../node/heap-watch.js";
import { onStop } from "./supervisor-messages.js";

/** Aborts a signal if the main thread requests a stop or memory runs out. */
export class Interrupt {
  readonly #controller = new AbortController();
  readonly #heap = new HeapWatch(this.#controller.signal);
  readonly #release = onStop(() => this.#controller.abort());

  get signal(): AbortSignal {
    return this.#heap.signal;
  }

  release(): void {
    this.#release();
    this.#heap[Symbol.dispose]();
  }

  [Symbol.dispose](): void {
    this.release();
  }
}
