import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, Bytes, Numbers } from "../../speed/search/storage/paged-list.js";
import { eachIndex, type Graph } from "./state-graph.js";

/** Whether a goal is reachable from a state. `open`: at most through a state whose steps are missing. */
export type Reach = "yes" | "open" | "no";

type Steps = Pick<Graph, "offsets" | "targets">;

/** The marks of states that reach a goal, and of other states that reach an open one. All others have 0. */
const YES = 1;
const OPEN = 2;

/** Sweeps continue while each marks one in this many of the remaining states, or twice as many as the one before. */
const MAX_STATES_PER_MARK = 4;
const MAX_SWEEPS = 16;

export interface WithoutGoal {
  readonly state: number;
  readonly reach: Exclude<Reach, "yes">;
  /** The first state up to that one for which it is open whether a goal is reachable. */
  readonly nearestOpen: number | undefined;
}

/** Returns the nearest state from which no goal is reachable, else the nearest one for which that is open. */
export function nearestWithout(graph: Graph, isGoal: (state: number) => boolean): TimeSliced<WithoutGoal | undefined> {
  return graph.arena.during(function* (arena) {
    const marks = new Bytes(arena, graph.states);
    yield* eachIndex(graph.states, (state) => marks.set(state, isGoal(state) ? YES : graph.isOpen(state) ? OPEN : 0));
    let reversed: Steps | undefined;
    for (const mark of [YES, OPEN]) {
      if (yield* sweepWhilePaying(graph, marks, mark)) continue;
      reversed ??= yield* reverseUnmarked(graph, marks, arena);
      yield* markBackwards(reversed, marks, mark, new Numbers(arena));
    }
    let nearestOpen: number | undefined;
    let expanded: number | undefined;
    for (let state = 0; state < graph.states; state++) {
      const mark = marks.at(state);
      if (mark === 0) return { state, reach: "no", nearestOpen };
      if (mark !== OPEN) continue;
      nearestOpen ??= state;
      if (expanded === undefined && !graph.isOpen(state)) expanded = state;
    }
    return expanded === undefined ? undefined : { state: expanded, reach: "open", nearestOpen };
  });
}

/**
 * Gives a mark to unmarked states that reach one with it. Returns true if it has found all of them. Sweeps descend,
 * because most steps lead to greater numbers.
 */
function* sweepWhilePaying(graph: Graph, marks: Bytes, mark: number): TimeSliced<boolean> {
  for (let sweeps = 0, before = 0; sweeps < MAX_SWEEPS; sweeps++) {
    const counts = { marked: 0, left: 0 };
    for (let end = graph.states; end > 0; end -= NODES_PER_SLICE) {
      sweepSlice(graph, marks, mark, end, counts);
      yield;
    }
    const { marked, left } = counts;
    if (marked === 0 || left === 0) return true;
    if (marked < 2 * before && marked * MAX_STATES_PER_MARK < left) break;
    before = marked;
  }
  return false;
}

function sweepSlice(
  { offsets, targets }: Steps,
  marks: Bytes,
  mark: number,
  end: number,
  counts: { marked: number; left: number },
): void {
  const first = Math.max(0, end - NODES_PER_SLICE);
  for (let state = end - 1; state >= first; state--) {
    if (marks.at(state) !== 0) continue;
    const last = offsets.at(state + 1);
    let step = offsets.at(state);
    while (step < last && marks.at(targets.at(step)) !== mark) step++;
    if (step === last) counts.left += 1;
    else {
      marks.set(state, mark);
      counts.marked += 1;
    }
  }
}

/** Returns for each state the unmarked states from which a step leads to it. */
function* reverseUnmarked(graph: Graph, marks: Bytes, arena: Arena): TimeSliced<Steps> {
  const eachStep = (visit: (from: number, to: number) => void): TimeSliced<void> =>
    eachIndex(graph.states, (from) => {
      if (marks.at(from) !== 0) return;
      const end = graph.offsets.at(from + 1);
      for (let step = graph.offsets.at(from); step < end; step++) visit(from, graph.targets.at(step));
    });
  const offsets = new Numbers(arena, graph.states + 1);
  yield* eachStep((_, to) => offsets.set(to, offsets.at(to) + 1));
  yield* eachIndex(graph.states, (state) => offsets.set(state + 1, offsets.at(state + 1) + offsets.at(state)));
  const targets = new Numbers(arena, offsets.at(graph.states));
  yield* eachStep((from, to) => {
    offsets.set(to, offsets.at(to) - 1);
    targets.set(offsets.at(to), from);
  });
  return { offsets, targets };
}

/** Gives a mark to all unmarked states that reach one with it. Only states behind the sweep need the queue. */
function* markBackwards({ offsets, targets }: Steps, marks: Bytes, mark: number, queue: Numbers): TimeSliced<void> {
  const markPredecessors = (state: number, behind: number): void => {
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++) {
      const from = targets.at(step);
      if (marks.at(from) !== 0) continue;
      marks.set(from, mark);
      if (from >= behind) queue.push(from);
    }
  };
  for (let state = marks.length - 1; state >= 0; state--) {
    if (marks.at(state) === mark) markPredecessors(state, state);
    if (state % NODES_PER_SLICE === 0) yield;
  }
  for (let at = 0; at < queue.length; at++) {
    markPredecessors(queue.at(at), 0);
    if (at % NODES_PER_SLICE === 0) yield;
  }
}
