import { BranchCounter } from "../../../core/contracts/branch-counter.js";
import type { SearchCounters } from "../../../core/contracts/search-counters.js";
import { type CompiledModel, STEP_INVARIANT } from "../../abi/abi.js";
import { LATE, type SlowPathAccess } from "../../abi/hosted.js";
import { NOWHERE } from "../storage/predecessors.js";
import type { Rows } from "../storage/row-file.js";
import type { Shard } from "../visited/shard.js";
import { isSameAt } from "../words.js";
import type { Batch } from "./batch.js";
import type { CountedActions } from "./counted-actions.js";
import type { DelayedDuplicates } from "./delayed-duplicates.js";
import type { FoundStates } from "./found-states.js";
import { ParkedRecords } from "./parked-records.js";
import type { SearchListener } from "./search-listener.js";
import type { StepLog } from "./step-log.js";
import type { ValueBudget } from "./value-budget.js";
import { cell, own, SLEEP_SET_BITS, STAGE_BYTES } from "./worker/memory-map.js";
import type { Workers } from "./workers.js";

/*
 * An *event* is anything that has to be reported: a fault, a violated claim or a deadlock. *Hosted* code consists of
 * stubs that call an evaluator in JavaScript, as for TLA+ that is not lowered. A successor is *staged* while it waits
 * in a small buffer of its worker, from which it moves to the out-buffer.
 */

/** What the parts of a packed search share. */
export interface SearchContext {
  readonly model: CompiledModel;
  readonly workers: Workers;
  readonly batch: Batch;
  readonly counters: SearchCounters;
  readonly foundStates: FoundStates;
  readonly delayed: DelayedDuplicates;
  readonly log: StepLog | undefined;
  /** Undefined if the values are never dropped. It is set once, before the search. */
  valueBudget?: ValueBudget | undefined;
  /** Defined if `counters.actions` is. It is set once, before the search. */
  actions?: CountedActions | undefined;
  readonly listener: SearchListener;
  readonly maxStates: number;
  /** Returns true to end the search. */
  readonly stop: () => boolean;
  /** See `BreadthOptions`. */
  readonly onActivity: ((activity: string) => void) | undefined;
  /** Called when a batch enters a further level, with the range of its states. */
  readonly onLevel: (first: number, end: number) => void;
  /** Returns the bytes of new values with which the search could not go on. */
  readonly heapRoom: () => number;
  /** Called repeatedly in long work. Moves data to disk if memory is short, or ends the search. */
  readonly relieveMemory: (more?: readonly Rows[]) => void;
  /** Lets the visited set use the memory of garbage. Returns false if there is none. */
  readonly reclaimGarbage: () => boolean;
}

/** Branches of hosted code between two checks of the limits. */
export const HOSTED_PIECE = 1 << 12;
/** The memory is checked more often, since the values of one branch can be large. */
const MEASURED_PIECE = 1 << 7;
/** The fast path observes no stop, so hosted code leaves it at this many branches, or at twice the most so far. */
const HOSTED_BRANCHES = 1 << 16;

/**
 * Searches a batch in this thread alone, one state and one branch after another, and reports every event. A batch takes
 * this path if the fast path (batch.ts) encounters an event. So the first event, and the counters if the search ends
 * there, are those of a sequential search.
 */
export class SlowPath implements SlowPathAccess {
  readonly #context: SearchContext;
  readonly #branches: BranchCounter;
  #hostedLimit = HOSTED_BRANCHES;
  /** If false, a verdict only stops the batch. */
  #isListening = false;
  #isEndedByListener = false;
  /** The verdicts on steps of the state that is being expanded. Undefined if none is. */
  #stepVerdicts: StepVerdict[] | undefined;
  /** True while the state that is being expanded may be the first standstill. */
  #mayStandStill = false;

  constructor(context: SearchContext) {
    this.#context = context;
    this.#branches = new BranchCounter(context.workers.plan.transitions, context.counters);
    this.#limitFastPath();
  }

