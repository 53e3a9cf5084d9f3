import type { MemoryBudget } from "../storage/memory-budget.js";
import { CHUNK, Rows } from "../storage/row-file.js";
import type { Plan } from "./worker/memory-map.js";
import { entry, type RecorderSetup } from "./worker/step-recorder.js";

export { entry, TRUTHS_PER_WORD } from "./worker/step-recorder.js";

/** The most bytes for a worker's entries of one batch. With 0, nothing is recorded. */
export const stepLogSizes = { worker: 1 << 23 };

/** The share of limited memory that the entries of a batch may take, and of the free memory that a log may take. */
const BATCH_SHARE = 1 / 64;
const LOG_SHARE = 1 / 4;

/** Returns the recorder of each worker. Their memory is not resident until it is written to. */
export function recorderSetups(plan: Plan, atoms: readonly number[]): readonly RecorderSetup[] {
  const { workers, blocks, memory = Number.POSITIVE_INFINITY } = plan;
  const room = 1 + Math.floor(Math.min(stepLogSizes.worker, (BATCH_SHARE * memory) / workers) / 4);
  const bytes = 4 * (2 * blocks + workers * room);
  const words = new Int32Array(workers > 1 ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes));
  return Array.from({ length: workers }, (_, index) => {
    const start = 2 * blocks + index * room;
    return { atoms, words, start, end: start + room };
  });
}

/**
 * The entries (worker/step-recorder.ts) of the states that a hosted search has expanded, ascending, until the graph
 * takes them. Any entry may be missing: the graph then takes the steps of that state again.
 */
export class StepLog {
  readonly atoms: readonly number[];
  readonly #recorders: readonly RecorderSetup[];
  readonly #budget: MemoryBudget;
  readonly #rows: Rows;
  /** The first entry, if `#isRead`. */
  #words = new Int32Array(entry.truths);
  #isRead = false;
  /** The states of the batches whose entries were added since `takeCovered`. */
  #covered = 0;

  constructor(recorders: readonly RecorderSetup[], budget: MemoryBudget) {
    this.atoms = recorders[0]?.atoms ?? [];
    this.#recorders = recorders;
    this.#budget = budget;
    this.#rows = new Rows(4, { chunks: budget.chunks, name: "steps" });
  }

  /** Drops what the workers have recorded and not added. They record the next batch if there is memory for it. */
  beginBatch(): void {
    const { room, hasArchive } = this.#budget.graph;
    const hasRoom = !hasArchive && this.#rows.bytes + CHUNK <= LOG_SHARE * room;
    for (const { words, start } of this.#recorders) words[start] = hasRoom ? start + 1 : 0;
  }

  /** Adds the entries of a batch. No branch of its states may end in an error. */
  addBatch(states: number, blocks: number): void {
    const { words = new Int32Array() } = this.#recorders[0] ?? {};
    for (let block = 0; block < blocks; block++) {
      const [first = 0, end = 0] = [words[2 * block], words[2 * block + 1]];
      this.#rows.append(new Uint8Array(words.buffer, 4 * first, 4 * (end - first)));
    }
    if (this.#recorders.every(({ start }) => words[start] !== 0)) this.#covered += states;
  }

  /** Returns the number of states that were recorded since the previous call, at least. */
  takeCovered(): number {
    const covered = this.#covered;
    this.#covered = 0;
    return covered;
  }

  /** Drops the entries before a state, and returns the next one. It is valid until the next call. */
  entryFrom(state: number): Int32Array | undefined {
    const rows = this.#rows;
    for (; rows.first < rows.length; this.#isRead = false) {
      if (!this.#isRead) this.#read();
      if ((this.#words[entry.state] ?? 0) >>> 0 >= state) return this.#words;
      rows.dropBefore(rows.first + (this.#words[entry.size] ?? 0));
    }
    return undefined;
  }

  #read(): void {
    const rows = this.#rows;
    rows.read(rows.first, new Uint8Array(this.#words.buffer, 0, 4 * entry.truths));
    const size = this.#words[entry.size] ?? 0;
    if (size > this.#words.length) this.#words = new Int32Array(2 * size);
    rows.read(rows.first, new Uint8Array(this.#words.buffer, 0, 4 * size));
    this.#isRead = true;
  }

  /** Drops all entries if their memory may be needed for something else. */
  relieveMemory(): void {
    if (this.#rows.bytes > this.#budget.room) this.clear();
  }

  clear(): void {
    this.#rows.clear();
    this.#isRead = false;
    this.#covered = 0;
  }
}
