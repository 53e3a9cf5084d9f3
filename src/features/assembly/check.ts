import { Agenda } from "../../check/agenda/agenda.js";
import { FirstSearch } from "../../check/agenda/first-search.js";
import { refuseUnknownCounters } from "../../check/agenda/refusals.js";
import type { Row, Task } from "../../check/agenda/task.js";
import { examineVerdicts, optionsOfFirst } from "../../check/caveats.js";
import { searchClaims } from "../../check/check-claims.js";
import { decideAfterDeadlock } from "../../check/further/after-deadlock.js";
import { type InternalOptions, type Role, type Session, splitOptions } from "../../check/options.js";
import { acceptBounds } from "../../check/outcome/accept-bounds.js";
import { refuseUncheckable } from "../../check/temporal/uncheckable.js";
import { type Bounds, isByEvents } from "../../core/base/bounds.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { withGapsOfFailures } from "../../core/verdict/false-alarms.js";
import { endAtAnswer, endAtBudget, endAtFailure, endForOtherValues } from "../endless/end-search.js";
import { checkByEvents } from "../endless/events/check-by-events.js";
import { Ladder } from "../endless/ladder/ladder.js";
import { climbLadder } from "../endless/ladder/task.js";
import { Attempts } from "../endless/renumbering/attempts.js";
import { withRenumbering } from "../endless/renumbering/check-renumbered.js";
import { renumber } from "../endless/renumbering/task.js";
import { HANGS, seekHangs } from "../hunt/hangs/hang-task.js";
import { RandomRuns, RUNS } from "../hunt/random-runs/random-runs.js";
import { watchGrowth } from "../hunt/random-runs/watch-growth.js";
import { RarityTask } from "../hunt/rarity/task.js";
import { checkInRealTime } from "../time/real-time.js";
import { hunt } from "./hunt.js";
import { RisingLooks } from "./rising-looks.js";

/*
 * All searches of a check. The first one visits the states of the spec. The other tasks of the table take turns with
 * it, and further searches follow. See docs/internals/agenda.md.
 *
 *   const { status, claims } = await check(model, { maySeekBugs: true, seconds: 60 });
 */

const RENUMBERING = "renumbering";
const EVENTS = "the search by events";
const RARITY = "a guided search";
const LADDER = "the searches within bounds";

/**
 * Visits every reachable state of a model in breadth-first order, and decides its claims.
 *
 * @throws RangeError if `options.claims` names a claim that the spec does not have
 * @throws Unsupported if `options.engine` is `generated` and does not support the spec
 */
export async function check(model: Outline, wanted: InternalOptions = {}): Promise<CheckResult> {
  const markRefused = refuseUncheckable(model, wanted);
  const tell = (result: CheckResult) => markRefused(checkInRealTime(withGapsOfFailures(result, model), model));
  const onProvisional: Session["onProvisional"] =
    wanted.onProvisional && ((result, seconds) => wanted.onProvisional?.(tell(result), seconds));
  const given = splitOptions({ maySeekBugs: wanted.seed !== undefined, ...wanted, onProvisional });
  const { request } = given;
  const { bounded = model.chosen?.bounds } = request;
  if (!request.hunt && bounded === undefined) return tell(await checkAllStates(new Agenda(model, given)));

  if (request.hunt) return tell(await hunt(model, given));
  const accepted = request.bounded === undefined ? model.chosen?.bounds : undefined;
  if (accepted) refuseUnknownCounters(model, accepted);
  const agenda = new Agenda(model, given);
  const alone = bounded && (await checkInBounds(bounded, agenda));
  const result = tell(alone ? agenda.conclude(alone) : await checkAllStates(agenda));
  return accepted && request.induct === undefined ? acceptBounds(result, accepted) : result;
}

async function checkAllStates(agenda: Agenda): Promise<CheckResult> {
  const { model, options, clock } = agenda;
  // The tasks take turns until one has a result.
  const attempts = new Attempts(model, options, clock);
  const runs = new RandomRuns(agenda);
  const rarity = new RarityTask(agenda);
  const looks = new RisingLooks(agenda, attempts.lassos);
  const ofFirst = optionsOfFirst(model, options);
  const role: Role = { stepsPerTurn: "rising", ...ofFirst.role };
  // `searchClaims` is a generator: it starts with the first turn in `agenda.run`.
  const first = new FirstSearch(agenda, searchClaims(model, { ...ofFirst, role }));
  const searched = await agenda.run(listTasks(agenda, attempts, { first, runs, rarity, looks }));
  await agenda.prepareReport(searched);

  // The further searches amend that result, one after the other.
  const doubted = first.hasOwnResult
    ? await agenda.time("testing what a verdict rests on", () => examineVerdicts(searched, model, ofFirst, clock))
    : searched;
  const renumbered = await agenda.time(RENUMBERING, () => withRenumbering(doubted, attempts));
  await agenda.time(HANGS, () => looks.lookPastConstraints(renumbered));
  const pastDeadlock = await agenda.time("searching past a deadlock", () =>
    decideAfterDeadlock(renumbered, model, options, clock),
  );
  const walked = await agenda.time(RUNS, () => runs.walkAfterCut(pastDeadlock));
  await agenda.time(RARITY, () => rarity.searchAfterCut(walked));
  return agenda.conclude(walked);
}

/** The tasks that the check also needs after their turns. */
interface Lasting {
  readonly first: Task;
  readonly runs: RandomRuns;
  readonly rarity: Task;
  readonly looks: Task;
}

function listTasks(agenda: Agenda, attempts: Attempts, { first, runs, rarity, looks }: Lasting): readonly Row[] {
  return [
    { name: "the first search", task: first, role: "first" },
    { name: "watching what grows", task: watchGrowth(agenda, runs), role: "watching" },
    { name: RUNS, task: runs, role: "finding" },
    { name: "random runs with few timeouts", task: runs.calmRuns, role: "finding" },
    { name: RARITY, task: rarity, role: "finding" },
    { name: HANGS, task: seekHangs(agenda), role: "finding" },
    { name: LADDER, task: climbLadder(agenda), role: "finding" },
    { name: RENUMBERING, task: renumber(attempts), role: "proving" },
    { name: HANGS, task: looks, role: "watching" },
    { name: "seeking an end", task: endAtFailure(agenda), role: "watching" },
    { name: "seeking an end", task: endForOtherValues(agenda), role: "watching" },
    { name: "seeking an end", task: endAtAnswer(agenda, attempts), role: "watching" },
    { name: "seeking an end", task: endAtBudget(agenda), role: "watching" },
  ];
}

/** Returns undefined if the spec needs no bounds. */
async function checkInBounds(bounds: Bounds | true, agenda: Agenda): Promise<CheckResult | undefined> {
  const { model, options, clock } = agenda;
  if (bounds !== true && isByEvents(bounds)) return agenda.time(EVENTS, () => checkByEvents(agenda, bounds));
  const looks = new RisingLooks(agenda, new Set());
  const lookBefore = (rung: Bounds) => agenda.time(HANGS, () => looks.lookBeforeRung(rung));
  const ladder = new Ladder(model, options, clock);
  const result = await agenda.time(LADDER, () => ladder.checkAlone(bounds, lookBefore));
  agenda.facts.isCovered = ladder.hasWholeVariant;
  return result && bounds !== true ? agenda.time(HANGS, () => looks.lookPastRung(result, bounds)) : result;
}
