import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import { type CompiledStatePredicates, FAULT, type LabelDecoder } from "../../abi/abi.js";
import type { ArchivedStates } from "../packed/archived-states.js";
import type { RetainedStates } from "../packed/retained-states.js";
import { entry } from "../packed/step-log.js";
import { Arena, Bytes, Numbers, type PagedList } from "../storage/paged-list.js";
import { GraphBlock } from "./batch.js";
import { BLOCK, BRANCHES } from "./batch-code.js";
import { bytesOf } from "./index-code.js";
import { LabelledBlock } from "./labelled-block.js";
import { type RecordedSteps, recordedSteps, replaySteps, withoutCode } from "./replay-steps.js";
import { StateIndex, type StateNumbering } from "./state-index.js";
import { StateJoin } from "./state-join.js";
import { UntilDrop } from "./until-drop.js";
import type { EdgeBuffer, StepSource } from "./worker.js";
import { BYTES_PER_WORKER, GraphWorkers } from "./workers.js";

/** The most steps of a graph. */
const MAX_STEPS = 2 ** 32 - 1;

/** Number of blocks whose states are inserted into the index together. */
const BLOCKS_PER_INSERT = 32;

/** If the search has recorded more than this share of the states, other workers do not help. */
const MIN_RECORDED_SHARE = 3 / 4;

/** Receives each step. It returns true for a stuttering step, which the graph then leaves out. */
type TakeStuttering = (from: number, to: number, actor: number) => boolean;

/**
 * Builds the graph of all states of a search, in their order. Code enumerates the steps that the search did not record.
 * The steps of state s are those from offset s up to offset s + 1. Stuttering steps are left out, and so are
 * further steps of the same actor to the same state.
 */
export class GraphBuilder {
  /** Holds all lists that stay valid while the graph grows. */
  readonly arena: Arena;
  readonly offsets: Numbers;
  readonly targets: Numbers;
  actors: PagedList;
  #retained: RetainedStates;
  readonly model: CompiledStatePredicates;
  readonly #actorsOf: (state: number, count: number) => readonly number[];
  /** Defined for a graph of orbits. Only this thread builds it. */
  readonly #labels: LabelDecoder | undefined;
  readonly #takeStuttering: TakeStuttering | undefined;
  readonly #recorded: RecordedSteps | undefined;
  /** True while the log of lowered code has had all steps. Until then, the spec is not compiled again. */
  #isOnlyReplaying: boolean;
  #blocks: UntilDrop<GraphBlock>;
  /** The actors of the graph, by those of compiled code or of the log that are no numbers of nodes. */
  readonly #lastingActors = new Map<number, number>();
  /** A byte per state if the spec has constraints: nonzero outside. */
  readonly #outside: Bytes;
  /** The index is used as long as it fits in memory. Undefined once the states are archived. */
  #numbers: StateIndex | StateJoin | undefined;
  #work: TimeSliced<void>;
  #workers: GraphWorkers | undefined;
  /** True if a dismissed worker had no room for more interned values. */
  #hasBeenFull = false;
  /** True if this thread has found actors that the other workers do not have. */
  #hasNewActors = false;
  /** The truths per predicate and state. */
  readonly #truths: readonly Bytes[];
  /** Those that are evaluated together with the steps: none if there are many. */
  readonly #eagerTruths: readonly Bytes[];
  /** Number of states in the index, and number of states whose steps are known. */
  #inserted = 0;
  #expanded = 0;

