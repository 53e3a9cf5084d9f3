import { present } from "../../base/present.js";
import { Random } from "../../search/walk/random-walk.js";
import { interpretedWork } from "../../typed/interpreter/semantics/work.js";
import { type Runner, statesOf } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";

const FEW_BRANCHES = 200;
/** The most branches of one actor in one state. The solver is better at larger choices. */
export const MAX_BRANCHES = 20_000;
/** States can grow along a path, so an estimate counts only up to this multiple of the depth that was probed. */
export const DEPTH_FACTOR = 8;
export const MIN_DEPTH = 100;

/** The mean cost of checking and expanding a state, up to a depth. */
export interface StateCost {
  readonly steps: number;
  readonly nodes: number;
  readonly maxDepth: number;
}

/** Estimates the cost of a state by a random walk in the interpreter. Returns undefined if one state is too costly. */
export function probe(
  runner: Runner,
  claims: readonly number[],
  maxDepth: number,
  deadline: Deadline,
): StateCost | undefined {
  const random = new Random(1);
  let initial = runner.expand(undefined, undefined, FEW_BRANCHES);
  if (initial.ends.length === 0) initial = runner.expand(undefined, undefined, MAX_BRANCHES);
  if (initial.ends.length === 0 && initial.isTooLarge) return undefined;
  const start = interpretedWork();
  let [states, steps, depth] = [statesOf(initial), 0, 0];
  for (; states.length > 0 && DEPTH_FACTOR * depth < maxDepth && (depth === 0 || !deadline.isOver); depth++) {
    const state = present(states[random.below(states.length)]);
    for (const claim of claims) runner.truthOf(claim, state, state);
    states = [];
    for (const actor of runner.actors) {
      const expansion = runner.expand(state, actor, MAX_BRANCHES);
      if (expansion.isTooLarge) return undefined;
      steps += expansion.ends.length;
      states.push(...statesOf(expansion).filter((next) => !next.equals(state)));
    }
  }
  return {
    steps: 1 + steps / Math.max(1, depth),
    nodes: (interpretedWork() - start) / Math.max(1, depth),
    maxDepth: Math.max(MIN_DEPTH, DEPTH_FACTOR * depth),
  };
}
