import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import type { TransitionSystem } from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";
import type { Arena, Numbers, PagedList } from "../../speed/search/storage/paged-list.js";
import type { StutteringReceptions } from "./fair-loss.js";

/**
 * The reachable states, and the steps between different ones, for temporal claims. The interpreter and the compiled
 * engine each build one. States are numbered in breadth-first order.
 */
export interface Graph {
  readonly states: number;
  readonly initial: readonly number[];
  /** The steps of state s are those from offset s up to offset s + 1, in a fixed order, none back to s. */
  readonly offsets: Numbers;
  readonly targets: Numbers;
  /** For each step, the number of the process or action that takes it. */
  readonly actors: PagedList;
  /** Defined if a channel is `fair lossy`. */
  readonly receptions?: StutteringReceptions | undefined;
  /** Holds the lists that are computed from the graph, as long as it does not change. */
  readonly arena: Arena;
  /** True if a step may lead back to its state after all: see `TemporalSemantics.hasLoops`. */
  readonly hasLoops?: boolean | undefined;
  /** Undefined unless the graph is one of a series, each of which continues the one before. */
  readonly growth?: Growth | undefined;
  /** True if steps of the state are missing, because it is outside a constraint or beyond a limit. */
  isOpen(state: number): boolean;
}

/** The results that stay valid while a graph grows. */
export interface Growth {
  /** How many states, the first ones, get no further steps. All others are open. */
  readonly finished: number;
  readonly arena: Arena;
  /** The parts in which no counterexample was found, by the key of their formula. */
  readonly parts: Map<string, { readonly arena: Arena }>;
}

export interface StateGraph<S> extends Graph {
  /** True if every reachable state inside the constraints is in the graph, with all its steps. */
  readonly isComplete: boolean;
  /** True if its steps and atoms come from compiled code, so that a counterexample has to be confirmed. */
  readonly isCompiled?: boolean;
  state(number: number): S;
  /** Returns the number of a state that `state` has returned, if that takes less time than comparing all. */
  findState?(state: S): number | undefined;
  /** A shortest path to the state from an initial one. */
  path(number: number): readonly PathState<S>[];
  /** The branch index of a step of the graph, among all branches of its source state. */
  branchOf(from: number, step: number): number;
}

export interface GrowingGraph<S> extends StateGraph<S> {
  /** Does up to this many units of work. Returns false at the end. */
  advance(pieces: number): boolean;
  readonly unexplored: number;
  readonly cut: "stopped" | "memory" | undefined;
}

/** Visits each branch that ends in a successor, with its branch index and actor, until `visit` returns false. */
export type EachStep<S> = (state: S, visit: (next: S, branch: number, actor: number) => boolean) => void;

export function branchOfStep<S>(
  system: Pick<TransitionSystem<S>, "equals">,
  steps: EachStep<S>,
  from: S,
  to: S,
  actor: number,
): number {
  let found = -1;
  steps(from, (after, branch, by) => {
    if (by === actor && system.equals(after, to)) found = branch;
    return found < 0;
  });
  if (found < 0) throw new Error("internal error: a step that is none");
  return found;
}

export function* eachIndex(count: number, visit: (index: number) => void): TimeSliced<void> {
  for (let index = 0; index < count; index++) {
    visit(index);
    if (index % NODES_PER_SLICE === 0) yield;
  }
}
