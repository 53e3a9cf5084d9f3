import { leastEnough } from "../../../core/base/bounds.js";
import { type CompiledStatePredicates, FAULT } from "../../abi/abi.js";
import type { LoadedCode, RetainedStates } from "../packed/retained-states.js";
import { clearMemory, Instance } from "../runtime/instance.js";
import type { Rows } from "../storage/row-file.js";
import { type BlockPlan, BRANCH, type GraphCode, graphCode, type PlannedCode, truthAddress } from "./batch-code.js";
import { SparseActors } from "./sparse-actors.js";
import { hasCrowdedHeap, writtenOnce } from "./until-drop.js";

/** Returns the actor of a branch in the graph. `compiled` is its actor in compiled code. */
export type ActorOf = (state: number, branch: number, compiled: number) => number | undefined;

/** The source of a block's states: rows of packed states, in whole 64-bit words, and rows of one byte. */
export interface StateSource {
  readonly states: Pick<Rows, "read">;
  readonly excluded: Pick<Rows, "read"> | undefined;
}

/** Retained states in the memory of compiled code, which enumerates their branches again. */
export class Block<C extends PlannedCode> extends Instance {
  readonly code: C;
  /** True if no other block uses the heap of this one. */
  readonly hasOwnHeap: boolean;
  protected readonly loaded: LoadedCode<C>;
  readonly #source: StateSource;

  constructor(source: StateSource, loaded: LoadedCode<C>) {
    super(loaded.code.code, loaded.memory, { hosted: loaded.code.hosted, evaluate: loaded.evaluate });
    this.hasOwnHeap = loaded.isSeparate;
    this.code = loaded.code;
    this.loaded = loaded;
    this.#source = source;
  }

  get plan(): BlockPlan {
    return this.code.plan;
  }

  load(first: number, count: number): void {
    this.loadExcluded(first, count);
    this.loadStates(first, count, 0);
  }

  loadExcluded(first: number, count: number): void {
    const { excluded } = this.plan;
    this.#source.excluded?.read(first, this.views.bytes.subarray(excluded, excluded + count));
  }

  /** @param at the index that the first state gets in the block */
  loadStates(first: number, count: number, at: number): void {
    const { states, state } = this.plan;
    this.#source.states.read(first, this.views.bytes.subarray(states + at * state, states + (at + count) * state));
  }

  /** Enumerates the branches of the first `count` states. Returns the number of states that were completed. */
  expand(count: number): number {
    return this.call("expand", count);
  }

  wordsAt(address: number, length: number): Int32Array {
    return this.views.words.subarray(address >>> 2, (address >>> 2) + length);
  }

  /** Maps an index among the block's branches to its source state and its branch index there. */
  branchAt(index: number, count: number): { readonly state: number; readonly branch: number } {
    const { views } = this;
    const { ends } = this.plan;
    const state = leastEnough(-1, count - 1, (at) => views.get(ends + 4 * at) > index);
    return { state, branch: index - (state === 0 ? 0 : views.get(ends + 4 * (state - 1))) };
  }
}

/** A block that gives the edges of the graph, and the truths of state predicates. */
export class GraphBlock extends Block<GraphCode> {
  #sparseActors = new SparseActors();

  /** Returns a function that loads the code of a block. */
  static loader(
    retained: RetainedStates,
    model: CompiledStatePredicates,
    branches: number,
    isShared = false,
  ): () => LoadedCode<GraphCode> {
    const write = writtenOnce((base, maxPages) =>
      graphCode(model, { words: retained.words, branches }, base, maxPages),
    );
    return () => retained.load(write, isShared);
  }

  /** Returns the targets of the branches, in whole 64-bit words. Valid until the next call. */
  get targets(): { readonly states: Uint8Array; readonly count: number } {
    const { targets, found, state } = this.plan;
    const count = this.views.get(found);
    return { states: this.views.bytes.subarray(targets, targets + count * state), count };
  }

  /** The numbers of the targets, if a log has written them. */
  get numbers(): Uint32Array {
    return new Uint32Array(this.views.bytes.buffer, this.plan.numbers, this.targets.count);
  }

