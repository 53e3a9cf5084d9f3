/* Carries `ownRemarks` from the result of one search into that of the whole check. */
import { NO_PLACE } from "../../engine/note.js";
import { needsAllStates, type Remark, type RemarkEvidence, remarkOn, withRemarks } from "../../engine/remark.js";
import type { CheckResult, Finding } from "../../engine/result.js";

function mapRemarks(result: CheckResult, map: (remark: Remark) => Remark | readonly Remark[]): CheckResult {
  const { ownRemarks = [], ...rest } = result;
  return withRemarks<CheckResult>(rest, ownRemarks.flatMap(map));
}

/** For a search that turns out to have missed states. */
export function withoutRemarksOnAllStates(result: CheckResult): CheckResult {
  return mapRemarks(result, (remark) => (needsAllStates(remark) ? [] : remark));
}

/** Removes the name of a claim that the spec does not have, and the remarks on it alone. */
export function withoutRemarksOn(claim: string, result: CheckResult): CheckResult {
  return mapRemarks(result, (remark) => {
    const claims = remark.claims.filter((name) => name !== claim);
    return claims.length === 0 && remark.claims.length > 0 ? [] : { ...remark, claims };
  });
}

/** Restates the traces of the searched model. Those of a variant stay as they are. */
export function mapEvidence(result: CheckResult, map: (evidence: RemarkEvidence) => RemarkEvidence): CheckResult {
  return mapRemarks(result, (remark) => {
    const { evidence } = remark;
    return evidence === undefined || evidence.premise !== undefined ? remark : { ...remark, evidence: map(evidence) };
  });
}

/**
 * Adds the remarks of a later search of the same text. Equal remarks become one, with the claims of both.
 *
 * @param isOfLater true if the later search decides a remark that needs all states
 */
export function joinRemarks(
  first: CheckResult,
  later: CheckResult,
  isOfLater: (remark: Remark) => boolean,
): CheckResult {
  const { ownRemarks = [], ...rest } = first;
  const kept = ownRemarks.filter((each) => !(needsAllStates(each) && later.exact && isOfLater(each)));
  const added = (later.ownRemarks ?? []).filter((each) => !needsAllStates(each) || isOfLater(each));
  const joined = new Map<string, Remark>();
  for (const remark of [...kept, ...added]) {
    const key = `${remark.code} ${remark.span.start} ${remark.message}`;
    const known = joined.get(key) ?? remark;
    joined.set(key, { ...known, claims: [...new Set([...known.claims, ...remark.claims])] });
  }
  return withRemarks<CheckResult>(rest, [...joined.values()]);
}

/** Adds the remarks that only another version of the spec has. Its places and traces do not fit this text. */
export function withRemarksOfOther(result: CheckResult, other: CheckResult, version: string): CheckResult {
  const isKnown = ({ code, claims }: Remark): boolean =>
    (result.ownRemarks ?? []).some((each) => each.code === code && claims.every((name) => each.claims.includes(name)));
  const restate = ({ code, level, claims, message }: Remark): Remark => ({
    code,
    level,
    claims,
    span: NO_PLACE,
    message: `in the ${version}, ${message}`,
  });
  const remarks = [...(other.ownRemarks ?? []).filter((each) => !isKnown(each)), ...remarksOnFindings(result, other)];
  return withRemarks(result, remarks.map(restate));
}

/** If both versions hold, names the findings on claims that only the other has. That is the algorithm. */
function remarksOnFindings(result: CheckResult, other: CheckResult): Remark[] {
  if (result.status !== "holds") return [];
  const liveness = other.claims.filter(({ kind, status }) => kind === "property" && status.startsWith("holds"));
  const claimsOf = (finding: Finding): string[] => {
    if (finding.kind === "no fair behaviour") return liveness.map(({ name }) => name);
    return "claim" in finding ? [finding.claim] : [];
  };
  const doubted = result.findings.flatMap(claimsOf);
  const names = new Set(other.findings.flatMap(claimsOf).filter((name) => !doubted.includes(name)));
  return [...names].map((name) => {
    const message = `${name} has a finding, which \`--pluscal algorithm\` shows`;
    return remarkOn("finding in other version", { claims: [name], span: NO_PLACE, message });
  });
}
