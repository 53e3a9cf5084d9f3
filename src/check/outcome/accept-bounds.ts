import { type Bounds, includesBounds } from "../../core/base/bounds.js";
import { gapsOf } from "../../core/contracts/remarks/gap.js";
import type { CheckResult, CheckVerdicts, ClaimResult, Rung } from "../../core/contracts/result.js";
import { grantHolds, statusOfClaims } from "../../core/verdict/grant-holds.js";

/*
 * With the line `bounded messages 3`, the author of a model accepts that no run with more messages is checked. So the
 * claims that a search within these bounds has tested *hold within* them. The option `bounded` accepts nothing.
 */

export const CUT_WITHIN_BOUNDS = "the search was cut off before it had covered the bounds of the model";

/** Returns the complete search that has covered all runs within the bounds of a model. */
export function findCovering({ bounded = {} }: CheckVerdicts, named: Bounds): Rung | undefined {
  const { rung = [], renumbered = [], byEvents = [] } = bounded;
  return [rung, renumbered, byEvents].flat().find(({ bounds }) => includesBounds(bounds, named));
}

/** Requires the result of a whole check, with all its gaps. */
export function acceptBounds(result: CheckResult, named: Bounds): CheckResult {
  const rung = findCovering(result, named);
  const claims = result.claims.map((claim): ClaimResult => {
    if (claim.status !== "undecided") return claim;
    const open = result.cut ? { ...claim, reason: CUT_WITHIN_BOUNDS } : claim;
    if (rung === undefined) return open;
    const gaps = gapsOf(claim.name, result.gaps);
    return { ...claim, reason: undefined, ...grantHolds({ of: "rung", rung, claim: open, gaps }) };
  });
  if (rung === undefined || result.cut !== undefined) return { ...result, claims };
  // The claim about deadlock also stands for the errors of steps, and may not be selected.
  const mayHold = gapsOf("deadlock", result.gaps).length === 0 && result.status === "incomplete";
  return { ...result, claims, exact: true, status: mayHold ? statusOfClaims(claims, false) : result.status };
}
