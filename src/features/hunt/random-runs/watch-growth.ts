import type { Agenda } from "../../../check/agenda/agenda.js";
import type { Task, Turn } from "../../../check/agenda/task.js";
import { metered, muted, prepareWalkers, TLA_WORK, type Walkers } from "../../../check/agenda/walks.js";
import { LONG, SHARES, SHORT } from "../../../check/agenda/work.js";
import { isLimited } from "../../../check/options.js";
import type { PausedSearch } from "../../../check/running/pauses.js";
import { type Datum, partsOf } from "../../../core/contracts/datum.js";
import { withRemarks } from "../../../core/contracts/remark.js";
import { inTimeSlices, isExhaustion } from "../../../core/contracts/time-slices.js";
import { languageOf } from "../../../speed/language.js";
import { type Outlook, seekEndlessRun } from "../../shared/endless-run.js";
import type { RandomRuns } from "./random-runs.js";

/* Sets the facts `seemsEndless` and `longAt`, and reports on a long search. */

/** It looks again when the search has grown by this factor, and reports again by that. */
const GROWTH = { look: 2, report: 4 };

/** A finite spec pays for the vain runs, which take about 30 ms. A run that keeps growing mostly takes 0.1 s. */
const EFFORTS = {
  steps: { work: 800_000, vain: 100_000 },
  tla: { work: 400_000, vain: 16_000, firstSteps: 16, unitsPerWork: TLA_WORK.units },
};

/** The units of core/base/meter.ts in all runs of TLA+, which count them as work only after each step. */
const UNITS_OF_LOOK = 1 << 23;

/** A state that has grown by a multiple of this many elements counts as that many states. */
const ELEMENTS_PER_STATE = 32;

/** The runs need a second copy of the model, with its caches. The process keeps that memory. */
const WALKERS_BYTES = 16 * 2 ** 20;

export function watchGrowth(agenda: Agenda, runs: RandomRuns): Task | undefined {
  const { model, request, session } = agenda;
  if (!request.maySeekBugs) return undefined;
  const { maxStates = Infinity } = request;
  const { onInterim, resident, memory = Infinity } = session;
  const language = languageOf(model);
  // A constraint or a limit is usually there to end the growth.
  const mayGrow = model.constraints.length === 0 && !isLimited(request) && language.unbounded(model).length;

  const run = async (turn: Turn): Promise<undefined> => {
    const { facts } = turn;
    let [lookedAt, reportedAt, looks, queue] = [0, 0, 0, 0];
    let walkers: Walkers | undefined;
    let isOpen = Boolean(mayGrow) && language.evaluating?.maySearchAgain(model) !== false;
    // Runs list the initial states again.
    const mayList = (): boolean => SHARES.lasting * turn.work >= agenda.listing;
    // Without that memory, a look could cut off a search that is about to end.
    const mayLook = (): boolean => looks > 0 || agenda.isLasting || (resident?.() ?? 0) + WALKERS_BYTES <= memory;
    const needsRun = (): boolean => isOpen && turn.work >= SHORT && mayList() && !facts.isEndless && mayLook();
    const isLookDue = (): boolean => turn.reach >= GROWTH.look * lookedAt || (looks === 0 && needsRun());
    const nextReport = (): number => Math.max(facts.longAt, GROWTH.report * reportedAt);
    // Close to the limit, a search that may be lowered could end before its pause.
    const isReportDue = (): boolean => turn.reach >= nextReport() && maxStates >= 2 * nextReport();
    while (await turn.until(() => isLookDue() || isReportDue())) {
      lookedAt = turn.reach;
      if (reportedAt === 0) facts.longAt = LONG[turn.first.engine.name] / weightOfStates(turn.first);
      // The queue of an endless search cannot shrink for ever, so that only delays its look.
      const isEnding = looks > 0 && turn.first.counts.unexplored < queue;
      queue = turn.first.counts.unexplored;
      if (needsRun() && !isEnding) {
        walkers ??= prepareWalkers(model, { ...request, claims: [] });
        const outlook = await look(walkers, looks++, turn);
        facts.seemsEndless = outlook === "endless";
        isOpen = outlook === "open";
      }
      if (!isReportDue()) continue;
      reportedAt = turn.reach;
      if (facts.hasFailure) continue;
      const notes = turn.first.findGrowth();
      if (mayList()) await runs.takeSurvey(turn);
      if (!facts.hasFailure && !turn.signal.aborted) onInterim?.(turn.report(withRemarks(runs.open(), notes)), model);
    }
  };
  return { run };
}

/** Each look has other seeds. Returns undefined if a step needs too much work or memory. */
async function look(walkers: Walkers, seed: number, { signal }: Turn): Promise<Outlook | undefined> {
  const effort = EFFORTS[languageOf(walkers.model).name];
  const runs = seekEndlessRun(walkers, { ...effort, work: effort.work + seed }, () => signal.aborted);
  let outlook: Outlook | undefined;
  const advance = metered(UNITS_OF_LOOK, () => {
    outlook = runs.next().value;
    return outlook === undefined;
  });
  await muted(walkers.engine, () => inTimeSlices({ advance }, () => {})).catch((error) => {
    if (!isExhaustion(error)) throw error;
  });
  return outlook;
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
