import { present } from "../../core/base/present.js";
import type { Query } from "../../core/contracts/engine.js";
import { inTimeSlices, type Signal } from "../../core/contracts/time-slices.js";
import type { Fault, TransitionSystem } from "../../core/contracts/transition-system.js";
import { type StateSpace, Traversal } from "../../speed/search/traversal.js";

export type Nearest<S> =
  /** `path`: the states to the first of the `nearest`, each with the branch that leads to it from the one before. */
  | {
      readonly kind: "found";
      readonly nearest: readonly S[];
      readonly path: readonly { readonly state: S; readonly branch: number }[];
    }
  | { readonly kind: "nowhere"; readonly states: number; readonly outside: number; readonly fault: Fault | undefined }
  | { readonly kind: "unknown"; readonly states: number };

/**
 * Searches breadth first, from any of these states, for a state in which a condition is true. States outside a
 * constraint are not expanded.
 *
 * @param wantsAll true to find all states at the least distance, and not only the first
 */
export async function findNearest<S>(
  system: StateSpace<S> & Pick<TransitionSystem<S>, "successors">,
  from: readonly S[],
  condition: Query<S>,
  maxStates: number,
  signal: Signal | undefined,
  wantsAll = false,
): Promise<Nearest<S>> {
  let fault: Fault | undefined;
  const found: number[] = [];
  /** The states below this number are as near as those that are being expanded. */
  let levelEnd = 0;
  const isDecided = (): boolean => found.length > 0 && (!wantsAll || traversal.finished === levelEnd);
  const traversal: Traversal<S> = new Traversal(system, {
    discover(state, id) {
      const result = condition.valueIn(state);
      if ("fault" in result) fault ??= result.fault;
      else if (result.value === true) found.push(id);
    },
    mayContinue() {
      if (isDecided() || traversal.states > maxStates || signal?.aborted === true) return false;
      if (traversal.finished === levelEnd) levelEnd = traversal.states;
      return true;
    },
    expand(state, id) {
      let branch = 0;
      const step = (after: S): boolean => {
        traversal.add(after, branch++, id);
        return !isDecided();
      };
      system.successors(state, { step, fault: () => branch++ >= 0 });
    },
  });
  for (const state of from) traversal.add(state);
  await inTimeSlices(traversal, () => {});
  if (isDecided())
    return { kind: "found", nearest: found.map((id) => traversal.state(id)), path: traversal.path(present(found[0])) };
  const { states, outside } = traversal;
  return traversal.isComplete ? { kind: "nowhere", states, outside, fault } : { kind: "unknown", states };
}
