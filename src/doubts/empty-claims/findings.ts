import { isRefinement } from "../../base/claims.js";
import { joinCode } from "../../base/diagnostic.js";
import type { SearchResult } from "../../check/outcome/search-result.js";
import type { TemporalOutcomes } from "../../check/temporal/claims.js";
import { isTautologyClaim } from "../../check/temporal/properties.js";
import { notesOnArms } from "../../engine/arms.js";
import type { Engine } from "../../engine/engine.js";
import type { CheckNote } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult, Finding } from "../../engine/result.js";
import { writtenTransitions } from "../../engine/transition-system.js";
import { languageOf } from "../../languages.js";
import { sampleOf } from "../shared/state-sample.js";

/*
 * Collects what a verdict does not show: steps that are never taken, claims that cannot fail or are not checked, sums
 * that omit equal numbers, and excluded states. Findings that depend on the visited states are reported only after a
 * complete search.
 */

export function findingsOf<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  temporal: TemporalOutcomes,
  hasNamedClaims: boolean,
): Finding[] {
  const language = languageOf(engine.model);
  const original = engine.model.reduction?.original ?? engine.model;
  const written = [
    ...(language.findings?.(original) ?? []),
    ...(hasNamedClaims ? [] : findUncheckedClaims(engine.model)),
  ];
  const cut = [...written, ...findCuts(engine, search)];
  if (search.counters.end !== "exhausted") return cut;
  const vacuous = findVacuous(engine, search);
  const vacuousClaims = new Set(vacuous.map((finding) => ("claim" in finding ? finding.claim : "")));
  const always = findTautologies(engine, search, temporal).filter(({ claim }) => !vacuousClaims.has(claim));
  const empty = [...vacuous, ...always, ...temporal.findings];
  const unrelated = original.claims.length === 0 ? [] : (language.unrelated?.(original) ?? []);
  return [...findIdleSteps(engine, search), ...empty, ...unrelated, ...cut];
}

/** An error ends a branch without a successor, so a search with errors has no such notes. */
export function findUntakenBranches<S>(engine: Engine<S>, search: SearchResult<S>): CheckNote[] {
  const { arms } = search.evaluations ?? engine.counters;
  if (arms === undefined || search.counters.end !== "exhausted" || search.verdicts.faults.length > 0) return [];
  const untaken = engine.untakenArms?.({ transitions: search.taken, arms }) ?? [];
  return notesOnArms(untaken, search.counters.outside > 0);
}

/** Notes the claims that hold, have no finding, and read only variables that keep their initial values. */
export function findFrozenClaims(model: Outline, { claims: [, ...claims], remarks }: CheckResult): CheckNote[] {
  const isPassed = (index: number): boolean => ["holds", "holds within"].includes(claims[index]?.status ?? "");
  if (![...claims.keys()].some(isPassed)) return [];
  const reads = languageOf(model).frozenReads?.(model.reduction?.original ?? model) ?? [];
  const reported = new Set(remarks.flatMap((finding) => ("claim" in finding ? finding.claim : [])));
  return model.claims.flatMap(({ kind, name, span }, index) => {
    const variables = reads[index] ?? [];
    if (variables.length === 0 || kind === "reachable" || !isPassed(index) || reported.has(name)) return [];
    reported.add(name);
    const message = `${name} reads only ${joinCode(variables)}, to which no step assigns another value`;
    return { code: "unchanged variables", name, message, span };
  });
}

/** Returns the claims that no model checks. If the chosen model checks none, only this is reported. */
function findUncheckedClaims({ chosen, claims }: Outline): Finding[] {
  const counts = ["states", "steps", "depth"];
  const expected = chosen?.expectations ?? [];
  if (
    chosen !== undefined &&
    !chosen.proofs &&
    expected.length > 0 &&
    expected.every(({ kind }) => counts.includes(kind))
  ) {
    return claims.length === 0 ? [] : [{ code: "model checks no claim", name: chosen.name, span: chosen.span }];
  }
  return claims.flatMap(({ name, span, unnamed }) => (unnamed ? [{ code: "no model checks", name, span }] : []));
}

