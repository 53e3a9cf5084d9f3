import { listAssumptions } from "../check/ask-doubts.js";
import { withoutGrowth } from "../check/growth/growth.js";
import type { Failures } from "../check/monitor/monitored.js";
import { listStanding } from "../check/outcome/assumed.js";
import type { Outline } from "../engine/outline.js";
import { type HasRemarks, listRemarks, needsAllStates, withoutRemarks } from "../engine/remark.js";
import { joinRemarks } from "../engine/remarks/join.js";
import type { CheckResult, ClaimResult } from "../engine/result.js";

/** The violations that a search for bugs has found, and the remarks on them. */
export type Find = Failures & HasRemarks;

export function withFinder({ claims, faults, remarks }: Find, finder: string): Find {
  return {
    claims: claims.filter(({ status }) => status === "fails").map((claim) => ({ ...claim, finder })),
    faults: faults.map((fault) => ({ ...fault, finder })),
    remarks,
  };
}

/** Adds the failures that only another search has found. */
export function withNewFailures(result: CheckResult, find: Find, model: Outline): CheckResult {
  const isNew = ({ kind, name }: ClaimResult): boolean =>
    result.claims.some((each) => each.name === name && each.status !== "not selected") &&
    !result.claims.some((each) => each.name === name && each.kind === kind && each.status === "fails");
  const claims = find.claims.filter((claim) => claim.status === "fails" && isNew(claim));
  const { faults } = result.faults.length > 0 ? result : find;
  if (claims.length === 0 && faults.length === result.faults.length) return result;
  const failed = withFailures(withoutRemarks(result, needsAllStates), { claims, faults }, model);
  return { ...failed, remarks: joinRemarks(failed.remarks, listRemarks("general", find)) };
}

export function withFailures(result: CheckResult, { claims: violated, faults }: Failures, model: Outline): CheckResult {
  const claims = result.claims.map(
    (claim) => violated.find(({ kind, name }) => kind === claim.kind && name === claim.name) ?? claim,
  );
  const failed: CheckResult = { ...withoutGrowth(result), status: "fails", claims, faults };
  // Beside a failure, the remarks on sends are about fewer claims, or none.
  const assumed = (of: CheckResult) => listAssumptions(model, listStanding(of, model));
  const former = assumed(result).map(({ code }) => code);
  return { ...failed, remarks: [...failed.remarks.filter(({ code }) => !former.includes(code)), ...assumed(failed)] };
}
