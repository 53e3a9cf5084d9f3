import type { Agenda } from "../../check/agenda/agenda.js";
import type { Task, Turn } from "../../check/agenda/task.js";
import { prepareWalkers, type Walkers } from "../../check/agenda/walks.js";
import { ENDLESS_BUDGET, SHORTENING } from "../../check/agenda/work.js";
import { isLimited } from "../../check/options.js";
import { finish } from "../../check/simulation/simulate.js";
import { isTemporal } from "../../check/temporal/check-temporal.js";
import { hasAllTraces, isAnswered } from "../../check/test-answer.js";
import { undecidedResult } from "../../check/undecided-result.js";
import type { Expectation } from "../../core/base/claims.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { shortestFailureIn } from "../../core/verdict/trace.js";
import { languageOf } from "../../speed/language.js";
import { seekEndlessRun } from "../shared/endless-run.js";
import type { Attempts } from "./renumbering/attempts.js";
import { endlessVariantOf } from "./renumbering/trial.js";

/*
 * The tasks that end a search which would never end by itself, once its answer is known or its budget is spent. A
 * finite search goes on, and keeps its counts and its shortest trace.
 */

/** The first attempts of renumbering come before this, and may decide all claims. A deep search has large states. */
const FIRST_LOOK = { states: 50_000, depth: 2000 };

/** A test looks again whenever the search has grown by this factor. */
const GROWTH = 2;

/** The `Walk.work` of the long runs for each state of the search. */
const WORK_PER_STATE = 16;

/** Announces the violation that another task has found. After a budget for a shorter trace, it shows the best one. */
export function endAtFailure({ model, request, session }: Agenda): Task | undefined {
  if (!request.maySeekBugs || request.tested) return undefined;
  const run = async (turn: Turn): Promise<CheckResult | undefined> => {
    const { facts } = turn;
    if (!(await turn.until(() => facts.hasFailure))) return undefined;
    session.onProvisional?.(turn.report(turn.first.result()));
    // The news are only those of the task.
    const news = () => turn.report(undecidedResult(model, request.claims, { kind: "interrupted" }, 0));
    session.onInterim?.(news(), model);
    facts.isShortened = shortestFailureIn(news()) <= SHORTENING.steps;
    const last = turn.work + SHORTENING.budget;
    if (!(await turn.until(() => turn.work >= last))) return undefined;
    facts.isShortened = true;
    const mayEnd = !request.continue && !isLimited(request);
    if (mayEnd) facts.isEndless ||= endlessVariantOf(model, request.claims) !== undefined;
    if (!mayEnd || !facts.isEndless) session.onGoingOn?.(news(), model);
    return mayEnd && (await turn.until(() => facts.isEndless)) ? cutHere(turn.first.result()) : undefined;
  };
  return { run };
}

/** Under `continue`, an endless search would keep the other values of the constants from their turns. */
export function endForOtherValues({ model, request }: Agenda): Task | undefined {
  if (!request.hasOtherValues || !request.continue || request.tested || isLimited(request)) return undefined;
  const run = async (turn: Turn): Promise<CheckResult | undefined> => {
    const { facts } = turn;
    let [dueReach, isProved] = [0, undefined as boolean | undefined];
    const isDue = (): boolean =>
      turn.reach >= dueReach &&
      (turn.reach >= FIRST_LOOK.states || turn.first.counts.depth >= FIRST_LOOK.depth) &&
      facts.hasFailure === facts.isShortened &&
      !facts.isDeciding;
    while (await turn.until(isDue)) {
      dueReach = GROWTH * turn.reach;
      const known = turn.first.result();
      if (!facts.hasFailure && known.status !== "fails") continue;
      isProved ??= endlessVariantOf(model, request.claims) !== undefined;
      if (isProved || facts.isEndless || facts.seemsEndless) return cutHere(known);
    }
    return undefined;
  };
  return { run };
}

