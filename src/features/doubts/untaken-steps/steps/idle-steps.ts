import { type ArmSet, hasArm } from "../../../../core/contracts/arms.js";
import { emptiedClaimOf } from "../../../../core/contracts/finding.js";
import { listRemarks, replaceRemarks, subjectOf } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import type { Model } from "../../../../core/language/model.js";

/** Adds the findings that `markProgress` or a rung has prepared, and drops those about the steps of buffers. */
export function withIdleSplitSteps(result: CheckResult, taken: ArmSet, model: Model): CheckResult {
  const { memory, arms = [], actions } = model;
  if (memory === undefined && !arms.some(({ reports }) => reports)) return result;
  const findings = listRemarks("finding", result).filter(
    (each) => !actions.some(({ name, ofBuffer }) => ofBuffer && name === subjectOf(each)),
  );
  if (!result.exact || result.counts.states === 0) return replaceRemarks("finding", result, findings);
  const idle = arms
    .flatMap(({ reports }, arm) => (reports === undefined || hasArm(taken, arm) ? [] : reports.finding))
    .filter((finding) => !emptiedClaimOf(finding) && !findings.some((each) => subjectOf(each) === subjectOf(finding)));
  return replaceRemarks("finding", result, [...idle, ...findings]);
}
