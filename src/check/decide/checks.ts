import { present } from "../../core/base/present.js";
import { isRequested } from "../../core/contracts/cut.js";
import { type Combination, formatCombination } from "../../core/contracts/language/combinations.js";
import { type Gap, gapsOf } from "../../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult, CombinationVerdict } from "../../core/contracts/result.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { withTimeLimit } from "../clock.js";
import { withRemarksOfOther } from "../outcome/carry-remarks.js";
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
    compareHolding,
    withVerdicts,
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

function compareHolding(one: CheckResult, other: CheckResult): number {
  const theirs = countQualifiers(other);
  const differences = countQualifiers(one).map((count, at) => present(theirs[at]) - count);
  return differences.find((each) => each !== 0) ?? 0;
}

/** Counts what weakens a *holds*, the gravest kind first. No number of doubts outweighs a smaller scope. */
function countQualifiers({ claims, remarks }: CheckResult): readonly number[] {
  return [
    claims.flatMap(({ within }) => within).length,
    remarks.flatMap((each) => (each.code === "half ticks" ? each.claims : [])).length,
    ...["doubt", "open", "caveat", "assumption"].map((level) => remarks.filter((each) => each.level === level).length),
  ];
}

/** A claim holds only if it does for all values, also if the result is about the failure of another claim. */
function withVerdicts(
  result: CheckResult,
  combinations: readonly CombinationVerdict[],
  results: ReadonlyMap<Combination, CheckResult>,
): CheckResult {
  const others = combinations.filter(({ status }) => status !== "holds" && status !== "skipped");
  const claims = result.claims.map((claim): ClaimResult => {
    if (!isGranted(claim)) return claim;
    const isSame = ({ kind, name }: ClaimResult): boolean => kind === claim.kind && name === claim.name;
    const statuses = others.map(({ constants }) => results.get(constants)?.claims.find(isSame)?.status ?? "undecided");
    const failing = others[statuses.indexOf("fails")];
    const other = failing ?? others[statuses.findIndex((status) => !isGranted({ status }))];
    if (other === undefined) return claim;
    const reason = `it ${failing ? "fails" : "is not known to hold"} with ${formatCombination(other.constants)}`;
    return { ...claim, status: "undecided", within: [], reason };
  });
  return { ...result, claims, combinations };
}
