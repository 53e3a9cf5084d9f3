import { checkRealStates } from "../../check/caveats.js";
import { listUnrefuted } from "../../check/outcome/unfinished.js";
import type { CheckResult, NamedValue } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import { STEPS_DOUBTS } from "../../features/assembly/steps/doubts.js";
import type { Sizes } from "./check/every.js";
import type { Deadline } from "./deadline.js";
import { BRIEF, type Budget, LONG, limitsOf, measureGrowth } from "./finite/budget.js";
import { checkUntil } from "./finite/complete-search.js";
import { joinSearches, partialSearchOf, smallSearchOf } from "./finite/small-search.js";
import { unboundedSpec } from "./finite/unbounded-spec.js";
import type { ProofOptions } from "./options.js";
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
  const { deadline, options, sizes } = state;
  const tried = new Set<Budget>();
  let isWhole = false;
  const known = (): readonly ClaimProof[] => settle(resultOf(state)).claims;
  const budgetNow = (): Budget => (known().some(({ method }) => method === "search") ? LONG : BRIEF).budget;
  const isDue = () => !options.isInductionOnly && !isWhole && needsCheck(problem, known()) && !tried.has(budgetNow());

  const run = async (): Promise<void> => {
    const budget = budgetNow();
    tried.add(budget);
    announce(state, "searching for empty claims");
    const { whole, part } = await checkForRemarks({ problem, sizes, deadline, every: options.every }, known(), budget);
    isWhole = whole !== undefined;
    state.smallSearch = whole ?? joinSearches(state.smallSearch, part);
  };
  return { name: "findings", seconds: BRIEF.budget.seconds, maxTurns: 2, isDue, run };
}

type KnownClaim = Pick<ClaimProof, "name" | "status" | "refusal"> & { readonly kind: string };

/** True if a check can say more about a proved claim than the search for its violations. */
export function needsCheck({ model }: Problem, claims: readonly KnownClaim[]): boolean {
  const proved = claims.filter(({ status }) => status === "proved");
  return proved.length > 0 && STEPS_DOUBTS.some(({ inProof }) => inProof?.needsCheck(model, proved));
}

interface CheckedProof extends Pick<ProofOptions, "every"> {
  /** The spec without premises. */
  readonly problem: Problem;
  readonly sizes: Sizes | undefined;
  readonly deadline: Deadline;
}

/** Checks the unrefuted claims at one size. `whole` is present if that has visited all states. */
export async function checkForRemarks(
  { problem, sizes, deadline, every }: CheckedProof,
  known: readonly KnownClaim[],
  budget: Budget,
): Promise<{ readonly whole?: SmallSearch | undefined; readonly part?: SmallSearch | undefined }> {
  const claims = known.filter(({ status, refusal }) => status !== "fails" && !refusal);
  const names = problem.model.claims
    .map(({ name }) => name)
    .filter((name) => claims.some((each) => each.name === name));
  const isDeadlockAllowed = !claims.some(({ name, status }) => name === DEADLOCK && status === "proved");
  const result = await checkOneSize(
    problem,
    sizes,
    async ({ compilation: { model } }) => model && checkSmall({ ...model, isDeadlockAllowed }, names, budget, deadline),
  );
  if (result === undefined) return {};
  const constants = result.constants.filter(({ name }) => [every].flat().includes(name));
  return { whole: smallSearchOf(result, constants), part: partialSearchOf(result, constants) };
}

/**
 * The author's constants are the least likely to leave a claim empty, and fairness needs values for the sets. The first
 * size stands in if they have too many states, or are below it: one process has no race.
 */
async function checkOneSize(
  problem: Problem,
  sizes: Sizes | undefined,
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
  const { model: unbounded, probe } = unboundedSpec(given, []);
  // That model may stop anywhere, even in a busy wait.
  const model = given.isDeadlockAllowed ? unbounded : { ...unbounded, done: given.done };
  const limits = limitsOf(budget, probe, deadline)?.options;
  if (limits === undefined) return undefined;
  const maxSteps = STEPS_FACTOR * limits.maxSteps;
  const options = { ...limits, maxSteps, claims, continue: true, ...measureGrowth() };
  const { constraints } = given;
  let result = await checkUntil(deadline, model, options, checkRealStates);
  if (!result.exact && constraints.length > 0)
    result = await checkUntil(deadline, { ...model, constraints }, options, checkRealStates);

  const unrefuted = listUnrefuted(result).filter((name) => claims.includes(name));
  for (const { inProof } of STEPS_DOUBTS) result = inProof?.afterCheck?.(result, given, unrefuted) ?? result;
  return result;
}
