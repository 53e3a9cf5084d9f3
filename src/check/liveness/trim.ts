import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, type Bytes, Numbers, Slice } from "../../speed/search/storage/paged-list.js";
import type { Graph } from "./state-graph.js";
import { SweepWindow } from "./sweep-window.js";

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
export const OUT = 128;

/** Sweeps continue while each removes at least these shares of the remaining states, and of all. */
const MIN_SHARE_OF_KEPT = 1 / 8;
const MIN_SHARE_OF_ALL = 1 / 256;

/**
 * Removes states on no cycle from those marked `IN`. They become `PENDING` if they lead to a state with that mark, else
 * `OUT`. Returns the others, ascending.
 */
export function* trim(graph: Graph, marks: Bytes, arena: Arena): TimeSliced<Slice> {
  const { states } = graph;
  const window = new SweepWindow(graph, marks);
  const size = window.block;
  /** For each block, how many of its states are kept. */
  const kept = new Numbers(arena, Math.ceil(states / size), size);
  for (let isPaying = true; isPaying;) {
    const counts = { kept: 0, removed: 0 };
    for (let block = kept.length - 1; block >= 0; block--) {
      if (kept.at(block) === 0) continue;
      const first = block * size;
      kept.set(block, trimBlock(window, first, Math.min(states, first + size), counts));
      counts.kept += kept.at(block);
      yield;
    }
    isPaying = counts.removed > Math.max(MIN_SHARE_OF_KEPT * counts.kept, MIN_SHARE_OF_ALL * states);
  }
  window.flush();
  const remaining = new Numbers(arena);
  for (let block = 0; block < kept.length; block++) {
    collect(marks, block * size, kept.at(block), remaining);
    yield;
  }
  return new Slice(remaining);
}

/** Appends the next `count` states that are marked `IN`. */
function collect(marks: Bytes, first: number, count: number, into: Numbers): void {
  const end = into.length + count;
  for (let state = first; into.length < end; state++) if (marks.at(state) === IN) into.push(state);
}

/** Returns how many states are kept. */
function trimBlock(window: SweepWindow, first: number, end: number, counts: { removed: number }): number {
  const own = window.marksOf(first, end);
  if (!own.includes(IN)) return 0;
  window.loadSteps(first, end);
  const { offsets, targets, marks, first: start } = window;
  const { length } = marks;
  const base = offsets[0] ?? 0;
  let kept = 0;
  for (let at = own.length - 1; at >= 0; at--) {
    if (own[at] !== IN) continue;
    const last = ((offsets[at + 1] ?? 0) - base) | 0;
    let ahead = 0;
    for (let step = ((offsets[at] ?? 0) - base) | 0; step < last && (ahead & IN) === 0; step++) {
      const index = ((targets[step] ?? 0) - start) | 0;
      ahead |= index >>> 0 < length ? (marks[index] ?? 0) : window.at((index + start) >>> 0);
    }
    // The lowest bit: `IN` before `PENDING` before `OUT`.
    own[at] = (ahead | OUT) & (0 - (ahead | OUT));
    kept += ahead & IN;
    counts.removed += 1 - (ahead & IN);
  }
  return kept;
}
