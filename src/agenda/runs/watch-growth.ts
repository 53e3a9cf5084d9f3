import { withSurvey } from "../../check/growth/survey.js";
import type { PausedSearch } from "../../check/options.js";
import { type Datum, partsOf } from "../../engine/datum.js";
import type { CheckNote } from "../../engine/note.js";
import { listRemarks, withRemarks } from "../../engine/remark.js";
import { languageOf } from "../../languages.js";
import type { Agenda } from "../agenda.js";
import type { Task, Turn } from "../task.js";
import { COSTS, LONG, SHORT } from "../work.js";
import type { RandomRuns } from "./random-runs.js";

/* Sets the facts `keepsGrowing` and `longAt`, and reports on a long search. */

/** It looks again when the search has grown by this factor, and reports again by that. */
const GROWTH = { look: 2, report: 4 };

/** A state that has grown by a multiple of this many elements counts as that many states. */
const ELEMENTS_PER_STATE = 32;

export function watchGrowth({ model, options }: Agenda, runs: RandomRuns): Task | undefined {
  if (!options.hasRandomRuns) return undefined;
  const { maxStates = Infinity, onInterim } = options;
  // A constraint is usually there to end the growth. A limit on states gives the runs their share after the cut.
  const mayGrow =
    model.constraints.length === 0 && maxStates === Infinity && languageOf(model).unbounded?.(model).length;

  const run = async (turn: Turn): Promise<undefined> => {
    const { facts } = turn;
    let [lookedAt, reportedAt, hasGrown, isShort] = [0, 0, false, true];
    const isFirstLookDue = (): boolean => isShort && turn.work >= SHORT;
    const nextReport = (): number => Math.max(facts.longAt, GROWTH.report * reportedAt);
    // Close to the limit, a search that may be lowered could end before its pause.
    const isReportDue = (): boolean => turn.reach >= nextReport() && maxStates >= 2 * nextReport();
    while (await turn.until(() => turn.reach >= GROWTH.look * lookedAt || isFirstLookDue() || isReportDue())) {
      [lookedAt, isShort] = [turn.reach, turn.work < SHORT];
      if (reportedAt === 0) facts.longAt = LONG[turn.first.engine.name] / weightOfStates(turn.first);
      const mustReport = isReportDue() && !facts.hasFailure;
      if (isReportDue()) reportedAt = turn.reach;
      if (!mustReport && !(mayGrow && !isShort && !facts.isEndless)) continue;
      const notes = turn.first.findGrowth();
      // Near its start, a finite spec grows too. Random runs go deeper.
      if (mustReport || notes.length > 0) await runs.takeSurvey(turn);
      const surveyed = withSurvey(withRemarks(runs.open(turn), notes), runs.survey);
      const grows =
        listRemarks("note", surveyed).some(isEvidentGrowth) || (notes.length > 0 && runs.survey?.hasCounter);
      // The sample of one look can miss a mailbox that fills.
      facts.keepsGrowing = Boolean(mayGrow && (grows || hasGrown));
      hasGrown = grows === true;
      await turn.spend(COSTS.look);
      if (!mustReport || facts.hasFailure || turn.signal.aborted) continue;
      const interim = turn.report(withRemarks(runs.open(turn), notes));
      onInterim?.(interim, model);
    }
  };
  return { run };
}

function isEvidentGrowth({ code, isEarly }: CheckNote): boolean {
  return code === "variable grows" && !isEarly;
}

/** Only a deep search is measured: a state gains about one element with each step. */
function weightOfStates({ counts, engine, sample }: PausedSearch): number {
  if (counts.states * counts.depth < LONG[engine.name] * ELEMENTS_PER_STATE) return 1;
  return Math.max(1, gainIn(sample(), counts.depth) / ELEMENTS_PER_STATE);
}

/** Returns the most elements that a state has gained on the first, up to a limit. Later states may be huge. */
function gainIn(sample: ReturnType<PausedSearch["sample"]>, limit: number): number {
  let initial: number | undefined;
  let gain = 0;
  for (const values of sample) {
    const elements: Datum[] = [...values()];
    for (const each of elements)
      if (typeof each === "object" && each !== null && !("string" in each))
        for (const part of partsOf(each)) elements.push(part);
    initial ??= elements.length;
    gain = Math.max(gain, elements.length - initial);
    if (gain >= limit) return limit;
  }
  return gain;
}
