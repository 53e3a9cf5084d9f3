import type { MemoryBudget } from "../storage/memory-budget.js";
import { CHUNK, Rows } from "../storage/row-file.js";
import type { GraphValues } from "./graph-values.js";
import { EntryNumbering } from "./numbered-entries.js";
import type { Plan } from "./worker/memory-map.js";
import { entry, type RecorderSetup, TRUTHS_PER_WORD } from "./worker/step-recorder.js";

export { entry, TRUTHS_PER_WORD } from "./worker/step-recorder.js";

/** The most bytes for a worker's entries of one batch. With 0, nothing is recorded. */
export const stepLogSizes = { worker: 1 << 23 };

/** The share of limited memory that the entries of a batch may take, and of the free memory that a log may take. */
const BATCH_SHARE = 1 / 64;
const LOG_SHARE = 1 / 4;

/** Words of a log that are read at once. */
const WINDOW = 1 << 12;

/** Returns the recorder of each worker. Their memory is not resident until it is written to. */
export function recorderSetups(plan: Plan, atoms: readonly number[]): readonly RecorderSetup[] {
  const { workers, blocks, memory = Number.POSITIVE_INFINITY } = plan;
  const room = 1 + Math.floor(Math.min(stepLogSizes.worker, (BATCH_SHARE * memory) / workers) / 4);
  const hasArchive = 2 * blocks + workers * room;
  const bytes = 4 * (hasArchive + 1);
  const words = new Int32Array(workers > 1 ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes));
  return Array.from({ length: workers }, (_, index) => {
    const start = 2 * blocks + index * room;
    return { atoms, words, hasArchive, start, end: start + room };
  });
}

/**
 * The entries (worker/step-recorder.ts) of the states that a search of TLA+ has expanded, ascending, until the graph
 * takes them. Any entry may be missing: the graph then takes the steps of that state again.
 *
 * With an archive, the entries have the numbers of their targets (numbered-entries.ts), and can move to disk.
 */
export class StepLog {
  readonly atoms: readonly number[];
  readonly #recorders: readonly RecorderSetup[];
  readonly #budget: MemoryBudget;
  readonly #rows: Rows;
  #values: GraphValues | undefined;
  #numbering: EntryNumbering | undefined;
  /** True if values were dropped after the workers recorded their ids. */
  #isBatchStale = false;
  /** A copy of some rows, and the index of the first one. */
  #window = new Int32Array();
  #windowStart = 0;
  /** The states of the batches whose entries were added since `takeCovered`. */
  #covered = 0;

  constructor(recorders: readonly RecorderSetup[], budget: MemoryBudget) {
    this.atoms = recorders[0]?.atoms ?? [];
    this.#recorders = recorders;
    this.#budget = budget;
    this.#rows = new Rows(4, { chunks: budget.chunks, name: "steps" });
  }

  /** Prepares the log for an archive. Entries from before it are lost when the values are dropped. */
  follow(values: GraphValues): void {
    this.#values = values;
    values.heap.onNextClear(() => {
      if (!this.isNumbered) this.clear();
      this.#isBatchStale = true;
      this.follow(values);
    });
  }

  get isNumbered(): boolean {
    return this.#numbering !== undefined;
  }

  /** The index of the first branch in an entry. */
  get firstStep(): number {
    return entry.truths + Math.ceil(this.atoms.length / TRUTHS_PER_WORD);
  }

  /** The lists that can move to disk. */
  get movable(): readonly Rows[] {
    return this.isNumbered ? [this.#rows] : [];
  }

  /** Drops what the workers have recorded and not added. They record the next batch if there is room for it. */
  beginBatch(): void {
    this.#isBatchStale = false;
    if (this.#values?.archived !== undefined) this.#numbering ??= new EntryNumbering(this.#values, this.firstStep);
    const hasRoom = this.isNumbered || this.#rows.bytes + CHUNK <= LOG_SHARE * this.#budget.graph.room;
    for (const { words, hasArchive, start } of this.#recorders) {
      words[hasArchive] = Number(this.isNumbered);
      words[start] = hasRoom ? start + 1 : 0;
    }
  }

  /**
   * Adds the entries of a batch. No branch of its states may end in an error. An archive must have all successors.
   *
   * @throws DiskError
   */
  addBatch(states: number, blocks: number): void {
    if (this.#isBatchStale) return;
    const { words = new Int32Array() } = this.#recorders[0] ?? {};
    for (let block = 0; block < blocks; block++) {
      const [first = 0, recordedEnd = 0] = [words[2 * block], words[2 * block + 1]];
      const end = this.#numbering?.convert(words, first, recordedEnd) ?? recordedEnd;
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
    while (rows.first < rows.length) {
      const header = this.#load(entry.truths);
      const size = this.#window[header + entry.size] as number;
      if ((this.#window[header + entry.state] as number) >>> 0 >= state) {
        const start = this.#load(size);
        return this.#window.subarray(start, start + size);
      }
      rows.dropBefore(rows.first + size);
    }
    return undefined;
  }

  /** Makes sure that the window has the first `count` rows, and returns their index in it. */
  #load(count: number): number {
    const { first, length } = this.#rows;
    if (first + count > this.#windowStart + this.#window.length) {
      const size = Math.min(Math.max(count, WINDOW), length - first);
      const window = size === this.#window.length ? this.#window : new Int32Array(size);
      this.#rows.read(first, new Uint8Array(window.buffer));
      this.#window = window;
      this.#windowStart = first;
    }
    return first - this.#windowStart;
  }

  /** Drops all entries if their memory may be needed for something else. */
  relieveMemory(): void {
    if (!this.isNumbered && this.#rows.bytes > this.#budget.room) this.clear();
  }

  clear(): void {
    this.#rows.clear();
    this.#window = new Int32Array();
    this.#windowStart = 0;
    this.#covered = 0;
  }
}
