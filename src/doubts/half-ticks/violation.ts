import { type Remark, remarkOn } from "../../engine/remark.js";
import type { Gap } from "../../engine/remarks/gap.js";
import type { CheckResult } from "../../engine/result.js";
import { faultsOf } from "../shared/claims.js";

export const ADVICE_ON_TICKS =
  "If time is continuous, this is a bug of the design. Only if the real system does all its steps on the ticks of " +
  "one clock, say so in the model: `holds I within ticks`.";

export interface Violation {
  /** Has the traces. */
  readonly remark: Remark;
  readonly gap: Gap;
}

/** Returns what a search with half ticks has found against these claims, which whole ticks do not break. */
export function findViolation(
  found: CheckResult,
  names: readonly string[],
  span: Remark["span"],
): Violation | undefined {
  const asked = found.claims.filter(({ name }) => names.includes(name));
  const broken = asked.filter((claim) => claim.status === "fails" || faultsOf(claim, found).length > 0);
  if (broken.length === 0) return undefined;
  const claims = broken.map(({ name }) => name);
  const reason = "whole ticks show no violation, but half ticks do";
  const failed = broken.filter(({ status }) => status === "fails");
  const faults = broken.flatMap((claim) => faultsOf(claim, found));
  const evidence = { claims: failed, faults, premise: "with ticks of half the length" };
  const remark = remarkOn("fails between ticks", { claims, span, message: reason, evidence });
  return { remark, gap: { code: remark.code, reason, repair: ADVICE_ON_TICKS, claims } };
}
