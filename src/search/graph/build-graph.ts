import type { CompiledStatePredicates } from "../../compiler/abi/abi.js";
import type { LoadedCode, RetainedStates } from "../packed/retained-states.js";
import { GraphBlock } from "./batch.js";
import { BLOCK, BRANCHES, type GraphCode, TRUTH_AREAS } from "./batch-code.js";
import { bytesOf, StateIndex, type StateIndexShape } from "./state-index.js";
import type { StepSource } from "./worker.js";
import { BYTES_PER_WORKER, GraphWorkers } from "./workers.js";

/** The most steps of a graph. */
export const MAX_STEPS = 2 ** 32 - 1;

/** Number of blocks whose states are inserted into the index together. */
const BLOCKS_PER_INSERT = 32;

/** Approximate bytes per state for checking a claim: marks, truths, and the search for components. */
const BYTES_PER_CHECKED_STATE = 32;

export function bytesNeeded(retained: RetainedStates): number {
  const { states, steps, helpers } = retained;
  const ofOthers = (helpers?.count ?? 0) * BYTES_PER_WORKER;
  return bytesOf(shapeOf(retained)) + ofOthers + (4 + BYTES_PER_CHECKED_STATE) * states.length + 5 * steps;
}

function shapeOf({ words, states, helpers }: RetainedStates): StateIndexShape {
  return { words64: Math.ceil(words / 2), states: states.length, batch: BRANCHES, workers: 1 + (helpers?.count ?? 0) };
}

/**
 * Builds the graph of all states of a search: compiled code enumerates their steps again, in the order of the states.
 * The steps of state s are numbers `offsets[s]` to `offsets[s + 1] - 1`. Stuttering steps are left out, and so are
 * further steps of the same actor to the same state.
 */
export class GraphBuilder {
  offsets: Uint32Array = new Uint32Array(1);
  targets: Uint32Array = new Uint32Array();
  actors: Uint8Array | Uint32Array = new Uint8Array();
  #retained: RetainedStates;
  readonly #model: CompiledStatePredicates;
  readonly #actorsOf: (state: number) => readonly number[];
  #block: GraphBlock;
  /** A byte per state if the spec has constraints: nonzero outside. */
  #outside: Uint8Array = new Uint8Array();
  #numbers: StateIndex;
  #workers: GraphWorkers | undefined;
  /** True if a dismissed worker had no room for more interned values. */
  #wasFull = false;
  /** True if this thread has found actors that the other workers do not have. */
  #hasNewActors = false;
  /** True if the next states do not follow the previous ones of this thread. */
  #hasJumped = false;
  /** The truths per predicate and state. Empty if there are many predicates; then `truths` evaluates them. */
  #truths: readonly Uint8Array[];
  /** Number of states in the index, and number of states whose steps are known. */
  #inserted = 0;
  #expanded = 0;
  #steps = 0;

  /**
   * @param actorsOf returns the actors of the branches of a state that do not end in an error, in order
   * @throws Unsupported; RangeError if there is no memory
   */
  constructor(
    retained: RetainedStates,
    model: CompiledStatePredicates,
    actorsOf: (state: number) => readonly number[],
  ) {
    if (retained.steps > MAX_STEPS) throw new RangeError("no memory left");
    this.#retained = retained;
    this.#model = model;
    this.#actorsOf = actorsOf;
    this.#block = this.#createBlock(BRANCHES);
    this.#numbers = new StateIndex(shapeOf(retained));
    const { predicates } = this.#block.code;
    this.#truths = Array.from({ length: predicates <= TRUTH_AREAS ? predicates : 0 }, () => new Uint8Array());
    this.#makeRoom();
  }

