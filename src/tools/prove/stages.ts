import type { Effort } from "./check/induction.js";
import { type Goal, isPremise, isStatePremise } from "./check/obligations.js";
import { explainUndecided, isExplanationStale, refusedVerdict } from "./explain-undecided.js";
import { BRIEF, LONG, MEDIUM } from "./finite/budget.js";
import { LemmaStage } from "./lemma-stage.js";
import type { LassoStage } from "./progress/search/lasso-stage.js";
import {
  type Activity,
  announce,
  candidatesOf,
  isOpen,
  lacksAnswer,
  type ProofState,
  provableSubjects,
  tryProof,
} from "./proof-state.js";
import type { Stage } from "./schedule.js";
import type { SearchStage } from "./search-stage.js";
import type { OpenQuery } from "./unanswered.js";
import type { ViolationStage } from "./violation-stage.js";
import { scansSets } from "./vocabulary/lean.js";

/*
 * The strategy of a proof. A mistake in the order or the budgets can only leave a claim undecided:
 * check/grant-proved.ts alone makes the verdict `proved`.
 *
 * A search for a violation of a true claim uses up its budget, so the early ones get little. The other stages mostly
 * end by themselves, and lose a query if they are cut. So their first turns are long.
 */

/** The part of a turn that one query may take. */
const QUERY_SHARE = 1 / 3;
/** The part by which each premise extends a turn of the written invariants. It has a query for each step and size. */
const PREMISE_SHARE = 1 / 8;
const FIRST_PREMISE_SECONDS = 4;
const BRIEF_SHARE = 1 / 3;
const EXPLANATION_SECONDS = 30;
const SUSPECT_SECONDS = 1;

export function stagesOf(
  state: ProofState,
  violations: ViolationStage,
  search: SearchStage,
  lassos: LassoStage,
): readonly Stage[] {
  const lemmas = new LemmaStage(state);
  // An unproved invariant of the spec may say what the finder's vocabulary cannot.
  const isHint = (claim: number) => !state.verdicts.selected.includes(claim) && !state.proof?.claims.includes(claim);
  // The finder has had these invariants from the start, if it only works for premises.
  const withHints = () =>
    candidatesOf(state).some(isHint) && !lacksOnlyPremises(state) ? candidatesOf(state) : undefined;
  const refute = (method: "byWalks" | "atNewSizes" | "overSizes" | "deeply") => async (seconds: number) => {
    await violations[method](seconds);
    await violations.shrinkFinds();
  };
  const walk = refute("byWalks");
  const overSizes = (seconds: number) => refute(lacksOnlyPremises(state) ? "atNewSizes" : "overSizes")(seconds);
  const brief = (stage: Stage): Stage => briefForPremises(stage, state);
  // A search for lemmas is slow to give up on a claim that only a large size breaks. So this has turns on both sides.
  const sizes: Stage = { name: "sizes", seconds: 1, maxTurns: 3, run: overSizes };
  const lean = withLemmas(state, new LemmaStage(state, true), violations, () => selectedOf(state));
  const isLeanDue = () => (lemmas.isCut || scansSets(state.problem.model)) && lean.isDue?.() === true;
  return [
    { name: "first states", seconds: 0.3, maxTurns: 1, run: (seconds) => violations.atFirstSize(seconds) },
    search.stage(BRIEF),
    lassos.brief,
    { name: "written invariants", seconds: 96, maxTurns: 3, ...asWritten(state) },
    { name: "small sizes", seconds: 0.3, maxTurns: 1, run: (seconds) => violations.atEachSize(seconds) },
    brief({ name: "thresholds", seconds: 4, maxTurns: 3, isDue: () => violations.hasThresholds, run: walk }),
    sizes,
    search.stage(MEDIUM),
    { name: "lean lemmas", seconds: 60, maxTurns: 3, run: lean.run, isDue: isLeanDue },
    { name: "lemmas", seconds: 60, maxTurns: 6, ...withLemmas(state, lemmas, violations, () => selectedOf(state)) },
    brief(lassos.long),
    search.stage(LONG),
    sizes,
    brief({ name: "random walks", seconds: 3, maxTurns: 1, run: walk }),
    brief({ name: "deep search", seconds: 6, maxTurns: 2, run: refute("deeply") }),
    { name: "lemmas with hints", seconds: 60, maxTurns: 6, ...withLemmas(state, lemmas, violations, withHints) },
  ];
}

/** An open premise mostly lacks a lemma, and its author waits to learn which. So a search gets one short turn. */
function briefForPremises(stage: Stage, state: ProofState): Stage {
  let hasRun = false;
  return {
    ...stage,
    isDue: () => !(hasRun && lacksOnlyPremises(state)) && stage.isDue?.() !== false,
    run: (seconds) => {
      hasRun = true;
      return stage.run(lacksOnlyPremises(state) ? BRIEF_SHARE * seconds : seconds);
    },
  };
}

type Turns = Pick<Stage, "isDue" | "run">;

