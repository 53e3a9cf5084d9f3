import type { CheckResult, Finding, NamedValue } from "../../engine/result.js";
import type { ProofResult, SmallSearch } from "../result.js";

/** Returns what a search has found out about empty claims; undefined unless it has visited all states. */
export function smallSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const { exact, counts, faults, findings, notes = [] } = result;
  if (!exact || counts.outside > 0 || faults.length > 0) return undefined;
  return { constants, states: counts.states, findings, notes: notes.filter(({ weakness }) => weakness !== undefined) };
}

/** Adds what bears on the claims of a result. A claim that fails at another size is not empty. */
export function withFindings(result: ProofResult, search: SmallSearch | undefined): ProofResult {
  if (search === undefined) return result;
  const claims = result.claims.filter(({ status }) => status !== "fails");
  const has = (claim: string): boolean => claims.some(({ name }) => name === claim);
  const isKept = (finding: Finding): boolean => {
    switch (finding.kind) {
      case "fair branch only stutters":
        return finding.claims?.some(has) === true;
      case "fair to nothing":
        return claims.some(({ kind }) => kind === "property");
      case "equal values add once":
        return claims.length > 0;
      case "step changes nothing":
        return has("deadlock");
      case "step never taken":
        // There, `deadlock` also stands for the errors of steps.
        return finding.hiddenFrom?.some((name) => has(name) || name === "deadlock") === true;
      default:
        return "claim" in finding && has(finding.claim);
    }
  };
  const notes = search.notes.filter(({ name }) => has(name));
  const findings = search.findings.filter(isKept);
  const isOfCall = findings.some((each) => "hiddenFrom" in each) || search.callCaveat?.undecided?.claims.some(has);
  const callCaveat = isOfCall ? search.callCaveat : undefined;
  return { ...result, smallSearch: { ...search, findings, notes, callCaveat } };
}
