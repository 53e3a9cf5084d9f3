import type { FlatQueue } from "../archive/flat-queue.js";
import type { SearchContext } from "./slow-path.js";

/** Lets the slow path drop values while it accepts records. The states of the remaining ones wait in a flat form. */
export class ParkedRecords {
  readonly #context: SearchContext;
  readonly #records: readonly { readonly address: number }[];
  #queue: FlatQueue | undefined;
  /** The index of the first record in the queue. */
  #first = 0;

  constructor(context: SearchContext, records: readonly { readonly address: number }[]) {
    this.#context = context;
    this.#records = records;
  }

  /** Makes room for the values of the record with this index, and makes its state valid. It may end the search. */
  prepare(index: number, address: number): void {
    const { valueBudget, counters, relieveMemory } = this.#context;
    if (valueBudget?.isCrowded) {
      valueBudget.relieveInBatch((archive) => {
        this.#queue ??= this.#park(index, archive.createQueue());
      });
      relieveMemory();
    }
    if (counters.end === undefined) this.#queue?.read(index - this.#first, 1, address);
  }

  release(): void {
    this.#queue?.starts.clear();
    this.#queue?.forms.clear();
  }

  #park(first: number, queue: FlatQueue): FlatQueue {
    this.#first = first;
    for (const { address } of this.#records.slice(first)) queue.append(address, 1);
    return queue;
  }
}
