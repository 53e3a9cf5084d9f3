import { present } from "../../../core/base/present.js";
import type { TransitionSystem } from "../../../core/contracts/transition-system.js";
import { NOWHERE, VisitedSet } from "../../../core/search/visited-set.js";
import { isInConstraints } from "../../../speed/search/traversal.js";

const MAX_INITIAL = 1000;
const MAX_STEPS = 20_000;

/** Reachable states within the constraints. Of a large model, it has only some. */
export interface StateSample<S> {
  some(test: (state: S) => boolean): boolean;
  /** True if `some` has seen all reachable states. */
  isComplete(): boolean;
  /** Returns another sample, with this budget. */
  upTo(steps: number): StateSample<S>;
}

/** Finds states only when they are asked for, in turn near the start and far from it. */
export function sampleOf<S>(system: TransitionSystem<S>, maxSteps = MAX_STEPS): StateSample<S> {
  const found: S[] = [];
  let isComplete = false;
  const rest = statesOf(system, maxSteps, () => {
    isComplete = true;
  });
  return {
    some: (test) => {
      if (found.some(test)) return true;
      for (let next = rest.next(); !next.done; next = rest.next()) {
        found.push(next.value);
        if (test(next.value)) return true;
      }
      return false;
    },
    isComplete: () => isComplete,
    upTo: (steps) => sampleOf(system, steps),
  };
}

function* statesOf<S>(system: TransitionSystem<S>, maxSteps: number, onComplete: () => void): Generator<S> {
  if (system.hasEffects) return;
  const visited = new VisitedSet(system);
  const open: S[] = [];
  let steps = 0;
  const add = (state: S, limit: number): boolean => {
    const { size } = visited;
    if (isInConstraints(state, system) && visited.add(state, NOWHERE, 0) === size) open.push(state);
    return ++steps < limit;
  };
  system.initial({ state: (state) => add(state, MAX_INITIAL), fault: () => false });
  const hasAllInitial = steps < MAX_INITIAL;
  for (let turn = 0; open.length > 0; turn++) {
    const state = present(turn % 2 === 0 ? open.shift() : open.pop());
    yield state;
    if (steps < maxSteps) system.successors(state, { step: (next) => add(next, maxSteps), fault: () => false });
  }
  if (hasAllInitial && steps < maxSteps) onComplete();
}