  /** Makes a state take this path if its branches have to be counted, or if no batch has room for them. */
  #limitFastPath(): void {
    const { plan, worker } = this.#context.workers;
    const staged = Math.ceil(STAGE_BYTES / plan.record);
    const limit = Math.min(this.#branches.threshold - staged, plan.positions);
    worker.views.put(cell.branchLimit, plan.isHosted ? Math.min(limit, this.#hostedLimit) : limit);
  }

  get isLate(): boolean {
    return this.#context.counters.states >= LATE;
  }

  atStep(act: () => void): void {
    const { worker, area } = this.#context.workers;
    this.#stepVerdicts?.push({ act, branch: worker.views.get(area.start + own.key) });
  }

  /** Calls code that may print. */
  #inOrder<T>(call: () => T): T {
    const { evaluator } = this.#context.workers.worker.instance;
    if (evaluator === undefined || evaluator.slowPath !== undefined) return call();
    evaluator.slowPath = this;
    try {
      return call();
    } finally {
      evaluator.slowPath = undefined;
    }
  }

  /** Receives every verdict of the compiled code. */
  onVerdict(kind: number, index: number, truth: number, number: number): void {
    const { workers, listener } = this.#context;
    if (this.#stepVerdicts !== undefined && kind === STEP_INVARIANT) {
      const branch = workers.worker.views.get(workers.area.start + own.key);
      this.#stepVerdicts.push({ index, truth, branch });
    } else if (!this.#isListening) workers.worker.views.put(workers.area.start + own.hasEvent, 1);
    else if (listener.onVerdict(kind, index, truth, number >>> 0)) this.#isEndedByListener = true;
  }

  /** Searches the states of records as initial ones. `first` is the branch index of the first. */
  searchInitial(records: Int32Array, first: number): void {
    const { workers, counters } = this.#context;
    const { plan, worker, area } = workers;
    const width = plan.record >>> 2;
    for (let at = 0; at * width < records.length && counters.end === undefined; at++) {
      worker.views.words.set(records.subarray(at * width, (at + 1) * width), area.out >>> 2);
      if (this.#addIfNew(area.out)) this.#accept(area.out, NOWHERE, first + at);
    }
  }

  /**
   * Searches the batch that is loaded, or as much of it as there is room for. Returns how many states that are.
   *
   * @param first the number of its first state
   */
  expand(first: number): number {
    const { workers, counters, listener, valueBudget } = this.#context;
    const { plan, worker } = workers;
    const count = worker.views.get(cell.count);
    for (let at = 0; at < count && counters.end === undefined; at++) {
      if (plan.constraints > 0 && worker.views.bytes[plan.excluded + at] !== 0) continue;
      if (at > 0 && valueBudget?.isCrowded) return at;
      const state = plan.states + at * plan.state;
      this.#mayStandStill = counters.standstill === "none";
      const branches = this.#search(first + at, at, state, () => worker.call.expand(state));
      if (counters.end !== undefined) break;
      counters.expanded += 1;
      this.#branches.endState();
      this.#hostedLimit = Math.max(this.#hostedLimit, 2 * branches);
      this.#limitFastPath();
      if (this.#mayStandStill && worker.call.mayTerminate(state) !== 1) counters.standstill = "seen";
      const truth = branches === 0 || worker.hasCrashes ? worker.call.mayTerminate(state) : 1;
      if (truth !== 1 && listener.onDeadlock(first + at, truth)) counters.end = "violation";
    }
    return count;
  }

  /** Checks the step invariants on the steps of the batch that is loaded. Its states were expanded before. */
  checkSteps(first: number): void {
    const { workers, counters } = this.#context;
    const { plan, worker } = workers;
    const count = worker.views.get(cell.count);
    for (let at = 0; at < count && counters.end === undefined; at++) {
      if (plan.constraints > 0 && worker.views.bytes[plan.excluded + at] !== 0) continue;
      const state = plan.states + at * plan.state;
      this.#search(first + at, at, state, () => worker.call.expand(state), true);
    }
  }

  /**
   * Searches the branches of one state, as many at a time as the out-buffer holds. Returns how many there are.
   *
   * @param isExpanded true if the successors are known
   */
  #search(number: number, at: number, state: number, call: () => void, isExpanded = false): number {
    const { workers, batch, counters } = this.#context;
    const { worker, area } = workers;
    const { evaluator } = worker.instance;
    let branches = 0;
    for (let isFull = true; isFull && counters.end === undefined;) {
      batch.resetOutput(true);
      const { views } = worker;
      views.put(area.start + own.key + 4, at);
      views.put(area.start + own.state, state);
      views.put(area.start + own.skip, branches);
      views.put(area.start + own.isOnSlowPath, 1);
      const stepVerdicts: StepVerdict[] = [];
      this.#stepVerdicts = stepVerdicts;
      const searchRecords = (hasMore: boolean): boolean => {
        const end = views.get(area.start + own.outBuffers) >>> 0;
        for (let record = area.out; record < end && counters.end === undefined; record += workers.plan.record) {
          this.#reportSteps(number, record, stepVerdicts);
          this.#mayStandStill &&= this.#isSameState(record, state);
          if (!isExpanded) this.#searchRecord(number, record);
        }
        views.put(area.start + own.outBuffers, area.out);
        // One state can have millions of branches, so a stop is also observed between them.
        if (hasMore && counters.end === undefined && this.#context.stop()) {
          counters.end = "stopped";
          counters.hasPartialExpansion = true;
        }
        return counters.end === undefined;
      };
      if (evaluator !== undefined) evaluator.afterBranch = this.#inPieces(() => searchRecords(true));
      try {
        this.#inOrder(call);
      } finally {
        if (evaluator !== undefined) evaluator.afterBranch = undefined;
        views.put(area.start + own.isOnSlowPath, 0);
        this.#stepVerdicts = undefined;
      }
      branches = views.get(area.start + own.key);
      isFull = views.get(area.start + own.isFull) !== 0;
      searchRecords(isFull);
    }
    return branches;
  }

  /** Returns a function that counts the branches of hosted code, and has them searched before the buffer is full. */
  #inPieces(searchRecords: () => boolean): () => boolean {
    const { workers, counters, relieveMemory } = this.#context;
    const size = Math.min(HOSTED_PIECE, workers.area.shardRecords);
    let branches = 0;
    return () => {
      if (++branches % MEASURED_PIECE === 0) relieveMemory();
      return branches % size > 0 ? counters.end === undefined : searchRecords();
    };
  }

  #isSameState(one: number, other: number): boolean {
    const { plan, worker } = this.#context.workers;
    const { words } = worker.views;
    return isSameAt(words, one >>> 2, words, other >>> 2, plan.state >>> 2);
  }

  #reportSteps(from: number, record: number, verdicts: readonly StepVerdict[]): void {
    const { counters, listener } = this.#context;
    const [branch] = this.#halvesOfKey(record);
    for (const each of verdicts) {
      if (each.branch !== branch) continue;
      if ("act" in each) each.act();
      else if (listener.onStepVerdict(each.index, each.truth, from, branch)) counters.end = "violation";
    }
  }

