/* Finds the remarks of a right answer that the solution does not have. They change no mark. */

import { checkWithCaveats } from "../../check/caveats.js";
import { searchToEnd } from "../../check/check-claims.js";
import { type CheckOptions, type Options, splitOptions, withChanges } from "../../check/options.js";
import { LEVELS, levelOf } from "../../check/report/remarks/levels.js";
import { remarksOf } from "../../check/report/remarks/remarks.js";
import { listRemarks, type Remark } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import { isGranted } from "../../core/verdict/grant-holds.js";

/**
 * Returns what qualifies the verdicts of a whole check, except the findings of `known`. Returns undefined at a limit.
 *
 * @param known the result of `checkClaims`. That search is repeated only if fairness can matter
 */
export async function findFurtherRemarks(
  model: Model,
  known: CheckResult,
  options: CheckOptions,
): Promise<readonly Remark[] | undefined> {
  const { claims, engine } = known;
  const hasLiveness = claims.some((claim) => ["property", "refines"].includes(claim.kind) && isGranted(claim));
  const checkFirst = async (first: Options) =>
    hasLiveness ? searchToEnd(model, withChanges(first, { request: { engine: engine.name } })) : known;
  const whole = await checkWithCaveats(model, splitOptions({ ...options, continue: true }), checkFirst);
  if (whole.cut !== undefined) return undefined;
  const noted = remarksOf({ claims, remarks: listRemarks("finding", known) }).map(({ message }) => message);
  return remarksOf(whole).filter((remark) => LEVELS[levelOf(remark)].qualifies && !noted.includes(remark.message));
}

/** Compares codes and claims. Messages have the labels and locals that each answer names in its own way. */
export function withoutKnownRemarks(remarks: readonly Remark[], known: readonly Remark[]): Remark[] {
  return remarks.filter(({ code, claims }) => {
    const alike = known.filter((each) => each.code === code);
    return alike.length === 0 || claims.some((claim) => !alike.some((each) => each.claims.includes(claim)));
  });
}
