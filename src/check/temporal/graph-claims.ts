import { hasAbstractFairness, type Outline } from "../../core/contracts/outline.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";

/** Returns those of the selected claims that need the state graph. It also shows if a `fairness` has no effect. */
export function graphClaims(model: Outline, selected: readonly number[]): number[] {
  return selected.filter((claim) => {
    const { kind } = claimOf(claim, model);
    if (kind !== "refines") return kind === "property" || kind === "always possible";
    return hasAbstractFairness(claim, model) || (model.fairness ?? []).length > 0;
  });
}
