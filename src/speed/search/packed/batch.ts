import { isStackOverflow } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import { isExhaustion } from "../../../core/contracts/time-slices.js";
import { NOWHERE } from "../storage/predecessors.js";
import type { DelayedDuplicates } from "./delayed-duplicates.js";
import type { FoundStates } from "./found-states.js";
import type { InitialSearch } from "./initial-search.js";
import { type Frontier, MAX_NARROW, NarrowLevels } from "./narrow-levels.js";
import { resolveCandidates } from "./resolve-duplicates.js";
import type { SearchContext, SlowPath } from "./slow-path.js";
import type { ValueBudget } from "./value-budget.js";
import { blocksFor, cell, lookUpMode, MAX_BATCH_ALONE, own } from "./worker/memory-map.js";
import type { Workers } from "./workers.js";

/** Milliseconds that a batch should take at most, so that the caller can act between two batches. */
const MAX_DURATION = 100;

/** States in the first batch of hosted code. A single one may take long, and an event makes a batch run twice. */
const FIRST_HOSTED_BATCH = 16;
const MIN_NEAR_LIMIT = 256;

/** The level from which narrow ones are searched together, and the most states of such a batch. */
const MIN_NARROW_DEPTH = 8;
const MAX_NARROW_BATCH = 1 << 12;

/**
 * Why the successors of a batch cannot be looked up: there is an event to report, there are more successors than a
 * batch has memory for, or the visited set has no memory for them.
 */
type Obstacle = "event" | "successors" | "memory";

/**
 * Searches the frontier in batches, on the fast path. If there is an event to report, the slow path takes over. It
 * repeats the whole batch, or only the acceptance of new states if the event came up there.
 */
export class BatchSearch {
  readonly #context: SearchContext;
  readonly #slowPath: SlowPath;
  readonly #narrow: NarrowLevels;
  /** The most states in a batch. It is smaller if states have many successors or take long. */
  #size: number;
  /** Milliseconds that one worker has needed for a state of the last batch. */
  #stateTime = 0;

  constructor(context: SearchContext, slowPath: SlowPath) {
    this.#context = context;
    this.#slowPath = slowPath;
    this.#narrow = new NarrowLevels(context, slowPath);
    const { batch, isHosted } = context.workers.plan;
    this.#size = isHosted ? Math.min(batch, FIRST_HOSTED_BATCH) : batch;
  }

