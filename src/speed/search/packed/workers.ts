import type { CompiledModel } from "../../abi/abi.js";
import { armsIn, joinArms } from "../../abi/arm-sets.js";
import { heap, whileRunning } from "../../abi/heap-layout.js";
import { createStore, type NodeStore, rehash, share } from "../../abi/node-store.js";
import type { Memory } from "../../wasm/memory.js";
import { CELLS_END } from "../runtime/barrier.js";
import { createMemory, type ExportedFunction, type Loadable, MAX_PAGES, PAGE } from "../runtime/instance.js";
import { type MoreThreads, Team, type Threads } from "../runtime/team.js";
import { TeamGrowth } from "../runtime/team-growth.js";
import { openOwnFile } from "../storage/disk.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import { Shard, type ShardPlan } from "../visited/shard.js";
import { Copier } from "./copier.js";
import { affordableThreads, type Dismissal } from "./dismissal.js";
import { HeapGaps } from "./heap-gaps.js";
import type { WorkersOptions } from "./options.js";
import { placeWorkers } from "./placement.js";
import type { LoadedCode } from "./retained-states.js";
import { recorderSetups } from "./step-log.js";
import { type Cost, costsOf } from "./transition-costs.js";
import { type Errand, errandKinds, LINK } from "./worker/errands.js";
import { type Area, cell, own, type Plan } from "./worker/memory-map.js";
import type { RecorderSetup } from "./worker/step-recorder.js";
import {
  FIRST_ERRAND,
  type Phase,
  phases,
  RESTART,
  type SearchThreadSetup,
  SearchWorker,
  type VerdictListener,
} from "./worker/worker.js";
import { type WorkerCode, workerCode } from "./worker/worker-code.js";

/** A state graph as large as this many wide levels pays for a thread. A smaller one is ready before that starts. */
const WIDE_LEVELS_PER_GRAPH = 256;

/** Milliseconds of work: from which sharing it pays for the barriers, and from which starting threads pays. */
const MIN_SHARED_TIME = 2;
const START_TIME = 500;
/** The most that one batch adds. The first ones overestimate the time, since their code is not optimised yet. */
const MAX_COUNTED_TIME = 50;

/** Linking with atomic operations is slower for each node. */
const MIN_LINKING_WORKERS = 3;

/** Milliseconds that each worker spent in each phase. */
export type Profile = readonly Readonly<Record<Phase, number>>[];

/**
 * The workers of a search, and the memory that they share. The first worker runs in this thread. The others start as
 * the work on wide levels grows. Each joins at the first batch after it is ready. They wait while a level is narrow.
 */
export class Workers {
  readonly plan: Plan;
  readonly worker: SearchWorker;
  readonly shards: readonly Shard[];
  /** The first worker's area. */
  readonly area: Area;
  /** The address of the heap of interned values, if there is one. */
  readonly heapStart: number | undefined;
  readonly heapGaps: HeapGaps;
  readonly copier: Copier = new Copier(this);
  /** For each worker, if they record their steps. */
  readonly recorders: readonly RecorderSetup[] | undefined;
  /** The interned values if the code is hosted. */
  readonly store: NodeStore | undefined;
  /** True if all workers take part in the current batch, false if this thread works alone. */
  isParallel = false;
  /** The memory that new threads can take. */
  budget: Pick<MemoryBudget, "room" | "unused"> = { room: Infinity, unused: Infinity };
  /** The code of each worker that has taken part so far. */
  #codes: readonly WorkerCode[];
  readonly #memory: WebAssembly.Memory;
  readonly #givenThreads: Threads | undefined;
  readonly #dismissal: Dismissal | undefined;
  readonly #growth: TeamGrowth;
  /** The threads that run, or may start. */
  #threadCount: number;
  /** Undefined if their memory is not limited. */
  readonly #bytesPerThread: number | undefined;
  readonly #isDiskShared: boolean;
  #hasEnded = false;
  /** True if there were batches, and none was worth sharing. */
  #isNarrow = false;
  readonly #isResumed: boolean;
  readonly #setupOf: (index: number) => SearchThreadSetup;
  #team: Team | undefined;
  /** The code of the threads that were started, and have not joined yet. */
  readonly #starting: WorkerCode[] = [];
  /** Milliseconds of the batches that were worth sharing. */
  #slowTime = 0;
  readonly #decidedClaims = new Set<number>();

