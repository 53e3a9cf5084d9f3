import { NODES_PER_SLICE, type TimeSliced } from "../engine/time-slices.js";
import { Arena, Bytes, Numbers } from "../search/storage/paged-list.js";
import type { Graph } from "./state-graph.js";
import { IN, OUT, PENDING } from "./trim.js";

export type Predicate = (state: number) => boolean;

export interface PartConditions {
  /** True if a behaviour may enter the part in any state, false if only in an initial one. */
  readonly mayBeginAnywhere: boolean;
  readonly mayBegin: Predicate;
  readonly mayStay: Predicate;
  readonly mayStop: Predicate;
}

/**
 * The states that a behaviour can visit after it begins to stay in certain states. They have the marks of trim.ts, and
 * other states have 0 or `OUT`. A sweep in ascending order finds most of them, because most steps lead to greater
 * numbers. Ahead of the sweep, `PENDING` marks the targets of these steps. If the graph grows, the sweep continues.
 */
export class ReachablePart {
  readonly arena: Arena;
  readonly marks: Bytes;
  /** The number of states that the sweep has passed. */
  #swept = 0;
  /** The states that were reached behind the sweep. */
  readonly #queue: Numbers;

  constructor(within: Arena) {
    this.arena = new Arena(within);
    this.marks = new Bytes(this.arena);
    this.#queue = new Numbers(this.arena);
  }

  /** Adds the new states of the graph. Returns false, and leaves the part unusable, if a behaviour may stop in one. */
  *extend(graph: Graph, conditions: PartConditions): TimeSliced<boolean> {
    const finished = graph.growth?.finished ?? graph.states;
    this.marks.length = graph.states;
    // Trimmed states that may be on a new cycle are put back.
    this.marks.replace(PENDING, IN, this.#swept);
    if (!conditions.mayBeginAnywhere) {
      for (const state of graph.initial)
        if (state >= this.#swept && !graph.isOpen(state) && conditions.mayBegin(state)) this.marks.set(state, PENDING);
    }
    while (this.#swept < finished) {
      if (!this.#sweep(Math.min(finished, this.#swept + NODES_PER_SLICE), graph, conditions)) return false;
      yield;
    }
    for (let at = 0; at < this.#queue.length; at++) {
      if (!this.#visit(this.#queue.at(at), finished, graph, conditions)) return false;
      if (at % NODES_PER_SLICE === 0) yield;
    }
    this.#queue.length = 0;
    return true;
  }

  #sweep(end: number, graph: Graph, conditions: PartConditions): boolean {
    const { mayBeginAnywhere, mayBegin } = conditions;
    for (let state = this.#swept; state < end; state++) {
      const isReached = this.marks.at(state) === PENDING;
      if (!isReached && !(mayBeginAnywhere && !graph.isOpen(state) && mayBegin(state))) continue;
      if (!this.#visit(state, state + 1, graph, conditions)) return false;
    }
    this.#swept = end;
    return true;
  }

  /** Marks a reached state and its successors. `ahead`: the first state that the sweep has yet to pass. */
  #visit(state: number, ahead: number, graph: Graph, { mayStay, mayStop }: PartConditions): boolean {
    const { marks } = this;
    const isInside = !graph.isOpen(state) && mayStay(state);
    marks.set(state, isInside ? IN : OUT);
    if (!isInside) return true;
    const { offsets, targets } = graph;
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++) {
      const target = targets.at(step);
      if (target < ahead) {
        if (marks.at(target) !== 0) continue;
        this.#queue.push(target);
      }
      marks.set(target, PENDING);
    }
    return !mayStop(state);
  }
}