  /**
   * Searches one batch of the states from `first` up to `end`. Returns the number of the first state after it. That is
   * `first` if the values need room before the batch is repeated with fewer states.
   */
  expand(first: number, end: number, levelEnd: number): number {
    const { counters, workers, valueBudget } = this.#context;
    for (;;) {
      const count = this.#chooseSize(first, end, levelEnd);
      const start = performance.now();
      const { steps } = counters;
      let searched = 0;
      this.#endIfExhausted(() => {
        searched = this.#search(first, count);
      });
      this.#context.actions?.settle();
      const duration = performance.now() - start;
      const smaller = searched === 0 ? this.#size : Number.POSITIVE_INFINITY;
      this.#limitDuration(count, duration);
      this.#size = Math.min(this.#size, smaller);
      workers.onBatch(counters.steps - steps, duration);
      if (counters.end !== undefined) return first + count;
      if (searched > 0 || valueBudget?.isCrowded) return first + searched;
    }
  }

  /** Searches several levels if they are narrow: see `NarrowLevels.search`. */
  expandNarrow(frontier: Frontier, end: number, maxDepth: number): void {
    const { workers, counters, delayed, foundStates } = this.#context;
    const { next, levelEnd } = frontier;
    if (counters.level < MIN_NARROW_DEPTH || levelEnd - next > MAX_NARROW) return;
    if (delayed.isActive || foundStates.archive !== undefined || workers.plan.isProfiled || counters.actions) return;
    if (workers.isWorthSharing(levelEnd - next, this.#stateTime)) return;
    const last = Math.min(end, next + Math.min(this.#size, MAX_NARROW_BATCH));
    const search = (): void => this.#narrow.search(frontier, last, maxDepth, performance.now() + MAX_DURATION);
    this.#endIfExhausted(() => this.#withinAllowance(search));
  }

  #withinAllowance<T>(run: () => T): T {
    const { valueBudget } = this.#context;
    return valueBudget === undefined ? run() : valueBudget.withinAllowance(run);
  }

  /** Expands a batch, looks up the successors, and accepts the new ones. Returns how many states are done. */
  #search(first: number, count: number): number {
    const { workers, batch, delayed, log } = this.#context;
    batch.load(first, count);
    log?.beginBatch();
    this.#withinAllowance(() => batch.expand());
    const obstacle = this.#findObstacle();
    if (obstacle !== undefined) return this.#overcome(obstacle, first, count);
    const { blocks } = workers.worker;
    this.#context.actions?.addBatch(first, count);
    const found = batch.lookUp();
    if (delayed.isActive) this.#delay(first, count, found);
    else this.#accept(first, found);
    if (this.#context.counters.end === undefined) log?.addBatch(count, blocks);
    return count;
  }

  /**
   * Adds the new states to those found.
   *
   * @param found how many there are; undefined if a shard had no memory to look up its part
   */
  #accept(first: number, found: number | undefined): void {
    const { batch, counters, maxStates } = this.#context;
    if (found === undefined || counters.states + found > maxStates || !this.#withinAllowance(() => batch.accept())) {
      this.#slowPath.accept(first);
      return;
    }
    counters.addBatch(batch);
    counters.addFound(found, batch.append(found));
  }

  /** Stores the states that may be new as candidates: part of the visited set is on disk. */
  #delay(first: number, count: number, found: number | undefined): void {
    const { batch, counters, delayed } = this.#context;
    if (found === undefined) {
      counters.end = "memory";
      return;
    }
    delayed.addBatch(first, count);
    counters.addBatch(batch);
  }

  #findObstacle(): Obstacle | undefined {
    const { workers, batch, delayed } = this.#context;
    if (batch.isStopped) return batch.hasEvent ? "event" : "successors";
    const { plan } = workers;
    const records = batch.countRecords();
    const total = records.reduce((sum, count) => sum + count, 0);
    if (total > plan.records || records.some((count) => count > plan.shardRecords)) return "successors";
    // A third, not half: a batch that must be repeated costs as much as two that are too small.
    if (3 * total < workers.maxRecords && 3 * batch.steps < plan.positions)
      this.#size = Math.min(plan.batch, 2 * this.#size);
    return delayed.hasRoom(records) ? undefined : "memory";
  }

  /** Returns how many states the slow path has searched: 0 if the batch must be repeated or the search has ended. */
  #overcome(obstacle: Obstacle, first: number, count: number): number {
    const { workers, batch, delayed, counters } = this.#context;
    workers.clearRecentStates();
    if (obstacle === "memory") this.#context.onActivity?.("making room for more states");
    if (obstacle === "memory" && delayed.spill(() => this.resolveDuplicates())) return 0;
    if (counters.end !== undefined) return 0;
    if (obstacle !== "event" && count > 1) {
      this.#size = Math.max(1, count >> 2);
      return 0;
    }
    this.resolveDuplicates();
    if (counters.end !== undefined) return 0;
    batch.load(first, count);
    return this.#slowPath.expand(first);
  }

  findInitial(search: InitialSearch): void {
    this.#endIfExhausted(() => search.run());
  }

  /**
   * Checks the step invariants on the steps of one batch of the states from `first` up to `end`, which were expanded
   * before. Returns the number of the first state after it.
   */
  checkSteps(first: number, end: number): number {
    const { workers, batch } = this.#context;
    for (;;) {
      const count = this.#chooseSize(first, end);
      batch.load(first, count);
      batch.expand();
      workers.clearRecentStates();
      if (!batch.isStopped) return first + count;
      if (batch.hasEvent || count === 1) {
        batch.load(first, count);
        this.#slowPath.checkSteps(first);
        return first + count;
      }
      this.#size = Math.max(1, count >> 2);
    }
  }

  /** Resolves all candidates. Must be called at the end of a level, and before a checkpoint. */
  resolveDuplicates(): void {
    if (this.#context.delayed.batches.length === 0) return;
    this.#context.onActivity?.("comparing new states with those on disk");
    this.#endIfExhausted(() => resolveCandidates(this.#context, this.#slowPath));
    this.#context.actions?.settle();
  }

  /** Makes room for the values of the next batch, after one of `count` states. */
  relieveValues(budget: ValueBudget, count: number, resolve: () => void): void {
    if (count > 0) this.#size = Math.min(this.#size, budget.batchAfter(count));
    this.#endIfExhausted(() => budget.relieve(resolve));
  }

  /** A pause may come before `levelEnd`. The whole level decides whether the workers share it. */
  #chooseSize(first: number, end: number, levelEnd = end): number {
    const { workers, foundStates, counters, maxStates } = this.#context;
    // The successors beyond the limit on states would be found in vain, and sorted on the slow path.
    const untilLimit = Math.ceil(((maxStates - counters.states) * (counters.expanded + 1)) / (counters.states + 1));
    const most = workers.shareIfWide(levelEnd - first, this.#stateTime) ? workers.plan.batch : MAX_BATCH_ALONE;
    const count = Math.min(end - first, this.#size, most, Math.max(MIN_NEAR_LIMIT, untilLimit));
    return foundStates.archive?.batchOf(first, count) ?? count;
  }

  #limitDuration(count: number, duration: number): void {
    const { plan, isParallel, active } = this.#context.workers;
    // Time spent waiting for other workers must not become a reason to share.
    this.#stateTime = isParallel ? Math.min(this.#stateTime, (duration * active) / count) : duration / count;
    const affordable = Math.max(1, Math.floor((count * MAX_DURATION) / duration));
    if (duration > MAX_DURATION) this.#size = affordable;
    else if (plan.isHosted) this.#size = Math.min(this.#size, affordable);
  }

  /**
   * Ends the search if `body` runs out of memory: compiled code traps if the heap of interned values is full, and a
   * `for` may exhaust the stack. Any other error is a bug.
   */
  #endIfExhausted(body: () => void): void {
    const { workers, heapRoom } = this.#context;
    try {
      workers.worker.instance.withHeapRoom(heapRoom(), body);
    } catch (error) {
      if (!workers.heapIsFull && !isExhaustion(error)) throw error;
      this.#context.counters.end = "memory";
      this.#context.counters.isStackExhausted = isStackOverflow(error);
    }
  }
}