  /**
   * @param actorsOf returns the actors of the first `count` branches of a state that do not end in an error
   * @throws Unsupported; RangeError if there is no memory
   */
  constructor(
    retained: RetainedStates,
    model: CompiledStatePredicates,
    actorsOf: (state: number, count: number) => readonly number[],
    labels?: LabelDecoder,
    takeStuttering?: TakeStuttering,
  ) {
    this.#takeStuttering = takeStuttering;
    this.#labels = labels;
    this.#retained = retained;
    this.model = model;
    this.#actorsOf = actorsOf;
    this.#recorded = recordedSteps(retained.log, model.atomNumbers);
    this.#isOnlyReplaying = model.isLowered === true && this.#recorded !== undefined;
    this.#blocks = this.#createBlocks(BRANCHES);
    retained.values?.heap.onNextClear(() => this.releaseNumbers());
    const arena = new Arena(retained.memory.pool);
    this.arena = arena;
    this.offsets = new Numbers(arena);
    this.targets = new Numbers(arena);
    this.actors = labels === undefined ? new Bytes(arena) : new Numbers(arena);
    this.#outside = new Bytes(arena);
    this.#truths = Array.from({ length: this.#block.code.predicates }, () => new Bytes(arena));
    this.#eagerTruths = this.#truths.length <= this.#block.plan.truthAreas ? this.#truths : [];
    this.#work = this.#build();
  }

  /** Continues with all states that the same search has found since. */
  grow(retained: RetainedStates): void {
    this.#retained = retained;
    this.#work = this.#build();
  }

  /** Processes up to `blocks` blocks of states. Returns false at the end. */
  advance(blocks: number): boolean {
    for (let left = blocks; left > 0; left--) if (this.#work.next().done) return false;
    return true;
  }

  /** Gives up the memory that only `advance` and `copyStates` need. */
  releaseNumbers(): void {
    const numbers = this.#numbers;
    this.#numbers = undefined;
    if (numbers instanceof StateIndex) this.#retained.memory.recycle(new Uint8Array(numbers.memory.buffer));
    else numbers?.arena.release();
  }

  endWorkers(): void {
    this.#hasBeenFull ||= this.#workers?.isFull === true;
    this.#workers?.end();
    this.#workers = undefined;
    this.#retained.memory.hasHelpers = false;
  }

  get left(): number {
    return this.#retained.finished - this.#expanded;
  }

  isOutside(state: number): boolean {
    return this.#outside.length > 0 && this.#outside.at(state) === 1;
  }

  /** True if this thread or another worker had no room for more interned values. */
  get isFull(): boolean {
    return this.#blocks.existing?.isFull || this.#hasBeenFull || this.#workers?.isFull === true;
  }

  copyStates(numbers: Uint32Array, into: Int32Array): void {
    const numbering = this.#archived ?? this.#numbers;
    if (numbering === undefined) throw new Error("internal error: states that were released");
    numbering.copyStates(numbers, into);
  }

  /** Returns the truth of a predicate in each state, as in speed/abi/abi.ts, with 2 for any error. */
  truths(predicate: number): Bytes {
    const truths = this.#truths[predicate];
    if (truths === undefined) throw new Error("internal error: no such predicate");
    const { length } = this.#retained.states;
    if (this.model.unusedIfOpen?.has(predicate)) truths.append(new Uint8Array(length - truths.length).fill(FAULT));
    while (truths.length < length) {
      const count = Math.min(this.#blockSize, length - truths.length);
      this.#block.load(truths.length, count);
      truths.append(this.#block.truths(predicate, count));
      this.#afterBlock(count);
    }
    return truths;
  }

  get #block(): GraphBlock {
    return this.#blocks.current;
  }

  get #archived(): ArchivedStates | undefined {
    return this.#retained.values?.archived;
  }

  /** Both passes of a join need the same blocks. */
  get #blockSize(): number {
    return this.#numbers instanceof StateJoin ? BLOCK : Math.min(BLOCK, this.#retained.values?.blockSize ?? BLOCK);
  }

  /** Makes room for the values of the next block. This may archive the states. */
  #afterBlock(count: number): void {
    this.#block.makeRoom();
    // A thread that is starting writes to the heap.
    if (this.#workers?.isReady !== false) this.#retained.values?.relieve(count, () => this.endWorkers());
  }

