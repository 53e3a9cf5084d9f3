import { callQuestionOf, findCallCaveat } from "../check/call-caveat.js";
import { check } from "../check/check.js";
import type { CheckResult, NamedValue } from "../engine/result.js";
import type { Model } from "../steps/model.js";
import type { Deadline } from "./deadline.js";
import { BRIEF, type Budget, LONG, limitsOf, measureGrowth } from "./finite/budget.js";
import { checkUntil } from "./finite/complete-search.js";
import { smallSearchOf } from "./finite/small-search.js";
import { unboundedSpec } from "./finite/unbounded-spec.js";
import { Problem } from "./problem.js";
import { DEADLOCK } from "./progress/rule/rule.js";
import { announce, type ProofState, resultOf } from "./proof-state.js";
import type { ClaimProof, ProofResult, SmallSearch } from "./result.js";
import type { Stage } from "./schedule.js";

/*
 * The other stages check premises in place of a property, and no variant of the model. So they miss an empty property,
 * a branch that fairness forces, and a race that a call hides. This stage runs a whole check at one size, as soon
 * as a claim is proved that can have such a finding. It changes no verdict.
 */

/** A check examines fairness after a limit on states, but not after one on steps. So the first should come earlier. */
const STEPS_FACTOR = 4;

/** @param problem the spec without premises */
export function findingsStage(
  state: ProofState,
  problem: Problem,
  settle: (result: ProofResult) => ProofResult,
): Stage {
  // The limit on work after a complete search does not apply.
  const { deadline, options } = state;
  const tried = new Set<Budget>();
  let isWhole = false;
  const known = (): readonly ClaimProof[] => settle(resultOf(state)).claims;
  const budgetNow = (): Budget => (known().some(({ method }) => method === "search") ? LONG : BRIEF).budget;
  const needsCheck = ({ status, kind, name }: ClaimProof): boolean =>
    status === "proved" && (kind === "property" || callQuestionOf(problem.model, [name, DEADLOCK]) !== undefined);
  const isDue = () => !options.isInductionOnly && !isWhole && known().some(needsCheck) && !tried.has(budgetNow());

  const run = async (): Promise<void> => {
    const budget = budgetNow();
    tried.add(budget);
    announce(state, "searching for empty claims");
    const claims = known().filter(({ status, refusal }) => status !== "fails" && !refusal);
    const names = problem.model.claims
      .map(({ name }) => name)
      .filter((name) => claims.some((each) => each.name === name));
    const isDeadlockAllowed = !claims.some(({ name, status }) => name === DEADLOCK && status === "proved");
    const result = await checkOneSize(
      problem,
      state,
      async ({ compilation: { model } }) =>
        model && checkSmall({ ...model, isDeadlockAllowed }, names, budget, deadline),
    );
    if (result === undefined) return;
    const constants = result.constants.filter(({ name }) => [options.every].flat().includes(name));
    const whole = smallSearchOf(result, constants);
    isWhole = whole !== undefined;
    const found = whole ?? withPart(state.smallSearch, result, constants);
    state.smallSearch = found && { ...found, callCaveat: result.callCaveat };
  };
  return { name: "findings", seconds: BRIEF.budget.seconds, maxTurns: 2, isDue, run };
}

/**
 * The author's constants are the least likely to leave a claim empty, and fairness needs values for the sets. The first
 * size stands in if they have too many states, or are below it: one process has no race.
 */
async function checkOneSize(
  problem: Problem,
  { sizes }: ProofState,
  checkAt: (instance: Problem) => Promise<CheckResult | undefined>,
): Promise<CheckResult | undefined> {
  if (problem.input.sets?.length) return checkAt(new Problem({ ...problem.input, sets: [] }));
  const written = await checkAt(problem);
  const size = sizes?.confirming[0];
  if (size === undefined) return written;
  const isBelow = ({ name, value }: NamedValue) => typeof value === "number" && value < (size[name] ?? value);
  const isEnough = written?.exact && written.faults.length === 0 && !written.constants.some(isBelow);
  return isEnough ? written : checkAt(problem.at(size));
}

/** Keeps the constraints only if there are too many states without them. */
async function checkSmall(given: Model, claims: readonly string[], budget: Budget, deadline: Deadline) {
  const { model, probe } = unboundedSpec(given, []);
  const limits = limitsOf(budget, probe, deadline)?.options;
  if (limits === undefined) return undefined;
  const maxSteps = STEPS_FACTOR * limits.maxSteps;
  const options = { ...limits, maxSteps, claims, continue: true, resident: measureGrowth() };
  const { constraints } = given;
  let result = await checkUntil(deadline, model, options, check);
  if (!result.exact && constraints.length > 0)
    result = await checkUntil(deadline, { ...model, constraints }, options, check);

  // A check tries labels only after a complete search.
  const unrefuted = claims.filter(
    (name) => !result.claims.some((each) => each.name === name && each.status === "fails"),
  );
  const question = result.exact ? undefined : callQuestionOf(model, unrefuted);
  if (question === undefined) return result;
  const answer = await findCallCaveat(question, (variant, some) =>
    checkUntil(deadline, variant, { ...options, claims: some }),
  );
  return { ...result, callCaveat: answer.callCaveat, findings: [...result.findings, ...answer.findings] };
}

/** A part of the states can show that a variant fails, but not that a claim is empty. */
function withPart(known: SmallSearch | undefined, part: CheckResult, constants: readonly NamedValue[]) {
  const findings = part.findings.filter((each) => each.kind === "fair branch only stutters" || "hiddenFrom" in each);
  if (findings.length === 0 && part.callCaveat === undefined) return known;
  const others = known?.findings.filter((finding) => "claim" in finding) ?? [];
  return { constants, states: part.counts.states, notes: [], ...known, findings: [...others, ...findings] };
}
