import { limits } from "../../../core/base/limits.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { ActionCounts, type End, SearchCounters } from "../../../core/contracts/search-counters.js";
import type { CompiledModel } from "../../abi/abi.js";
import { endsBelow } from "../../abi/node-store.js";
import { MemoryBudget, reasonOf } from "../storage/memory-budget.js";
import type { Predecessors } from "../storage/predecessors.js";
import type { Rows } from "../storage/row-file.js";
import { Batch, BatchSearch } from "./batch.js";
import { bytesOf, hasSameLayout, headOf, restore, type SavedBytes, type SavedSearch } from "./checkpoint.js";
import { CountedActions } from "./counted-actions.js";
import { DelayedDuplicates } from "./delayed-duplicates.js";
import { FoundStates } from "./found-states.js";
import { GraphValues } from "./graph-values.js";
import { InitialSearch } from "./initial-search.js";
import { nodesOf } from "./interned-nodes.js";
import type { Frontier } from "./narrow-levels.js";
import { type PackedOptions, SHARD_BYTES, workersOptions } from "./options.js";
import { type RetainedStates, retainedStatesOf } from "./retained-states.js";
import { SampledExpansions } from "./sampled-expansions.js";
import type { SearchListener } from "./search-listener.js";
import { type SearchContext, SlowPath } from "./slow-path.js";
import { StepLog } from "./step-log.js";
import { ValueBudget } from "./value-budget.js";
import { ValueHeap } from "./value-heap.js";
import { cell } from "./worker/memory-map.js";
import { type Profile, Workers } from "./workers.js";

/** State numbers have 32 bits, and the last one means "none". */
const MAX_STATES = limits.states.value;

/** With a disk, a shard may always take this much, so that it has room for a batch. All of them may take this share. */
const LEAST_FOR_SHARDS = { bytes: 2 ** 20, share: 1 / 16 };

/** The `failure` of a search that runs out of state numbers. */
export const NUMBERS_EXHAUSTED = "no number is left";

/** The `failure` of a search whose values fill their store, although its memory limit allows more. */
export const STORE_EXHAUSTED = "the store of values is full";

/** The `failure` of a search that has a disk, but no memory for the values that it needs at once. */
export const VALUES_UNSPILLED = "the values cannot spill";

/**
 * Breadth-first search over packed states, with the same order and counters as the reference search
 * (src/core/search/breadth-first.ts). Only compiled code can read a packed state. To show one, replay its `path`.
 */
export class PackedSearch {
  readonly #options: PackedOptions;
  readonly #context: SearchContext;
  readonly counters = new SearchCounters();
  readonly #workers: Workers;
  readonly #foundStates: FoundStates;
  readonly #delayed: DelayedDuplicates;
  readonly #batches: BatchSearch;
  readonly #initial: InitialSearch;
  readonly #budget: MemoryBudget;
  readonly #valueBudget: ValueBudget | undefined;
  readonly #graphValues: GraphValues | undefined;
  readonly #log: StepLog | undefined;
  readonly #samples: SampledExpansions | undefined;
  readonly #frontier: Frontier = { next: 0, levelEnd: 0 };
  #levelStart = 0;
  /** A resumed search whose checkpoint has no step invariants checks those of the states from here up to `end`. */
  readonly #uncheckedSteps = { next: 0, end: 0 };
  /** The search pauses when it has expanded all states below this number. */
  pauseAt = Number.POSITIVE_INFINITY;
  /** True if the search resumes a checkpoint of other code, so that its states were packed again. */
  isRebuilt = false;

