import { present } from "../../../base/present.js";
import { hasArm } from "../../../engine/arms.js";
import { resultOrFault } from "../../../engine/transition-system.js";
import type { Machine, Predicate } from "../machine.js";
import type { Premise } from "./requirements.js";

/*
 * Finds out which premises of claims a search meets. Each has a bit after those of the arms (engine/arms.ts), so that
 * workers, checkpoints and cluster jobs join them. A probe runs only until its premise is met, and only once the outer
 * ones are. It has no part in the truth of the claim.
 */

export function armOf(premise: Premise, { firstPremiseArm }: Machine): number {
  return firstPremiseArm + premise.index;
}

/** Like `Machine.claim`, for the states and steps of a search. */
export function probedClaim(machine: Machine, claim: number): Predicate {
  const code = machine.claim(claim);
  const premises = machine.requirements.premises.filter((premise) => premise.claim === claim);
  if (premises.length === 0) return code;
  const { arms, wideSets } = machine.evaluator;
  const { name } = present(machine.claims[claim]);
  const probesUnder = (outer: Premise | undefined) =>
    premises
      .filter((premise) => premise.outer === outer)
      .map((premise) => ({ premise, arm: armOf(premise, machine), isUnmet: machine.predicate(premise.probe, name) }));
  const open = probesUnder(undefined);
  const probe = (): void => {
    for (let at = 0; at < open.length; at++) {
      const { premise, arm, isUnmet } = present(open[at]);
      // Under `SYMMETRY`, it has an error if a permuted state meets the premise.
      if (!hasArm(arms.taken, arm) && resultOrFault(isUnmet) === true) continue;
      arms.take([arm]);
      open.splice(at--, 1, ...probesUnder(premise));
    }
  };
  return () => {
    if (!code()) return false;
    if (open.length > 0 && wideSets.draws === undefined) probe();
    return true;
  };
}
