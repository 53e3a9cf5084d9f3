import { withRemarks } from "../core/contracts/remark.js";
import type { CheckResult, Cut } from "../core/contracts/result.js";
import { type End, EXIT_REQUESTED, type SearchCounters } from "../core/contracts/search-counters.js";
import { violatedInSearch } from "../core/verdict/claim-outcome.js";
import { withGapsOfFailures } from "../core/verdict/false-alarms.js";
import { grantAcceptance } from "../core/verdict/grant-holds.js";
import { NUMBERS_EXHAUSTED, STORE_EXHAUSTED, VALUES_UNSPILLED } from "../speed/search/packed/search.js";
import { listOmissions } from "./ask-doubts.js";
import { buildResult } from "./build-result.js";
import { examineFairness } from "./examine-fairness.js";
import { growingVariables } from "./growth/growth.js";
import { checkInductiveSteps } from "./induction.js";
import { MemoryWatch } from "./memory-watch.js";
import type { Options } from "./options.js";
import { profileOf } from "./outcome/profile.js";
import { findPointsOfNoReturn, NO_CHOICES } from "./point-of-no-return.js";
import type { DecidedCheck, ExploredCheck } from "./running/plan.js";
import { WORK_EXHAUSTED } from "./running/work-budget.js";

/** Checks the inductive steps, and determines what cut the check short. If nothing did, calls `onDecided`. */
export async function decide<S>(check: ExploredCheck<S>): Promise<DecidedCheck<S>> {
  const { session, engine, progress, search, searchResult } = check;
  const outcomes = await checkInductiveSteps(check, () =>
    progress.report(search.counters, { queue: 0, activity: "checking an inductive step" }),
  );
  const end = outcomes.cut ?? search.counters.end;
  const failure = outcomes.failure ?? search.counters.failure;
  const isInterpreterFull = check.memory.wasFull && (end === "stopped" || end === "memory");
  const cut: Cut | undefined = isInterpreterFull
    ? { kind: "memory", limit: check.memory.limit }
    : cutOf(end, check, { states: search.counters.states, failure });
  const unforced = await examineFairness(check);
  session.onMemoryLimit?.(undefined);
  if (end !== "stopped") progress.announce(search.counters, "preparing the report");
  if (cut === undefined) session.onDecided?.(violatedInSearch(engine, searchResult));
  return { ...check, outcomes, cut, unforced };
}

/** A share of the limit, since the search may still hold all of it. */
const MEMORY_FOR_CHOICES = 1.1;

/** Builds the result with its traces, and reports the profile. */
export async function conclude<S>(check: DecidedCheck<S>): Promise<CheckResult> {
  const { make, model, request, role, session, claims, engine, clock, stop, search, engineUsed, searchResult } = check;
  const memory = new MemoryWatch(session, session.memory && MEMORY_FOR_CHOICES * session.memory);
  const stopChoices = (): boolean => {
    const activity = "finding the point of no return";
    if (check.progress.isDue(search.counters)) check.progress.report(search.counters, { activity });
    return stop() || memory.isFull();
  };
  const choices = request.why ? await findPointsOfNoReturn(make(model, claims), searchResult, stopChoices) : NO_CHOICES;
  const claimsDecided = clock.elapsed() - check.waited;
  const result = buildResult(check, choices);
  const { prepared, lowering, searched, waited, notLowered } = check;
  const phases = { prepared, lowering, searched, claimsDecided, concluded: clock.elapsed() - waited };
  session.onProfile?.({
    ...profileOf(engine, search, { engine: engineUsed.name, ...phases }),
    ...(notLowered !== undefined && { notLowered }),
  });
  const states = searchResult.insideStates?.bind(searchResult);
  const numbered = searchResult.numberedStates?.();
  const whole = engine.conclude?.(result, { states, numbered, stop }, check.plan.reduction.isBroken) ?? result;
  const concluded = grantAcceptance(withGapsOfFailures(whole, model));
  const original = model.reduction?.original ?? model;
  const mayOmit = concluded.status !== "fails" && !role.isVariant;
  const omissions = mayOmit ? listOmissions(original) : [];
  // A search that found no new state may have read only a part of its checkpoint.
  const hasAdvanced = result.counts.states > (session.from?.head.search.counts.states ?? 0);
  const mayShowGrowth = !role.isVariant && (hasAdvanced || result.cut?.kind === "max-states");
  const growth = mayShowGrowth ? growingVariables(engine, searchResult, concluded) : [];
  return withRemarks(concluded, [...omissions, ...growth, ...check.slowdowns.notes]);
}

function cutOf(
  end: End | undefined,
  { request, session }: Options,
  { states, failure = "" }: Pick<SearchCounters, "states" | "failure">,
): Cut | undefined {
  const { maxStates, maxDepth, seconds } = request;
  const { signal, memory, disk } = session;
  switch (end) {
    case "max-states":
      return { kind: end, limit: failure === WORK_EXHAUSTED ? states : (maxStates ?? 0) };
    case "max-depth":
      return { kind: end, limit: maxDepth ?? 0 };
    case "stopped":
      if (signal?.aborted) return { kind: signal.reason === "memory" ? "memory" : "interrupted" };
      if (failure === EXIT_REQUESTED) return { kind: "exit" };
      return seconds === undefined ? { kind: "interrupted" } : { kind: "time", seconds };
    case "memory":
      if (failure === NUMBERS_EXHAUSTED) return { kind: "max-states", limit: states };
      if (failure === STORE_EXHAUSTED) return { kind: end };
      if (failure === VALUES_UNSPILLED) return { kind: end, limit: memory, disk: true, isByValues: true };
      return { kind: end, limit: memory, disk: disk !== undefined };
    case "disk":
    case "cluster":
      return { kind: end, reason: failure };
    case "exhausted":
    case "violation":
    case undefined:
      return undefined;
  }
}
