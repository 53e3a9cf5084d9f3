import { present } from "../../../../core/base/present.js";
import { whileRunning } from "../../../abi/heap-layout.js";
import type { NodeStore } from "../../../abi/node-store.js";
import type { StoredLayout } from "../../../abi/stored-layout.js";
import { type Memory, MemoryViews } from "../../../wasm/memory.js";
import { Flattener } from "../../runtime/flattener.js";
import { Instance, PAGE } from "../../runtime/instance.js";
import type { Mail, RunPhase, TaggedSetup } from "../../runtime/team.js";
import type { OpenFile } from "../../storage/disk.js";
import { prepareKernel } from "../../visited/kernel.js";
import { Shard, type ShardPlan } from "../../visited/shard.js";
import { type Errand, errandKinds, prepareErrand, type RunPart } from "./errands.js";
import { cell, lookUpMode, own, type Plan, RANGE_WORDS, SLEEP_SET_BITS, STAGE_BYTES } from "./memory-map.js";
import { BatchRecorder, type RecorderSetup } from "./step-recorder.js";
import type { WorkerCode } from "./worker-code.js";

/** The data that a worker is created from. It can be sent to a thread. */
export interface WorkerSetup {
  readonly plan: Plan;
  readonly shardPlan: ShardPlan;
  readonly memory: Memory;
  /** The memory of each shard of the visited set. */
  readonly shards: readonly Memory[];
  readonly code: WorkerCode;
  readonly recorder: RecorderSetup | undefined;
}

export interface SearchThreadSetup extends WorkerSetup, TaggedSetup<"search"> {}

export type VerdictListener = (kind: number, index: number, truth: number, number: number) => void;

/** The phases of a batch. All workers finish a phase before the next one begins. */
export const phases = ["expand", "probe", "accept"] as const;
export type Phase = (typeof phases)[number];

/** The number of a phase between two batches, in which each worker calls `restart`. */
export const RESTART = phases.length;
/** The phases after it are those of `errandKinds`. */
export const FIRST_ERRAND = RESTART + 1;

/** The exports of a worker's module (worker-code.ts). */
interface Calls {
  readonly initial: () => void;
  readonly expand: (state: number) => void;
  readonly checkState: (state: number, number: number) => number;
  readonly mayTerminate: (state: number) => number;
  readonly shardOf: (state: number) => number;
  readonly expandBlock: (first: number, end: number) => void;
  readonly route: () => void;
  readonly put: (record: number, end: number, shard: number) => void;
  readonly acceptBlock: (block: number, before: number) => void;
}

/**
 * Does one worker's part of each batch. Workers communicate only through memory. They take blocks in ascending order,
 * and each shard has one worker at a time, so the result does not depend on their speed.
 */
export class SearchWorker {
  readonly instance: Instance;
  call: Calls;
  /** The memory up to the heap of interned values. */
  readonly views: MemoryViews;
  readonly #setup: WorkerSetup;
  readonly #shards: Shard[] = [];
  readonly #recorder: BatchRecorder | undefined;
  #flattener: Flattener | undefined;
  #errands = new WeakMap<Errand, RunPart>();

  constructor(setup: WorkerSetup, verdict: VerdictListener) {
    this.#setup = setup;
    this.views = new MemoryViews(setup.memory, { isPrefix: true });
    this.instance = new Instance(setup.code.code, setup.memory, { verdict, hosted: setup.code.hosted });
    this.call = callsOf(this.instance);
    this.#recorder =
      setup.recorder && new BatchRecorder(setup.recorder, setup.plan, this.views, setup.code.hosted?.store);
    this.#connectEvaluator();
  }

  get store(): NodeStore | undefined {
    return this.#setup.code.hosted?.store;
  }

  get plan(): Plan {
    return this.#setup.plan;
  }

  get hasCrashes(): boolean {
    return this.#setup.code.hasCrashes === true;
  }

  /** See `Instance.restart`. */
  restart(): void {
    this.#errands = new WeakMap();
    this.#flattener?.reset();
    this.instance.restart();
    this.call = callsOf(this.instance);
    this.#connectEvaluator();
  }

