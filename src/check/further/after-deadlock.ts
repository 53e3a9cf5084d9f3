import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";
import { withCaveats } from "../caveats.js";
import { searchToEnd } from "../check-claims.js";
import type { Clock } from "../clock.js";
import { type Options, withChanges } from "../options.js";
import { PAST_DEADLOCK } from "./budgets.js";
import { searchBeside } from "./search-beside.js";
import { budgetAfter } from "./variant-search.js";

/*
 * A deadlock is often only the end of the work. So a further search continues past it, and decides the other claims.
 * The result keeps the counts and the deadlock of the first search.
 */

export async function decideAfterDeadlock(
  first: CheckResult,
  model: Outline,
  options: Options,
  clock: Clock,
): Promise<CheckResult> {
  const { request, role, session } = options;
  const language = languageOf(model);
  const budget = PAST_DEADLOCK.states[language.name];
  const isWorthSearching = isStoppedAtDeadlock(first) && first.counts.states < budget && request.induct === undefined;
  if (!isWorthSearching || request.endsAtDeadlock || language.evaluating?.maySearchAgain(model) === false) return first;

  if (!role.hasOtherVersion) session.onProvisional?.(first);
  await session.reclaimMemory?.();
  const unsaved = withChanges(options, { session: { from: undefined, onProvisional: undefined } });
  const beside = { options, clock, size: first, activity: "checking the other claims" };
  const limited = budgetAfter(first, request);
  const maxStates = Math.min(budget, limited.maxStates ?? budget);
  const maxSteps = PAST_DEADLOCK.stepsPerState * budget;
  // The look at a partial graph has a limit of time, not of work.
  const withoutLooks = { isTemporalAtEnd: true, isTemporalOnlyIfComplete: true };
  const found = await searchBeside(searchToEnd, model, beside, {
    request: { ...limited, ...withoutLooks, why: request.why, maxStates, maxSteps },
    role: { examinesFairness: true },
    session: { workers: 1 },
  });
  const isComplete = found.exact && found.cut === undefined;
  const doubted = isComplete ? await withCaveats(found, model, unsaved, clock) : undefined;
  const joined = doubted ? withCountsOf(first, doubted) : withTracesOf(found, first);
  return { ...joined, countsAfterDeadlock: found.counts, seconds: clock.totalSeconds() };
}

function isStoppedAtDeadlock({ exact, cut, faults, claims: [deadlock, ...others] }: CheckResult): boolean {
  const hasOtherFailure = faults.length > 0 || others.some(({ status }) => status === "fails");
  const isStopped = !exact && cut === undefined && deadlock?.status === "fails" && !hasOtherFailure;
  return isStopped && others.some(({ status }) => status === "undecided");
}

function withCountsOf(first: CheckResult, found: CheckResult): CheckResult {
  const { status, exact, counts, unexplored, engine, spilled } = first;
  const claims = [...first.claims.slice(0, 1), ...found.claims.slice(1)];
  return { ...found, status, exact, counts, unexplored, engine, spilled, claims };
}

/** A search that is cut off decides only the claims for which it has a trace. */
function withTracesOf(found: CheckResult, first: CheckResult): CheckResult {
  const claims = first.claims.map((claim, at) => {
    const later = found.claims[at];
    return claim.status === "undecided" && later?.trace !== undefined ? later : claim;
  });
  return { ...first, claims, faults: found.faults };
}
