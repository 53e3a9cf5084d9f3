import { type ArmSet, hasArm } from "../../../engine/arms.js";
import { listRemarks, replaceRemarks } from "../../../engine/remark.js";
import type { CheckResult, Finding } from "../../../engine/result.js";
import type { Model } from "../../../steps/model.js";

/** Adds the findings that `markProgress` or a rung has prepared, and drops those about the steps of buffers. */
export function withIdleSplitSteps(result: CheckResult, taken: ArmSet, model: Model): CheckResult {
  const { memory, arms = [], actions } = model;
  if (memory === undefined && !arms.some(({ reports }) => reports)) return result;
  const nameOf = (finding: Finding) => ("name" in finding ? finding.name : undefined);
  const findings = listRemarks("finding", result).filter(
    (each) => !actions.some(({ name, ofBuffer }) => ofBuffer && name === nameOf(each)),
  );
  if (!result.exact || result.counts.states === 0) return replaceRemarks("finding", result, findings);
  const idle = arms
    .flatMap(({ reports }, arm) => (reports === undefined || hasArm(taken, arm) ? [] : reports.finding))
    .filter((finding) => "name" in finding && !findings.some((each) => nameOf(each) === finding.name));
  return replaceRemarks("finding", result, [...idle, ...findings]);
}