/** A test continues after violations. It ends once traces have settled whether the model passes. */
export function endAtAnswer({ model, request }: Agenda, attempts: Attempts): Task | undefined {
  const { tested } = request;
  if (tested === undefined || languageOf(model).evaluating?.maySearchAgain(model) === false) return undefined;
  const needsGraph = (expected: Expectation): boolean =>
    expected.kind === "fails" && model.claims.some((claim) => claim.name === expected.claim && isTemporal(claim));
  const withoutGraph = { ...tested, expectations: tested.expectations.filter((each) => !needsGraph(each)) };
  const expectsLasso = tested.expectations.some(needsGraph);
  let walkers: Walkers | undefined;
  /** A test accepts a long random run in place of a proof. That gets more work as the search grows. */
  const isEndless = async ({ facts, first }: Turn): Promise<boolean> => {
    if (facts.isEndless || !languageOf(model).unbounded(model).length) return facts.isEndless;
    const isFirst = walkers === undefined;
    walkers ??= prepareWalkers(model, { ...request, claims: [] });
    const work = WORK_PER_STATE * Math.max(first.counts.states, FIRST_LOOK.states);
    const outlook = await finish(seekEndlessRun(walkers, { work, vain: work }, () => attempts.isStopped));
    if (outlook === "endless") return true;
    return isFirst && endlessVariantOf(model, request.claims) !== undefined;
  };
  const run = async (turn: Turn): Promise<CheckResult | undefined> => {
    const { facts } = turn;
    let due = { reach: 0, hadFailure: false };
    const isDue = ({ depth } = turn.first.counts): boolean =>
      (turn.reach >= due.reach || facts.hasFailure !== due.hadFailure) &&
      (turn.reach >= FIRST_LOOK.states || depth >= FIRST_LOOK.depth) &&
      !facts.isDeciding;
    while (await turn.until(isDue)) {
      const known = turn.first.result();
      due = { reach: GROWTH * turn.reach, hadFailure: facts.hasFailure };
      const isSettled = isAnswered(facts.hasFailure ? turn.report(known) : known, tested);
      if (!(isSettled || (expectsLasso && hasAllTraces(known, withoutGraph))) || !(await isEndless(turn))) continue;
      if (isSettled) return cutHere(known);
      // The paused search has no graph yet.
      const start = await attempts.searchStart(turn.first, Math.ceil(known.counts.states / GROWTH), true);
      if (start.cut?.kind === "max-states" && isAnswered(start, tested)) return start;
    }
    return undefined;
  };
  return { run };
}

/** Stops a check that is proved endless, unless the user has said how long it takes. Any other reports, and goes on. */
export function endAtBudget({ model, request, session, facts }: Agenda): Task | undefined {
  const { maySeekBugs, tested, seconds, bounded, endlessBudget = ENDLESS_BUDGET } = request;
  const { keeper, from } = session;
  const isPlanned = isLimited(request) || (seconds ?? keeper ?? from ?? bounded) !== undefined;
  if (!maySeekBugs || tested || isPlanned || facts.isCovered) return undefined;
  const run = async (turn: Turn): Promise<CheckResult | undefined> => {
    const resultSoFar = () => withRemarks(turn.first.result(), turn.first.findGrowth());
    // A find gets its turns for a shorter trace.
    const isDue = (): boolean =>
      turn.work >= endlessBudget && !facts.isDeciding && facts.hasFailure === facts.isShortened;
    if (!(await turn.until(isDue))) return undefined;
    facts.isEndless ||= endlessVariantOf(model, request.claims) !== undefined;
    if (!facts.isEndless && !facts.hasFailure) await session.onNoVerdict?.(turn.report(resultSoFar()), model);
    if (!(await turn.until(() => facts.isEndless && isDue()))) return undefined;
    return { ...resultSoFar(), cut: { kind: "endless" } };
  };
  return { run };
}

/** The user has interrupted nothing, and so sees a limit on states. */
function cutHere(result: CheckResult): CheckResult {
  return { ...result, cut: { kind: "max-states", limit: result.counts.states } };
}