  /**
   * Makes steps of the branches of the first `count` states. `numbers` are those of all targets. `actorOf` returns
   * the actor of a branch. If it returns undefined, the result is false.
   */
  makeSteps(first: number, count: number, numbers: Uint32Array, actorOf: ActorOf): boolean {
    const { plan, views } = this;
    if (this.code.hasSparseActors && !this.#replaceActors(first, count, actorOf)) return false;
    views.words.set(numbers, plan.numbers >>> 2);
    for (let branch = this.call("steps", count, first); branch > 0; branch = this.call("steps", count, first)) {
      const compiledActor = views.get(plan.out + BRANCH * (branch - 1) + 4);
      const source = this.branchAt(branch - 1, count);
      const actor = actorOf(first + source.state, source.branch, compiledActor);
      if (actor === undefined) return false;
      views.put(this.code.known + 4 * compiledActor, actor + 1);
    }
    return true;
  }

  /** Gives each branch its actor in the graph. Returns false if one is not known. */
  #replaceActors(first: number, count: number, actorOf: ActorOf): boolean {
    const { plan, views } = this;
    const { words } = views;
    for (let branch = 0, end = views.get(plan.ends + 4 * (count - 1)); branch < end; branch++) {
      const word = (plan.out + BRANCH * branch + 4) >>> 2;
      const compiled = words[word] ?? 0;
      let actor = this.#sparseActors.get(compiled);
      if (actor === undefined) {
        const source = this.branchAt(branch, count);
        actor = actorOf(first + source.state, source.branch, compiled);
        if (actor === undefined) return false;
        this.#sparseActors.add(compiled, actor, this.known);
      }
      words[word] = actor;
    }
    return true;
  }

  /** Prepares the heap for the next block. The results of the last one may be lost. */
  makeRoom(): void {
    if (hasCrowdedHeap(this, this.loaded)) this.clearHeap();
    else this.rehash();
  }

  protected clearHeap(): void {
    const known = this.code.hasSparseActors ? [] : this.known.slice();
    clearMemory(this.loaded.memory, this.code);
    this.restart();
    this.known.set(known);
    this.#sparseActors = new SparseActors();
  }

  /** Takes over the actors that the first worker has copied to `known`. */
  readActors(): void {
    if (this.code.hasSparseActors) this.#sparseActors.read(this.known);
  }

  /** Returns for each state the number of steps up to its last one. Valid until the next call, like the following. */
  ends(count: number): Int32Array {
    return this.wordsAt(this.plan.stepEnds, count);
  }

  stepTargets(steps: number): Int32Array {
    return this.wordsAt(this.plan.stepTargets, steps);
  }

  /** Returns the actors of the first `steps` steps, or only the lowest eight bits of each. */
  actors(steps: number, isInBytes: boolean): Uint8Array | Int32Array {
    const { stepActors, stepBytes } = this.plan;
    return isInBytes ? this.views.bytes.subarray(stepBytes, stepBytes + steps) : this.wordsAt(stepActors, steps);
  }

  /** Evaluates a predicate in the first `count` states. Valid until the next call. */
  truths(predicate: number, count: number): Uint8Array {
    this.call(`truth${predicate}`, count);
    return this.latestTruths(predicate, count);
  }

  /** Evaluates the predicates in one state, but gives the `skipped` ones `FAULT`. Each must have an area of its own. */
  evaluateIn(at: number, skipped?: ReadonlySet<number>): void {
    const { plan } = this;
    for (let predicate = 0; predicate < this.code.predicates; predicate++) {
      const truth = skipped?.has(predicate) ? FAULT : this.call(`truthIn${predicate}`, plan.states + at * plan.state);
      this.views.bytes[truthAddress(predicate, plan) + at] = Math.min(truth >>> 0, FAULT);
    }
  }

  /** Returns the truths evaluated last. If predicates share an area, only those of the last one are there. */
  latestTruths(predicate: number, count: number): Uint8Array {
    const truths = truthAddress(predicate, this.plan);
    return this.views.bytes.subarray(truths, truths + count);
  }

  get known(): Int32Array {
    return this.wordsAt(this.code.known, this.code.knownWords);
  }
}
