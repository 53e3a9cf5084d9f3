import type { Query } from "../engine/engine.js";
import { inTimeSlices, type Signal } from "../engine/time-slices.js";
import type { Fault, TransitionSystem } from "../engine/transition-system.js";
import { Traversal } from "../search/traversal.js";

export type Nearest<S> =
  /** The states to the nearest one, each with the branch that leads to it from the one before. */
  | { readonly kind: "found"; readonly path: readonly { readonly state: S; readonly branch: number }[] }
  | { readonly kind: "nowhere"; readonly states: number; readonly outside: number; readonly fault: Fault | undefined }
  | { readonly kind: "unknown"; readonly states: number };

/**
 * Searches breadth first, from any of these states, for a state in which a condition is true. States outside a
 * constraint are not expanded.
 */
export async function findNearest<S>(
  system: TransitionSystem<S>,
  from: readonly S[],
  condition: Query<S>,
  maxStates: number,
  signal: Signal | undefined,
): Promise<Nearest<S>> {
  let fault: Fault | undefined;
  let found: number | undefined;
  const traversal: Traversal<S> = new Traversal(system, {
    discover(state, id) {
      const result = condition.valueIn(state);
      if ("fault" in result) fault ??= result.fault;
      else if (result.value === true) found ??= id;
    },
    mayContinue: () => found === undefined && traversal.states <= maxStates && signal?.aborted !== true,
    expand(state, id) {
      let branch = 0;
      const step = (after: S): boolean => {
        traversal.add(after, branch++, id);
        return found === undefined;
      };
      system.successors(state, { step, fault: () => branch++ >= 0 });
    },
  });
  for (const state of from) traversal.add(state);
  await inTimeSlices(traversal, () => {});
  if (found !== undefined) return { kind: "found", path: traversal.path(found) };
  const { states, outside } = traversal;
  return traversal.isComplete ? { kind: "nowhere", states, outside, fault } : { kind: "unknown", states };
}
