import type { CheckResult } from "../engine/result.js";
import type { Model } from "../steps/model.js";
import type { Deadline } from "./deadline.js";
import { BRIEF, type Budget, LONG, limitsOf, measureGrowth } from "./finite/budget.js";
import { checkUntil } from "./finite/complete-search.js";
import { smallSearchOf } from "./finite/small-search.js";
import { unboundedSpec } from "./finite/unbounded-spec.js";
import { Problem } from "./problem.js";
import { announce, type ProofState, resultOf } from "./proof-state.js";
import type { ClaimProof, ProofResult, SmallSearch } from "./result.js";
import type { Stage } from "./schedule.js";

/*
 * The other stages search for violations of premises, so they have no findings about a property or its fairness. This
 * one checks the claims themselves, at one small size. It changes no verdict.
 */

/** @param problem the spec without premises */
export function findingsStage(
  state: ProofState,
  problem: Problem,
  settle: (result: ProofResult) => ProofResult,
): Stage {
  // The limit on work after a complete search does not apply.
  const { deadline } = state;
  const known = (): readonly ClaimProof[] => settle(resultOf(state)).claims;
  const needsCheck = ({ status, kind }: ClaimProof): boolean => status === "proved" && kind === "property";
  const run = async (): Promise<void> => {
    const model = smallModelOf(problem, state);
    if (model === undefined) return;
    announce(state, "searching for empty claims");
    const claims = known().filter(({ status, refusal }) => status !== "fails" && !refusal);
    const names = model.claims.map(({ name }) => name).filter((name) => claims.some((each) => each.name === name));
    const isSearched = claims.some(({ method }) => method === "search");
    const checkWithin = (constraints: Model["constraints"]) =>
      checkSmall({ ...model, constraints }, names, isSearched ? LONG.budget : BRIEF.budget, deadline);
    const varied = ({ constants }: CheckResult) =>
      constants.filter(({ name }) => [state.options.every].flat().includes(name));

    const unbounded = await checkWithin([]);
    const whole = unbounded && smallSearchOf(unbounded, varied(unbounded));
    const part = whole === undefined && model.constraints.length > 0 ? await checkWithin(model.constraints) : unbounded;
    state.smallSearch = whole ?? (part && withPart(state.smallSearch, part, varied(part))) ?? state.smallSearch;
  };
  return { name: "findings", seconds: BRIEF.budget.seconds, maxTurns: 1, isDue: () => known().some(needsCheck), run };
}

/** Fairness needs values for the sets. The author's are the least likely to leave a claim empty. */
function smallModelOf(problem: Problem, { sizes }: ProofState): Model | undefined {
  if (problem.input.sets?.length) return new Problem({ ...problem.input, sets: [] }).compilation.model;
  const size = sizes?.confirming[0];
  return (size ? problem.at(size) : problem).compilation.model;
}

async function checkSmall(given: Model, claims: readonly string[], budget: Budget, deadline: Deadline) {
  const { model, probe } = unboundedSpec(given, []);
  const limits = limitsOf(budget, probe, deadline);
  if (limits === undefined) return undefined;
  const options = { ...limits.options, claims, continue: true, isTemporalAtEnd: true, resident: measureGrowth() };
  return checkUntil(deadline, { ...model, constraints: given.constraints }, options);
}

/** A part of the states shows a branch that stutters, but not that a claim is empty. */
function withPart(known: SmallSearch | undefined, part: CheckResult, constants: SmallSearch["constants"]) {
  const findings = part.findings.filter(({ kind }) => kind === "fair branch only stutters");
  if (findings.length === 0) return undefined;
  const others = known?.findings.filter((finding) => "claim" in finding) ?? [];
  return { constants, states: part.counts.states, notes: [], ...known, findings: [...others, ...findings] };
}
