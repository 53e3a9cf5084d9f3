import type { Work } from "../../core/contracts/time-slices.js";
import type { TransitionSystem } from "../../core/contracts/transition-system.js";
import { type PathState, pathTo } from "../../core/search/path.js";
import { NOWHERE, VisitedSet } from "../../core/search/visited-set.js";

/** A transition system without its steps and claims. */
export type StateSpace<S> = Pick<
  TransitionSystem<S>,
  "initial" | "hash" | "equals" | "constraints" | "constraint" | "isNewestFirst"
>;

export interface TraversalVisitor<S> {
  /** A further constraint, beside those of the system. */
  isInside?(state: S): boolean;
  /** Called once for each state, when it gets its number. */
  discover?(state: S, id: number, isInitial: boolean): void;
  /** Called before the turn of each state. If it returns false, the traversal ends. */
  mayContinue(): boolean;
  /** Passes the successors of a state to `Traversal.add`. States outside a constraint are not expanded. */
  expand(state: S, id: number): void;
  /** Called after the turn of each state. If it returns false, the state stays unfinished and the traversal ends. */
  finish?(): boolean;
}

/** Visits states breadth first, and numbers them from 0 as it finds them. Unlike `BreadthFirst`, it checks no claim. */
export class Traversal<S> implements Work {
  readonly #system: StateSpace<S>;
  readonly #visitor: TraversalVisitor<S>;
  readonly #store: VisitedSet<S>;
  #finished = 0;
  #outside = 0;

  constructor(system: StateSpace<S>, visitor: TraversalVisitor<S>) {
    this.#system = system;
    this.#visitor = visitor;
    this.#store = new VisitedSet(system);
  }

  get states(): number {
    return this.#store.size;
  }

  /** The number of states outside a constraint. */
  get outside(): number {
    return this.#outside;
  }

  /** Every state below this number is expanded, or outside a constraint. */
  get finished(): number {
    return this.#finished;
  }

  get isComplete(): boolean {
    return this.#finished === this.states;
  }

  state(id: number): S {
    return this.#store.state(id);
  }

  isOutside(id: number): boolean {
    return this.#store.isOutside(id);
  }

  path(id: number): PathState<S>[] {
    return pathTo(this.#store, id);
  }

  /** Returns the number of a state, and queues it if it is new. A state without a predecessor is initial. */
  add(state: S, branch = 0, predecessor = NOWHERE): number {
    const known = this.states;
    const id = this.#store.add(state, predecessor, branch);
    if (id !== known) return id;
    if (!isInConstraints(state, this.#system) || this.#visitor.isInside?.(state) === false) {
      this.#store.putOutside(id);
      this.#outside += 1;
    }
    this.#visitor.discover?.(state, id, predecessor === NOWHERE);
    return id;
  }

  advance(count: number): boolean {
    for (let left = count; left > 0; left--) {
      if (this.isComplete || !this.#visitor.mayContinue()) return false;
      const id = this.#finished;
      if (!this.isOutside(id)) this.#visitor.expand(this.state(id), id);
      if (this.#visitor.finish?.() === false) return false;
      this.#finished += 1;
    }
    return true;
  }
}

export function isInConstraints<S>(state: S, system: StateSpace<S>): boolean {
  for (let index = 0; index < system.constraints; index++) if (system.constraint(index, state) !== true) return false;
  return true;
}
