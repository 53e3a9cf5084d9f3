import { joinList } from "../../../core/base/diagnostic.js";
import {
  listRemarks,
  type Remark,
  remarkOn,
  replaceRemarks,
  subjectOf,
  withRemarks,
} from "../../../core/contracts/remark.js";
import type { Doubt, UnforcedCheck } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { findForcedBranches } from "./stuttering-branches.js";

/*
 * A claim can hold only because fairness forces a branch. check/temporal/forced-branches.ts finds such claims.
 *
 * In a fair process, `away: either { skip } or { goto away }` looks like "may stay away for ever". But the second
 * branch only stutters, and fairness ignores it. So the first is *forced*, and no behaviour stays at `away`.
 */

export const forcedBranches: Doubt<Model> = {
  review: (result, { model, unforced }) =>
    unforced
      ? withRemarks(result, [...findForcedBranches(model, unforced.failed), ...remarksOnOpen(unforced)])
      : result,
  renumbered: { carry: (found, { channels }) => (channels.length > 0 ? withForcedInDoubt(found) : found) },
  inProof: { needsCheck: (_, proved) => proved.some(({ kind }) => kind === "property") },
};

function remarksOnOpen({ open, reason, isRefused }: UnforcedCheck): Remark[] {
  return open.map(({ name, span }) => {
    const message = `it is not known whether ${name} holds only because fairness forces a branch: ${reason}`;
    // After a refusal, the check counts as finished.
    return remarkOn(isRefused ? "forced branch undecided" : "variant unfinished", { claims: [name], span, message });
  });
}

/** The finding of a forced branch rests on a failure. That is often false if a mailbox need not drain. */
function withForcedInDoubt(found: CheckResult): CheckResult {
  const remarks = listRemarks("finding", found).map((finding) => {
    if (finding.code !== "fair branch only stutters") return finding;
    const { claims, span } = finding;
    const message =
      `a branch of ${subjectOf(finding)} only stutters, so fairness forces another branch. ` +
      `It is not known whether ${joinList(claims)} would hold without that: ` +
      "check a model whose channels have a `max`";
    return remarkOn("forced branch undecided", { claims, span, message });
  });
  return replaceRemarks("finding", found, remarks);
}
