import type { Span } from "../../base/source.js";
import { needsAllStates } from "../../engine/remark.js";
import type { CheckResult, Finding, NamedValue } from "../../engine/result.js";
import { isHiddenRace } from "../../report/remarks/of-findings.js";
import { type RemarkedResult, remarksOf } from "../../report/remarks/remarks.js";
import type { ProofResult, SmallSearch } from "../result.js";

/** Returns the remarks of a search; undefined unless it has visited all states. */
export function smallSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const { exact, counts, faults } = result;
  return exact && counts.outside === 0 && faults.length === 0 ? allOf(result, constants) : undefined;
}

/** Returns the remarks of a search that need only some states; undefined if none is about a claim. */
export function partialSearchOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch | undefined {
  const all = allOf(result, constants);
  const part = {
    ...all,
    findings: all.findings.filter(needsOnlySomeStates),
    notes: all.notes.filter(({ weakness }) => weakness === undefined),
    ownRemarks: all.ownRemarks?.filter((remark) => !needsAllStates(remark)),
  };
  return remarksOf({ ...part, claims: result.claims }).some(({ claims }) => claims.length > 0) ? part : undefined;
}

function allOf(result: CheckResult, constants: readonly NamedValue[]): SmallSearch {
  const { counts, findings, notes = [], callCaveat, ownRemarks } = result;
  return { constants, states: counts.states, findings, notes, callCaveat, ownRemarks };
}

function needsOnlySomeStates(finding: Finding): boolean {
  return ["fair branch only stutters", "equal values add once"].includes(finding.kind) || isHiddenRace(finding);
}

/** Adds the remarks of a later search. The size is that of the first. */
export function joinSearches(first: SmallSearch | undefined, later: SmallSearch | undefined): SmallSearch | undefined {
  if (first === undefined || later === undefined) return first ?? later;
  const join = <R extends { readonly span: Span }>(old: readonly R[], added: readonly R[], key: keyof R): R[] => [
    ...old.filter((one) => !added.some((other) => one[key] === other[key] && one.span.start === other.span.start)),
    ...added,
  ];
  return {
    ...first,
    findings: join(first.findings, later.findings, "kind"),
    notes: join(first.notes, later.notes, "message"),
    callCaveat: later.callCaveat ?? first.callCaveat,
    ownRemarks: later.ownRemarks ? join(first.ownRemarks ?? [], later.ownRemarks, "code") : first.ownRemarks,
  };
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
  const isRelevant = (part: Partial<SmallSearch>): boolean =>
    remarksOf({ ...part, claims }).some((remark) => remark.claims.some((name) => standing.includes(name)));
  const { findings, notes, callCaveat, ownRemarks } = search;
  return {
    ...search,
    findings: findings.filter((each) => isRelevant({ findings: [each] })),
    notes: notes.filter((each) => isRelevant({ notes: [each] })),
    callCaveat: isRelevant({ callCaveat }) ? callCaveat : undefined,
    ownRemarks: ownRemarks?.filter((each) => isRelevant({ ownRemarks: [each] })),
  };
}
