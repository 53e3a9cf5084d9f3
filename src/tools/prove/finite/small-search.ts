import { joinRemarks, listNew } from "../../../check/remarks/join.js";
import { type RemarkedResult, remarksOf } from "../../../check/report/remarks/remarks.js";
import { isInGroup, needsAllStates, type Remark, withoutRemarks } from "../../../core/contracts/remark.js";
import { caveatCodeOf } from "../../../core/contracts/remarks/caveat.js";
import { isTimeScope } from "../../../core/contracts/remarks/time-scope.js";
import type { CheckResult, NamedValue } from "../../../core/contracts/result.js";
import type { ProofResult, SmallSearch } from "../result.js";

/** Returns the remarks of a search; undefined unless it has visited all states. */
export function smallSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const { exact, counts, faults } = result;
  return exact && counts.outside === 0 && faults.length === 0 ? allOf(result, constants) : undefined;
}

/** Returns the remarks of a search that need only some states; undefined if none is about a claim. */
export function partialSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const part = withoutRemarks(allOf(result, constants), needsAllStates);
  return remarksOf({ ...part, claims: result.claims }).some(({ claims }) => claims.length > 0) ? part : undefined;
}

/** A proof has its own assumptions, and its own caveat on crashes. */
function allOf({ counts, remarks }: CheckResult, constants: readonly NamedValue[]): SmallSearch {
  const isOfProof = (each: Remark): boolean =>
    each.code === "whole ticks" ||
    isTimeScope(each) ||
    isInGroup("assumption", each) ||
    (isInGroup("caveat", each) && caveatCodeOf(each) !== "hidden race");
  return withoutRemarks({ constants, states: counts.states, remarks }, isOfProof);
}

/** Adds the remarks of a later search. The size is that of the first. */
export function joinSearches(first: SmallSearch | undefined, later: SmallSearch | undefined): SmallSearch | undefined {
  if (first === undefined || later === undefined) return first ?? later;
  return { ...first, remarks: joinRemarks(listNew(first.remarks, later.remarks), later.remarks) };
}

export function withFindings(result: ProofResult, search: SmallSearch | undefined): ProofResult {
  return search === undefined ? result : { ...result, smallSearch: restrictTo(result.claims, search) };
}

/** Keeps what bears on the unrefuted claims. A claim that fails at another size is not empty. */
export function restrictTo(verdicts: RemarkedResult["claims"], search: SmallSearch): SmallSearch {
  // The fairness of a proof would be a remark of its own.
  const claims = verdicts.map(({ kind, name, status }) => ({ kind, name, status }));
  // `deadlock` also stands for the errors of steps, which every proof covers.
  const standing = ["deadlock", ...claims.flatMap(({ name, status }) => (status === "fails" ? [] : name))];
  const isRelevant = (each: Remark): boolean =>
    remarksOf({ remarks: [each], claims }).some((remark) => remark.claims.some((name) => standing.includes(name)));
  return { ...search, remarks: search.remarks.filter(isRelevant) };
}