  *#build(): TimeSliced<void> {
    const { states, finished, steps } = this.#retained;
    if (steps > MAX_STEPS) throw new RangeError("more memory than an index reaches");
    this.offsets.length = this.#expanded + 1;
    this.#copyOutside();
    let numbers = yield* this.#numberStates();
    while (this.#expanded < finished) {
      if (numbers !== (this.#archived ?? numbers)) numbers = yield* this.#numberStates();
      const first = this.#expanded;
      if (this.#workers?.isReady) this.#expandTogether(this.#workers, numbers);
      else if (!this.#replay(numbers) && !this.#expand(this.#nextRecorded, numbers)) this.#enlargeBlock();
      this.#afterBlock(this.#expanded - first);
      yield;
    }
    this.endWorkers();
    while (this.offsets.length <= states.length) this.offsets.push(this.targets.length);
  }

  *#numberStates(): TimeSliced<StateNumbering> {
    const archived = this.#archived;
    if (archived !== undefined) {
      yield* archived.prepare(this.#expanded);
      return archived;
    }
    const index = this.#growIndex();
    return yield* index === undefined ? this.#joinTargets() : this.#fillIndex(index);
  }

  #copyOutside(): void {
    const { excluded } = this.#retained;
    const buffer = new Uint8Array(BLOCK);
    while (excluded !== undefined && this.#outside.length < excluded.length) {
      const marks = buffer.subarray(0, excluded.length - this.#outside.length);
      excluded.read(this.#outside.length, marks);
      this.#outside.append(marks);
    }
  }

  /** Returns an index with room for all states, or undefined if it does not fit. */
  #growIndex(): StateIndex | undefined {
    const { words, keyWords64, states, workers, memory } = this.#retained;
    const known = this.#numbers instanceof StateIndex ? this.#numbers : undefined;
    const ends = [...(known?.shape.ends ?? []), states.length];
    const shape = { words64: Math.ceil(words / 2), keyWords64, ends, batch: BRANCHES, workers };
    const bytes = bytesOf(shape) - (known === undefined ? 0 : bytesOf(known.shape));
    if (bytes > memory.room) return undefined;
    return unlessThrown([RangeError], () => {
      known?.grow(shape);
      const index = known ?? new StateIndex(shape);
      memory.reserve(bytes);
      return index;
    });
  }

  *#fillIndex(index: StateIndex): TimeSliced<StateNumbering> {
    const { states } = this.#retained;
    if (index !== this.#numbers) {
      this.releaseNumbers();
      this.#numbers = index;
      this.#inserted = 0;
    }
    const isRecorded = (this.#recorded?.log.takeCovered() ?? 0) > MIN_RECORDED_SHARE * this.left;
    this.#workers = isRecorded ? undefined : this.#startWorkers(index);
    this.#retained.memory.hasHelpers = this.#workers !== undefined;
    while (this.#inserted < states.length) {
      const end = Math.min(states.length, this.#inserted + BLOCKS_PER_INSERT * BLOCK);
      index.eachArea(this.#inserted, end, (first, area) => states.read(first, area));
      (this.#workers?.isReady ? this.#workers : index).insert(this.#inserted, end);
      this.#inserted = end;
      yield;
    }
    return index;
  }

  /** Looks up all targets beforehand, in the same blocks in which `#expand` enumerates them. */
  *#joinTargets(): TimeSliced<StateNumbering> {
    const { states, finished } = this.#retained;
    this.releaseNumbers();
    this.#recorded?.log.clear();
    const join = new StateJoin(states, this.arena, this.#retained.keyWords64);
    this.#numbers = join;
    for (let first = this.#expanded; first < finished;) {
      const done = this.#enumerate(first, finished);
      if (done === 0) {
        this.#enlargeBlock();
        return yield* this.#joinTargets();
      }
      join.request(this.#block.targets.states);
      this.#afterBlock(done);
      if (this.#archived !== undefined) return yield* this.#numberStates();
      first += done;
      yield;
    }
    yield* join.resolve();
    return join;
  }

  #createBlocks(branches: number): UntilDrop<GraphBlock> {
    const retained = this.#retained;
    const model = this.#isOnlyReplaying ? withoutCode(this.model) : this.model;
    const load = GraphBlock.loader(retained, model, branches, retained.helpers !== undefined);
    const labels = this.#labels;
    const create = () => (labels ? new LabelledBlock(retained, load(), labels) : new GraphBlock(retained, load()));
    return new UntilDrop(retained.values, create);
  }

  #provideCode(): void {
    if (!this.#isOnlyReplaying) return;
    this.#isOnlyReplaying = false;
    this.#blocks = this.#createBlocks(BRANCHES);
  }

  /** Starts the other workers. If there is no memory for them, this thread works alone. */
  #startWorkers(index: StateIndex): GraphWorkers | undefined {
    const { helpers, memory } = this.#retained;
    if (helpers === undefined || this.#labels !== undefined) return undefined;
    this.#provideCode();
    // An interned actor would have another number in each heap.
    if (this.#block.code.hasSparseActors && this.#block.hasOwnHeap) return undefined;
    const bytes = helpers.count * BYTES_PER_WORKER + this.#outside.length;
    if (bytes > memory.room) return undefined;
    memory.reserve(bytes);
    const compile = GraphBlock.loader(this.#retained, this.model, BRANCHES, true);
    // Other workers start with code that has no actors yet.
    this.#hasNewActors = true;
    try {
      const outside = new Uint8Array(new SharedArrayBuffer(this.#outside.length));
      this.#outside.read(0, outside);
      return new GraphWorkers(helpers, compile, index, { outside, predicates: this.#eagerTruths.length });
    } catch (error) {
      // Some threads may have started.
      helpers.threads.end();
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  /** Makes room for a state with more branches than fit. No other thread may use the heap meanwhile. */
  #enlargeBlock(): void {
    this.#blocks = this.#createBlocks(8 * this.#block.plan.branches);
  }

  /** Expands states with all workers. Results of others count only if they follow the known steps without a gap. */
  #expandTogether(workers: GraphWorkers, numbers: StateNumbering): void {
    const { finished } = this.#retained;
    const first = this.#expanded;
    if (this.#hasNewActors) workers.copyActors(this.#block);
    this.#hasNewActors = false;
    const { states } = workers;
    const end = Math.min(finished, first + states);
    let hasRoom = true;
    const others = workers.expand(first, finished, () => {
      while (hasRoom && this.#expanded < end) hasRoom = this.#expand(end, numbers);
    });
    if (!hasRoom) this.#enlargeBlock();
    if (this.model.isHosted && others.some((edges, at) => this.#hasFault(edges, first + (at + 1) * states))) {
      // It may stand for a warning, which only this thread can report.
      this.endWorkers();
      return;
    }
    for (const [at, edges] of others.entries()) {
      if (edges.states === 0 || this.#expanded !== first + (at + 1) * states) break;
      this.#appendSteps(edges, edges.states);
    }
  }

  /** True if a predicate has an error in the states of another worker, which begin at `first`. */
  #hasFault(edges: EdgeBuffer, first: number): boolean {
    return this.#eagerTruths.some((_, predicate) => {
      const truths = edges.latestTruths(predicate, edges.states);
      const isSkipped = (at: number) => this.model.unusedIfOpen?.has(predicate) && this.isOutside(first + at);
      return truths.includes(FAULT) && truths.some((truth, at) => truth === FAULT && !isSkipped(at));
    });
  }

  /** Enumerates the branches of a block of states below `end`. Returns for how many states there was room. */
  #enumerate(first: number, end: number): number {
    const count = Math.min(this.#blockSize, end - first);
    this.#provideCode();
    this.#block.load(first, count);
    return this.#block.expand(count);
  }

  /** Expands the next block of states. Returns false if there is no room for the branches of its first state. */
  #expand(end: number, numbers: StateNumbering): boolean {
    const done = this.#enumerate(this.#expanded, end);
    if (done === 0) return false;
    for (const predicate of this.#eagerTruths.keys()) this.#block.truths(predicate, done);
    this.#addBlock(done, this.#findTargets(numbers));
    return true;
  }

  /** Takes the next block of states from the log of the search. Returns false if the first state is not in it. */
  #replay(numbers: StateNumbering): boolean {
    if (this.#recorded?.log.entryFrom(this.#expanded) === undefined) return false;
    const count = Math.min(this.#blockSize, this.left);
    const done = replaySteps(this.#block, this.#recorded, this.#expanded, count, this.model.unusedIfOpen);
    if (done > 0)
      this.#addBlock(done, this.#recorded.log.isNumbered ? this.#block.numbers : this.#findTargets(numbers));
    return done > 0;
  }

  /** The first state after the next one that is in the log, or else the end. */
  get #nextRecorded(): number {
    const found = this.#recorded?.log.entryFrom(this.#expanded + 1)?.[entry.state];
    return Math.min(this.#retained.finished, found === undefined ? Number.POSITIVE_INFINITY : found >>> 0);
  }

  #findTargets(numbers: StateNumbering): Uint32Array {
    const { states, count } = this.#block.targets;
    return numbers.find(states, count);
  }

  /** Makes steps of the branches of the block's first `done` states, and appends them. */
  #addBlock(done: number, found: Uint32Array): void {
    this.#block.makeSteps(this.#expanded, done, found, (...branch) => this.#actorOf(...branch));
    this.#appendSteps(this.#block, done);
  }

  /** Appends the steps and truths of `count` states from a block. */
  #appendSteps(block: StepSource, count: number): void {
    const before = this.targets.length;
    const ends = block.ends(count);
    const all = ends[count - 1] ?? 0;
    const [targets, actors] = [block.stepTargets(all), block.actors(all, this.actors instanceof Bytes)];
    const steps = this.#takeStuttering ? this.#removeStuttering(ends, targets, actors, this.#takeStuttering) : all;
    for (let at = 0; at < count; at++) ends[at] = before + (ends[at] ?? 0);
    this.offsets.append(ends);
    this.targets.append(targets.subarray(0, steps));
    this.actors.append(actors.subarray(0, steps));
    for (const [predicate, truths] of this.#eagerTruths.entries()) {
      // The truths of later states stay, if an earlier graph has asked for them.
      truths.write(this.#expanded, block.latestTruths(predicate, count));
      truths.length = Math.max(truths.length, this.#expanded + count);
    }
    this.#expanded += count;
  }

  /** Moves the other steps of a block together, and returns their number. */
  #removeStuttering(ends: Int32Array, targets: Int32Array, actors: Uint8Array | Int32Array, take: TakeStuttering) {
    let kept = 0;
    for (let at = 0, step = 0; at < ends.length; at++) {
      for (const end = ends[at] ?? 0; step < end; step++) {
        const target = (targets[step] ?? 0) >>> 0;
        const actor = actors[step] ?? 0;
        if (take(this.#expanded + at, target, actor)) continue;
        targets[kept] = target;
        actors[kept++] = actor;
      }
      ends[at] = kept;
    }
    return kept;
  }

  #actorOf(state: number, branch: number, compiled: number): number {
    const actor = this.#lastingActors.get(compiled) ?? this.#actorsOf(state, branch + 1)[branch];
    if (actor === undefined) throw new Error("internal error: a branch that only compiled code takes");
    const isLasting = this.model.isHosted ? compiled < 0 : compiled >= 0 && !this.model.isLowered;
    if (isLasting) this.#lastingActors.set(compiled, actor);
    this.#hasNewActors = true;
    const { actors } = this;
    if (actor > 255 && actors instanceof Bytes) {
      this.actors = Numbers.from(actors, this.arena);
      actors.release();
    }
    return actor;
  }
}
