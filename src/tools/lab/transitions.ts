import type { State } from "../../core/interpreter/semantics/frame.js";
import { withinWork } from "../../core/interpreter/semantics/work.js";
import type { Model } from "../../core/language/model.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { Side } from "./side.js";

/** The interpreter lists this many steps, or evaluates this many nodes, in about half a second. */
export const MAX_TRANSITIONS = 10_000;
const MAX_WORK = 3_000_000;

/**
 * Returns a text for each initial state and each reachable step that changes the state. Two models have the same runs
 * exactly if these sets are equal. Returns undefined if the model is too large.
 *
 * @param numbers the numbers of the states that have been seen, shared by the models to compare
 */
export function transitionsOf(model: Model, numbers: Map<string, number>): ReadonlySet<string> | undefined {
  const side = new Side(model);
  const transitions = new Set<string>();
  const reached = new Map<number, State | undefined>([[-1, undefined]]);
  let branches = 0;
  return withinWork(MAX_WORK, () => {
    for (const [from, state] of reached) {
      if (state !== undefined && !isInConstraints(state, side.engine.system)) continue;
      for (const [key, next] of side.successors(state, () => ++branches <= MAX_TRANSITIONS)) {
        const to = numbers.getOrInsert(key, numbers.size);
        reached.set(to, next.state);
        if (to !== from) transitions.add(`${from} ${to}`);
      }
      if (branches > MAX_TRANSITIONS) return undefined;
    }
    return transitions;
  });
}
