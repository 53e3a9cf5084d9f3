import { initialStates } from "../../check/point-of-no-return.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { TransitionSystem } from "../../core/contracts/transition-system.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { uniform } from "../../speed/search/walk/policies.js";
import { Random } from "../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../speed/search/walk/take-steps.js";
import { engineOf, plainState } from "./engine-of.js";
import type { StepperState } from "./stepper.js";

const MAX_STATES = 192;
const MAX_DEPTH = 48;
/** These two limits end the sampling in models with many steps per state, or with large states. */
const MAX_SUCCESSORS = 5000;
const MAX_CHARACTERS = 500_000;

/** Yields the states of a few short random runs, which show what values the variables take. The seed is fixed. */
export function* sampleStates(model: Outline): Generator<StepperState> {
  const engine = engineOf(model);
  const starts = initialStates(engine.system, MAX_STATES);
  const random = new Random(1);
  let [states, successors, characters] = [0, 0, 0];
  const isDone = (): boolean => states >= MAX_STATES || successors >= MAX_SUCCESSORS || characters >= MAX_CHARACTERS;
  const expand = (state: unknown): readonly unknown[] => {
    if (state === undefined) return starts;
    const groups = successorsOf(engine.system, state, () => ++successors < MAX_SUCCESSORS);
    // Choosing the transition first keeps an action with many instances from taking all steps.
    return groups.length === 0 || isDone() ? [] : (groups[random.below(groups.length)] ?? []);
  };
  while (starts.length > 0 && !isDone()) {
    for (const state of walkFrom(undefined, expand, uniform(random), MAX_DEPTH)) {
      const plain = plainState(engine, state);
      yield plain;
      states += 1;
      characters += JSON.stringify(plain).length;
    }
  }
}

/** Returns the successors that differ from the state, by transition. A state outside a constraint has none. */
function successorsOf<S>(system: TransitionSystem<S>, state: S, mayContinue: () => boolean): readonly S[][] {
  if (!isInConstraints(state, system)) return [];
  const groups = new Map<number, S[]>();
  system.successors(state, {
    step(next, transition) {
      if (!system.equals(next, state)) groups.getOrInsert(transition, []).push(next);
      return mayContinue();
    },
    fault: mayContinue,
  });
  return [...groups.values()];
}