  #searchRecord(number: number, record: number): void {
    const { workers, counters, listener } = this.#context;
    const { words } = workers.worker.views;
    const [branch, high] = this.#halvesOfKey(record);
    this.#context.actions?.addBranch(number, high < 0 ? undefined : high - 1);
    if (high < 0) {
      const [location = 0, transition = 0] = words.subarray(record >>> 2, (record >>> 2) + 2);
      if (listener.onError(number, branch, transition, location)) counters.end = "violation";
      return;
    }
    counters.steps += 1;
    this.#branches.add(high - 1);
    if (this.#addIfNew(record)) this.#accept(record, number, branch);
  }

  /** Adds a record's state to the visited set. Returns true if it is new. Ends the search if there is no memory. */
  #addIfNew(record: number): boolean {
    const { workers, counters, delayed, foundStates } = this.#context;
    const { plan, worker } = workers;
    const index = plan.shards === 1 ? 0 : worker.call.shardOf(record);
    delayed.makeRoom(index);
    const shard = worker.shardAt(index);
    const added = shard.reserve(1) ? this.#lookUp(shard, record) : -1;
    if (added < 0 && this.#context.reclaimGarbage()) return this.#addIfNew(record);
    if (added < 0) counters.end = "memory";
    if (added > 0 && foundStates.archive !== undefined) return foundStates.archive.add(record);
    return added > 0 && !delayed.isOnDisk(index, worker.views.bytes.subarray(record, record + plan.state));
  }

