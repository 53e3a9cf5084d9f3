import type { State } from "../../../core/interpreter/semantics/frame.js";
import { interpretedWork } from "../../../core/interpreter/semantics/work.js";
import { uniform } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../../speed/search/walk/take-steps.js";
import { type Runner, statesOf } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";

const FEW_BRANCHES = 200;
/** The most branches of one actor in one state. The solver is better at larger choices. */
export const MAX_BRANCHES = 20_000;
/** States can grow along a path, so an estimate counts only up to this multiple of the depth that was probed. */
const DEPTH_FACTOR = 8;
const MIN_DEPTH = 100;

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
  let initial = runner.expand(undefined, undefined, FEW_BRANCHES);
  if (initial.ends.length === 0) initial = runner.expand(undefined, undefined, MAX_BRANCHES);
  if (initial.ends.length === 0 && initial.isTooLarge) return undefined;
  let steps = 0;
  const expand = (state: State): State[] | undefined => {
    for (const claim of claims) runner.truthOf(claim, state, state);
    const states: State[] = [];
    for (const actor of runner.actors) {
      const expansion = runner.expand(state, actor, MAX_BRANCHES);
      if (expansion.isTooLarge) return undefined;
      steps += expansion.ends.length;
      states.push(...statesOf(expansion).filter((next) => !next.equals(state)));
    }
    return states;
  };
  return meanCost(statesOf(initial), expand, () => ({ steps, nodes: interpretedWork() }), maxDepth, deadline);
}

/** @param expand adds to what `spent` returns. It returns undefined if the state is too costly. */
export function meanCost<S>(
  initial: readonly S[],
  expand: (state: S) => readonly S[] | undefined,
  spent: () => Omit<StateCost, "maxDepth">,
  maxDepth: number,
  deadline: Deadline,
): StateCost | undefined {
  const start = spent().nodes;
  let [states, depth] = [initial, 0];
  for (const state of walkFrom(undefined, () => states, uniform(new Random(1)), maxDepth / DEPTH_FACTOR)) {
    const successors = expand(state);
    if (successors === undefined) return undefined;
    states = deadline.isOver ? [] : successors;
    depth += 1;
  }
  const { steps, nodes } = spent();
  return {
    steps: 1 + steps / Math.max(1, depth),
    nodes: (nodes - start) / Math.max(1, depth),
    maxDepth: Math.max(MIN_DEPTH, DEPTH_FACTOR * depth),
  };
}
