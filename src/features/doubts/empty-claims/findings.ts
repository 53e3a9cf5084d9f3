import { isTautologyClaim } from "../../../check/temporal/properties.js";
import { isRefinement } from "../../../core/base/claims.js";
import { joinCode } from "../../../core/base/diagnostic.js";
import { emptiedClaimOf, findingOn } from "../../../core/contracts/finding.js";
import { noteOn } from "../../../core/contracts/note.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks, type Remark, withRemarks } from "../../../core/contracts/remark.js";
import type { Searched } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { findBareConjuncts, type PropertyPart } from "./bare-conjuncts.js";

/** Returns the claims, and the parts of claims, that a complete search has not put to the test. */
export function findEmptyClaims(result: CheckResult, search: Searched, vacuous: readonly Remark[] = []): Remark[] {
  const vacuousClaims = new Set(vacuous.map(emptiedClaimOf));
  const always = findTautologies(result, search).filter((each) => !vacuousClaims.has(emptiedClaimOf(each)));
  return [...vacuous, ...always, ...listRemarks("finding", { remarks: search.ofGraph })];
}

/** What the text of a model says about its claims. */
export interface ClaimTexts {
  /** Returns the conjuncts of a property that are not constant, also through definitions. None for another claim. */
  partsOf(name: string): readonly PropertyPart[];
  /**
   * Returns, by claim, the variables that it reads if no step assigns any of them another value, whatever its guards
   * allow. Returns none if that is true of all variables: such a spec is about its initial states.
   */
  frozenReads(): readonly (readonly string[])[];
}

/** Adds the remarks on the claims that test only the initial states. */
export function withShallowClaims(result: CheckResult, { model, ofGraph }: Searched, texts: ClaimTexts): CheckResult {
  const omitted = result.claims.filter(({ status }) => status === "fails" || status === "not selected");
  // A premise may be true in an initial state that the search has not listed.
  const late = result.exact || result.counts.depth > 1 ? listRemarks("general", { remarks: ofGraph }) : [];
  const bare = findBareConjuncts(model, omitted, texts.partsOf);
  return withRemarks(result, [...bare, ...late, ...findFrozenClaims(model, result, texts)]);
}

/** Notes the claims that hold, have no finding, and read only variables that keep their initial values. */
function findFrozenClaims(
  model: Outline,
  { claims: [, ...claims], remarks }: CheckResult,
  texts: ClaimTexts,
): Remark[] {
  const isPassed = (index: number): boolean => ["holds", "holds within"].includes(claims[index]?.status ?? "");
  if (![...claims.keys()].some(isPassed)) return [];
  const reads = texts.frozenReads();
  const reported = new Set(remarks.map(emptiedClaimOf));
  return model.claims.flatMap(({ kind, name, span }, index) => {
    const variables = reads[index] ?? [];
    if (variables.length === 0 || kind === "reachable" || !isPassed(index) || reported.has(name)) return [];
    reported.add(name);
    const message = `${name} reads only ${joinCode(variables)}, to which no step assigns another value`;
    return noteOn("unchanged variables", { name, message, span });
  });
}

/** Finds tautologies among claims about states and steps. checkProperty finds those among properties. */
function findTautologies({ claims }: CheckResult, { engine, undecided }: Searched): Remark[] {
  const { model, invariants, stepInvariants } = engine;
  const passed = model.claims.flatMap(({ kind, predicate, name }, claim) => {
    const isSearched = invariants.includes(claim) || stepInvariants.includes(claim);
    const hasPassed = isSearched ? undecided.has(claim) : claims[claim + 1]?.status === "holds";
    const isOfStateOrStep = kind !== "property" && !isRefinement(kind) && kind !== "reachable";
    return predicate !== undefined && hasPassed && isOfStateOrStep ? [{ claim, name, span: predicate.span }] : [];
  });
  if (passed.length === 0) return [];
  const semantics = engine.temporal();
  return passed
    .filter(({ claim }) => isTautologyClaim(claim, semantics))
    .map(({ name, span }) => findingOn("true of every behaviour", { name, span }));
}