/** The most states in a block, which one worker expands at a time. */
const BLOCK = 512;
/** Hosted code takes longer for a state. At the end of a phase, a worker waits for half a block on average. */
const HOSTED_BLOCK = 4;

/** The batch in the memory of the workers. It passes through `load`, `expand`, `lookUp`, `accept` and `append`. */
export class Batch {
  readonly #workers: Workers;
  readonly #foundStates: FoundStates;
  readonly #delayed: DelayedDuplicates;

  constructor(workers: Workers, foundStates: FoundStates, delayed: DelayedDuplicates) {
    this.#workers = workers;
    this.#foundStates = foundStates;
    this.#delayed = delayed;
  }

  /** Loads `count` states from the number `first` on, and divides them into blocks. */
  load(first: number, count: number): void {
    const { plan, isParallel, active } = this.#workers;
    if (first !== NOWHERE) this.#foundStates.copyToBatch(this.#workers, first, count);
    const least = Math.min(plan.isHosted ? HOSTED_BLOCK : BLOCK, Math.ceil(count / 8));
    const size = isParallel ? Math.max(Math.ceil(count / blocksFor(active)), least) : count;
    this.#begin(first, count, size, this.#delayed.isActive ? lookUpMode.delay : lookUpMode.add);
  }

  /** Takes the place of `lookUp` for a delayed batch whose candidates are restored. Returns how many are new. */
  dropDuplicates(first: number, count: number, blockSize: number): number {
    this.#begin(first, count, blockSize, lookUpMode.resolve);
    this.resetOutput();
    this.#workers.run("probe");
    return present(this.countNew());
  }

  #begin(first: number, count: number, size: number, mode: number): void {
    const { plan, worker } = this.#workers;
    const { views } = worker;
    const blocks = Math.ceil(count / size);
    views.put(cell.first, first);
    views.put(cell.found, this.#foundStates.length);
    views.put(cell.count, count);
    views.put(cell.block, size);
    views.put(cell.blockPositions, 64 * Math.floor(plan.positions / 64 / blocks));
    views.put(cell.lookUpMode, mode);
    views.put(cell.stop, 0);
  }

