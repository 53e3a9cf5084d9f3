/* Carries remarks from the result of one search into that of the whole check. */

import { emptiedClaimOf } from "../../core/contracts/finding.js";
import { NO_PLACE } from "../../core/contracts/note.js";
import {
  isInGroup,
  listRemarks,
  needsAllStates,
  type Remark,
  type RemarkEvidence,
  remarkOn,
  replaceRemarks,
  withoutRemarks,
} from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { joinRemarks } from "../remarks/join.js";

function mapRemarks(result: CheckResult, map: (remark: Remark) => Remark | readonly Remark[]): CheckResult {
  return replaceRemarks("general", result, listRemarks("general", result).flatMap(map));
}

/** For a search that turns out to have missed states. */
export function withoutRemarksOnAllStates(result: CheckResult): CheckResult {
  return withoutRemarks(
    result,
    (each) => needsAllStates(each) || isInGroup("finding", each) || isInGroup("note", each),
  );
}

/** Removes the name of a claim that the spec does not have, and the remarks on it alone. */
export function withoutRemarksOn(claim: string, result: CheckResult): CheckResult {
  const others = withoutRemarks(result, (each) => emptiedClaimOf(each) === claim);
  return mapRemarks(others, (remark) => {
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

/** Adds the remarks that only another version of the spec has. Its places and traces do not fit this text. */
export function withRemarksOfOther(result: CheckResult, other: CheckResult, version: string): CheckResult {
  const isKnown = ({ code, claims }: Remark): boolean =>
    listRemarks("general", result).some(
      (each) => each.code === code && claims.every((name) => each.claims.includes(name)),
    );
  const restate = ({ code, level, claims, message }: Remark): Remark => ({
    code,
    level,
    claims,
    span: NO_PLACE,
    message: `in the ${version}, ${message}`,
  });
  const remarks = [
    ...listRemarks("general", other).filter((each) => !isKnown(each)),
    ...remarksOnFindings(result, other),
  ];
  return { ...result, remarks: joinRemarks(result.remarks, remarks.map(restate)) };
}

/** If both versions hold, names the findings on claims that only the other has. That is the algorithm. */
function remarksOnFindings(result: CheckResult, other: CheckResult): Remark[] {
  if (result.status !== "holds") return [];
  const liveness = other.claims.filter(({ kind, status }) => kind === "property" && status.startsWith("holds"));
  const claimsOf = (finding: Remark): string[] | string => {
    if (finding.code === "no fair behaviour") return liveness.map(({ name }) => name);
    return emptiedClaimOf(finding) ?? [];
  };
  const doubted = listRemarks("finding", result).flatMap(claimsOf);
  const names = new Set(
    listRemarks("finding", other)
      .flatMap(claimsOf)
      .filter((name) => !doubted.includes(name)),
  );
  return [...names].map((name) => {
    const message = `${name} has a finding, which \`--pluscal algorithm\` shows`;
    return remarkOn("finding in other version", { claims: [name], span: NO_PLACE, message });
  });
}
