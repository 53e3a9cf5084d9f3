import { resultOrFault } from "../../core/contracts/transition-system.js";
import type { Term } from "../evaluate/index.js";
import type { Machine, Predicate } from "./machine.js";

const MAX_LISTED = 4096;

/**
 * Turns a predicate of initial states into an invariant, so that a search need not know which states are initial. It
 * lists the initial states in which the predicate is not true, and evaluates it in these alone.
 *
 * If they are too many, or the search replaces states by others, it is evaluated in every state. The claim is false
 * then, and a breadth-first search finds that among the initial states.
 *
 * An effect in the predicate or in `Init` can give another result in a list than in the search. The states of the
 * reference engine have their level for that. In compiled code, the gate throws if the list reaches an effect.
 */
export function initialClaimCode(machine: Machine, terms: readonly Term[], predicate: Predicate): Predicate {
  const { now, spec, evaluator, effects, behaviour } = machine;
  if (
    evaluator.gate === undefined &&
    [...terms, ...(behaviour?.initial ?? [])].some((term) => evaluator.hasEffect(term))
  )
    return () => effects.state?.level !== 1 || (effects.isMuted && effects.state.isDecoded === true) || predicate();
  const listed = new Set<string>();
  const isComplete = machine.initial({
    state: () => {
      if (resultOrFault(predicate) !== true) listed.add(now.join());
      return listed.size < MAX_LISTED;
    },
    fault: () => true,
  });
  if (listed.size === 0) return () => true;
  if (!isComplete || spec.symmetry !== undefined || spec.view !== undefined) return predicate;
  return () => !listed.has(now.join()) || predicate();
}
