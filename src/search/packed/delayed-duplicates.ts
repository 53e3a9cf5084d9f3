import type { SearchCounters } from "../../engine/search-counters.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import { Rows } from "../storage/row-file.js";
import { Runs } from "../visited/disk-runs.js";
import type { Shard } from "../visited/shard.js";
import { cell } from "./worker/memory-map.js";
import type { Workers } from "./workers.js";

/** A batch whose candidates are not resolved, and the counters before it. */
export interface CandidateBatch {
  readonly first: number;
  readonly count: number;
  readonly steps: number;
  readonly expanded: number;
}

/** With fewer candidates per block on disk, it pays to mark the hashes of candidates and to skip the other blocks. */
const CANDIDATES_PER_BLOCK = 2;

/** States in a block on disk if a state takes 64 bits. */
const BLOCK_STATES = 2048;

/**
 * Delayed duplicate detection (docs/internals/visited-set.md). Once part of the visited set is on disk, a state that is
 * new to its shard becomes a candidate. All candidates are resolved at the end of a level, and before a shard moves to
 * disk (resolve-duplicates.ts).
 *
 * A candidate is a record whose key holds the number of the predecessor in its high half, not its index in the batch.
 * So keys ascend in the order of the search across the whole level.
 */
export class DelayedDuplicates {
  readonly #workers: Workers;
  readonly #counters: SearchCounters;
  readonly #budget: MemoryBudget;
  readonly #spillNow: () => boolean;
  readonly candidates: readonly Rows[];
  #runs: readonly Runs[] | undefined;
  #batches: CandidateBatch[] = [];
  #hasSpilledShard = false;
  #isCache = false;
  /** The shards that had no room for the successors of the last batch. */
  #fullShards: readonly number[] = [];
  #staging = new Int32Array(0);

  /** @param spillNow returns true to move a shard to disk although it is not full */
  constructor(workers: Workers, counters: SearchCounters, budget: MemoryBudget, spillNow: () => boolean) {
    this.#spillNow = spillNow;
    this.#workers = workers;
    this.#counters = counters;
    this.#budget = budget;
    const { record, shards } = workers.plan;
    const { chunks } = budget;
    this.candidates = Array.from({ length: shards }, () => new Rows(record, { chunks, name: "candidates" }));
  }

  /** True if states are on disk. Then a state that is new to its shard may be a duplicate. */
  get isActive(): boolean {
    return this.#runs?.some(({ length }) => length > 0) ?? false;
  }

  get hasSpilledShard(): boolean {
    return this.#hasSpilledShard;
  }

