import type { Task, Turn } from "../../../check/agenda/task.js";
import { COSTS, SHORT, TURN, WEIGHTS, workOf } from "../../../check/agenda/work.js";
import type { InPause } from "../../../check/running/pauses.js";
import type { Stage } from "../../../core/contracts/language.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { type Allowance, type Attempts, isComplete } from "./attempts.js";
import { leavesOpen } from "./join.js";
import { prepareRecord, switchOf, withAttempt } from "./record.js";
import {
  isPromising,
  isWorthTrying,
  MAX_QUEUED_SHARE,
  mayEndSearch,
  needsSearch,
  nextMoment,
  takeDue,
} from "./schedule.js";
import { listFilling, type Trial } from "./trial.js";

/* Searches the finite variants of an endless spec beside the first search. See docs/internals/variants.md. */

/** The first states of the spec, among which a claim can get its trace. */
const MAX_TRACED_STATES = 50_000;

/** The result has a search of its own with this many states, so that it does not depend on the shares. */
const REPORTED_STATES = 1000;

/** A long wait spares a finite spec a proof. Once the spec is known to be endless, a stage is due this much sooner. */
const HASTE = 3;

export function renumber(attempts: Attempts): Task {
  const run = async (turn: Turn): Promise<CheckResult | undefined> => {
    if (switchOf(attempts) !== undefined || attempts.options.request.induct !== undefined) return undefined;
    const isDue = (): boolean =>
      turn.reach * (turn.work >= SHORT && turn.facts.isEndless ? HASTE : 1) >= nextMoment(attempts);
    while (await turn.until(isDue)) {
      const { trial, stage } = takeDue(attempts);
      const isTried = isWorthTrying(trial, stage, attempts);
      turn.facts.isEndless ||= listFilling(trial.made).length > 0;
      // A proof that succeeds seldom needs all of a large effort.
      if (isTried) await turn.spend(COSTS.proof * Math.min(stage.effort, 1));
      const isSearched = isTried && !turn.signal.aborted && needsSearch(trial, stage);
      if (isSearched) await attempt(trial, stage, attempts, turn);
      const result = isTried ? await conclude(trial, stage, attempts, turn) : undefined;
      if (result !== undefined) return result;
      if (isSearched && !turn.facts.hasFailure && !turn.signal.aborted) {
        await attempts.seekExactLassos(trial, turn.first, allowanceOf(trial, stage, attempts, turn));
        turn.facts.isDeciding = false;
      }
    }
    return undefined;
  };
  return {
    run,
    prepareReport: (result, isRunning) => prepareRecord(result, attempts, isRunning),
    amend: (result, isRunning) => withAttempt(result, attempts, isRunning),
  };
}

function allowanceOf(trial: Trial, stage: Stage, attempts: Attempts, turn: Turn): Allowance {
  const { early, late, maxQueued = MAX_QUEUED_SHARE, ...limits } = stage;
  const { options, clock } = attempts;
  const { facts, signal } = turn;
  const weight = trial.row.name === "covering" ? WEIGHTS.covering : WEIGHTS.renumbered;
  let counted = Infinity;
  const takeTurns: InPause = async ({ counts }) => {
    const work = workOf(counts, weight) + WEIGHTS.comparison * counts.comparisons;
    // The finer variant starts from 0 again.
    const added = work > counted ? work - counted : work + COSTS.compiling;
    counted = work;
    facts.isEndless ||= !limits.isProofLast;
    facts.isDeciding = counts.unexplored <= maxQueued * counts.states;
    await turn.spend(added);
    return undefined;
  };
  // A checkpoint has no states of a variant. So in a resumed check with a time limit, an attempt may take all of it.
  const isSlice = options.session.from !== undefined && options.request.seconds !== undefined;
  const inTurns = isSlice ? {} : { inPause: takeTurns, stepsPerTurn: TURN / weight };
  return { ...limits, ...inTurns, signal, continue: options.request.continue, seconds: clock.secondsLeft() };
}

async function attempt(trial: Trial, stage: Stage, attempts: Attempts, turn: Turn): Promise<void> {
  const { facts, signal } = turn;
  trial.last = await attempts.searchVariant(trial, turn.first, allowanceOf(trial, stage, attempts, turn));
  facts.isDeciding = false;
  if (trial.last === undefined) return;
  const { cut } = trial.last.finer ?? trial.last.found;
  const isCutShort = cut?.kind === "time" || signal.aborted;
  facts.isEndless = true;
  attempts.last = trial.last;
  attempts.isFar = !isPromising(trial.last) && (attempts.isFar || !isCutShort);
}

/** Returns the result that ends the first search, if the last attempt of a trial leaves no claim open. */
async function conclude(
  { last }: Trial,
  stage: Stage,
  attempts: Attempts,
  turn: Turn,
): Promise<CheckResult | undefined> {
  if (last === undefined || !isComplete(last.found) || turn.signal.aborted) return undefined;
  const { found, variant } = last;
  // A real trace outranks whatever a variant says.
  const hasFailure = turn.facts.hasFailure || found.status !== "holds";
  if (hasFailure && !attempts.options.request.continue) return undefined;
  if (variant.hasSets) attempts.partial = last;
  if (!mayEndSearch(variant, attempts)) return undefined;
  const needsTraces = found.status !== "holds" || variant.refused.length > 0;
  const states = needsTraces ? Math.min(stage.early, MAX_TRACED_STATES) : REPORTED_STATES;
  const start = await attempts.searchStart(turn.first, states, needsTraces);
  attempts.start = start;
  if (start.cut?.kind !== "max-states" || leavesOpen(start, last)) return undefined;
  attempts.decisive = last;
  return start;
}
