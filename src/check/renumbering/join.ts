/* Joins the result of the real search with what its renumbered variant has shown. */
import { withNotes } from "../../engine/note.js";
import { type Remark, withRemarks } from "../../engine/remark.js";
import type { CheckResult, ClaimResult, Finding, Renumbering } from "../../engine/result.js";
import { grantHolds, statusOfClaims } from "../outcome/grant-holds.js";
import type { Renumbered } from "./trial.js";

export function isOpen({ status }: ClaimResult): boolean {
  return status === "undecided" || status === "holds within";
}

/** Joins by position, because a claim may be named `deadlock`. Only *undecided* is replaced. */
export function joinClaims(first: CheckResult, { variant, found, growing }: Renumbered): ClaimResult[] {
  const cutting = first.constraints.map(({ name }) => name);
  return first.claims.map((claim, position) => {
    const isPreserved = position === 0 || variant.claims.includes(position - 1);
    const granted = grantHolds({ of: "renumbering", found, position, isPreserved, isEndless: growing.length > 0 });
    if (!isOpen(claim) || granted.status !== "holds") return claim;
    const decided = claim.status === "undecided" ? { ...claim, ...granted, reason: undefined } : claim;
    return cutting.length === 0 ? decided : { ...decided, holdsWithout: cutting };
  });
}

/** Returns the claims of `first` about which the variant shows more. */
export function listGained(first: CheckResult, renumbered: Renumbered): ClaimResult[] {
  const joined = joinClaims(first, renumbered);
  return first.claims.filter((claim, at) => claim !== joined[at]);
}

/** @param doubts has the findings and remarks on the spec without its constraints on stamps */
export function joinResults(first: CheckResult, renumbered: Renumbered, doubts: CheckResult): CheckResult {
  const claims = joinClaims(first, renumbered);
  const cutting = first.constraints.map(({ name }) => name);
  const findings = listNew(doubts.findings, first.findings, keyOfFinding);
  const remarks = listNew(doubts.ownRemarks, first.ownRemarks, keyOfRemark);
  const crashes = listNew(doubts.crashCaveats, first.crashCaveats, ({ kind }) => kind);
  const callCaveat = first.callCaveat ?? doubts.callCaveat;
  // If no status changes, neither does that of `--strict`. So the further claim gets a caveat, or is not made.
  const isSame = first.exact && claims.every(({ status }, at) => status === first.claims[at]?.status);
  const isUnfinished = remarks.some(({ code }) => code === "variant unfinished");
  if (isSame && (isUnfinished || findings.length + crashes.length > 0 || callCaveat !== first.callCaveat))
    return { ...first, seconds: doubts.seconds };

  const { isCutAmongInitial, ...kept } = first;
  const joined: CheckResult = {
    ...kept,
    status: statusOfClaims(claims, first.status === "fails"),
    cut: undefined,
    seconds: doubts.seconds,
    claims,
    findings: [...first.findings, ...findings],
    renumbering: recordOf(renumbered),
    ...(doubts.assumes && { assumes: { ...first.assumes, ...doubts.assumes } }),
    ...(crashes.length > 0 && { crashCaveats: [...(first.crashCaveats ?? []), ...crashes] }),
    ...(callCaveat && { callCaveat }),
  };
  const notes = first.exact ? [] : listNew(doubts.notes, first.notes, ({ message }) => message);
  const restated = remarks
    .map((each) => restateWithout(cutting, each))
    .map((each) => (isSame && each.level === "doubt" ? { ...each, level: "caveat" } : each));
  return withRemarks(withNotes(joined, notes), restated);
}

function recordOf({ name, growing, found, variant: { channels } }: Renumbered): Renumbering {
  return { growing, counts: found.counts, variant: name, ...(channels.length > 0 && { channels }) };
}

function listNew<T>(found: readonly T[] = [], known: readonly T[] = [], keyOf: (each: T) => string = String): T[] {
  const keys = new Set(known.map(keyOf));
  return found.filter((each) => !keys.has(keyOf(each)));
}

/** Under a constraint, a label that is never reached counts as a step that is never taken. */
function keyOfFinding(finding: Finding): string {
  const kind = finding.kind === "label never reached" ? "step never taken" : finding.kind;
  return `${kind} ${finding.span.start} ${"claim" in finding ? finding.claim : finding.name}`;
}

/** A check reports only one race within steps. */
function keyOfRemark({ code, level, claims }: Remark): string {
  return level === "assumption" || code === "depends on atomicity" ? code : `${code} ${claims.join()}`;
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
