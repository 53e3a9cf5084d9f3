import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { FlatIndex } from "../archive/flat-index.js";
import type { GraphMemory } from "../storage/graph-memory.js";
import { ArchivedStates } from "./archived-states.js";
import type { SearchContext } from "./slow-path.js";
import type { ValueBudget } from "./value-budget.js";
import type { ValueHeap } from "./value-heap.js";

/** The most states of the first block, and of any block of archived states. Their values may be large. */
const SMALL_BLOCK = 16;

/** The index takes this share of the graph's free memory or the minimum. A small search gets a small index. */
const INDEX = { share: 1 / 3, minBytes: 4 * 2 ** 20, bytesPerState: 256 };

/**
 * The interned values of a search that can drop them, as the passes over its graph use them. A drop makes all packed
 * states, numbers of nodes and loaded code invalid. It happens only during the search, in `relieve` and in `drop`.
 */
export class GraphValues {
  /** The most states that the next block should have. */
  blockSize = SMALL_BLOCK;
  readonly heap: ValueHeap;
  readonly #context: SearchContext;
  readonly #budget: ValueBudget;
  readonly #memory: GraphMemory;
  #archived: ArchivedStates | undefined;

  constructor(context: SearchContext, heap: ValueHeap, budget: ValueBudget, memory: GraphMemory) {
    this.#context = context;
    this.heap = heap;
    this.#budget = budget;
    this.#memory = memory;
  }

  /** Defined from the first drop on. */
  get archived(): ArchivedStates | undefined {
    const { foundStates, workers } = this.#context;
    if (this.#archived !== undefined || foundStates.archive === undefined) return this.#archived;
    const memory = this.#memory;
    const affordable = Math.max(INDEX.minBytes, INDEX.share * memory.room);
    const bytes = Math.ceil(Math.min(affordable, this.heap.held + INDEX.bytesPerState * foundStates.length));
    const { skipKey } = this.heap.form;
    const keepsPages = !isSwitchedOff("disk-pages");
    const index = new FlatIndex(foundStates.archive.queue, { disk: present(memory.disk), bytes, skipKey, keepsPages });
    memory.reserve(bytes);
    this.blockSize = Math.min(this.blockSize, SMALL_BLOCK);
    this.#archived = new ArchivedStates(index, this.heap, workers.worker.instance.views, workers.plan.state);
    return this.#archived;
  }

  /**
   * Makes room for the values of the next block, after one of `count` states.
   *
   * @param beforeDrop ends the use of the values by other threads
   * @throws DiskError, RangeError
   */
  relieve(count: number, beforeDrop?: () => void): void {
    const most = this.#archived === undefined ? Number.POSITIVE_INFINITY : SMALL_BLOCK;
    this.blockSize = Math.min(most, 2 * this.blockSize, this.#budget.batchAfter(Math.max(1, count)));
    if (!this.#budget.isDueInGraph()) return;
    beforeDrop?.();
    this.drop();
  }

  /** @throws DiskError, RangeError */
  drop(): void {
    this.#budget.dropInGraph();
    this.blockSize = Math.min(this.blockSize, SMALL_BLOCK);
  }

  isDropForced(): boolean {
    return this.#budget.isForcedInGraph();
  }
}
