import type { PathState } from "../../core/search/path.js";
import { Arena, Numbers } from "../../speed/search/storage/paged-list.js";
import { type StateSpace, Traversal } from "../../speed/search/traversal.js";
import { type StepTransfers, StutteringReceptions } from "./fair-loss.js";
import { branchOfStep, type EachStep, type GrowingGraph } from "./state-graph.js";

export interface ExploreOptions<S> {
  /** As for a search. States beyond a limit stay open. */
  readonly maxStates?: number | undefined;
  readonly maxDepth?: number | undefined;
  /** Called regularly. If it returns true, the exploration stops. */
  readonly stop?: (() => boolean) | undefined;
  /** True if the steps are between orbits. A step back to its own orbit is then no stuttering step. */
  readonly hasOrbits?: boolean | undefined;
  /** See `TemporalSemantics.hasLoops`. */
  readonly hasLoops?: boolean | undefined;
  /** Required if a channel is `fair lossy`. */
  readonly loss?: StepTransfers | undefined;
  /** The exploration ends at the first state inside the constraints for which it is false. */
  readonly hasSteps?: ((state: S) => boolean) | undefined;
  /** Limits the graph to one initial state, and to the steps of some states. */
  readonly part?: { readonly initial: S; has(state: S): boolean } | undefined;
}

const STATES_BETWEEN_STOP_CHECKS = 64;

/**
 * The graph of all reachable states, explored breadth first. Branches that end in an error are left out. A state
 * outside a constraint is in the graph, and open.
 */
export class Exploration<S> implements GrowingGraph<S> {
  isComplete = false;
  cut: "stopped" | undefined;
  readonly initial: number[] = [];
  readonly arena = new Arena();
  /** The steps of every state, once the exploration has ended. Open states have none. */
  readonly offsets = new Numbers(this.arena);
  readonly targets = new Numbers(this.arena);
  readonly actors = new Numbers(this.arena);
  readonly receptions: StutteringReceptions | undefined;
  readonly #system: StateSpace<S>;
  readonly #steps: EachStep<S>;
  readonly #options: ExploreOptions<S>;
  readonly #traversal: Traversal<S>;
  /** The number of the first state of the next level, and how many levels have begun. */
  #levelEnd = 0;
  #level = 0;
  #hasEnded = false;

  constructor(system: StateSpace<S>, steps: EachStep<S>, options: ExploreOptions<S>) {
    this.#system = system;
    this.#steps = steps;
    this.#options = options;
    this.receptions = options.loss && new StutteringReceptions(options.loss, this.arena);
    this.#traversal = new Traversal(system, {
      // A depth-first search that was stopped has left states unexpanded at every depth.
      isInside: (state) => options.part?.has(state) ?? !(system.isNewestFirst && options.hasSteps?.(state) === false),
      discover: (_state, number, isInitial) => {
        if (isInitial) this.initial.push(number);
      },
      mayContinue: () => !this.#isStopped() && !this.#isTooDeep() && this.#hasSteps(this.#traversal.finished),
      expand: (state, number) => this.#expand(state, number),
      finish: () => this.#finish(),
    });
  }

  get states(): number {
    return this.#traversal.states;
  }

  get hasLoops(): boolean | undefined {
    return this.#options.hasLoops;
  }

  get outside(): number {
    return this.#traversal.outside;
  }

  get unexplored(): number {
    return this.states - this.#traversal.finished;
  }

  isOpen(state: number): boolean {
    return state >= this.#traversal.finished || this.#traversal.isOutside(state);
  }

  state(number: number): S {
    return this.#traversal.state(number);
  }

  path(number: number): readonly PathState<S>[] {
    return this.#traversal.path(number);
  }

  branchOf(from: number, step: number): number {
    const to = this.state(this.targets.at(step));
    return branchOfStep(this.#system, this.#steps, this.state(from), to, this.actors.at(step));
  }

  advance(count: number): boolean {
    if (this.offsets.length === 0) this.#begin();
    if (!this.#hasEnded && !this.#traversal.advance(count)) this.#end();
    return !this.#hasEnded;
  }

  #begin(): void {
    this.offsets.push(0);
    const { part } = this.#options;
    let branch = 0;
    this.#system.initial({
      state: (state) => {
        if (part !== undefined && !this.#system.equals(state, part.initial)) return branch++ >= 0;
        this.#traversal.add(state, branch++);
        return part === undefined;
      },
      fault: () => branch++ >= 0,
    });
  }

  #isStopped(): boolean {
    const { finished } = this.#traversal;
    if (finished > 0 && finished % STATES_BETWEEN_STOP_CHECKS === 0 && this.#options.stop?.()) this.cut = "stopped";
    return this.cut !== undefined;
  }

  #hasSteps(state: number): boolean {
    return this.#traversal.isOutside(state) || this.#options.hasSteps?.(this.state(state)) !== false;
  }

  /** Counts the levels. True if one begins at the depth limit and has a state to expand. */
  #isTooDeep(): boolean {
    const { finished } = this.#traversal;
    if (finished < this.#levelEnd) return false;
    this.#levelEnd = this.states;
    this.#level += 1;
    if (this.#level < (this.#options.maxDepth ?? Number.POSITIVE_INFINITY)) return false;
    for (let state = finished; state < this.states; state++) if (!this.#traversal.isOutside(state)) return true;
    return false;
  }

  #expand(before: S, from: number): void {
    this.#steps(before, (after, branch, actor) => {
      const to = this.#traversal.add(after, branch, from);
      if (this.receptions?.take(from, to, actor)) return true;
      const isStep = to !== from || this.#options.hasOrbits || (this.hasLoops && actor !== 0);
      if (isStep && !this.#isKnown(from, to, actor)) {
        this.targets.push(to);
        this.actors.push(actor);
      }
      return true;
    });
  }

  #finish(): boolean {
    // Beyond the limit, a search ends partway through this state, so it stays open.
    if (this.states - this.outside > (this.#options.maxStates ?? Number.POSITIVE_INFINITY)) return false;
    this.offsets.push(this.targets.length);
    return true;
  }

  #end(): void {
    const { finished, isComplete } = this.#traversal;
    const steps = this.offsets.at(finished);
    this.#hasEnded = true;
    this.isComplete = isComplete;
    this.targets.length = steps;
    this.actors.length = steps;
    for (let state = finished; state < this.states; state++) this.offsets.push(steps);
  }

  #isKnown(from: number, to: number, actor: number): boolean {
    for (let step = this.offsets.at(from); step < this.targets.length; step++) {
      if (this.targets.at(step) === to && this.actors.at(step) === actor) return true;
    }
    return false;
  }
}
