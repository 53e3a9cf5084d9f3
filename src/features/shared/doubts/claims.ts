import { isFaultOf } from "../../../core/base/claims.js";
import { type CrashEdit, spanBefore } from "../../../core/contracts/crash-caveat.js";
import { isInGroup, type RemarkEvidence, withoutRemarks } from "../../../core/contracts/remark.js";
import type { Caveat } from "../../../core/contracts/remarks/caveat.js";
import type { CheckResult, ClaimResult, FaultResult, TraceStep } from "../../../core/contracts/result.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";

export const DEADLOCK = "deadlock";

export function faultsOf({ kind, name }: ClaimResult, { faults }: CheckResult): FaultResult[] {
  return faults.filter((fault) => (kind === DEADLOCK ? fault.step !== undefined : isFaultOf(fault, { kind, name })));
}

/** The claim about deadlock also stands for the errors of steps, even if deadlock is allowed. */
export function hasPassed(claim: ClaimResult, result: CheckResult): boolean {
  const isAllowed = claim.kind === DEADLOCK && claim.status === "not selected" && result.exact;
  return (isGranted(claim) || isAllowed) && faultsOf(claim, result).length === 0;
}

/** Like `hasPassed`, for a search that is cut off. */
export function isUnrefuted(claim: ClaimResult, result: CheckResult): boolean {
  const isChecked = claim.status !== "not selected" || claim.kind === DEADLOCK;
  return isChecked && claim.status !== "fails" && faultsOf(claim, result).length === 0;
}

export function listAskedClaims(first: CheckResult): string[] {
  const isAsked = first.exact ? hasPassed : isUnrefuted;
  return first.claims.filter((claim) => isAsked(claim, first)).map(({ name }) => name);
}

/** Describes the claims that the search of a variant has left open. `reason` applies if they have none. */
export function undecidedIn(
  found: CheckResult,
  open: readonly { readonly name: string; readonly reason?: string | undefined }[],
  reason?: string,
): Caveat["undecided"] {
  const cause = found.cut ? { cut: found.cut } : { reason: open[0]?.reason ?? reason };
  return open.length === 0 ? undefined : { claims: open.map(({ name }) => name), ...cause };
}

/** The limits of a check beside a proof are not the user's. So a caveat replaces the remarks that say they were met. */
export function withoutOpenRemarks(result: CheckResult): CheckResult {
  return withoutRemarks(result, (each) => isInGroup("general", each) && each.level === "open");
}

/** Gives the failures of an edited text the spans of the old one. */
export function failuresBefore(edits: readonly CrashEdit[], { claims, faults }: RemarkEvidence): RemarkEvidence {
  return {
    claims: claims.map((each) => ({ ...each, span: each.span && spanBefore(edits, each.span) })),
    faults: faults.map((each) => ({ ...each, fault: { ...each.fault, span: spanBefore(edits, each.fault.span) } })),
  };
}

/** Includes the step that closes a loop, or that ends in an error. */
export function stepsOf(found: Pick<ClaimResult, "trace"> | FaultResult): TraceStep[] {
  const { states = [], loop } = found.trace ?? {};
  const last = "step" in found ? found.step : loop?.back;
  return [...states.map(({ step }) => step), last].filter((step) => step !== undefined);
}
