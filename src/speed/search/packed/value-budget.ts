import { present } from "../../../core/base/present.js";
import { isForced } from "../../../core/base/shortcuts.js";
import { seal, sealFirstChunks } from "../../abi/node-store.js";
import { DiskError } from "../storage/disk.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import type { Rows } from "../storage/row-file.js";
import { Archive } from "./archive.js";
import type { PackedOptions } from "./options.js";
import type { SearchContext } from "./slow-path.js";
import type { ValueHeap } from "./value-heap.js";

/*
 * Decides when a search opens its archive, and when it drops its values. No result depends on these moments.
 *
 * Memory does not return to the system, so the archive's has to be kept free in advance. The visited set and the queues
 * leave a reserve that grows with the values. If the values grow into it, the archive opens. Values that have stopped
 * growing never do, so such a search keeps the faster runs of the visited set.
 */

const MIB = 2 ** 20;

/** The share of the reserve that is free when the archive opens. */
const OPENING = 0.85;
const RESERVE_PER_BYTE = 3;
/** This share of the full reserve is kept from the start, since values may begin to grow when memory is full. */
const LEAST_RESERVE = 0.6;
const MAX_RESERVE = 4096 * MIB;

/**
 * Of that, a margin stays free, and the index takes the rest. New evaluators and their optimised code make the runtime
 * grow. The margin is these bytes and this share, and at most the greater share.
 */
const MARGIN = { bytes: 24 * MIB, share: 0.15, maxShare: 0.75 };

/** With a state graph, the reserve is at least this share of the budget. The graph may take the margin. */
const GRAPH_RESERVE = 0.25;

/** Shares of the budget. Fewer new values are not worth dropping, and a batch should not add more. */
const MIN_DROPPED = 1 / 32;
const MAX_GROWTH = 1 / 64;

/** A phase is stopped once it has added this share of the budget, or of the capacity, and this much for each worker. */
const ALLOWANCE = { share: 2.5 * MAX_GROWTH, ofCapacity: 0.05, bytesPerWorker: MIB / 4 };

/** Loading, expanding and accepting a batch add at most this many allowances, unless one state needs more. */
const MAX_ALLOWANCES = 3;

/** The flat states of a batch take at most these bytes and this share. Interned, they take several times as much. */
const FLAT_BATCH = { bytes: 32 * MIB, share: 1 / 128 };

/** The share of the queues beside an archive. Moving them to disk costs less than dropping values more often. */
const QUEUE_SHARE = 1 / 16;

/** The first values of a store are sealed, up to this share of the budget and this size. */
const SEALED_SHARE = 1 / 24;
const MAX_SEALED = 64 * MIB;

/** The share of its capacity at which a heap counts as full. */
const FULL = 0.85;

/** With `EVERYSTEP_FORCE=archive`, values are dropped each time that the states have grown by this factor. */
const FORCED_GROWTH = 1.5;

export class ValueBudget {
  readonly #context: SearchContext;
  readonly #values: ValueHeap;
  readonly #budget: MemoryBudget;
  readonly #options: PackedOptions;
  readonly #total: number;
  /** Bytes of the values: after the last batch, when last sealed, and after the first batch since they were dropped. */
  #before = 0;
  #sealed = 0;
  #needed: number | undefined = 0;
  /** Bytes that the current batch had added before `#before` was measured. */
  #growth = 0;
  #peakBefore = Number.POSITIVE_INFINITY;
  #forcedAt = isForced("archive") ? 0 : Number.POSITIVE_INFINITY;
  /** The blocks of the state graph so far, and the next one after which a drop is forced. */
  #blocks = 0;
  #forcedBlock = isForced("archive") ? 0 : Number.POSITIVE_INFINITY;

  constructor(context: SearchContext, values: ValueHeap, budget: MemoryBudget, options: PackedOptions) {
    this.#context = context;
    this.#values = values;
    this.#budget = budget;
    this.#options = options;
    this.#total = Math.min(Math.max(MIB, budget.total), 4 * values.capacity);
  }

  get #fullReserve(): number {
    const forArchive = Math.min(0.35 * this.#total, 64 * MIB + 0.08 * this.#total, MAX_RESERVE);
    return this.#options.retainStates ? Math.max(forArchive, GRAPH_RESERVE * this.#total) : forArchive;
  }

