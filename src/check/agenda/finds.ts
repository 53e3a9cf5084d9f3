import type { Outline, Passed } from "../../core/contracts/outline.js";
import { type HasRemarks, listRemarks, needsAllStates, withoutRemarks } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { isPassed } from "../../core/search/verdicts.js";
import { listAssumptions } from "../ask-doubts.js";
import { withoutGrowth } from "../growth/growth.js";
import type { Failures } from "../monitor/monitored.js";
import { listStanding } from "../outcome/assumed.js";
import { joinRemarks } from "../remarks/join.js";

/** The violations that a search for bugs has found, and the remarks on them. */
export type Find = Failures & HasRemarks;

export function withFinder({ claims, faults, remarks }: Find, finder: string): Find {
  return {
    claims: claims.filter(({ status }) => status === "fails").map((claim) => ({ ...claim, finder })),
    faults: faults.map((fault) => ({ ...fault, finder })),
    remarks,
  };
}

export function passedIn({ claims, faults }: Failures): Passed {
  const failed = claims.filter(({ status }) => status === "fails");
  return { errors: faults.map(({ fault }) => fault.span), claims: failed.map(({ name }) => name) };
}

/** Returns undefined if no failure is left. */
export function withoutPassed<F extends Failures>(find: F, passed: Passed): F | undefined {
  const claims = find.claims.filter(({ status, name }) => status === "fails" && !passed.claims.includes(name));
  const faults = find.faults.filter(({ fault }) => !isPassed(fault, passed));
  return claims.length + faults.length > 0 ? { ...find, claims, faults } : undefined;
}

/** Adds the failures that only another search has found. Only a hunt collects the errors of several searches. */
export function withNewFailures(result: CheckResult, find: Find, model: Outline): CheckResult {
  const isNew = ({ kind, name }: ClaimResult): boolean =>
    result.claims.some((each) => each.name === name && each.status !== "not selected") &&
    !result.claims.some((each) => each.name === name && each.kind === kind && each.status === "fails");
  const claims = find.claims.filter((claim) => claim.status === "fails" && isNew(claim));
  const further = result.isHunt || result.faults.length === 0 ? withoutPassed(find, passedIn(result)) : undefined;
  const faults = [...result.faults, ...(further?.faults ?? [])];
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
