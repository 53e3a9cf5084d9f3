import { PAST_CONSTRAINTS } from "../../../check/further/budgets.js";
import { isCutByCaller } from "../../../check/further/search-beside.js";
import { isLimited } from "../../../check/options.js";
import { withUnfinished } from "../../../check/outcome/unfinished.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { type Attempts, isComplete } from "./attempts.js";
import { withDoubts } from "./doubts.js";
import { leavesOpen, listGained } from "./join.js";

/*
 * Decides the claims that growing numbers and mailboxes leave open, by a finite variant. task.ts does so beside
 * a search that is shown to be endless, and this file after a search that constraints have cut.
 * See docs/internals/variants.md.
 */

/** If only *holds within* is open, the variant gets one more state for this many of the search. */
const STATES_PER_SPARE_STATE = 50;

const { small: SMALL, large: LARGE } = PAST_CONSTRAINTS;

const SEARCH = "the search with renumbering";

/** Adds what renumbering has decided in a pause, or else what it decides beyond the constraints. */
export async function withRenumbering(first: CheckResult, attempts: Attempts): Promise<CheckResult> {
  const { decisive, partial } = attempts;
  if (decisive !== undefined) return withDoubts(first, decisive, attempts);
  // The real search may have found the last witness since.
  if (partial !== undefined && first.status === "incomplete" && !leavesOpen(first, partial))
    return withDoubts(first, partial, attempts);
  return isLimited(attempts.options.request) ? first : decideBeyondConstraints(first, attempts);
}

/** The first row may show that a verdict needs no constraint. The others are tried only for a claim that has none. */
async function decideBeyondConstraints(first: CheckResult, attempts: Attempts): Promise<CheckResult> {
  const { options, clock } = attempts;
  const { exact, cut, counts, faults, constraints } = first;
  if (!exact || cut !== undefined || counts.states === 0 || counts.outside === 0 || faults.length > 0) return first;
  const isCutting = ({ name }: { name: string }): boolean => constraints.some((each) => each.name === name);
  const small = { ...SMALL, budget: SMALL.budget + Math.floor(counts.states / STATES_PER_SPARE_STATE) };
  let result = first;
  for (const [row, trial] of attempts.trials.entries()) {
    if (row > 0 && !first.claims.some(({ status }) => status === "undecided")) break;
    const variant = trial.make(SMALL.effort);
    if (variant === undefined || variant.real.constraints.some(isCutting)) continue;
    const undecided = first.claims
      .filter(({ status }, at) => status === "undecided" && variant.claims.includes(at - 1))
      .map(({ name }) => name);
    if (undecided.length === 0 && row > 0) continue;
    if (first.status === "fails" && !(options.request.continue && undecided.length > 0)) continue;

    const unfinished = withUnfinished(first, SEARCH, undecided);
    options.session.onProvisional?.(unfinished);
    await options.session.reclaimMemory?.();
    const limits = row === 0 && undecided.length > 0 ? { ...LARGE, budget: LARGE.budget + counts.states } : small;
    const renumbered = await attempts.searchVariant(trial, first, { ...limits, continue: true });
    if (renumbered !== undefined && isComplete(renumbered.found) && listGained(first, renumbered).length > 0)
      return withDoubts(first, renumbered, attempts);
    const ended = renumbered?.found.cut;
    const isStopped = attempts.isStopped || (ended?.kind === "memory" && isCutByCaller(ended, options));
    result = { ...(isStopped ? unfinished : first), seconds: clock.totalSeconds() };
    if (isStopped) break;
  }
  return result;
}
