import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { SearchCounters } from "../../../core/contracts/search-counters.js";
import { bufferFor } from "../storage/disk.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import { Rows } from "../storage/row-file.js";
import { Runs } from "../visited/disk-runs.js";
import { cell } from "./worker/memory-map.js";
import { type RunsErrand, task } from "./worker/runs-errand.js";
import type { Workers } from "./workers.js";

/** A batch whose candidates are not resolved, and the counters before it. */
export interface CandidateBatch {
  readonly first: number;
  readonly count: number;
  readonly blockSize: number;
  /** The number of candidates of each shard. */
  readonly candidates: readonly number[];
  readonly steps: number;
  readonly expanded: number;
}

/**
 * A shard that cannot grow by this share moves to disk together with a full one. Shards fill at the same rate, and
 * each move reads all runs.
 */
const NEARLY_FULL = 1 / 8;

/**
 * Delayed duplicate detection (docs/internals/visited-set.md). Once part of the visited set is on disk, a state that is
 * new to its shard becomes a candidate. All candidates are resolved at the end of a level, and before a shard moves to
 * disk (resolve-duplicates.ts).
 *
 * A delayed batch keeps what its acceptance needs: its new records, the number of branches of each state, and which
 * states are excluded.
 */
export class DelayedDuplicates {
  readonly #workers: Workers;
  readonly #counters: SearchCounters;
  readonly #budget: MemoryBudget;
  readonly #spillNow: () => boolean;
  /** Records, batch after batch and shard after shard. */
  readonly candidates: Rows;
  readonly #branches: Rows;
  readonly #excluded: Rows;
  #runs: readonly Runs[] | undefined;
  #batches: CandidateBatch[] = [];
  #hasSpilledShard = false;
  #isCache = false;
  /** The shards that had no room for the successors of the last batch. */
  #fullShards: readonly number[] = [];
  #errand: RunsErrand | undefined;

  /** @param spillNow returns true to move a shard to disk although it is not full */
  constructor(workers: Workers, counters: SearchCounters, budget: MemoryBudget, spillNow: () => boolean) {
    this.#spillNow = spillNow;
    this.#workers = workers;
    this.#counters = counters;
    this.#budget = budget;
    const { chunks } = budget;
    this.candidates = new Rows(workers.plan.record, { chunks, name: "candidates" });
    this.#branches = new Rows(4, { chunks, name: "branch-counts" });
    this.#excluded = new Rows(1, { chunks, name: "excluded" });
  }

