import type { CheckResult } from "../../core/contracts/result.js";
import { claimResults } from "../../core/verdict/claim-outcome.js";
import { withGapsOfFailures } from "../../core/verdict/false-alarms.js";
import { languageOf } from "../../speed/language.js";
import { describeFaults, headOf } from "../build-result.js";
import type { PreparedCheck } from "../prepare.js";
import type { SearchedCheck } from "../running/plan.js";
import { undecidedResult } from "../undecided-result.js";

/** Returns the result of a paused search as if it were interrupted: its counts, violations and witnesses. */
export function resultSoFar<S>(
  check: PreparedCheck<S> & Pick<SearchedCheck<S>, "plan" | "search" | "engineUsed">,
): CheckResult {
  const { model, request, engine, selected, clock, plan, search, engineUsed } = check;
  const { states, initial, steps, depth, outside, unexplored } = search.counters;
  const open = {
    ...undecidedResult(model, request.claims, { kind: "interrupted" }, clock.totalSeconds()),
    ...headOf(engine),
    counts: { states, initial, steps, depth, outside },
    unexplored,
    engine: engineUsed,
    symmetry: plan.reduction.describe(search),
  };
  if (!isReplayable(check)) return open;
  const found = plan.reduction.resultFor(search);
  const result: CheckResult = {
    ...open,
    status: found.verdicts.hasFailed ? "fails" : "incomplete",
    claims: claimResults(engine, found, selected, new Map()),
    faults: describeFaults(engine, found),
  };
  return withGapsOfFailures(result, model);
}

/** A replay would repeat effects. The symmetry of TLA+ is only declared, and is tested when the search ends. */
function isReplayable<S>({ model, plan, search }: Pick<SearchedCheck<S>, "model" | "plan" | "search">): boolean {
  const { name, evaluating } = languageOf(model);
  if (evaluating?.maySearchAgain(model) === false || search.counters.hasWrongMemo) return false;
  return plan.reduction.retryAfter(search) === undefined && !(name === "tla" && plan.reduction.isReduced);
}
