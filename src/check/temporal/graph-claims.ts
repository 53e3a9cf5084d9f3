import type { Claim, Model } from "../../model/ir.js";
import { claimOf } from "../outcome/claim-outcome.js";

/** Returns those of the selected claims that need the state graph. It also shows if a `fairness` has no effect. */
export function graphClaims(model: Model, selected: readonly number[]): number[] {
  const needsGraph = (claim: Claim): boolean =>
    claim.kind === "refines"
      ? hasAbstractFairness(claim) || model.fairness.length > 0
      : claim.kind === "property" || claim.kind === "always possible";
  return selected.filter((claim) => needsGraph(claimOf(claim, model)));
}

/** True for a refinement that has to preserve some fairness of its abstract spec. */
export function hasAbstractFairness({ kind, refinement }: Claim): boolean {
  if (kind !== "refines" || refinement === undefined) return false;
  const { actions, processes, fairness } = refinement.abstract;
  return fairness.length > 0 || [...actions, ...processes].some((each) => each.fairness !== "none");
}