  constructor(model: CompiledModel, listener: SearchListener, options: PackedOptions) {
    this.#options = options;

    const forWorkers = workersOptions(options, model.isHosted);
    const workers = new Workers(model, forWorkers, (...verdict) => slowPath.onVerdict(...verdict));
    const mayArchive =
      options.disk && model.storage && workers.heapStart !== undefined && !model.storage().hasHiddenNodes;
    const values = mayArchive ? new ValueHeap(workers, model) : undefined;
    const heldByValues = (): number => values?.held ?? workers.worker.instance.storeBytes;
    const { plan } = workers;
    this.#budget = new MemoryBudget(
      options,
      () => workers.shards.reduce((sum, { bytes }) => sum + bytes, heldByValues()),
      plan.bytes,
      {
        bytes: () => workers.threadBytes,
        dismiss: () => workers.dismissThreads(),
        onDismissed: () => this.#setMemoryLimits(),
      },
    );
    workers.budget = this.#budget;
    this.#budget.chunks.isShared = plan.workers > 1;
    this.#workers = workers;
    this.#log = workers.recorders && new StepLog(workers.recorders, this.#budget);
    this.#foundStates = new FoundStates(
      plan.state,
      {
        hasConstraints: plan.constraints > 0,
        hasSleepSets: plan.hasSleepSets ?? false,
        retainStates: options.retainStates ?? false,
      },
      this.#budget.chunks,
    );
    this.#delayed = new DelayedDuplicates(workers, this.counters, this.#budget, options.spillNow ?? (() => false));
    const context: SearchContext = {
      model,
      workers,
      batch: new Batch(workers, this.#foundStates, this.#delayed),
      counters: this.counters,
      foundStates: this.#foundStates,
      delayed: this.#delayed,
      log: this.#log,
      listener,
      maxStates: options.maxStates ?? Number.POSITIVE_INFINITY,
      stop: () => options.stop?.() ?? false,
      onActivity: options.onActivity,
      onLevel: (first, end) => this.#onLevel(first, end),
      heapRoom: () => {
        const dropped = values === undefined ? 0 : values.peak - values.bytes;
        const dismissible = workers.codes.length > 1 ? workers.threadBytes : 0;
        return this.#budget.utmost + dropped + dismissible;
      },
      relieveMemory: (more) => this.#relieveMemory(more),
      reclaimGarbage: () => {
        const hadGarbage = this.#budget.reclaimGarbage();
        this.#setMemoryLimits();
        return hadGarbage;
      },
    };
    this.#context = context;
    if (options.countsActions) this.counters.actions = new ActionCounts(model.transitions);
    context.actions = this.counters.actions && new CountedActions(context, this.counters.actions);
    const slowPath = new SlowPath(context);
    this.#valueBudget = values && new ValueBudget(context, values, this.#budget, options);
    context.valueBudget = this.#valueBudget;
    this.#graphValues =
      this.#valueBudget && values && new GraphValues(context, values, this.#valueBudget, this.#budget.graph);
    if (this.#graphValues !== undefined) this.#log?.follow(this.#graphValues);
    this.#samples = listener.onSample && model.storage && new SampledExpansions(context, model.storage());
    this.#batches = new BatchSearch(context, slowPath);
    this.#initial = new InitialSearch(context, slowPath, () => this.#observeLimits());
    this.#setMemoryLimits();
    if (options.from !== undefined) this.#restore(options.from.head.search, options.from);
    else if (model.watchesStandstills) this.counters.standstill = "none";
    this.#shareLevel();
  }

  /** States found, including those outside the constraints. */
  get found(): number {
    return this.#foundStates.length;
  }

  /** For each transition, a number that is not zero if it was ever taken. */
  get taken(): ArrayLike<number> {
    return this.#workers.flags("taken");
  }

  /** For each transition, a number that is not zero if it ever changed the state. */
  get changed(): ArrayLike<number> {
    return this.#workers.flags("changed");
  }

  /** For each constraint, how many states violate it, and the least of their numbers. */
  get excluded(): readonly { readonly count: number; readonly first: number }[] {
    return this.#workers.excludedBy();
  }

  get evaluations() {
    return this.#workers.evaluations(this.#context.model.sites);
  }

  get profile(): Profile {
    return this.#workers.profile;
  }

  /** The cost of each transition. Undefined if the code does not measure it. */
  get costs() {
    return this.#workers.costs;
  }

  /** Bytes of the found states and of the visited set. */
  get used(): number {
    return this.#workers.shards.reduce((sum, { bytes }) => sum + bytes, 0) + this.#budget.chunks.bytes;
  }

  /** Stops the evaluation of an invariant. The reachables follow the invariants. */
  markDecided(index: number): void {
    this.#workers.markDecided(index);
  }

  /** See `Predecessors.path`. */
  path(number: number): readonly number[] {
    return this.#foundStates.predecessors.path(number);
  }

  /** See `Predecessors.arrival`. */
  arrival(number: number): ReturnType<Predecessors["arrival"]> {
    return this.#foundStates.predecessors.arrival(number);
  }

  /**
   * All states found so far. Undefined unless `retainStates` is set, or if the search ended in the middle of a batch.
   */
  get retained(): RetainedStates | undefined {
    return retainedStatesOf(this.#context, this.#budget.graph, this.#graphValues);
  }

  /** Returns the content of a checkpoint. Undefined at a limit or violation. Read `pieces` before it goes on. */
  save(): { readonly search: SavedSearch; pieces(): Iterable<Uint8Array> } | undefined {
    if (this.#uncheckedSteps.next < this.#uncheckedSteps.end) return undefined;
    if (this.counters.end === undefined) this.resolveDuplicates();
    const { end = "stopped", hasPartialExpansion } = this.counters;
    if ((end !== "stopped" && end !== "exhausted") || hasPartialExpansion) return undefined;
    return { search: headOf(this.#context, this.#frontier), pieces: () => bytesOf(this.#context) };
  }

  get spilled(): number {
    return this.#budget.spilled;
  }

  /** How many states, the first ones, are expanded or excluded. */
  get position(): number {
    return this.#frontier.next;
  }

  /** Searches up to `batches` more batches. Returns false when the search has ended. */
  advance(batches: number): boolean {
    const counters = this.counters;
    if (counters.level === 0) this.#findInitial();
    const frontier = this.#frontier;
    const unchecked = this.#uncheckedSteps;
    for (let left = batches; left > 0 && counters.end === undefined; left--) {
      if (unchecked.next < unchecked.end) {
        this.#options.onActivity?.("checking the steps of the checkpoint");
        this.#endIfDiskFails(() => {
          unchecked.next = this.#batches.checkSteps(unchecked.next, unchecked.end);
        });
        if (counters.end === undefined && this.#options.stop?.()) counters.end = "stopped";
        continue;
      }
      const { next, levelEnd } = frontier;
      this.#valueBudget?.beginBatch();
      if ((next === levelEnd && !this.#enterLevel()) || next >= this.pauseAt) break;
      this.#endIfDiskFails(() => {
        if (next === levelEnd) this.#batches.expandNarrow(frontier, this.pauseAt, this.#options.maxDepth ?? Infinity);
        if (frontier.next === next && counters.end === undefined)
          frontier.next = this.#batches.expand(next, Math.min(frontier.levelEnd, this.pauseAt), frontier.levelEnd);
        if (this.#workers.worker.views.get(cell.hasStandstill) !== 0) counters.standstill = "seen";
        if (counters.end === undefined) this.#samples?.afterBatch(next, frontier.next);
        this.#foundStates.dropBefore(frontier.next);
        if (counters.end === undefined && this.#valueBudget !== undefined)
          this.#batches.relieveValues(this.#valueBudget, frontier.next - next, () => this.resolveDuplicates());
      });
      this.#observeLimits();
      if (counters.end === undefined && this.#options.stop?.()) this.end("stopped");
    }
    counters.isAtStartOfLevel = frontier.next === this.#levelStart;
    counters.hasWrongMemo = this.#workers.hasWrongMemo;
    if (counters.hasWrongMemo) counters.end ??= "stopped";
    if (counters.end !== undefined) this.release();
    return counters.end === undefined;
  }

  /** Ends the search between two batches if it has no room for the next one. */
  #observeLimits(): void {
    if (this.counters.end === undefined) this.#workers.rehash();
    if (this.#workers.heapIsFull) this.counters.end ??= "memory";
    this.#relieveMemory();
    this.#setMemoryLimits();
    this.#checkNumbers();
  }

  /** The values of a state that is not dropped. Undefined if the model has no layout to read them by. */
  valuesOf(number: number): readonly Datum[] | undefined {
    return this.#context.model.storage?.().values(this.#foundStates.wordsOf(number), nodesOf(this.#workers));
  }

  /** Defined for lowered code. Returns a function like `valuesOf` for `Engine.ids`. */
  idReader(): ((number: number) => Int32Array) | undefined {
    const idsOf = this.#context.model.storage?.().idReader?.(nodesOf(this.#workers));
    return idsOf && ((number) => idsOf(this.#foundStates.wordsOf(number)));
  }

  /** Returns a sample of the states in the order of their numbers. Each function decodes one, to its ids if it can. */
  sample(isByNumber = false): readonly (() => readonly Datum[] | Int32Array)[] {
    const { rows: states, sample, archive } = this.#foundStates;
    this.#endIfDiskFails(() => {
      // The archive may be loaded in part.
      if (archive !== undefined && (this.counters.end === "memory" || this.counters.end === "disk")) return;
      sample.addBefore(this.found, states);
      if (!isByNumber) sample.add(this.found - 1, states);
    });
    const storage = this.#context.model.storage?.();
    const rows = isByNumber ? sample.numberedRows(this.found) : sample.rows;
    if (storage === undefined) return [];
    return rows.map((row) => () => {
      const [state, nodes] = [new Uint32Array(row.buffer), nodesOf(this.#workers)];
      return storage.idReader?.(nodes)(state) ?? storage.values(state, nodes);
    });
  }

  #restore(saved: SavedSearch, from: SavedBytes): void {
    const relieveMemory = (more: readonly Rows[] = []): void => {
      this.#relieveMemory(more);
      this.#setMemoryLimits();
    };
    this.isRebuilt = !hasSameLayout(this.#context, saved);
    this.#endIfDiskFails(() => {
      if (!restore(this.#context, saved, from, relieveMemory)) this.counters.end = "memory";
    });
    this.#frontier.next = saved.next;
    this.#frontier.levelEnd = saved.levelEnd;
    if (this.#options.hasUncheckedSteps) this.#uncheckedSteps.end = saved.next;
  }

  /** Moves lists to disk if memory is short. `more` are lists besides those of the search. */
  #relieveMemory(more: readonly Rows[] = []): void {
    this.#log?.relieveMemory();
    this.#endIfDiskFails(() => {
      const lists = [...this.#foundStates.movable, ...(this.#log?.movable ?? []), ...this.#delayed.lists, ...more];
      if (!this.#budget.spillIfNeeded(lists)) this.counters.end ??= "memory";
    });
  }

  /** Ends the search if the disk is full or cannot be read. */
  #endIfDiskFails(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.counters.failure = reasonOf(error);
      this.counters.end ??= "disk";
    }
  }

  /** Lets the visited set use all free memory. Once a shard has moved to disk, the shards grow no more. */
  #setMemoryLimits(): void {
    const { shards } = this.#workers;
    const each = this.#delayed.hasSpilledShard ? 0 : this.#budget.room / shards.length;
    const least = this.#leastShardBytes;
    shards.forEach((shard, index) => {
      this.#workers.setMemoryLimits(index, Math.min(SHARD_BYTES, Math.max(least, Math.floor(shard.bytes + each))));
    });
  }

  get #leastShardBytes(): number {
    const { disk, resident } = this.#options;
    if (this.#foundStates.archive !== undefined) return LEAST_FOR_SHARDS.bytes;
    if (disk === undefined || resident === undefined || !Number.isFinite(this.#budget.total)) return 0;
    const share = Math.min(LEAST_FOR_SHARDS.share * this.#budget.total, this.#budget.promised / 2);
    return Math.max(LEAST_FOR_SHARDS.bytes, share / this.#workers.shards.length);
  }

  #findInitial(): void {
    const counters = this.counters;
    this.#valueBudget?.beginBatch();
    this.#endIfDiskFails(() => this.#batches.findInitial(this.#initial));
    this.#context.listener.onLevelEnd();
    counters.enterFirstLevel();
    this.#shareLevel();
    this.#frontier.levelEnd = this.found;
    if (counters.isAtDepthLimit(this.#options.maxDepth)) counters.end ??= "max-depth";
    if (counters.end === undefined) this.#options.onActivity?.();
  }

  /** Ends the search if state numbers may not suffice for the candidates and the next batch. */
  #checkNumbers(): void {
    const candidates = this.#delayed.candidates.length;
    if (this.found + candidates + this.#workers.plan.records <= MAX_STATES) return;
    this.counters.failure = NUMBERS_EXHAUSTED;
    this.counters.end ??= "memory";
  }

  /** Ends the search between two batches. Resolves all candidates first, so that it can be resumed. */
  end(reason: End): void {
    this.resolveDuplicates();
    this.counters.end ??= reason;
    this.release();
  }

  /** Ends the threads. */
  release(): void {
    const { store, heapIsFull } = this.#workers;
    if (heapIsFull && store !== undefined && endsBelow(store, this.#options.memory ?? 0))
      this.counters.failure = STORE_EXHAUSTED;
    if (this.counters.end === "memory" && this.#valueBudget?.isOverrun) this.counters.failure ??= VALUES_UNSPILLED;
    this.#workers.endThreads();
  }

  /** Adds all candidates that are new to the states found. The search does so at the end of each level. */
  resolveDuplicates(): void {
    this.#endIfDiskFails(() => this.#batches.resolveDuplicates());
  }

  #enterLevel(): boolean {
    const counters = this.counters;
    this.resolveDuplicates();
    this.#context.listener.onLevelEnd();
    if (counters.end !== undefined) return false;
    this.#frontier.levelEnd = this.found;
    counters.level += 1;
    this.#onLevel(this.#frontier.next, this.found);
    const { rows, sample } = this.#foundStates;
    this.#endIfDiskFails(() => sample.addLevel(counters.level, this.#frontier.next, rows));
    if (counters.end !== undefined) return false;
    if (this.#frontier.next === this.#frontier.levelEnd) counters.end = "exhausted";
    else if (counters.isAtDepthLimit(this.#options.maxDepth)) counters.end = "max-depth";
    return counters.end === undefined;
  }

  #onLevel(first: number, end: number): void {
    this.#levelStart = first;
    this.#shareLevel();
    this.#samples?.onLevel(first, end);
  }

  /** Retained states are expanded again later, when their levels are not known. */
  #shareLevel(): void {
    if (!this.#options.retainStates) this.#workers.worker.views.put(cell.newLevel, this.counters.level + 1);
  }
}