/** It is due again if a query may have reached its limit. */
function asWritten(state: ProofState): Turns {
  let isCut = true;
  // A premise about one state that needs a least element takes any amount of work.
  const mayGetAnswer = (goal: Goal): boolean =>
    state.written?.failures.get(goal)?.kind === "unknown" && !isStatePremise(goal, state.problem.model);
  const run = (seconds: number): void => {
    const effort = effortOf(state, seconds);
    const oneQuery = effort.deadline.renewed(effort.querySeconds / 2);
    const premises = selectedOf(state).filter((claim) => isPremise(claim, state.problem.model));
    const deadline = state.deadline.renewed(seconds * (1 + PREMISE_SHARE * premises.length));
    const isFirst = state.written === undefined;
    proveAsWritten(state, { ...effort, deadline, ...(isFirst && { premiseSeconds: FIRST_PREMISE_SECONDS }) });
    if (isFirst && premises.some(mayGetAnswer)) {
      // If a hard line now takes all the time, the report has the other verdicts, and names that line.
      explain(state, "checking the inductive step");
      proveAsWritten(state, { ...effort, deadline });
    }
    isCut = [...(state.written?.failures.keys() ?? [])].some(mayGetAnswer) && oneQuery.isOver;
    explain(state, "checking the inductive step");
  };
  return { isDue: () => isCut, run };
}

/** It is due again if it was cut, or if another stage has decided a claim. */
function withLemmas(
  state: ProofState,
  lemmas: LemmaStage,
  violations: ViolationStage,
  goals: () => readonly number[] | undefined,
): Turns {
  let [isCut, open] = [true, 0];
  const run = async (seconds: number): Promise<void> => {
    let { proof, proposal } = state;
    const { growth } = state;
    while (mayLackLemma(state) && lemmas.search(goals() ?? selectedOf(state), effortOf(state, seconds))) {
      // The time limit may come before the end of the turn, and the shown states have to satisfy the shown lemmas.
      if (state.proof !== proof && isOpen(state) && lacksOnlyPremises(state)) {
        explain(state, "checking the lemmas");
        ({ proof, proposal } = state);
      }
      await violations.atNewSizes(SUSPECT_SECONDS);
      await violations.shrinkFinds();
    }
    [isCut, open] = [lemmas.isCut, state.verdicts.open.length];
    const hasChanged = state.proof !== proof || state.proposal !== proposal || state.growth !== growth;
    if (isOpen(state) && (hasChanged || isExplanationStale(state))) explain(state, "checking the lemmas");
  };
  return {
    isDue: () => goals() !== undefined && mayLackLemma(state) && (isCut || state.verdicts.open.length < open),
    run,
  };
}

function effortOf({ deadline }: ProofState, seconds: number): Effort {
  return { deadline: deadline.renewed(seconds), querySeconds: QUERY_SHARE * seconds };
}

/** The finder works at a fixed size, so it cannot help a premise that has no counterexample there. */
function mayLackLemma(state: ProofState): boolean {
  return provableSubjects(state).some((subject) => {
    const { obstacle, counterexample } = state.verdicts.of(subject);
    return !isStatePremise(subject, state.problem.model) || obstacle === undefined || counterexample !== undefined;
  });
}

function lacksOnlyPremises(state: ProofState): boolean {
  return provableSubjects(state).every((subject) => isPremise(subject, state.problem.model));
}

function selectedOf(state: ProofState): readonly number[] {
  return candidatesOf(state).filter((claim) => state.verdicts.selected.includes(claim));
}

function explain(state: ProofState, activity: Activity): void {
  announce(state, activity);
  explainUndecided(state, state.deadline.renewed(EXPLANATION_SECONDS));
}

/** Tries the selected claims, then with the other invariants, and each alone if the solver gave up on some. */
function proveAsWritten(state: ProofState, effort: Effort): void {
  const { verdicts, checker, problem } = state;
  const onQuery: Effort["onQuery"] = (goal, obligation) => {
    const query: OpenQuery = { goal, obligation };
    state.openQueries.add(query);
    // The thread can be ended during the query. But a report with a trace can be too large to send each time.
    const hasTrace = verdicts.selected.some((claim) => verdicts.of(claim).trace);
    if (!hasTrace && !state.isSearched) announce(state, "checking the inductive step");
    return {
      end: (failure) => {
        if (failure === undefined) state.openQueries.delete(query);
        query.isRefuted = failure?.kind === "broken" && failure.isReal;
      },
    };
  };
  const attempt = (claims: readonly number[], fraction: number) => {
    announce(state, "checking the inductive step");
    const made = tryProof(state, { checker }, claims, {
      ...effort,
      onQuery,
      deadline: effort.deadline.share(fraction),
    });
    for (const [goal, failure] of made.failures)
      if (failure.kind === "refused" && goal !== "room")
        verdicts.set(goal, refusedVerdict(failure.diagnostic, problem.model.source));
    return made;
  };
  const selected = selectedOf(state);
  // A premise is rarely true of all type-correct states.
  const first = selected.some((claim) => isPremise(claim, problem.model)) ? candidatesOf(state) : selected;
  const hasOthers = candidatesOf(state).length > first.length;
  state.written = attempt(first, hasOthers ? 0.5 : 0.9);
  if (hasOthers && isOpen(state)) {
    state.openQueries.clear();
    state.written = attempt(candidatesOf(state), 0.9);
  }
  if (lacksAnswer(state.written) && selected.length > 1)
    for (const claim of state.written.induction.obligations.sorted(selected))
      if (provableSubjects(state).includes(claim) && !isPremise(claim, problem.model)) attempt([claim], 0.05);
}
