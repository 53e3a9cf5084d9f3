import { present } from "../../base/present.js";
import { PENDING } from "../../engine/history.js";
import { type CheckNote, NO_PLACE, withNotes } from "../../engine/note.js";
import type { ClaimOutline } from "../../engine/outline.js";
import type { Remark } from "../../engine/remark.js";
import type { CheckResult, ClaimResult, Finding } from "../../engine/result.js";
import { locationOf } from "../../search/verdicts.js";
import { joinRemarks } from "../outcome/carry-remarks.js";
import { statusOfClaims } from "../outcome/grant-holds.js";

/** Marks the selected claims that a search has left out. */
export function withUndecided(result: CheckResult, selected: readonly ClaimOutline[], reason: string): CheckResult {
  const isLeftOut = ({ kind, name, status }: ClaimResult): boolean =>
    status === "not selected" && selected.some((each) => each.kind === kind && each.name === name);
  if (!result.claims.some(isLeftOut)) return result;
  const claims = result.claims.map(
    (claim): ClaimResult => (isLeftOut(claim) ? { ...claim, status: "undecided", reason } : claim),
  );
  return { ...result, claims, status: result.status === "fails" ? "fails" : "incomplete" };
}

const ABOUT_STEPS: readonly Finding["kind"][] = ["step never taken", "label never reached", "step changes nothing"];

/** Adds the verdicts of a search with fewer monitors. The counts stay, unless only that search was cut off. */
export function joinResults(first: CheckResult, later: CheckResult): CheckResult {
  const checked = later.claims.filter(({ status }) => status !== "not selected");
  // Only a search without monitors has all steps.
  const isPlain = !checked.some(({ linearizable }) => linearizable);
  const claims = first.claims.map((claim, at) => chooseVerdict(claim, present(later.claims[at]), isPlain));
  const faults = distinct([...first.faults, ...later.faults], ({ fault }) => locationOf(fault));
  const isOpen = claims.some((claim) => claim.status === "undecided" && later.claims.includes(claim));
  const isOfLater = (finding: Finding): boolean =>
    "claim" in finding
      ? checked.some(({ name }) => name === finding.claim)
      : isPlain && ABOUT_STEPS.includes(finding.kind);
  const findings = [
    ...later.findings.filter((finding) => isPlain || isOfLater(finding)),
    ...first.findings.filter((finding) => !(later.exact && isOfLater(finding))),
  ];
  const { notes = [], ...rest } = first;
  const kept = notes.filter(({ kind }) => !(isPlain && later.exact && kind === "branch never taken"));
  const added = isPlain && (later.exact || isOpen) ? (later.notes ?? []) : [];
  // An error may lie beyond the bound, even if all claims are decided.
  const cut = first.cut === undefined && (isOpen || (isPlain && isCutBy(PENDING, first))) ? later.cut : undefined;
  const status = statusOfClaims(claims, faults.length > 0);
  const joined: CheckResult = {
    ...rest,
    status: cut && status === "holds" ? "incomplete" : status,
    claims,
    faults,
    findings: distinct(findings, keyOf),
    constraints: [...first.constraints, ...later.constraints.filter(({ name }) => !isCutBy(name, first))],
    ...(cut && { cut, exact: later.exact, counts: later.counts, unexplored: later.unexplored }),
    ...(isPlain && later.exact && later.assumes && { assumes: later.assumes }),
  };
  const isRemarkOfLater = ({ claims: names }: Remark): boolean =>
    names.length === 0 ? isPlain : names.every((name) => checked.some((each) => each.name === name));
  return withNotes(joinRemarks(joined, later, isRemarkOfLater), distinct([...kept, ...added], keyOf));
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
  return withNotes(result, [
    { kind: "branch never taken", code: "beyond pending undecided", name: "deadlock", message, span: NO_PLACE },
  ]);
}

function isCutBy(constraint: string, { constraints }: CheckResult): boolean {
  return constraints.some(({ name }) => name === constraint);
}

function keyOf(about: Finding | CheckNote): string {
  return `${about.kind} ${about.span.start} ${"name" in about ? about.name : about.claim}`;
}

function distinct<T>(items: readonly T[], keyOfItem: (item: T) => string): T[] {
  const keys = items.map(keyOfItem);
  return items.filter((item, at) => keys.indexOf(keyOfItem(item)) === at);
}