  #lookUp(shard: Shard, record: number): number {
    const { plan, worker } = this.#context.workers;
    shard.batch(0).set(worker.views.bytes.subarray(record, record + plan.record));
    return shard.probe(1);
  }

  #accept(record: number, predecessor: number, branch: number): void {
    const { workers, counters, foundStates, maxStates } = this.#context;
    const { plan, worker } = workers;
    if (counters.states >= maxStates) {
      counters.end ??= "max-states";
      return;
    }
    const number = foundStates.length;
    foundStates.push(worker.views.bytes.subarray(record, record + plan.state), predecessor, branch);
    this.#isListening = true;
    this.#isEndedByListener = false;
    try {
      const isInside = !plan.hasPredicates || this.#inOrder(() => worker.call.checkState(record, number)) !== 0;
      foundStates.pushExcluded(!isInside);
      counters.addFound(1, isInside ? 1 : 0);
    } finally {
      this.#isListening = false;
    }
    if (this.#isEndedByListener) counters.end = "violation";
  }

  /**
   * Accepts the new states of a batch that the fast path has expanded and looked up, in the order of their keys. If a
   * shard had no memory for its records, they are looked up here.
   *
   * @param firstBranch is added to each branch index
   */
  accept(first: number, firstBranch = 0): void {
    const { batch, counters } = this.#context;
    const before = { steps: counters.steps, expanded: counters.expanded };
    const records = this.#newRecords();
    // The enumeration of the initial states holds values.
    const parked = first === NOWHERE ? undefined : new ParkedRecords(this.#context, records);
    for (const [index, { address, isNew, at, branch }] of records.entries()) {
      parked?.prepare(index, address);
      const predecessor = first === NOWHERE ? NOWHERE : first + at;
      if (counters.end === undefined && (isNew || this.#addIfNew(address)))
        this.#accept(address, predecessor, firstBranch + branch);
      if (counters.end === undefined) continue;
      counters.steps = before.steps + (first === NOWHERE ? 0 : batch.countBranches(at) + branch + 1);
      counters.expanded = before.expanded + (first === NOWHERE ? 0 : batch.countInside(at));
      break;
    }
    parked?.release();
    if (counters.end === undefined) counters.addBatch(batch);
  }

  /** Accepts the candidates of a batch that are new. Returns the branch at which the search ended, if it did. */
  acceptCandidates(first: number): { readonly at: number; readonly branch: number } | undefined {
    for (const { address, at, branch } of this.#newRecords()) {
      this.#accept(address, first + at, branch);
      if (this.#context.counters.end !== undefined) return { at, branch };
    }
    return undefined;
  }

  /** Reads the low and the high half of a record's key. The high half is negative if the branch ends in an error. */
  #halvesOfKey(record: number): readonly [number, number] {
    const { plan, worker } = this.#context.workers;
    const from = (record + plan.state) >>> 2;
    const { words } = worker.views;
    return [words[from] ?? 0, words[from + 1] ?? 0];
  }

  /** All records whose states may be new, in the order of their keys. */
  #newRecords(): readonly NewRecord[] {
    const { shards } = this.#context.workers;
    const all = shards.flatMap((_, shard) => this.#newRecordsOf(shard));
    return all.sort((one, other) => one.at - other.at || one.branch - other.branch);
  }

  #newRecordsOf(shard: number): NewRecord[] {
    const { plan, worker } = this.#context.workers;
    const newCount = worker.views.get(plan.newCounts + 4 * shard);
    const isNew = newCount >= 0;
    const ranges = isNew ? [{ address: worker.newRecordsOf(shard), count: newCount }] : worker.recordsFor(shard);
    const { words } = worker.views;
    const records: NewRecord[] = [];
    for (const { address: start, count } of ranges) {
      for (let address = start; address < start + count * plan.record; address += plan.record) {
        // A key of the fast path has the branch index, and then the predecessor's index in the batch.
        const key = (address + plan.state) >>> 2;
        const low = words[key] ?? 0;
        const branch = plan.hasSleepSets ? low >>> SLEEP_SET_BITS : low;
        records.push({ address, isNew, at: words[key + 1] ?? 0, branch });
      }
    }
    return records;
  }
}

type StepVerdict = { readonly branch: number } & ({ readonly index: number; readonly truth: number } | { act(): void });

interface NewRecord {
  readonly address: number;
  /** False if the state has still to be looked up. */
  readonly isNew: boolean;
  readonly at: number;
  readonly branch: number;
}
