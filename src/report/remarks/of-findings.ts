import { REMARKS, type Remark } from "../../engine/remark.js";
import type { ClaimResult, Finding } from "../../engine/result.js";
import { formatFindingOf } from "../findings.js";

export interface RemarkedClaim extends Partial<Pick<ClaimResult, "span" | "linearizable">> {
  readonly kind: string;
  readonly name: string;
  readonly status?: string | undefined;
}

/** The names of the selected claims that have not failed. */
export interface Standing {
  readonly all: readonly string[];
  readonly liveness: readonly string[];
}

export function remarkOnFinding(finding: Finding, claims: readonly RemarkedClaim[], standing: Standing): Remark {
  return {
    code: codeOf(finding),
    level: REMARKS[finding.code].level,
    claims: claimsOf(finding, standing),
    span: finding.span,
    message: formatFindingOf({ claims }, finding),
  };
}

function codeOf(finding: Finding): string {
  if ("unassigned" in finding && finding.unassigned !== undefined) return "fair action omits variables";
  return finding.laterCode ?? finding.code;
}

function claimsOf(finding: Finding, { all, liveness }: Standing): readonly string[] {
  switch (finding.code) {
    case "fair branch only stutters":
      return finding.claims ?? liveness;
    case "fair to nothing":
    case "no fair behaviour":
      return liveness;
    case "equal values add once":
    case "update outside domain":
    case "class not used":
    case "view assumed":
      return all;
    case "step changes nothing":
      return all.filter((name) => name === "deadlock");
    case "hidden race":
      return finding.hiddenFrom;
    default:
      return "claim" in finding ? [finding.claim] : [];
  }
}
