import type { CheckResult, NamedValue } from "../engine/result.js";
import type { ClaimProof, SmallSearch } from "./result.js";

/** Returns what a search has found out about empty claims; undefined unless it has visited all states. */
export function smallSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const { exact, counts, faults, findings, notes = [] } = result;
  if (!exact || counts.outside > 0 || faults.length > 0) return undefined;
  return {
    constants,
    states: counts.states,
    findings: findings.filter((finding) => "claim" in finding),
    notes: notes.filter(({ weakness }) => weakness !== undefined),
  };
}

/** A claim that fails at another size is not empty. */
export function withoutFailed(search: SmallSearch, claims: readonly ClaimProof[]): SmallSearch {
  const isKept = (claim: string): boolean => claims.some(({ name, status }) => name === claim && status !== "fails");
  return {
    ...search,
    findings: search.findings.filter((finding) => "claim" in finding && isKept(finding.claim)),
    notes: search.notes.filter(({ name }) => isKept(name)),
  };
}