  /** @param bytes of the values or of the saved keys, so that a small search gets a small index */
  createArchive(bytes: number): Archive {
    // A search that resumes a checkpoint may have no reserve.
    const left = Math.max(this.#budget.free, this.#fullReserve / 4);
    const free = Math.min(OPENING * this.#fullReserve, RESERVE_PER_BYTE * bytes, left);
    const wanted = this.#options.retainStates ? free : MARGIN.bytes + MARGIN.share * free;
    const margin = Math.min(wanted, MARGIN.maxShare * free);
    this.#budget.graph.hasArchive = true;
    this.#budget.promised = margin;
    this.#budget.queueShare = QUEUE_SHARE;
    const batchBytes = Math.ceil(Math.min(FLAT_BATCH.share * this.#total, FLAT_BATCH.bytes));
    return new Archive(this.#context.workers, this.#values, this.#budget, Math.ceil(free - margin), batchBytes);
  }

  /** Returns the most states for the batch after one of `count` states. */
  batchAfter(count: number): number {
    const growth = this.#growth + this.#values.bytes - this.#before;
    this.#growth = 0;
    return Math.ceil((count * MAX_GROWTH * this.#total) / Math.max(1, growth));
  }

  get #allowance(): number {
    const shared = Math.min(ALLOWANCE.share * this.#total, ALLOWANCE.ofCapacity * this.#values.capacity);
    return this.#options.allowance ?? shared + ALLOWANCE.bytesPerWorker * this.#context.workers.active;
  }

  /** The size of a batch follows from the one before it, so its states may build far more than was planned. */
  withinAllowance<T>(run: () => T): T {
    return this.#values.growingAtMost(this.#allowance, run);
  }

  /** True if the new values have used up the allowance. Call `relieve` before adding more. */
  get isCrowded(): boolean {
    return this.#values.bytes - this.#before >= this.#allowance;
  }

  /** Must be called before the initial states are listed, and before each batch. */
  beginBatch(): void {
    this.#peakBefore = this.#values.peak;
  }

  /** True if the initial states, or one state of the last batch, have taken more memory than a batch may. */
  get isOverrun(): boolean {
    return this.#values.peak - this.#peakBefore > MAX_ALLOWANCES * this.#allowance;
  }

  /** Like `relieve`, in the middle of a batch that has no candidates. */
  relieveInBatch(beforeDrop: (archive: Archive) => void): void {
    this.#growth += this.#values.bytes - this.#before;
    this.relieve(() => {}, beforeDrop);
  }

  /**
   * Makes room for the values of the next batch.
   *
   * @param resolve resolves the candidates
   * @throws DiskError, RangeError
   */
  relieve(resolve: () => void, beforeDrop?: (archive: Archive) => void): void {
    const { foundStates, delayed, counters, relieveMemory } = this.#context;
    const values = this.#values;
    this.#needed ??= values.bytes;
    if (foundStates.archive === undefined) this.#prepare();
    if (this.#isShort() || foundStates.length >= this.#forcedAt || this.#options.archiveNow?.()) {
      resolve();
      if (counters.end !== undefined) return;
      const archive = foundStates.archive ?? this.createArchive(values.bytes);
      if (foundStates.archive === undefined) archive.takeOver(delayed, foundStates, relieveMemory);
      beforeDrop?.(archive);
      archive.dropValues(foundStates.sample);
      if (foundStates.length < this.#forcedAt) this.#options.collectGarbage?.();
      else this.#forcedAt = FORCED_GROWTH * foundStates.length;
      this.#needed = undefined;
    }
    this.#before = values.bytes;
  }

  /** Must be called after each block of a pass over the state graph. Returns true if the values should be dropped. */
  isDueInGraph(): boolean {
    const { bytes } = this.#values;
    this.#needed ??= bytes;
    const hasGrown = bytes > this.#before && bytes - this.#needed >= MIN_DROPPED * this.#total;
    const isShort = hasGrown && this.#isShort();
    this.#before = bytes;
    return isShort || this.isForcedInGraph();
  }

  isForcedInGraph(): boolean {
    if (++this.#blocks < this.#forcedBlock) return this.#options.archiveNow?.() ?? false;
    this.#forcedBlock = FORCED_GROWTH * this.#blocks;
    return true;
  }

  /** The graph may take the reserve from now on. Only values that it adds itself can open the archive. */
  onSearchEnd(): void {
    if (this.#context.foundStates.archive !== undefined) return;
    this.#budget.promised = 0;
    this.#needed = undefined;
  }

  /**
   * Drops the values while the search pauses without candidates, or after its end.
   *
   * @throws DiskError, RangeError. A search that pauses has ended then.
   */
  dropInGraph(): void {
    const { foundStates, delayed, counters, workers } = this.#context;
    // Otherwise the graph has taken the memory of the shards.
    const hasShards = counters.end === undefined || counters.end === "stopped";
    const relieveMemory = (more: readonly Rows[]): void => {
      if (!this.#budget.spillIfNeeded([...foundStates.movable, ...more])) throw new RangeError("no memory left");
    };
    try {
      if (foundStates.archive === undefined) {
        if (hasShards) this.createArchive(this.#values.bytes).takeOver(delayed, foundStates, relieveMemory);
        else this.createArchive(MIB / 64).takeQueue(foundStates, relieveMemory);
        this.#budget.graph.lists = foundStates.movable;
      }
      present(foundStates.archive).dropValues(foundStates.sample, hasShards ? workers.shards : []);
    } catch (error) {
      if (error instanceof DiskError) counters.failure = error.reason;
      if (hasShards) counters.end = error instanceof DiskError ? "disk" : "memory";
      throw error;
    }
    if (!isForced("archive")) this.#options.collectGarbage?.();
    this.#needed = undefined;
    this.#before = this.#values.bytes;
  }

  #prepare(): void {
    const { store, worker } = this.#context.workers;
    const { bytes } = this.#values;
    const full = this.#fullReserve;
    this.#budget.promised = Math.min(full, Math.max(LEAST_RESERVE * full, RESERVE_PER_BYTE * bytes));
    if (store === undefined || bytes < 1.25 * this.#sealed) return;
    const maxBytes = Math.min(SEALED_SHARE * this.#total, MAX_SEALED);
    // Sealing wastes the rest of each chunk.
    this.#sealed = bytes + MIB / 4;
    if (bytes <= maxBytes) seal(store);
    // A search may begin with more values. Its flat forms would then spell out each string.
    else sealFirstChunks(store, maxBytes, present(worker.instance.evaluator).lastPartOf);
  }

  #isShort(): boolean {
    const { bytes, peak, capacity, tableGrowth } = this.#values;
    const { free, promised } = this.#budget;
    const next = bytes + tableGrowth;
    if (next > FULL * capacity) return true;
    if (bytes - (this.#needed ?? 0) < MIN_DROPPED * this.#total) return false;
    if (this.#context.foundStates.archive === undefined) return free - tableGrowth < OPENING * promised;
    return next + (bytes - this.#before) > peak + Math.max(0, free - promised);
  }
}
