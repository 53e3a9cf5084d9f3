import { isRequested } from "../../engine/cut.js";
import { listRemarks } from "../../engine/remark.js";
import { type Gap, gapsOf } from "../../engine/remarks/gap.js";
import type { CheckResult, ClaimResult } from "../../engine/result.js";
import type { Fault } from "../../engine/transition-system.js";
import { withTimeLimit } from "../clock.js";
import { withRemarksOfOther } from "../outcome/carry-remarks.js";
import { isGranted } from "../outcome/grant-holds.js";
import { listUnrefuted, withUnfinished } from "../outcome/unfinished.js";
import type { Joining, Way } from "./way.js";

/** The way of a check. */
export const CHECKS: Way<CheckResult> = {
  statusOf: ({ status }) => status,
  withhold,
  versions: {
    // A hunt in the algorithm might never end.
    mayGoOn: ({ cut, isHunt, status }) => cut?.kind !== "time" && !isRequested(cut) && !(isHunt && status === "fails"),
    listErrors,
    join,
  },
  values: {
    isOutOfTime: ({ cut }) => cut?.kind === "time",
    countDoubts: (result) =>
      listRemarks("finding", result).length + result.claims.filter(({ within }) => within.length > 0).length,
    withVerdicts: (result, combinations) => ({ ...result, combinations }),
  },
};

/** A search has usually withheld these verdicts itself, in `grantHolds`. A `reachable` needs only its trace. */
function withhold(result: CheckResult, gaps: readonly Gap[]): CheckResult {
  const gapsOn = (claim: ClaimResult) =>
    isGranted(claim) && claim.kind !== "reachable" ? gapsOf(claim.name, gaps) : [];
  const ofWhole = result.status === "holds" ? gapsOf(undefined, gaps) : [];
  const open = [...ofWhole, ...result.claims.flatMap(gapsOn)];
  if (open.length === 0) return result;
  const claims = result.claims.map((claim): ClaimResult => {
    const [gap] = gapsOn(claim);
    return gap ? { ...claim, status: "undecided", within: [], reason: gap.reason } : claim;
  });
  const status = result.status === "fails" ? "fails" : "incomplete";
  return { ...result, status, claims, gaps: [...new Set([...(result.gaps ?? []), ...open])] };
}

export function listErrors({ claims, faults }: Pick<CheckResult, "claims" | "faults">): readonly Fault[] {
  return claims.some(({ status }) => status === "fails") ? [] : faults.map(({ fault }) => fault);
}

function join(worse: CheckResult, other: CheckResult, { isRenewed, seconds }: Joining): CheckResult {
  if (isRenewed) return withRemarksOfOther(withTimeLimit(worse, seconds), other, "translation");
  const open = other.cut !== undefined && worse.cut === undefined ? listUnrefuted(other) : [];
  const joined = withRemarksOfOther(worse, withTimeLimit(other, seconds), "algorithm");
  return withUnfinished(joined, "the check of the algorithm", open);
}
