import { type Disk, DiskError } from "./disk.js";
import { COLLECTIONS } from "./garbage.js";
import { GraphMemory } from "./graph-memory.js";
import { CHUNK, Chunks } from "./row-file.js";

/*
 * Limits the memory of a search. The limit applies to the resident memory of the whole process, of which the search
 * holds a part: the visited set, queues, the memory of compiled code. The greater of two estimates counts:
 *
 *   measured   the resident memory when last measured, and what the search has taken since. It includes the JavaScript
 *              heap, but not memory that is reserved and not yet written to.
 *   accounted  the resident memory before the search, what batches and threads will take, and all that the search
 *              holds.
 *
 * The visited set grows as long as there is room. Queues may take a quarter of the budget, and less once the visited
 * set has taken the rest. Their newest chunks then move to disk, and the next ones reuse the memory. Only the memory of
 * dismissed threads returns to the system before the end.
 *
 * Both estimates include garbage. That may move data to disk, but `reclaim` precedes each end for lack of memory.
 */

export interface Bounds {
  /** The most bytes that the process may have resident. By default, only the system limits them. */
  readonly memory?: number | undefined;
  /** Returns the bytes that the process has resident. Default: what the search itself holds. */
  readonly resident?: (() => number) | undefined;
  /**
   * Returns the bytes that the process can still take. This limits the search even if `memory` allows more: other
   * processes may have taken what was free at the start.
   */
  readonly available?: (() => number) | undefined;
  /** Stores what does not fit. Without it, the search ends when memory is full. */
  readonly disk?: Disk | undefined;
}

export interface Collector {
  readonly collectGarbage?: (() => void) | undefined;
}

/** What a check does besides the search. */
export interface Purpose {
  /** Keep all states to the end, for temporal claims. */
  readonly retainStates?: boolean | undefined;
  /** True if the mapped states of a refinement are interned after the search. */
  readonly hasMappedStates?: boolean | undefined;
}

/** The threads of a search, as its budget counts them. */
export interface BudgetedThreads {
  /** Returns the bytes that they have taken or will take. */
  bytes(): number;
  /** Ends them. Returns false if there are none. */
  dismiss(): boolean;
  /** Called when their memory is free. */
  onDismissed(): void;
}

/** Data that can move to disk, like `Rows`. */
export interface Movable {
  readonly bytes: number;
  spill(disk: Disk, wanted: number): number;
}

/**
 * Shares of the limit: kept free for growth between two measurements; left by the visited set for the JavaScript heap
 * and the queues, which vary; by which the limit may be exceeded before the search must end.
 */
const SLACK = 0.02;
const RESERVE = 0.04;
const EXCESS = 0.1;

/** A batch may always add this many bytes, so that a search with a tiny limit ends between batches. */
const MIN_UTMOST_BYTES = 16 * 2 ** 20;

/** The excess at which threads are dismissed. Garbage has been collected by then. */
const EXCESS_WITH_THREADS = 2 * SLACK;

/**
 * The buffers of dismissed threads stay resident. A search without a disk ends below the limit, so it can take this
 * share more to get as far as one worker does.
 */
const LEFT_BY_THREADS = 0.06;

/** Dismissed threads have freed their memory if the process has not shrunk for this many milliseconds. */
const SETTLING_TIME = 200;

/** The share of the memory free at the start that queues may take. */
const QUEUE_SHARE = 0.25;

/** The runtime's heap and code grow during the work on a state graph. This many bytes, or this share, are left free. */
const RUNTIME_BYTES = 48 * 2 ** 20;
const RUNTIME_SHARE = 0.4;

/** The share that is left for mapped states, which are much slower on disk. */
const MAPPED_SHARE = 1 / 3;

/** The share of the queues that moves at once, so that this is rarely needed. */
const SPILLED_SHARE = 0.25;

/** The most bytes that queues may need until the next measurement. */
const MAX_QUEUE_GROWTH = 16 * 2 ** 20;

/** Milliseconds between two measurements of the resident memory. */
const RESIDENT_INTERVAL = 20;

/** Milliseconds between two measurements of the available memory, which take longer. */
const AVAILABLE_INTERVAL = 100;

/** With this many bytes free, both are measured only after this many milliseconds. */
const AMPLE_BYTES = 4 * 2 ** 30;
const AMPLE_INTERVAL = 300;