  /** @throws RangeError if there is not enough memory to begin; Unsupported */
  constructor(model: CompiledModel, options: WorkersOptions, onVerdict: VerdictListener) {
    const { workers, shards, sizes, memory, storeBytes = Infinity, threads, threadLimit, recordedAtoms } = options;
    const { words, keyWords64, transitions, constraints, invariants, reachables, hasSleepSets, isHosted } = model;
    // A claim about steps may have premises that are probed in states.
    const hasPredicates = invariants + reachables + constraints + model.stepInvariants > 0;
    const isShared = workers > 1;
    const needs = { words, transitions, constraints, hasPredicates, hasSleepSets, isProfiled: model.isProfiled };
    const hasCeiling = options.disk !== undefined;
    const planOptions = {
      ...needs,
      keyWords64,
      isHosted,
      hasCeiling,
      hasBranchLimit: true,
      countsActions: options.countsActions,
      recordedAtoms,
      workers,
      shards,
      memory,
      sizes,
    };
    const { plan, code: firstCode, size, end } = placeWorkers(model, planOptions, options.heapStart);
    this.plan = plan;
    this.store = isHosted ? createStore(storeBytes, workers) : undefined;
    const code = this.#withStore(firstCode);
    this.heapStart = code.hasHeap ? end : undefined;
    this.#memory = createMemory({ end, hasHeap: code.hasHeap }, isShared);
    // A memory that is not shared detaches its buffer when it grows, after which V8 checks each access to any array.
    const shardPlan: ShardPlan = { words64: plan.words64, keyWords64, maxBytes: 0, isShared: isShared || !!threads };
    const memories = Array.from({ length: shards }, () => Shard.memory(shardPlan));
    const setup = { plan, shardPlan, memory: this.#memory, shards: memories };
    this.area = code.area;
    this.#codes = [code];
    this.recorders = recordedAtoms && recorderSetups(plan, recordedAtoms);
    this.worker = new SearchWorker({ ...setup, code, recorder: this.recorders?.[0] }, onVerdict);
    this.heapGaps = new HeapGaps(this.worker.instance);
    this.shards = memories.map((_, index) => this.worker.shardAt(index));
    this.#givenThreads = threads;
    this.#isDiskShared = options.disk === undefined || options.disk.isShared === true;
    this.#dismissal = options.dismissal;
    this.#isResumed = options.isResumed;
    this.#growth = options.growth ?? new TeamGrowth();
    this.#threadCount = Math.min(workers - 1, threadLimit?.count ?? workers);
    this.#bytesPerThread = threadLimit?.bytesEach;
    this.#setupOf = (index) => ({
      ...setup,
      kind: "search",
      index,
      recorder: this.recorders?.[index],
      code: this.#withStore(workerCode(model, plan, plan.end + index * size)),
    });
    this.clearRecentStates();
  }

  #withStore<T extends Loadable>(code: T): T {
    return code.hosted === undefined ? code : { ...code, hosted: { ...code.hosted, store: this.store } };
  }

  /** Undefined if this thread works alone from now on. */
  get #threads(): Threads | undefined {
    return this.#threadCount === 0 || this.#dismissal?.isDone ? undefined : this.#givenThreads;
  }

  /** Bytes that the threads have taken or will take. A narrow search keeps room for only one. */
  get threadBytes(): number {
    if (this.#threads === undefined || this.#hasEnded) return 0;
    return (this.#isNarrow ? 1 : this.#threadCount) * (this.#bytesPerThread ?? 0);
  }

  /** See `Dismissal.dismiss`. */
  dismissThreads(): boolean {
    if (this.plan.workers === 1 || this.#dismissal === undefined) return false;
    this.endThreads();
    return this.#dismissal.dismiss();
  }

  get codes(): readonly WorkerCode[] {
    return this.#codes;
  }

  /**
   * Decides whether all workers take part in the next batch, and returns that. The threads start when first useful.
   *
   * @param left states of the level that are not expanded yet
   * @param stateTime the milliseconds that one worker needs for a state
   */
  shareIfWide(left: number, stateTime: number): boolean {
    const threads = this.#threads;
    const isSlow = this.isWorthSharing(left, stateTime);
    if (isSlow) this.#slowTime += Math.min(left * stateTime, MAX_COUNTED_TIME);
    const isWide = left >= this.plan.wide || (isSlow && (this.#team !== undefined || this.#slowTime > START_TIME));
    if (threads !== undefined && isWide && !this.#hasEnded) {
      this.#startThreads(threads);
      this.#admitThreads();
    }
    this.#isNarrow = this.#team === undefined && !this.#isResumed;
    this.isParallel = isWide && this.#ready > 0;
    return this.isParallel;
  }

  /** The number of workers that take part in the current batch. */
  get active(): number {
    return this.isParallel ? 1 + this.#ready : 1;
  }

  /** The most records that these workers have room for. */
  get maxRecords(): number {
    const { records, shardRecords } = this.plan;
    return records * Math.min(1, (this.active * this.area.shardRecords) / shardRecords);
  }

  /** Counts the steps and milliseconds of a batch towards more threads. */
  onBatch(steps: number, duration: number): void {
    const isWanted = this.isParallel || this.#starting.length > 0;
    if (isWanted && this.#ready < this.#threadCount)
      this.#growth.add(steps, duration * this.active, this.store !== undefined);
  }

  /** True if hosted code takes so long for these states that threads should share them, however few they are. */
  isWorthSharing(count: number, stateTime: number): boolean {
    return this.#threads !== undefined && this.store !== undefined && count > 1 && count * stateTime >= MIN_SHARED_TIME;
  }

  /** Starts the threads that are earned and fit. */
  #startThreads(threads: Threads): void {
    if (this.#isNarrow) this.#threadCount = Math.min(this.#threadCount, 1 + this.#threadsWithin(this.budget.room));
    const fitting = this.#ready + this.#threadsWithin(this.budget.unused);
    const count = Math.min(this.#growth.allowed(this.#threadCount), fitting);
    for (let index = 1 + this.#ready + this.#starting.length; index <= count; index++) {
      if (this.store !== undefined) share(this.store);
      const setup = this.#setupOf(index);
      this.#team ??= new Team(threads, this.#memory, []);
      this.#team.start(setup);
      this.#starting.push(setup.code);
    }
  }

  #threadsWithin(bytes: number): number {
    return this.#bytesPerThread ? Math.floor(bytes / this.#bytesPerThread) : this.#threadCount;
  }

  /** A thread reads no interned value before it joins, so it may have missed a `restart`. */
  #admitThreads(): void {
    const joining = this.#starting.splice(0, (this.#team?.admit() ?? 0) - this.#ready);
    if (joining.length === 0) return;
    this.#codes = [...this.#codes, ...joining];
    this.clearRecentStates(joining);
    // The new code evaluates all claims, also the decided ones.
    for (const index of this.#decidedClaims) this.markDecided(index);
  }

  /**
   * Runs a phase of the batch on all workers that take part.
   *
   * @param before work of this thread that the other workers need not wait for
   */
  run(phase: Phase, before?: () => void): void {
    const { views } = this.worker;
    views.put(heap.running, this.active);
    this.#runPhase(phases.indexOf(phase), this.active - 1, (workers) =>
      whileRunning(views, () => {
        before?.();
        this.worker.run(phase, 0, workers);
      }),
    );
  }

  /** The number of threads that have joined, and still run. */
  get #ready(): number {
    return this.#threads === undefined || this.#hasEnded ? 0 : this.#codes.length - 1;
  }

  /** The number of workers that would share an errand now. */
  get sharers(): number {
    return this.#isDiskShared && this.#threads?.post !== undefined ? 1 + this.#ready : 1;
  }

  /**
   * Does all parts of an errand, in any order and any threads. No phase may be in progress.
   *
   * @param isWorthSharing false if waking the other workers would take longer than the work
   * @throws DiskError, or as `run` does. Any parts may be done then.
   */
  share(errand: Errand, parts: number, isWorthSharing = true): void {
    const { worker } = this;
    const others = isWorthSharing && parts > 1 ? this.sharers - 1 : 0;
    if (others > 0) this.#team?.post(errand);
    worker.views.put(cell.parts, parts);
    const phase = FIRST_ERRAND + errandKinds.indexOf(errand.kind);
    this.#runPhase(phase, others, () => worker.runErrand(errand, openOwnFile));
  }

  #runPhase(phase: number, others: number, runOwnPart: (workers: number) => void): void {
    const { worker } = this;
    worker.views.put(cell.next, 0);
    if (others === 0) {
      // The workers of a graph may be using the heap, so `isContended` stays as it is.
      runOwnPart(1);
      return;
    }
    worker.views.put(heap.isContended, others);
    try {
      this.#team?.run(phase, () => runOwnPart(others + 1));
    } finally {
      worker.views.put(heap.isContended, 0);
    }
  }

  /** Starts the code of all workers anew, between two batches. Decided claims stay so. */
  restart(): void {
    if (this.#ready === 0) this.worker.restart();
    else this.#team?.run(RESTART, () => this.worker.restart());
    this.clearRecentStates();
    for (const index of this.#decidedClaims) this.markDecided(index);
  }

  /**
   * Returns the threads that help with the graph of this many states. They are free only after the search.
   *
   * @param room free bytes
   */
  helpersFor(states: number, room: number): MoreThreads | undefined {
    const affordable = this.#bytesPerThread ? affordableThreads(room, this.#bytesPerThread) : this.#threadCount;
    const paidFor = Math.floor(states / (WIDE_LEVELS_PER_GRAPH * this.plan.wide));
    // The graph takes about as much work as the search did.
    const count = Math.min(this.#threadCount, affordable, Math.max(paidFor, this.#growth.allowed(this.#threadCount)));
    const threads = count === 0 || paidFor === 0 ? undefined : this.#threads;
    return threads && { threads, count };
  }

  endThreads(): void {
    this.#team?.end();
    this.#hasEnded = true;
  }

  /** Empties the front caches. Needed if records were dropped: their states are not in the visited set. */
  clearRecentStates(codes = this.codes): void {
    const { bytes, words } = this.worker.views;
    for (const { area } of codes) {
      bytes.fill(0, area.front, area.front + area.frontStates * this.plan.state);
      // The state of zeros belongs to the first slot, so that slot must hold another one.
      words[area.front >>> 2] = 1;
    }
  }

  /** Sets how many bytes a shard of the visited set may take. */
  setMemoryLimits(shard: number, bytes: number): void {
    const pages = Math.floor(bytes / PAGE);
    this.worker.views.put(this.plan.memoryLimits + 4 * shard, pages);
    this.worker.shardAt(shard).maxBytes = pages * PAGE;
  }

  /** Stops the evaluation of an invariant. The reachables follow the invariants. */
  markDecided(index: number): void {
    this.#decidedClaims.add(index);
    const { bytes } = this.worker.views;
    for (const { undecided } of this.codes) bytes[undecided + index] = 0;
  }

  get profile(): Profile {
    const { doubles } = this.worker.views;
    return this.codes.map(({ area }) => {
      const [expand = 0, probe = 0, accept = 0] = doubles.subarray((area.start + own.phaseTimes) >>> 3);
      return { expand, probe, accept };
    });
  }

  /** The cost of each transition. Undefined if the code does not measure it. */
  get costs(): readonly Cost[] | undefined {
    const rows = this.codes.flatMap(({ profile }) => (profile === undefined ? [] : [profile]));
    const { buffer } = this.worker.views.bytes;
    return rows.length === 0 ? undefined : costsOf(buffer, rows, this.plan.transitions);
  }

  /** For each transition, a byte that is not zero if it was ever taken, or ever changed the state. */
  flags(which: "taken" | "changed"): Uint8Array {
    const { bytes } = this.worker.views;
    const flags = new Uint8Array(this.plan.transitions);
    const starts = this.codes.flatMap(({ area, moved }) => {
      if (which === "taken") return [area.isTaken + 1];
      return moved === undefined ? [area.isChanged + 1] : [area.isChanged + 1, moved];
    });
    for (const start of starts) {
      for (let at = 0; at < flags.length; at++) flags[at] = (flags[at] ?? 0) | (bytes[start + at] ?? 0);
    }
    return flags;
  }

  /** Sums the counters of the compiled code over all workers. */
  evaluations(sites: number) {
    return {
      tried: this.counters("tried", this.plan.transitions),
      evaluated: this.counters("evaluated", sites),
      witnessed: this.counters("witnessed", sites),
      arms: this.arms(),
    };
  }

  arms(): readonly number[] {
    const sets = this.codes.map((code) => armsIn(this.worker.views.words, code));
    return joinArms(sets[0]?.length ?? 0, sets);
  }

  counters(which: "tried" | "evaluated" | "witnessed", count: number): Float64Array {
    const { words } = this.worker.views;
    const sums = new Float64Array(count);
    for (const code of this.codes) {
      const from = code[which] >>> 2;
      for (let at = 0; at < count; at++) sums[at] = (sums[at] ?? 0) + ((words[from + at] ?? 0) >>> 0);
    }
    return sums;
  }

  /** For each constraint, how many states violate it, and the least of their numbers. */
  excludedBy(): readonly { readonly count: number; readonly first: number }[] {
    const counted = this.readExcluded();
    return Array.from({ length: this.plan.constraints }, (_, at) => ({
      count: counted.reduce((sum, words) => sum + ((words[2 * at] ?? 0) >>> 0), 0),
      first: Math.min(...counted.map((words) => (words[2 * at + 1] ?? 0) >>> 0)),
    }));
  }

  /** Returns a copy of the counters `EmittedFunctions.excluded` of each worker. */
  readExcluded(): readonly Int32Array[] {
    if (this.plan.constraints === 0) return [];
    const { words } = this.worker.views;
    return this.codes.map(({ excluded }) => words.slice(excluded >>> 2, (excluded >>> 2) + 2 * this.plan.constraints));
  }

  /** Undoes the counting of a batch that the slow path will count again. */
  restoreExcluded(copies: readonly Int32Array[]): void {
    for (const [at, { excluded }] of this.codes.entries())
      this.worker.views.words.set(copies[at] ?? [], excluded >>> 2);
  }

  /** True if there is no room for more interned values. Compiled code has trapped then. */
  get heapIsFull(): boolean {
    return this.worker.instance.isFull;
  }

  get hasWrongMemo(): boolean {
    return this.worker.views.get(cell.hasWrongMemo) !== 0;
  }

  /** Adds buckets to the heap, so that interned values are found faster. Must be called between batches. */
  rehash(): void {
    const { store, sharers } = this;
    if (store !== undefined && sharers >= MIN_LINKING_WORKERS) rehash(store, () => this.share(LINK, sharers));
    try {
      this.worker.instance.rehash();
    } catch (error) {
      if (!this.heapIsFull) throw error;
    }
  }

  /** See `RetainedStates.load`. No other worker may use the heap then. */
  load<T extends Loadable>(write: (base: number, maxPages: number | undefined) => T, isShared = false): LoadedCode<T> {
    if (this.heapStart === undefined) {
      const code = write(CELLS_END, isShared ? MAX_PAGES : undefined);
      const memory = createMemory(code, isShared);
      return { code, memory, isSeparate: true, evaluate: this.#recordedTruth(memory) };
    }
    const code = this.heapGaps.load((base) => write(base, this.plan.workers > 1 ? MAX_PAGES : undefined));
    if (isShared && this.store !== undefined) share(this.store);
    const evaluate = this.#recordedTruth(this.#memory);
    return { code: this.#withStore(code), memory: this.#memory, isSeparate: false, evaluate };
  }

  /** See `LoadedCode.evaluate`. The state is in `memory`. Between two blocks, the room for entries is unused. */
  #recordedTruth(memory: Memory): ExportedFunction | undefined {
    const room = this.#codes[0]?.recording?.start;
    if (room === undefined) return undefined;
    const { instance, views } = this.worker;
    const truth = instance.function("recordedTruth");
    if (memory === this.#memory) return truth;
    return (atom, state) => {
      views.bytes.set(new Uint8Array(memory.buffer, state, this.plan.state), room);
      return truth(atom, room, 0);
    };
  }
}