  #connectEvaluator(): void {
    const { views, instance } = this;
    const setup = this.#setup;
    if (instance.evaluator === undefined) return;
    instance.evaluator.newLevel = () => views.get(cell.newLevel);
    instance.evaluator.sampling = {
      numberOf: (state) => (views.get(cell.first) >>> 0) + (state - setup.plan.states) / setup.plan.state,
      onDifference: () => views.put(cell.hasWrongMemo, 1),
    };
  }

  flattenerFor(layout: StoredLayout): Flattener {
    this.#flattener ??= new Flattener(this.instance, this.store, layout);
    return this.#flattener;
  }

  shardAt(index: number): Shard {
    this.#shards[index] ??= new Shard(this.#setup.shardPlan, present(this.#setup.shards[index]));
    return this.#shards[index];
  }

  /** Does this worker's part of a phase. `index` is its number among `workers`. */
  run(phase: Phase, index: number, workers: number): void {
    const { plan, code } = this.#setup;
    const start = plan.isProfiled ? performance.now() : undefined;
    if (phase === "expand") this.#expand();
    else if (phase === "accept") this.#forEachBlock((block) => this.call.acceptBlock(block, 0));
    else {
      const end = Math.floor(((index + 1) * plan.shards) / workers);
      for (let shard = Math.floor((index * plan.shards) / workers); shard < end; shard++) this.lookUp(shard);
    }
    if (start === undefined) return;
    const cellOfPhase = ((code.area.start + own.phaseTimes) >>> 3) + phases.indexOf(phase);
    const { doubles } = this.views;
    doubles[cellOfPhase] = (doubles[cellOfPhase] ?? 0) + performance.now() - start;
  }

  /** Does parts of an errand until none is left. */
  runErrand(errand: Errand, open: OpenFile): void {
    const runPart = this.#errands.getOrInsertComputed(errand, () => prepareErrand(errand, this, open));
    this.#forEachPart(this.views.get(cell.parts), runPart, () => true);
  }

  #expand(): void {
    const { views } = this;
    const count = views.get(cell.count);
    const size = views.get(cell.block);
    this.#forEachBlock((index) => {
      this.beginBlock(index);
      this.expandBlock(index, index * size, Math.min(count, (index + 1) * size));
      this.#endBlock(index);
    });
  }

  /** Expands the states of the batch from `first` up to `end`, which are the block with this index. */
  expandBlock(index: number, first: number, end: number): void {
    const { evaluator } = this.instance;
    const { recording } = this.#setup.code;
    const expand = (): void => this.call.expandBlock(first, end);
    if (this.#recorder === undefined) expand();
    else if (recording !== undefined) this.#recorder.copyBlock(index, recording, expand);
    else this.#recorder.recordBlock(index, present(evaluator), expand);
  }

  /** Makes the states of records the successors of one block, with branch indices from 0 on. They must have room. */
  routeInitial(records: Int32Array): void {
    const { plan, code } = this.#setup;
    const { views } = this;
    const { start, stage } = code.area;
    this.beginBlock(0);
    const width = plan.record >>> 2;
    const size = width * Math.ceil(STAGE_BYTES / plan.record);
    const shift = plan.hasSleepSets ? SLEEP_SET_BITS : 0;
    const { words } = views;
    let branch = 0;
    for (let from = 0; from < records.length; from += size) {
      const staged = records.subarray(from, from + size);
      const end = (stage >>> 2) + staged.length;
      words.set(staged, stage >>> 2);
      for (let key = (stage + plan.state) >>> 2; key < end; key += width) {
        words[key] = branch++ << shift;
        words[key + 1] = 0;
      }
      views.put(start + own.staged, 4 * end);
      this.call.route();
    }
    this.#endBlock(0);
    views.put(plan.branches, branch);
  }

  /** Looks up the records for a shard, and copies the new ones to `newRecordsOf`. */
  lookUp(index: number): void {
    const { plan } = this.#setup;
    const { views } = this;
    const shard = this.shardAt(index);
    const mode = views.get(cell.lookUpMode);
    const found = mode === lookUpMode.resolve ? this.#keepUnmarked(index, shard) : this.#probe(index, shard);
    views.put(plan.newCounts + 4 * index, found);
    if (found < 0) return;
    const first = this.newRecordsOf(index);
    shard.readRecords(found, views.words, first >>> 2);
    if (mode === lookUpMode.delay) shard.note(found);
    else this.call.put(first, first + found * plan.record, index);
  }

  /** Returns the number of new records, or -1 if the shard has no memory for them. */
  #probe(index: number, shard: Shard): number {
    shard.maxBytes = (this.views.get(this.plan.memoryLimits + 4 * index) >>> 0) * PAGE;
    const count = this.countRecords(index);
    if (count === 0) return 0;
    if (!shard.reserve(count) || !this.#makeRoom(shard, count)) return -1;
    this.#copyInto(index, shard);
    return shard.probe(count);
  }

  /** The candidates fit the batch area of the shard, because they have come from there. */
  #keepUnmarked(index: number, shard: Shard): number {
    const count = this.views.get(this.plan.newCounts + 4 * index);
    shard.writeRecords(0, count, this.views.words, this.newRecordsOf(index) >>> 2);
    return shard.unmarked(count);
  }

  /** All shards grow in the same batch if they can, so that no worker waits for another one's growth. */
  #makeRoom(shard: Shard, states: number): boolean {
    const { views } = this;
    return shard.makeRoom(views.get(cell.expectedStates) >>> 0) || shard.makeRoom(shard.size + states);
  }

  #copyInto(index: number, shard: Shard): void {
    const { words } = this.views;
    for (let at = 0, copied = 0, { blocks } = this; at < blocks; at++) {
      const range = this.#recordRange(at, index);
      const count = words[range + 1] ?? 0;
      shard.writeRecords(copied, count, words, (words[range] ?? 0) >>> 2);
      copied += count;
    }
  }

  /** Takes blocks until none is left, or until a worker has an event to report or no room. */
  #forEachBlock(process: (index: number) => void): void {
    const { views, blocks } = this;
    const processBlock = (index: number): void => {
      process(index);
      if (this.isStopped) Atomics.store(views.words, cell.stop >>> 2, 1);
    };
    this.#forEachPart(blocks, processBlock, () => views.get(cell.stop) === 0);
  }

  #forEachPart(parts: number, run: RunPart, goesOn: () => boolean): void {
    for (let part = 0; part < parts && goesOn(); part++) {
      part = this.takePart();
      if (part < parts) run(part);
    }
  }

  /** Returns the number of the next part of a phase that no worker has taken. */
  takePart(): number {
    return Atomics.add(this.views.words, cell.next >>> 2, 1);
  }

  get isStopped(): boolean {
    const { start } = this.#setup.code.area;
    return this.views.get(start + own.hasEvent) !== 0 || this.views.get(start + own.isFull) !== 0;
  }

  /** Stores where the records of a block begin. */
  beginBlock(index: number): void {
    const { plan, code } = this.#setup;
    const { views } = this;
    views.put(code.area.start + own.position, index * views.get(cell.blockPositions));
    for (let shard = 0; shard < plan.shards; shard++)
      views.words[this.#recordRange(index, shard)] = views.get(code.area.start + own.outBuffers + 8 * shard);
  }

  /** Stores how many records a block has for each shard. */
  #endBlock(index: number): void {
    this.call.route();
    const { plan, code } = this.#setup;
    const { words } = this.views;
    for (let shard = 0; shard < plan.shards; shard++) {
      const range = this.#recordRange(index, shard);
      const end = words[(code.area.start + own.outBuffers + 8 * shard) >>> 2] ?? 0;
      words[range + 1] = ((end - (words[range] ?? 0)) >>> 0) / plan.record;
    }
  }

  /** Returns the records for a shard, block after block. */
  recordsFor(shard: number): readonly RecordRange[] {
    const { words } = this.views;
    return Array.from({ length: this.blocks }, (_, index) => {
      const entry = this.#recordRange(index, shard);
      return { address: (words[entry] ?? 0) >>> 0, count: words[entry + 1] ?? 0 };
    });
  }

  countRecords(shard: number): number {
    const { words } = this.views;
    const { blocks } = this;
    let sum = 0;
    for (let index = 0; index < blocks; index++) sum += words[this.#recordRange(index, shard) + 1] ?? 0;
    return sum;
  }

  /** The address of a shard's new records, which are consecutive. */
  newRecordsOf(shard: number): number {
    const { plan } = this.#setup;
    return plan.newRecords + shard * plan.shardRecords * plan.record;
  }

  get blocks(): number {
    const { views } = this;
    return Math.ceil(views.get(cell.count) / views.get(cell.block));
  }

  /** The index in `words` of the range of a block's records for a shard. */
  #recordRange(index: number, shard: number): number {
    const { plan } = this.#setup;
    return ((plan.entries + index * plan.entry) >>> 2) + RANGE_WORDS * shard;
  }
}