export class MemoryBudget {
  readonly chunks = new Chunks();
  readonly graph: GraphMemory = new GraphMemory(this);
  readonly disk: Disk | undefined;
  /** Bytes for the search and its graph. */
  readonly total: number;
  /** Bytes that the visited set and the queues leave free for another use. */
  promised = 0;
  queueShare = QUEUE_SHARE;
  #limit: number;
  readonly #resident: (() => number) | undefined;
  readonly #available: (() => number) | undefined;
  readonly #collectGarbage: (() => void) | undefined;
  /** Resident bytes from which garbage is collected. */
  #collectAt: number;
  /** Resident bytes after the latest `reclaim`. */
  #reclaimed = 0;
  readonly #held: () => number;
  /** Resident memory before the search, without what the search holds. */
  #base: number;
  readonly #coming: number;
  readonly #threads: BudgetedThreads | undefined;
  /** Bytes of the limit that the accounted memory leaves free. */
  readonly #setAside: number;
  #sample = { at: Number.NEGATIVE_INFINITY, resident: 0, held: 0 };
  /** The most bytes that the process may have resident if other processes keep what they have. */
  #latest = { at: Number.NEGATIVE_INFINITY, maxBytes: Number.POSITIVE_INFINITY };

  /**
   * @param held returns the bytes that the search holds in memory, without `chunks`
   * @param coming bytes that it will take besides
   */
  constructor(bounds: Bounds & Collector & Purpose, held: () => number, coming = 0, threads?: BudgetedThreads) {
    const { memory = Number.POSITIVE_INFINITY, resident, available, disk } = bounds;
    this.#available = available;
    this.#limit = memory;
    this.#resident = resident;
    this.#held = held;
    this.#collectGarbage = bounds.collectGarbage;
    this.#collectAt = (1 + SLACK) * memory;
    this.disk = disk;
    this.#base = resident === undefined ? 0 : Math.max(0, resident() - this.#all);
    const initial = Math.max(0, memory - this.#base);
    const runtime = bounds.retainStates && resident ? Math.min(RUNTIME_BYTES, RUNTIME_SHARE * initial) : 0;
    const mapped = bounds.hasMappedStates && disk && Number.isFinite(memory) ? MAPPED_SHARE * (initial - runtime) : 0;
    this.#coming = coming;
    this.#threads = threads;
    this.#setAside = runtime + mapped;
    this.total = initial - this.#setAside;
  }

  /** Bytes that the search may still take. Negative if the limit is exceeded. */
  get free(): number {
    if (this.#limit === Number.POSITIVE_INFINITY) return this.#limit;
    const { unused } = this;
    const maxBytes = Math.min((1 - SLACK) * this.#limit - this.#setAside, this.#latest.maxBytes);
    const accounted = this.#base + this.#coming + (this.#threads?.bytes() ?? 0) + this.#all;
    return Math.min(unused, maxBytes - accounted);
  }

  /** Like `free`, by the measured estimate alone. It includes what is left free for other purposes. */
  get unused(): number {
    if (this.#limit === Number.POSITIVE_INFINITY) return this.#limit;
    const all = this.#all;
    this.#measure(all);
    const { resident, held } = this.#sample;
    return Math.min((1 - SLACK) * this.#limit, this.#latest.maxBytes) - (resident + (all - held));
  }

  /** Bytes beyond which the search would have to end, unless it dismisses threads. */
  get utmost(): number {
    const excess = Math.max(EXCESS * this.#limit, MIN_UTMOST_BYTES);
    return Math.max(0, this.unused) + excess;
  }

  /** Bytes that the visited set may still take. */
  get room(): number {
    return this.roomBeside(this.promised);
  }

  roomBeside(promised: number): number {
    if (this.#limit === Number.POSITIVE_INFINITY) return this.#limit;
    return Math.max(0, this.free - Math.max(RESERVE * this.#limit, promised));
  }

  /** Bytes written to disk so far. */
  get spilled(): number {
    return this.disk?.written ?? 0;
  }

  /**
   * Moves queues to disk if memory is short, and then dismisses the threads. Returns false if the search cannot go on.
   *
   * @throws DiskError
   */
  spillIfNeeded(queues: readonly Movable[]): boolean {
    const inUse = this.chunks.used - this.graph.pool.bytes;
    const { free } = this;
    if (this.#isTight(free)) this.graph.pool.spill();
    const isTight = this.#isTight(free);
    if (this.disk === undefined) return !isTight || (this.reclaim() && this.spillIfNeeded(queues));
    if (isTight || inUse > this.queueShare * this.total) this.#move(queues, SPILLED_SHARE * inUse, this.disk);
    const excess = -Math.min(free + this.#setAside, this.unused);
    if (excess > EXCESS_WITH_THREADS * this.#limit && this.dismissThreads()) return this.spillIfNeeded(queues);
    return excess < EXCESS * this.#limit || (this.reclaim() && this.spillIfNeeded(queues));
  }

  /** Frees what a search can do without: its threads, or else its garbage. Returns false if there was neither. */
  reclaim(): boolean {
    return this.dismissThreads() || this.reclaimGarbage();
  }

  /** Returns false if the process cannot have gained garbage since the last call. */
  reclaimGarbage(): boolean {
    const resident = this.#resident;
    if (resident === undefined || this.#collectGarbage === undefined) return false;
    if (Math.max(resident(), this.#sample.resident) < this.#reclaimed + CHUNK) return false;
    for (let left = COLLECTIONS; left > 0; left--) this.#collectGarbage();
    this.#reclaimed = resident();
    // A search that has filled its memory has written to its buffers.
    this.#rebase(this.#reclaimed, this.#coming);
    return true;
  }

  /** Ends the threads, and waits for their memory. Returns false if there are none. */
  dismissThreads(): boolean {
    if (this.#resident === undefined || !this.#threads?.dismiss()) return false;
    this.#collectGarbage?.();
    if (this.disk === undefined) this.#limit *= 1 + LEFT_BY_THREADS;
    this.#collectAt = (1 + SLACK) * this.#limit;
    this.#reclaimed = 0;
    this.#rebase(settledValueOf(this.#resident));
    this.#threads.onDismissed();
    return true;
  }

  /** The base may include garbage, and that of a lowered search the threads of the first one. */
  #rebase(resident: number, buffers = 0): void {
    const held = this.#all;
    this.#sample = { at: performance.now(), resident, held };
    this.#base = Math.min(this.#base, Math.max(0, resident - held - buffers));
  }

  #isTight(free: number): boolean {
    return Math.max(0, free - this.promised) + this.chunks.spare < Math.min(SLACK * this.#limit, MAX_QUEUE_GROWTH);
  }

  get #all(): number {
    return this.#held() + this.chunks.bytes + this.graph.reserved;
  }

  #measure(held: number): void {
    const at = performance.now();
    const isAmple = Math.min(this.#limit, this.#latest.maxBytes) - this.#sample.resident > AMPLE_BYTES;
    if (isAmple && at - this.#sample.at < AMPLE_INTERVAL) return;
    if (this.#available !== undefined && at - this.#latest.at >= AVAILABLE_INTERVAL)
      this.#latest = { at, maxBytes: (this.#resident?.() ?? held) + this.#available() };
    if (this.#resident !== undefined && at - this.#sample.at >= RESIDENT_INTERVAL)
      this.#sample = { at, resident: this.#resident(), held };
    if (this.#sample.resident <= this.#collectAt || this.#resident === undefined) return;
    this.#collectGarbage?.();
    this.#sample = { at, resident: this.#resident(), held };
    this.#collectAt = Math.max(this.#limit, this.#sample.resident) + SLACK * this.#limit;
  }

  #move(queues: readonly Movable[], wanted: number, disk: Disk): void {
    let freed = 0;
    for (const queue of [...queues].sort((one, other) => other.bytes - one.bytes)) {
      if (freed < wanted) freed += queue.spill(disk, wanted - freed);
    }
  }
}

/** Blocks this thread until the resident memory has stopped falling. */
function settledValueOf(resident: () => number): number {
  const unchanging = new Int32Array(new SharedArrayBuffer(4));
  for (;;) {
    const before = resident();
    Atomics.wait(unchanging, 0, 0, SETTLING_TIME);
    const after = resident();
    if (after >= before) return after;
  }
}

/** Returns the reason of a `DiskError`. Throws any other error again. */
export function reasonOf(error: unknown): string {
  if (error instanceof DiskError) return error.reason;
  throw error;
}