  /** Writes a record for each successor. */
  expand(): void {
    this.resetOutput();
    this.#workers.run("expand", () => this.#foundStates.archive?.keys.commit());
  }

  /** Returns the number of records for each shard. */
  countRecords(): readonly number[] {
    const { shards, worker } = this.#workers;
    return shards.map((_, shard) => worker.countRecords(shard));
  }

  /** Looks up all successors in the visited set, and adds them. Returns how many are new: see `countNew`. */
  lookUp(): number | undefined {
    this.#workers.run("probe");
    this.#foundStates.archive?.team.addKeys();
    return this.countNew();
  }

  /** Returns how many successors are new. Undefined if a shard had no memory for its part. */
  countNew(): number | undefined {
    const { plan, worker } = this.#workers;
    let sum = 0;
    for (let shard = 0; shard < plan.shards; shard++) {
      const count = worker.views.get(plan.newCounts + 4 * shard);
      if (count < 0) return undefined;
      sum += count;
    }
    return sum;
  }

  /** Numbers the new states and evaluates their predicates. Returns false if there is an event to report. */
  accept(): boolean {
    const excluded = this.#workers.readExcluded();
    this.#workers.run("accept");
    if (!this.isStopped) return true;
    this.#workers.restoreExcluded(excluded);
    return false;
  }

  /**
   * Adds the `count` accepted states to those found. Returns how many satisfy all constraints.
   *
   * @param firstBranch is added to each branch index
   */
  append(count: number, firstBranch = 0): number {
    this.#foundStates.append(this.#workers, count, this.#sum(own.hasWideBranch) > 0, firstBranch);
    return this.#workers.plan.constraints === 0 ? count : this.#sum(own.inside);
  }

  /** Clears the output of the last batch. On the slow path, the first worker writes all records to one buffer. */
  resetOutput(isOnSlowPath = false): void {
    const { plan, worker, codes } = this.#workers;
    const { words } = worker.views;
    for (const { area } of codes) {
      for (let at = area.start; at < area.start + own.phaseTimes; at += 4) words[at >>> 2] = 0;
      words[(area.start + own.staged) >>> 2] = area.stage;
      for (let shard = 0; shard < plan.shards; shard++) {
        const out = area.out + shard * area.shardRecords * plan.record;
        const at = (area.start + own.outBuffers + 8 * shard) >>> 2;
        words[at] = out;
        words[at + 1] = isOnSlowPath ? 0 : out + area.shardRecords * plan.record;
      }
    }
  }

  /** True if a worker has stopped: there is an event to report (`hasEvent`), or no room for all successors. */
  get isStopped(): boolean {
    return this.#workers.worker.views.get(cell.stop) !== 0;
  }

  get hasEvent(): boolean {
    return this.#sum(own.hasEvent) > 0;
  }

  get steps(): number {
    return this.#sum(own.steps) + 2 ** 32 * this.#sum(own.steps + 4);
  }

  /** States that are expanded. There are none while the initial states are being found. */
  get expanded(): number {
    const { views } = this.#workers.worker;
    return views.get(cell.first) >>> 0 === NOWHERE ? 0 : this.countInside(views.get(cell.count));
  }

  /** Returns how many of the first `count` states satisfy all constraints. */
  countInside(count: number): number {
    const { plan, worker } = this.#workers;
    if (plan.constraints === 0) return count;
    const { bytes } = worker.views;
    let inside = 0;
    for (let at = plan.excluded; at < plan.excluded + count; at++) inside += bytes[at] === 0 ? 1 : 0;
    return inside;
  }

  /** Returns how many branches the first `count` states have. */
  countBranches(count: number): number {
    const { plan, worker } = this.#workers;
    const from = plan.branches >>> 2;
    return worker.views.words.subarray(from, from + count).reduce((sum, branches) => sum + branches, 0);
  }

  /** Sums a cell over all workers. */
  #sum(which: number): number {
    const { codes, worker } = this.#workers;
    return codes.reduce((sum, { area }) => sum + (worker.views.get(area.start + which) >>> 0), 0);
  }
}
