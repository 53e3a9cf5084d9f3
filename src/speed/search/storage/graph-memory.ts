import type { Disk } from "./disk.js";
import type { MemoryBudget, Movable } from "./memory-budget.js";
import { PagePool, type PageSource } from "./page-pool.js";
import { CHUNK } from "./row-file.js";

/** The share of the budget that a state graph may take while the search goes on. */
const GRAPH_SHARE = 0.5;

/** With less memory for its pages, a graph would hardly do anything but wait for the disk. */
const MIN_POOL_BYTES = 4 * CHUNK;

/**
 * The part of a search's budget that its state graph takes. Pages use spare chunks first, then free memory, then the
 * chunks of the search's lists, which move to disk. After that, pages move to disk themselves.
 */
export class GraphMemory implements PageSource {
  readonly pool = new PagePool(this);
  /** Bytes that the graph holds, or has held, outside the pool. */
  reserved = 0;
  hasSearchEnded = false;
  /** True once the search has opened its archive. The memory that is promised from then on is the graph's. */
  hasArchive = false;
  /** True while other threads work on the graph. */
  hasHelpers = false;
  /** The lists of the search. */
  lists: readonly Movable[] = [];
  readonly #budget: MemoryBudget;
  /** Bytes by which the graph has made the process grow. */
  #taken = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  get disk(): Disk | undefined {
    return this.#budget.disk;
  }

  /** Bytes of new memory that the graph may still take. */
  get room(): number {
    const { promised, total } = this.#budget;
    const room = this.#budget.roomBeside(this.hasArchive ? 0 : promised);
    return this.hasSearchEnded ? room : Math.min(room, GRAPH_SHARE * total - this.#taken);
  }

  /** True if the process may grow by this many bytes. */
  mayGrowBy(bytes: number): boolean {
    if (this.#budget.unused < bytes) this.#awaitThreads();
    return this.#budget.unused >= bytes;
  }

  /** @throws RangeError unless the process may grow by this many bytes */
  require(bytes: number): void {
    if (this.mayGrowBy(bytes)) return;
    this.#budget.reclaimGarbage();
    if (!this.mayGrowBy(bytes)) throw new RangeError("no memory left");
  }

  /** Counts memory outside the pool. */
  reserve(bytes: number): void {
    this.reserved += bytes;
    this.#count(bytes);
  }

  #count(bytes: number): void {
    this.#taken += bytes;
    if (this.hasArchive) this.#budget.promised = Math.max(0, this.#budget.promised - bytes);
  }

  /** Makes chunks of memory that the budget counts already, and that has no further use. */
  recycle(memory: Uint8Array): void {
    this.#budget.chunks.adopt(memory);
  }

  /** Lets the graph take all memory. The first call recycles `unused`. */
  onSearchEnd(unused: readonly Uint8Array[]): void {
    if (!this.hasSearchEnded) for (const memory of unused) this.recycle(memory);
    this.hasSearchEnded = true;
  }

  /** @throws DiskError; RangeError if there is too little memory to go on */
  take(held: number): Uint8Array | undefined {
    const { chunks, disk } = this.#budget;
    if (chunks.spare > 0) return chunks.take();
    if (this.room < CHUNK && disk === undefined) this.#awaitThreads();
    if (this.room < CHUNK && disk === undefined) this.#budget.reclaimGarbage();
    if (this.room < CHUNK) {
      if (disk !== undefined && this.lists.some((list) => list.spill(disk, CHUNK) > 0)) return chunks.take();
      if (held >= MIN_POOL_BYTES) return undefined;
      // A search may exceed its limit by more than this minimum, so what it has left must not decide the verdict.
      if (disk === undefined) this.require(CHUNK);
    }
    this.#count(CHUNK);
    return chunks.take();
  }

  /** The threads of a search free their memory a little after its end. Until its end, the graph is optional. */
  #awaitThreads(): void {
    if (this.hasSearchEnded && !this.hasHelpers) this.#budget.dismissThreads();
  }

  give(chunk: Uint8Array): void {
    this.#budget.chunks.give(chunk);
  }
}
