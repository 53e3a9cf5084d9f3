import { type Bounds, isByEvents } from "../base/bounds.js";
import { optionsOfFirst, withCaveats } from "../check/caveats.js";
import { checkClaims } from "../check/check-claims.js";
import { decideAfterDeadlock } from "../check/further/after-deadlock.js";
import { isReplacement, withoutMark, withPause } from "../check/further/pauses.js";
import type { InternalOptions } from "../check/options.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import { Agenda } from "./agenda.js";
import { endAtAnswer, endAtFailure } from "./ending/end-search.js";
import { checkByEvents } from "./events/check-by-events.js";
import { searchByEvents } from "./events/task.js";
import { Ladder } from "./ladder/ladder.js";
import { climbLadder } from "./ladder/task.js";
import { Attempts } from "./renumbering/attempts.js";
import { withRenumbering } from "./renumbering/check-renumbered.js";
import { renumber } from "./renumbering/task.js";
import { RandomRuns } from "./runs/random-runs.js";
import { watchGrowth } from "./runs/watch-growth.js";
import { PHASES, type Row, type Task } from "./task.js";

/*
 * One search visits the states of the spec: checkClaims → checkAsItIs → checkWith → explore → runSearch. The tasks of
 * the table take turns with it, and further searches follow it. See docs/internals/agenda.md.
 */

const RENUMBERING = "renumbering";
const RUNS = "random runs";
const EVENTS = "the search by events";
const LADDER = "the ladder of bounds";

/** Returns the table of shares: the work of each task, for each unit of the first search. */
function listTasks(agenda: Agenda, attempts: Attempts, runs: RandomRuns): readonly Row[] {
  const row = (name: string, task: Task | undefined, shares: readonly number[]): Row => ({
    name,
    task,
    shares: Object.fromEntries(PHASES.map((phase, at) => [phase, shares[at]])) as Row["shares"],
  });
  const always = PHASES.map(() => Infinity);
  // With channels, calm runs take most of their share.
  const ofRuns = runs.calmRuns ? [0, 0, 0, 1 / 8, 1 / 16, 1 / 2, 1 / 100, 1 / 100] : [0, 0, 0, 1 / 2, 1, 1, 0, 1 / 50];
  return [
    row("watching what grows", watchGrowth(agenda, runs), always),
    // failed, shortening, short, deciding, waning, growing, open, long
    row(RUNS, runs, ofRuns),
    row("calm runs", runs.calmRuns, [0, 0, 0, 1 / 2, 1 / 4, 8, 2, 1 / 100]),
    row(EVENTS, searchByEvents(agenda), [0, 1, 0, 1 / 2, 1 / 2, 8, 2, 1 / 100]),
    row(LADDER, climbLadder(agenda), [0, 1, 0, 1, 4, 4, 1 / 100, 1 / 100]),
    { ...row(RENUMBERING, renumber(attempts), [1 / 2, 1 / 2, 20, 20, 2, 5, 20, 20]), isOnlyProving: true },
    row("seeking an end", endAtFailure(agenda), always),
    row("seeking an end", endAtAnswer(agenda, attempts), always),
  ];
}

/**
 * Visits every reachable state of a model in breadth-first order, and decides its claims.
 *
 * @throws RangeError if `options.claims` names a claim that the spec does not have
 * @throws Unsupported if `options.engine` is `generated` and does not support the spec
 */
export async function check(model: Outline, given: InternalOptions = {}): Promise<CheckResult> {
  const agenda = new Agenda(model, { hasRandomRuns: given.seed !== undefined, ...given });
  const { options, clock } = agenda;
  const { bounded = model.chosen?.bounds } = given;
  const alone = bounded && (await checkWithin(bounded, agenda));
  if (alone) return agenda.conclude(alone);

  const attempts = new Attempts(model, options, clock);
  const runs = new RandomRuns(agenda);
  const pause = agenda.schedule(listTasks(agenda, attempts, runs));
  const ofFirst = withPause(optionsOfFirst(model, options), pause);
  const searched = await checkClaims(model, ofFirst).finally(() => agenda.close());
  await agenda.prepareReport(searched);

  const doubted = isReplacement(searched)
    ? withoutMark(searched)
    : await agenda.time("testing what a verdict rests on", () => withCaveats(searched, model, ofFirst, clock));
  const renumbered = await agenda.time(RENUMBERING, () => withRenumbering(doubted, attempts));
  const pastDeadlock = await agenda.time("searching past a deadlock", () =>
    decideAfterDeadlock(renumbered, model, options, clock),
  );
  return agenda.conclude(await agenda.time(RUNS, () => runs.walkAfterCut(pastDeadlock)));
}

/** Returns undefined if the spec needs no bounds. */
function checkWithin(bounds: Bounds | true, agenda: Agenda): Promise<CheckResult | undefined> {
  const { model, options, clock } = agenda;
  if (bounds !== true && isByEvents(bounds)) return agenda.time(EVENTS, () => checkByEvents(agenda, bounds));
  return agenda.time(LADDER, () => new Ladder(model, options, clock).checkAlone(bounds));
}