/**
 * Returns steps that are never taken or change nothing, and labels that are never reached. A label that may be reached
 * outside the constraints is reported as a step that is never taken.
 */
function findIdleSteps<S>({ system, counters: own }: Engine<S>, search: SearchResult<S>): Finding[] {
  const { taken, changed, evaluations = own } = search;
  if (search.counters.states === 0) return [];
  return writtenTransitions(system.transitions).flatMap(({ kind, name, span, copies }): Finding[] => {
    if (copies.some((index) => system.transitions[index]?.isOfBuffer)) return [];
    if (copies.every((index) => taken[index] === 0)) {
      const isTried = copies.some((index) => (evaluations.tried[index] ?? 0) > 0);
      const isReached = kind !== "label" || isTried || search.counters.outside > 0;
      return [{ code: isReached ? "step never taken" : "label never reached", name, span }];
    }
    return copies.every((index) => changed[index] === 0) ? [{ code: "step changes nothing", name, span }] : [];
  });
}

/**
 * Returns implications and quantifiers of claims that are vacuous. Claims that were decided during the search are
 * omitted, because they were not evaluated afterwards. Parts that were never evaluated are omitted, too: an outer part
 * is the reason.
 */
function findVacuous<S>(engine: Engine<S>, search: SearchResult<S>): Finding[] {
  const { model, counters: own, invariants, reachables, stepInvariants } = engine;
  const { violations, witnesses, violatingSteps } = search.verdicts;
  const undecided = new Set([
    ...invariants.filter((_, index) => violations[index] === undefined),
    ...reachables.filter((_, index) => witnesses[index] === undefined),
    ...stepInvariants.filter((_, index) => violatingSteps[index] === undefined),
  ]);
  const sample = sampleOf(engine.system);
  return model.sites.flatMap(({ kind, span, claim }, index): Finding[] => {
    const counters = search.evaluations ?? own;
    const isIdle = (counters.evaluated[index] ?? 0) > 0 && counters.witnessed[index] === 0;
    if (search.orderDependentSites?.has(index) === true) return [];
    if (!isIdle || !undecided.has(claim) || engine.isMetElsewhere?.(index, sample)) return [];
    const about = { claim: model.claims[claim]?.name ?? "", text: model.source.slice(span), span };
    return [{ code: kind === "implies" ? "left side never true" : "always over an empty set", ...about }];
  });
}

type Tautology = Extract<Finding, { code: "true of every behaviour" }>;

/** Finds tautologies among claims about states and steps. checkProperty finds those among properties. */
function findTautologies<S>(
  engine: Engine<S>,
  { verdicts }: SearchResult<S>,
  { outcomes }: TemporalOutcomes,
): Tautology[] {
  const { model, invariants, stepInvariants } = engine;
  const passed = model.claims.flatMap(({ kind, predicate, name }, claim) => {
    const [index, ofSteps] = [invariants.indexOf(claim), stepInvariants.indexOf(claim)];
    const found = index >= 0 ? verdicts.violations[index] : verdicts.violatingSteps[ofSteps];
    const hasPassed = index + ofSteps > -2 ? found === undefined : outcomes.get(claim)?.status === "holds";
    const isOfStateOrStep = kind !== "property" && !isRefinement(kind) && kind !== "reachable";
    return predicate !== undefined && hasPassed && isOfStateOrStep ? [{ claim, name, span: predicate.span }] : [];
  });
  if (passed.length === 0) return [];
  const semantics = engine.temporal();
  return passed.flatMap(({ claim, name, span }): Tautology[] => {
    const text = model.source.slice(span);
    return isTautologyClaim(claim, semantics) ? [{ code: "true of every behaviour", claim: name, text, span }] : [];
  });
}

function findCuts<S>({ model }: Engine<S>, search: SearchResult<S>): Finding[] {
  return model.constraints.flatMap(({ name, span }, index): Finding[] => {
    const outside = search.verdicts.constraints[index]?.outside ?? 0;
    return outside === 0 ? [] : [{ code: "cut off by a constraint", name, outside, span }];
  });
}
