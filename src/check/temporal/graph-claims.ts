import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";
import { claimOf } from "../outcome/claim-outcome.js";

/** Returns those of the selected claims that need the state graph. It also shows if a `fairness` has no effect. */
export function graphClaims(model: Outline, selected: readonly number[]): number[] {
  return selected.filter((claim) => {
    const { kind } = claimOf(claim, model);
    if (kind !== "refines") return kind === "property" || kind === "always possible";
    return hasAbstractFairness(claim, model) || languageOf(model).refinement?.declaresFairness(model);
  });
}

/** True for a refinement that has to preserve some fairness of its abstract spec. */
export function hasAbstractFairness(claim: number, model: Outline): boolean {
  return languageOf(model).refinement?.hasAbstractFairness(model, claim) ?? false;
}