  /** Removes the runs. An archive has all states, so a full shard is only emptied from now on. */
  becomeCache(): void {
    for (const runs of this.#runs ?? []) runs.remove();
    this.#runs = [];
    this.#hasSpilledShard = false;
    this.#isCache = true;
  }

  /** The batches with unresolved candidates. */
  get batches(): readonly CandidateBatch[] {
    return this.#batches;
  }

  /** True if the shards have memory for this many `records` each. Also sets `cell.expectedStates`. */
  hasRoom(records: readonly number[]): boolean {
    const { shards, worker } = this.#workers;
    this.#createRuns();
    const full: number[] = [];
    let expected = 0;
    shards.forEach(({ size }, index) => {
      const count = records[index] ?? 0;
      expected = Math.max(expected, size + count);
      if (this.#isFull(index, count)) full.push(index);
    });
    worker.views.put(cell.expectedStates, expected);
    this.#fullShards = full;
    return full.length === 0;
  }

  /** Stores the new states of a batch, which was looked up, as candidates. */
  addBatch(batch: CandidateBatch): void {
    const { plan } = this.#workers;
    for (let shard = 0; shard < plan.shards; shard++) this.#addCandidates(shard, batch.first);
    this.#batches.push(batch);
  }

  /**
   * Compares all candidates with the states on disk, and marks the duplicates.
   *
   * @throws DiskError, RangeError
   */
  markDuplicates(): void {
    const { shards } = this.#workers;
    for (const [index, shard] of shards.entries()) {
      const rows = this.candidates[index];
      const runs = this.#runs?.[index];
      if (rows === undefined || runs === undefined) throw new Error("internal error: nothing is on disk");
      this.#markHashes(shard, rows, runs);
      runs.mark();
    }
  }

  clear(): void {
    for (const rows of this.candidates) rows.clear();
    this.#batches = [];
  }

  /**
   * Moves the shards to disk that had no room for the last batch (`hasRoom`). If there are candidates, it calls
   * `resolve` first. Returns false if no shard has moved, or if the search has ended.
   *
   * @throws DiskError, RangeError
   */
  spill(resolve: () => void): boolean {
    if (this.#runs === undefined) return false;
    const full = this.#fullShards;
    if (this.#batches.length > 0) {
      resolve();
      if (this.#counters.end !== undefined) return false;
    }
    return full.map((index) => this.#spillShard(index)).includes(true);
  }

  /**
   * Makes room for more states in a shard. If needed, the shard moves to disk. There must be no candidates.
   *
   * @throws DiskError, RangeError
   */
  makeRoom(index: number, count = 1): void {
    this.#createRuns();
    if (this.#isFull(index, count) && !this.#spillShard(index)) this.#budget.dismissThreads();
  }

  /**
   * Adds states of an earlier search. Returns false if there is no memory for them. There must be no candidates.
   *
   * @throws DiskError, RangeError
   */
  addFound(index: number, states: Uint8Array): boolean {
    const count = states.length / this.#workers.plan.state;
    this.makeRoom(index, count);
    let at = 0;
    const take = (into: Uint8Array): void => {
      into.set(states.subarray(at, at + into.length));
      at += into.length;
    };
    return this.#workers.shards[index]?.load(count, take) ?? false;
  }

  /** @throws DiskError */
  isOnDisk(index: number, state: Uint8Array): boolean {
    return this.#runs?.[index]?.has(state) ?? false;
  }

  /** States found in each shard, in memory and on disk. */
  get sizes(): readonly number[] {
    return this.#workers.shards.map(({ size }, index) => size + (this.#runs?.[index]?.size ?? 0));
  }

  /** Returns all states of a shard, in memory and on disk. There must be no candidates. */
  save(index: number): Iterable<Uint8Array> {
    const shard = this.#workers.shards[index];
    if (shard === undefined) throw new Error(`internal error: no shard ${index}`);
    return this.#runs?.[index]?.save() ?? shard.save();
  }

  /**
   * Loads saved states into an empty shard, or onto disk. Returns false if there is no memory for them.
   *
   * @throws DiskError
   */
  load(index: number, count: number, take: (into: Uint8Array) => void): boolean {
    this.#createRuns();
    if (this.#runs === undefined && !this.#workers.shards[index]?.fits(count)) this.#budget.dismissThreads();
    const target = this.#runs?.[index] ?? this.#workers.shards[index];
    return target?.load(count, take) ?? false;
  }

  /** Allocates the buffers for runs on disk, before memory is full. */
  #createRuns(): void {
    const { disk } = this.#budget;
    if (disk === undefined || this.#runs !== undefined) return;
    const { shards, plan } = this.#workers;
    try {
      this.#runs = shards.map((shard, index) => new Runs(shard, plan.words64, disk, `run-${index}`));
    } catch (error) {
      // Without memory for a block, the search does without the disk.
      if (!(error instanceof RangeError)) throw error;
    }
  }

  #isFull(index: number, count: number): boolean {
    const shard = this.#workers.shards[index];
    return shard === undefined || !shard.reserve(count) || !shard.fits(count) || this.#spillNow();
  }

  #spillShard(index: number): boolean {
    const shard = this.#workers.shards[index];
    const runs = this.#runs?.[index];
    if (shard === undefined || shard.size <= 1) return false;
    if (this.#isCache) shard.clearTable();
    if (runs === undefined) return this.#isCache;
    shard.notes.fill(255);
    runs.mark();
    runs.spill();
    this.#hasSpilledShard = true;
    return true;
  }

  #addCandidates(shard: number, first: number): void {
    const { plan, worker } = this.#workers;
    const { words } = worker.views;
    const count = worker.views.get(plan.newCounts + 4 * shard);
    if (count <= 0) return;
    const width = plan.record >>> 2;
    const from = worker.newRecordsOf(shard) >>> 2;
    const rows = this.#reserveStaging(count * width);
    rows.set(words.subarray(from, from + count * width));
    for (let high = (plan.state >>> 2) + 1; high < count * width; high += width) rows[high] = (rows[high] ?? 0) + first;
    this.candidates[shard]?.append(new Uint8Array(rows.buffer, 0, count * plan.record));
  }

  /** Returns a buffer of at least this many words. It is reused to spare the garbage collector. */
  #reserveStaging(words: number): Int32Array {
    if (this.#staging.length < words) this.#staging = new Int32Array(2 * words);
    return this.#staging;
  }

  #markHashes(shard: Shard, rows: Rows, runs: Runs): void {
    if (rows.length * BLOCK_STATES > CANDIDATES_PER_BLOCK * runs.size) {
      shard.notes.fill(255);
      return;
    }
    for (let row = 0; row < rows.length; row += shard.room) {
      const count = Math.min(shard.room, rows.length - row);
      rows.read(row, shard.batch(0).subarray(0, count * rows.width));
      shard.note(count);
    }
  }
}
