import { present } from "../../../core/base/present.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import type { Declaration } from "../../core.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { endingsOf, TlaSystem } from "../system.js";
import { HiddenParts } from "./hidden-parts.js";
import { HiddenReads } from "./hidden-reads.js";

/** The interpreter takes these steps once more, after the search. */
const MAX_STEPS = 200_000;

/**
 * False if each step of an action that writes a hidden variable also changes a listed one. Then `vars` changes exactly
 * when the view does. It visits one state with each view, so no step may depend on a hidden variable.
 */
export function mayWriteUnseen(machine: Machine, hidden: readonly Declaration[]): boolean {
  const { spec, evaluator, instances } = machine;
  const terms = [
    ...(machine.behaviour?.initial ?? []),
    ...instances.map(({ term }) => term),
    ...spec.constraints.map(({ expr }) => evaluator.term(expr)),
  ];
  if (terms.some((term) => evaluator.hasEffect(term))) return true;
  const reads = new HiddenReads(machine, HiddenParts.ofVariables(machine, hidden));
  const isWriter = instances.map(({ term }) => reads.writes(term));
  const constraints = machine.constraints();
  const isListed = spec.variables.map((each) => !hidden.includes(each));
  const viewOf = ({ values }: State): string => values.filter((_, at) => isListed[at]).join();
  const states = new Map<string, State>();
  let steps = 0;
  const add = (state: State): boolean => {
    states.getOrInsert(viewOf(state), state);
    return ++steps < MAX_STEPS;
  };
  new TlaSystem(machine, [], []).initial({ state: add, fault: () => true });
  for (const [view, state] of states) {
    load(machine, state);
    if (constraints.some((each) => resultOrFault(each) === false)) continue;
    for (const { next, instance } of endingsOf(machine, state, MAX_STEPS)) {
      if (next === undefined || !add(next)) return true;
      if (present(isWriter[instance]) && viewOf(next) === view) return true;
    }
  }
  return steps >= MAX_STEPS || reads.first !== undefined;
}
