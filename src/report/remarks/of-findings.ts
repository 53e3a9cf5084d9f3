import type { Remark } from "../../engine/remark.js";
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

export function isHiddenRace(finding: Finding): boolean {
  return "hiddenFrom" in finding && finding.hiddenFrom !== undefined;
}

export function remarkOnFinding(finding: Finding, claims: readonly RemarkedClaim[], standing: Standing): Remark {
  return {
    code: codeOf(finding),
    // A constraint is the scope of the verdict, which then says *holds within*.
    level: finding.kind === "cut off by a constraint" ? "note" : "doubt",
    claims: claimsOf(finding, standing),
    span: finding.span,
    message: formatFindingOf({ claims }, finding),
  };
}

function codeOf(finding: Finding): string {
  if (isHiddenRace(finding)) return "hidden race";
  if ("unassigned" in finding && finding.unassigned !== undefined) return "fair action omits variables";
  return ("code" in finding ? finding.code : undefined) ?? finding.kind;
}

function claimsOf(finding: Finding, { all, liveness }: Standing): readonly string[] {
  switch (finding.kind) {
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
    case "step never taken":
      return finding.hiddenFrom ?? [];
    default:
      return "claim" in finding ? [finding.claim] : [];
  }
}
