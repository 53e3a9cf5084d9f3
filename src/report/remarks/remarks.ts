import type { Diagnostic } from "../../base/diagnostic.js";
import type { Remark } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import type { SimulationResult } from "../../engine/simulation-result.js";

/** Returns all that qualifies the verdicts of a result. */
export function remarksOf(result: CheckResult | SimulationResult, _warnings: readonly Diagnostic[] = []): Remark[] {
  return [...(result.ownRemarks ?? [])];
}