  get lists(): readonly Rows[] {
    return [this.candidates, this.#branches, this.#excluded];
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
  addBatch(first: number, count: number): void {
    const { plan, worker, shards } = this.#workers;
    const { steps, expanded } = this.#counters;
    const candidates = shards.map((_, shard) => worker.views.get(plan.newCounts + 4 * shard));
    const batch = { first, count, blockSize: worker.views.get(cell.block), candidates, steps, expanded };
    this.#workers.copier.run((copy) => {
      for (const [list, bytes] of this.#piecesOf(batch)) list.append(bytes, copy);
    });
    this.#batches.push(batch);
  }

  /**
   * Moves the candidates of the next of `batches` back to the memory of the workers.
   *
   * @throws DiskError
   */
  restore(batch: CandidateBatch): void {
    const { plan, worker } = this.#workers;
    worker.views.words.set(batch.candidates, plan.newCounts >>> 2);
    const next = new Map<Rows, number>();
    this.#workers.copier.run((copy) => {
      for (const [list, bytes] of this.#piecesOf(batch)) {
        const row = next.get(list) ?? list.first;
        list.read(row, bytes, copy);
        next.set(list, row + bytes.length / list.width);
      }
    });
    for (const [list, row] of next) list.dropBefore(row);
  }

  /** Yields the parts of the workers' memory that a delayed batch keeps, each with its list. */
  *#piecesOf({ count, candidates }: CandidateBatch): Generator<readonly [Rows, Uint8Array]> {
    const { plan, worker } = this.#workers;
    const { bytes } = worker.views;
    yield [this.#branches, bytes.subarray(plan.branches, plan.branches + 4 * count)];
    if (plan.constraints > 0) yield [this.#excluded, bytes.subarray(plan.excluded, plan.excluded + count)];
    for (const [shard, records] of candidates.entries()) {
      const address = worker.newRecordsOf(shard);
      yield [this.candidates, bytes.subarray(address, address + records * plan.record)];
    }
  }

  /**
   * Compares all candidates with the states on disk, and marks the duplicates.
   *
   * @throws DiskError, RangeError
   */
  markDuplicates(): void {
    this.#share(task.mark, [...this.#workers.shards.keys()]);
  }

  clear(): void {
    for (const rows of this.lists) rows.clear();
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
    const moving = this.#workers.shards.flatMap((shard, index) => {
      const isNearlyFull = !this.#isCache && !shard.fits(Math.ceil(NEARLY_FULL * shard.size));
      return isNearlyFull || this.#fullShards.includes(index) ? [index] : [];
    });
    return this.#spillShards(moving, this.#batches.length > 0 ? resolve : undefined);
  }

  /**
   * Makes room for more states in a shard. If needed, the shard moves to disk. There must be no candidates.
   *
   * @throws DiskError, RangeError
   */
  makeRoom(index: number, count = 1): void {
    this.#createRuns();
    if (this.#isFull(index, count) && !this.#spillShards([index])) this.#budget.dismissThreads();
  }

  /** Grows an empty shard for this many states of an earlier search. Returns false if they do not fit. */
  growFor(index: number, count: number): boolean {
    const shard = this.#workers.shards[index];
    this.#createRuns();
    if (this.#runs === undefined && !shard?.fits(count)) this.#budget.dismissThreads();
    return shard?.makeRoom(count) ?? false;
  }

  /**
   * Adds states of an earlier search. Returns false if there is no memory for them. There must be no candidates.
   *
   * @param isToDisk true if they do not fit the shard: see `Runs.add`
   * @throws DiskError, RangeError
   */
  addFound(index: number, states: Uint8Array, isToDisk: boolean): boolean {
    const count = states.length / this.#workers.plan.state;
    let at = 0;
    const take = (into: Uint8Array): void => {
      into.set(states.subarray(at, at + into.length));
      at += into.length;
    };
    const runs = this.#runs?.[index];
    if (isToDisk) {
      runs?.add(count, take);
      return runs !== undefined;
    }
    this.makeRoom(index, count);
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
    this.growFor(index, count);
    const target = this.#runs?.[index] ?? this.#workers.shards[index];
    return target?.load(count, take) ?? false;
  }

  /** Allocates the buffers for runs on disk, before memory is full. */
  #createRuns(): void {
    const { disk } = this.#budget;
    if (disk === undefined || this.#runs !== undefined) return;
    const { shards } = this.#workers;

    // Without memory for a block, the search does without the disk.
    this.#runs = unlessThrown([RangeError], () => shards.map((shard, index) => new Runs(shard, disk, `runs-${index}`)));
  }

  #isFull(index: number, count: number): boolean {
    const shard = this.#workers.shards[index];
    return shard === undefined || !shard.reserve(count) || !shard.fits(count) || this.#spillNow();
  }

  /** @param resolve resolves the candidates, if there are any. Its marks also serve to write the runs. */
  #spillShards(indices: readonly number[], resolve?: () => void): boolean {
    const { shards } = this.#workers;
    const moving = indices.filter((index) => (shards[index]?.size ?? 0) > 1);
    if (this.#runs === undefined || moving.length === 0) return false;
    if (this.#isCache) {
      for (const index of moving) shards[index]?.clearTable();
      return true;
    }
    for (const index of moving) shards[index]?.noteAll();
    resolve?.();
    if (this.#counters.end !== undefined) return false;
    for (const index of moving) this.#runs[index]?.reserve();
    this.#share(resolve === undefined ? task.mark | task.spill : task.spill, moving);
    this.#hasSpilledShard = true;
    return true;
  }

  /** Lets the workers do tasks with some shards. */
  #share(tasks: number, indices: readonly number[]): void {
    const runs = present(this.#runs).map(({ shared }) => shared);
    if (!this.#errand?.runs.every((shared, index) => shared === runs[index]))
      this.#errand = { kind: "runs", runs, tasks: new Uint8Array(bufferFor(present(this.#budget.disk), runs.length)) };
    this.#errand.tasks.fill(0);
    for (const index of indices) this.#errand.tasks[index] = tasks;
    this.#workers.share(this.#errand, runs.length, indices.length > 1);
  }
}
