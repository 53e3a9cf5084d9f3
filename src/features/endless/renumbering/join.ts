import { joinRemarks, listNew } from "../../../check/remarks/join.js";
import { isInGroup, listRemarks, type Remark } from "../../../core/contracts/remark.js";
import { caveatCodeOf } from "../../../core/contracts/remarks/caveat.js";
import { gapsOf } from "../../../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult, Renumbering } from "../../../core/contracts/result.js";
import { grantHolds, statusOfClaims } from "../../../core/verdict/grant-holds.js";
import type { Renumbered } from "./trial.js";

export function isOpen({ status }: ClaimResult): boolean {
  return status === "undecided" || status === "holds within";
}

/** Joins by position, because a claim may be named `deadlock`. Only *undecided* is replaced. */
export function joinClaims(first: CheckResult, { variant, found, growing }: Renumbered): ClaimResult[] {
  const cutting = first.constraints.map(({ name }) => name);
  return first.claims.map((claim, position) => {
    const isPreserved = position === 0 || variant.claims.includes(position - 1);
    const image = { of: "renumbering", found, position, isPreserved, isEndless: growing.length > 0 } as const;
    if (!isOpen(claim) || grantHolds({ ...image, gaps: [] }).status !== "holds") return claim;
    const granted = grantHolds({ ...image, gaps: gapsOf(claim.name, first.gaps) });
    if (granted.status === "undecided") return { ...claim, ...granted };
    const { isUnrefutedInside, ...open } = claim;
    const decided = claim.status === "undecided" ? { ...open, ...granted, reason: undefined } : claim;
    return cutting.length === 0 ? decided : { ...decided, holdsWithout: cutting };
  });
}

/** True if a longer search could still decide a claim. It closes no gap. */
export function leavesOpen(first: CheckResult, renumbered: Renumbered): boolean {
  return joinClaims({ ...first, gaps: undefined }, renumbered).some(isOpen);
}

/** Returns the claims of `first` about which the variant shows more. */
export function listGained(first: CheckResult, renumbered: Renumbered): ClaimResult[] {
  const joined = joinClaims(first, renumbered);
  return first.claims.filter((claim, at) => claim !== joined[at]);
}

/** @param doubts has the findings and remarks on the spec without its constraints on stamps */
export function joinResults(searched: CheckResult, renumbered: Renumbered, doubts: CheckResult): CheckResult {
  // A doubt can leave a claim of the variant undecided.
  const isUndecided = (name: string) =>
    searched.claims.some((each) => each.name === name && each.status === "undecided");
  const gaps = doubts.gaps?.filter(({ claims }) => claims?.some(isUndecided)) ?? [];
  const first = gaps.length > 0 ? { ...searched, gaps: [...(searched.gaps ?? []), ...gaps] } : searched;
  // A claim that holds within a constraint keeps that verdict, and gains nothing.
  const isDoubted = (name: string) => doubts.gaps?.some(({ claims }) => claims?.includes(name));
  const claims = joinClaims(first, renumbered).map((claim, at) =>
    claim.status === "holds within" && isDoubted(claim.name) ? (first.claims[at] ?? claim) : claim,
  );
  const cutting = first.constraints.map(({ name }) => name);
  const later = doubts.remarks.filter((each) => isWorthAdding(each, first));
  // If no status changes, neither does that of `--strict`. So the further claim gets a caveat, or is not made.
  const isSame = first.exact && claims.every(({ status }, at) => status === first.claims[at]?.status);
  const isObstacle = (each: Remark): boolean =>
    each.code === "variant unfinished" || isInGroup("finding", each) || isInGroup("caveat", each);
  if (isSame && later.some(isObstacle)) return { ...first, seconds: doubts.seconds };

  const restated = later.map((each) => {
    if (!isInGroup("general", each)) return each;
    return restateWithout(cutting, isSame && each.level === "doubt" ? { ...each, level: "caveat" } : each);
  });
  const isOfRace = (each: Remark): boolean => isInGroup("caveat", each) && caveatCodeOf(each) === "hidden race";
  // The assumptions of the variant cover more states. A caveat on calls precedes those on crashes.
  const leading = [...listRemarks("assumption", doubts), ...later.filter(isOfRace)];
  const status = statusOfClaims(claims, first.status === "fails");
  const { isCutAmongInitial, ...kept } = first;
  return {
    ...kept,
    status: first.gaps && status === "holds" ? "incomplete" : status,
    cut: undefined,
    seconds: doubts.seconds,
    claims,
    remarks: joinRemarks(joinRemarks(leading, first.remarks), restated),
    renumbering: recordOf(renumbered),
  };
}

/** The doubts have examined both searches. A second example for the same claims says nothing new. */
function isWorthAdding(remark: Remark, first: CheckResult): boolean {
  if (first.exact && isInGroup("note", remark)) return false;
  if (!isInGroup("general", remark)) return listNew([remark], first.remarks).length > 0;
  // A check reports only one race within steps.
  const isSaidOnce = remark.level === "assumption" || remark.code === "depends on atomicity";
  const known = listRemarks("general", first).filter(({ code }) => code === remark.code);
  return !known.some(({ claims }) => isSaidOnce || claims.join() === remark.claims.join());
}

function recordOf({ name, growing, found, variant: { channels } }: Renumbered): Renumbering {
  return { growing, counts: found.counts, variant: name, ...(channels.length > 0 && { channels }) };
}

/** A trace that leaves the constraints cannot be replayed on the spec, even with its repair. */
function restateWithout(constraints: readonly string[], remark: Remark): Remark {
  const { evidence, repair } = remark;
  if (constraints.length === 0 || evidence === undefined) return remark;
  const names = constraints.join(" and ");
  const premise = `without ${names}${evidence.premise === undefined ? "" : `, and ${evidence.premise}`}`;
  return {
    ...remark,
    message: `without ${names}, ${remark.message}`,
    evidence: { claims: evidence.claims, faults: evidence.faults, premise },
    ...(repair && { repair: { ...repair, advice: `First remove ${names}. ${repair.advice}` } }),
  };
}