  /**
   * Continues with all states that the same search has found since, if there are at most `MAX_STEPS` steps. The steps
   * of a state that was completely expanded are kept.
   *
   * @throws RangeError if there is no memory
   */
  grow(retained: RetainedStates): void {
    const known = Math.min(this.#expanded, this.#retained.finished);
    this.#retained = retained;
    this.#expanded = known;
    this.#steps = this.offsets[known] ?? 0;
    this.#inserted = 0;
    this.#numbers = new StateIndex(shapeOf(retained));
    this.#makeRoom();
    // Other workers start with code that has no actors yet.
    this.#hasNewActors = true;
    this.#hasJumped = true;
  }

  /** Makes room for all states and steps, and keeps what is known. */
  #makeRoom(): void {
    const { states, steps } = this.#retained;
    const known = this.#expanded;
    this.#outside = marksOf(this.#retained);
    this.offsets = enlarged(this.offsets, known + 1, new Uint32Array(states.length + 1));
    this.#truths = this.#truths.map((truths) => enlarged(truths, known, new Uint8Array(states.length)));
    this.targets = enlarged(this.targets, this.#steps, new Uint32Array(steps));
    const inBytes = this.actors instanceof Uint8Array;
    this.actors = enlarged(this.actors, this.#steps, inBytes ? new Uint8Array(steps) : new Uint32Array(steps));
  }

  endWorkers(): void {
    this.#wasFull ||= this.#workers?.isFull === true;
    this.#workers?.end();
    this.#workers = undefined;
  }

  get left(): number {
    return this.#retained.states.length - this.#expanded;
  }

  /** Such a state has no steps here. */
  isOutside(state: number): boolean {
    return this.#outside.length > 0 && this.#outside[state] === 1;
  }

  /** True if this thread or another worker had no room for more interned values. */
  get isFull(): boolean {
    return this.#block.isFull || this.#wasFull || this.#workers?.isFull === true;
  }

  /** Processes up to `blocks` blocks of states. Returns false at the end. */
  advance(blocks: number): boolean {
    const { length } = this.#retained.states;
    if (this.#inserted === 0) this.#workers = this.#startWorkers();
    for (let left = blocks; left > 0 && this.left > 0; left--) {
      const workers = this.#workers?.isReady ? this.#workers : undefined;
      if (this.#inserted < length) this.#insert(Math.min(length, this.#inserted + BLOCKS_PER_INSERT * BLOCK), workers);
      else if (workers !== undefined) this.#expandTogether(workers);
      else if (!this.#expand(length)) this.#enlargeBlock();
      this.#block.rehash();
    }
    if (this.left === 0) this.#end();
    return this.left > 0;
  }

  copyStates(numbers: Uint32Array, into: Int32Array): void {
    this.#numbers.copyStates(numbers, into);
  }

  /** Returns the truth of a predicate in each state, as in compiler/abi/abi.ts, with 2 for any error. */
  truths(predicate: number): Uint8Array {
    const known = this.#truths[predicate];
    if (known !== undefined) return known;
    const { length } = this.#retained.states;
    const truths = new Uint8Array(length);
    for (let first = 0; first < length; first += BLOCK) {
      const count = Math.min(BLOCK, length - first);
      this.#block.load(first, count);
      truths.set(this.#block.truths(predicate, count), first);
      this.#block.rehash();
    }
    return truths;
  }

  #createBlock(branches: number): GraphBlock {
    const shared = this.#retained.helpers !== undefined;
    const states = { read: (row: number, into: Uint8Array): void => this.#retained.states.read(row, into) };
    const excluded = {
      read: (row: number, into: Uint8Array): void => {
        if (this.#retained.excluded === undefined) into.fill(0);
        else this.#retained.excluded.read(row, into);
      },
    };
    return new GraphBlock({ states, excluded }, GraphBlock.compile(this.#retained, this.#model, branches, shared));
  }

  /** Starts the other workers. If there is no memory for them, this thread works alone. */
  #startWorkers(): GraphWorkers | undefined {
    const { helpers } = this.#retained;
    const compile = (): LoadedCode<GraphCode> => GraphBlock.compile(this.#retained, this.#model, BRANCHES, true);
    const shared = { outside: this.#outside, predicates: this.#truths.length };
    try {
      return helpers && new GraphWorkers(helpers, compile, this.#numbers, shared);
    } catch (error) {
      // Some threads may have started.
      helpers?.threads.end();
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  #insert(end: number, workers: GraphWorkers | undefined): void {
    const first = this.#inserted;
    this.#retained.states.read(first, this.#numbers.states(first, end - first));
    (workers ?? this.#numbers).insert(first, end);
    this.#inserted = end;
  }

  /** Makes room for a state with more branches than fit. No other thread may use the heap meanwhile. */
  #enlargeBlock(): void {
    this.#block = this.#createBlock(8 * this.#block.plan.branches);
  }

  /** Expands states with all workers. Results of others count only if they follow the known steps without a gap. */
  #expandTogether(workers: GraphWorkers): void {
    const { length } = this.#retained.states;
    const first = this.#expanded;
    if (this.#hasNewActors) workers.copyActors(this.#block);
    this.#hasNewActors = false;
    this.#hasJumped = true;
    const { states } = workers;
    const end = Math.min(length, first + states);
    let fits = true;
    const others = workers.expand(first, length, () => {
      while (fits && this.#expanded < end) fits = this.#expand(end);
    });
    if (!fits) this.#enlargeBlock();
    for (const [at, edges] of others.entries()) {
      if (edges.states === 0 || this.#expanded !== first + (at + 1) * states) break;
      this.#appendSteps(edges, this.#expanded, edges.states);
    }
  }

  /** Expands the next block of states. Returns false if there is no room for the branches of its first state. */
  #expand(most: number): boolean {
    const first = this.#expanded;
    const end = Math.min(most, first + BLOCK);
    this.#block.load(first, end - first);
    const done = this.#block.expand(end - first);
    if (done === 0) return false;
    const { states, count } = this.#block.targets;
    const numbers = this.#hasJumped ? this.#numbers.findAfterJump(states, count) : this.#numbers.find(states, count);
    this.#hasJumped = false;
    this.#block.makeSteps(first, done, numbers, (state, branch) => this.#actorOf(state, branch));
    this.#truths.forEach((_, predicate) => {
      this.#block.truths(predicate, done);
    });
    this.#appendSteps(this.#block, first, done);
    return true;
  }

  /** Appends the steps and truths of `count` states from a block. */
  #appendSteps(block: StepSource, first: number, count: number): void {
    const before = this.#steps;
    const ends = block.ends(count);
    const steps = ends[count - 1] ?? 0;
    for (let at = 0; at < count; at++) this.offsets[first + at + 1] = before + (ends[at] ?? 0);
    this.targets.set(block.stepTargets(steps), before);
    this.actors.set(block.actors(steps, this.actors instanceof Uint8Array), before);
    this.#truths.forEach((truths, predicate) => {
      truths.set(block.latestTruths(predicate, count), first);
    });
    this.#steps = before + steps;
    this.#expanded = first + count;
  }

  #actorOf(state: number, branch: number): number {
    const actor = this.#actorsOf(state)[branch];
    if (actor === undefined) throw new Error("internal error: a branch that only compiled code takes");
    this.#hasNewActors = true;
    if (actor > 255 && this.actors instanceof Uint8Array) this.actors = Uint32Array.from(this.actors);
    return actor;
  }

  #end(): void {
    this.endWorkers();
    this.targets = this.targets.subarray(0, this.#steps);
    this.actors = this.actors.subarray(0, this.#steps);
  }
}

function marksOf({ excluded, helpers }: RetainedStates): Uint8Array {
  const length = excluded?.length ?? 0;
  const marks = new Uint8Array(helpers === undefined ? new ArrayBuffer(length) : new SharedArrayBuffer(length));
  excluded?.read(0, marks);
  return marks;
}

/** Copies the first `count` items. */
function enlarged<T extends Uint8Array | Uint32Array>(from: Uint8Array | Uint32Array, count: number, into: T): T {
  into.set(from.subarray(0, count));
  return into;
}
