import { NODES_PER_SLICE, type TimeSliced } from "../engine/time-slices.js";
import { type Arena, type Bytes, Numbers, Slice } from "../search/storage/paged-list.js";
import type { Graph } from "./state-graph.js";

/*
 * Trimming: a state is on no cycle if each of its steps leaves the part or leads to such a state. Sweeps remove these
 * states before the search for components (McLendon, Hendrickson, Plimpton and Rauchwerger, "Finding strongly connected
 * components in distributed graphs", Journal of Parallel and Distributed Computing 65(8), 2005). Most steps lead to
 * greater numbers, so one sweep from the greatest number down removes most of them.
 */

/** The mark of a state in the part. */
export const IN = 1;
/** The mark of a state that is on no cycle so far, but may be on one once the graph has grown. */
export const PENDING = 2;
/** The mark of a state that is on no cycle of the part, however the graph grows. */
export const OUT = 4;

/** Sweeps continue while each removes at least one in this many states. */
const MAX_STATES_PER_REMOVAL = 8;

/**
 * Removes states on no cycle from those marked `IN`. They become `PENDING` if they lead to a state with that mark, else
 * `OUT`. Returns the others, ascending.
 */
export function* trim(graph: Graph, marks: Bytes, arena: Arena): TimeSliced<Slice> {
  const { states } = graph;
  const sweep = new Sweep(graph, marks, arena);
  for (let end = states; end > 0; end -= NODES_PER_SLICE) {
    sweep.visitStates(Math.max(0, end - NODES_PER_SLICE), end);
    yield;
  }
  while (sweep.first < states && sweep.removed * MAX_STATES_PER_REMOVAL >= states - sweep.first) {
    const { first } = sweep;
    sweep.restart();
    for (let end = states; end > first; end -= NODES_PER_SLICE) {
      sweep.visitKept(Math.max(first, end - NODES_PER_SLICE), end);
      yield;
    }
  }
  return new Slice(sweep.kept, sweep.first);
}

class Sweep {
  /** The states that this sweep has kept are in `kept` from the index `first` on. */
  readonly kept: Numbers;
  first = 0;
  removed = 0;
  readonly #offsets: Numbers;
  readonly #targets: Numbers;
  readonly #marks: Bytes;

  constructor({ states, offsets, targets }: Graph, marks: Bytes, arena: Arena) {
    this.kept = new Numbers(arena, states);
    this.#offsets = offsets;
    this.#targets = targets;
    this.#marks = marks;
    this.restart();
  }

  restart(): void {
    this.first = this.kept.length;
    this.removed = 0;
  }

  visitStates(first: number, end: number): void {
    for (let state = end - 1; state >= first; state--) if (this.#marks.at(state) === IN) this.#visit(state);
  }

  visitKept(first: number, end: number): void {
    for (let at = end - 1; at >= first; at--) this.#visit(this.kept.at(at));
  }

  #visit(state: number): void {
    const marks = this.#marks;
    const targets = this.#targets;
    const end = this.#offsets.at(state + 1);
    let ahead = 0;
    for (let step = this.#offsets.at(state); step < end && (ahead & IN) === 0; step++)
      ahead |= marks.at(targets.at(step));
    if ((ahead & IN) !== 0) this.kept.set(--this.first, state);
    else {
      marks.set(state, ahead & PENDING || OUT);
      this.removed += 1;
    }
  }
}
