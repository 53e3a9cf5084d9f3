import type { SearchCounters } from "../../engine/search-counters.js";
import { workOf } from "./pace.js";

/** When a search is lowered, and what the attempt may cost. Times are in milliseconds. Tests change these. */
export const loweringBudget = {
  /** A search is long after this much work, or after this time if its states are costly. */
  work: 1 << 17,
  wait: 600,
  /** For one translation. Counted limits end it long before, unless a constant or a sampled state is very costly. */
  time: 10_000,
  /** A search that was saved after this time has had its attempt. */
  resumed: 1500,
  nodes: 20_000,
  restarts: 8,
  /** Restarts of lowered code that was never far ahead of the first search. */
  earlyRestarts: 3,
  /** How long a search runs before its pace is compared. */
  trial: 300,
  /** Bytes that must be free for a second search. */
  memory: 128 * 2 ** 20,
};

/** For a forced or a resumed search, which has no other to compete with. */
export const WIDE_BUDGET = { time: Number.POSITIVE_INFINITY, nodes: 200_000, restarts: 32, earlyRestarts: 32 };

/** A search whose queue is shorter than this share of its states may end soon, so it waits this many times longer. */
const SHORT_QUEUE = 1 / 8;
const PATIENCE = 4;
/** So does a search that has only warmed up. Its states say little about the later ones. */
const MIN_WORK = 1 << 13;
/** A search of costly states is credited with this much work for each millisecond. */
const MIN_PACE = 150;

/** True if a search has done the work of `Lowering.price`, and is not about to end. */
export function hasEarned(price: number, counters: SearchCounters, time: number): boolean {
  const factor = PATIENCE * counters.unexplored < SHORT_QUEUE * counters.states ? PATIENCE : 1;
  return Math.max(workOf(counters), MIN_PACE * time) >= factor * price;
}

/** True if a search is likely to go on for longer than lowering takes. */
export function isLong(counters: SearchCounters, time: number, maxStates = Number.POSITIVE_INFINITY): boolean {
  const { states, initial, expanded, unexplored } = counters;
  // If nearly all states are initial, the queue is all that is left.
  if (2 * (states - initial) < expanded && time * unexplored < PATIENCE * loweringBudget.wait * expanded) return false;
  const factor = unexplored < SHORT_QUEUE * states ? PATIENCE : 1;
  const work = workOf(counters);
  const wait = (work < MIN_WORK ? PATIENCE : factor) * loweringBudget.wait;
  const hasWorked = work >= factor * loweringBudget.work || time >= wait;
  return hasWorked && PATIENCE * states <= maxStates;
}
