import { present } from "../../core/base/present.js";
import { emptiedClaimOf, IDLE_STEPS } from "../../core/contracts/finding.js";
import { PENDING } from "../../core/contracts/history.js";
import { NO_PLACE, noteOn } from "../../core/contracts/note.js";
import type { ClaimOutline } from "../../core/contracts/outline.js";
import { isInGroup, listRemarks, needsAllStates, type Remark, withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { locationOf } from "../../core/search/verdicts.js";
import { statusOfClaims } from "../../core/verdict/grant-holds.js";
import { joinRemarks } from "../remarks/join.js";

export type WhyUndecided = Partial<Pick<ClaimResult, "reason" | "isLeftAtViolation">>;

/** Marks the selected claims that a search has left out. */
export function withUndecided(result: CheckResult, selected: readonly ClaimOutline[], why: WhyUndecided): CheckResult {
  const isLeftOut = ({ kind, name, status }: ClaimResult): boolean =>
    status === "not selected" && selected.some((each) => each.kind === kind && each.name === name);
  if (!result.claims.some(isLeftOut)) return result;
  const claims = result.claims.map(
    (claim): ClaimResult => (isLeftOut(claim) ? { ...claim, ...why, status: "undecided" } : claim),
  );
  return { ...result, claims, status: result.status === "fails" ? "fails" : "incomplete" };
}

/** Adds the verdicts of a search with fewer monitors. The counts stay, unless only that search was cut off. */
export function joinResults(first: CheckResult, later: CheckResult): CheckResult {
  const checked = later.claims.filter(({ status }) => status !== "not selected");
  // Only a search without monitors has all steps.
  const isPlain = !checked.some(({ linearizable }) => linearizable);
  const claims = first.claims.map((claim, at) => chooseVerdict(claim, present(later.claims[at]), isPlain));
  const known = first.faults.map(({ fault }) => locationOf(fault));
  const faults = [...first.faults, ...later.faults.filter(({ fault }) => !known.includes(locationOf(fault)))];
  const isOpen = claims.some((claim) => claim.status === "undecided" && later.claims.includes(claim));
  const isChecked = (name: string): boolean => checked.some((each) => each.name === name);
  /** True if the later search decides the remark, provided that it is complete. */
  const isOfLater = (remark: Remark): boolean => {
    const emptied = emptiedClaimOf(remark);
    if (emptied !== undefined) return isChecked(emptied);
    if (isInGroup("general", remark) && remark.claims.length > 0) return remark.claims.every(isChecked);
    return isPlain && (!isInGroup("finding", remark) || IDLE_STEPS.includes(remark.code));
  };
  const added = later.remarks.filter((remark) => {
    if (isInGroup("general", remark)) return !needsAllStates(remark) || isOfLater(remark);
    if (isInGroup("finding", remark)) return isPlain || isOfLater(remark);
    return isPlain && (later.exact || (isOpen && isInGroup("note", remark)));
  });
  const hasAssumption = added.some((remark) => isInGroup("assumption", remark));
  const kept = first.remarks.filter((remark) =>
    isInGroup("assumption", remark) ? !hasAssumption : !(later.exact && needsAllStates(remark) && isOfLater(remark)),
  );
  // The findings of the later search come first.
  const leading = listRemarks("finding", { remarks: added });
  // An error may lie beyond the bound, even if all claims are decided.
  const cut = first.cut === undefined && (isOpen || (isPlain && isCutBy(PENDING, first))) ? later.cut : undefined;
  const status = statusOfClaims(claims, faults.length > 0);
  const { exact, counts, unexplored, standstill } = later;
  return {
    ...first,
    status: cut && status === "holds" ? "incomplete" : status,
    claims,
    faults,
    remarks: joinRemarks(joinRemarks(leading, kept), added),
    constraints: [...first.constraints, ...later.constraints.filter(({ name }) => !isCutBy(name, first))],
    ...(cut && { cut, exact, counts, unexplored, standstill }),
  };
}

function chooseVerdict(first: ClaimResult, later: ClaimResult, isPlain: boolean): ClaimResult {
  // The search for one `linearizable` claim says nothing new about deadlock.
  if (later.status === "not selected" || first.trace !== undefined || !(isPlain || later.linearizable)) return first;
  const isFinal = first.status !== "undecided" && !(isPlain && first.within.includes(PENDING));
  return later.status === "undecided" && isFinal ? first : later;
}

/** Says that a search for deadlocks and errors beyond the bound did not finish. */
export function withBoundNoted(result: CheckResult): CheckResult {
  if (!result.exact || !isCutBy(PENDING, result)) return result;
  const message =
    "the search for deadlocks and errors beyond `pending` did not finish: check only the claim `deadlock`";
  return withRemarks(result, [noteOn("beyond pending undecided", { name: "deadlock", message, span: NO_PLACE })]);
}

function isCutBy(constraint: string, { constraints }: CheckResult): boolean {
  return constraints.some(({ name }) => name === constraint);
}