/** Consecutive records. */
export interface RecordRange {
  readonly address: number;
  readonly count: number;
}

/** Returns the worker of a thread. It leaves each verdict to the slow path of the first worker. */
export function searchThread(setup: WorkerSetup, mail?: Mail): RunPhase {
  const { words64, isShared, keyWords64 } = setup.shardPlan;
  // Once this thread has joined, all workers would wait for this.
  prepareKernel(words64, isShared, keyWords64);
  const worker = new SearchWorker(setup, () => worker.views.put(setup.code.area.start + own.hasEvent, 1));
  const errands = new Map<string, Errand>();
  return (phase, index, workers) => {
    const kind = errandKinds[phase - FIRST_ERRAND];
    if (kind !== undefined && mail !== undefined) {
      const posted = mail.receive() as Errand | undefined;
      if (posted) errands.set(kind, posted);
      worker.runErrand(present(errands.get(kind)), mail.open);
    }
    const name = phases[phase];
    if (name !== undefined) whileRunning(worker.views, () => worker.run(name, index, workers));
    if (phase !== RESTART) return;
    worker.restart();
    // The old evaluator has large tables.
    (globalThis as { gc?: () => void }).gc?.();
  };
}

function callsOf(instance: Instance): Calls {
  return instance.functions(
    "initial",
    "expand",
    "checkState",
    "mayTerminate",
    "shardOf",
    "expandBlock",
    "route",
    "put",
    "acceptBlock",
  );
}
