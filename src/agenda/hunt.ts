import { type CallError, callError } from "../base/call-error.js";
import { headOf } from "../check/build-result.js";
import { checkClaims } from "../check/check-claims.js";
import { hasEffects } from "../check/effects.js";
import { searchBeside } from "../check/further/search-beside.js";
import type { InternalOptions } from "../check/options.js";
import { claimOf } from "../check/outcome/claim-outcome.js";
import { selectClaims } from "../check/select-claims.js";
import { simulatedClaims } from "../check/simulation/simulate.js";
import { undecidedResult } from "../check/undecided-result.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult, Cut } from "../engine/result.js";
import { pacer } from "../engine/time-slices.js";
import { languageOf } from "../languages.js";
import { Agenda } from "./agenda.js";
import { searchByEvents } from "./events/task.js";
import { seekHangs } from "./hang-task.js";
import { climbLadder } from "./ladder/task.js";
import { RarityTask } from "./rarity/task.js";
import { RandomRuns } from "./runs/random-runs.js";
import type { Row, Task, Turn } from "./task.js";
import { TURN } from "./work.js";

/*
 * A *hunt* is a check without a first search. The searches for bugs take turns with fixed shares, until one has a find.
 * For example, `everystep check paxos.steps --hunt --time 5m` reports the first violation, or nothing after five
 * minutes. See docs/internals/agenda.md.
 */

/** The work of each other search for a turn of the search by rarity. */
const WORK_OF_OTHERS = { tla: TURN / 8, steps: TURN / 2 };

/** The same for the search for hangs: beside claims or deadlock, which it must not delay much, and without them. */
const WORK_OF_HANGS = { beside: (3 * TURN) / 4, alone: 4 * TURN };

/** The limits of the search that tells if anything is left to try. */
const SMALL = { maxStates: 1_000_000, maxSteps: 2_000_000 };

const HUNTING = "hunting for a bug";

/** Seeks one violation. No claim holds in the result. */
export async function hunt(model: Outline, given: InternalOptions): Promise<CheckResult> {
  const { bounded, keeper, from, induct, maxStates, why, onProfile } = given;
  refuseInHunt({ bounded, keeper, from, induct, maxStates, why, onProfile, continue: given.continue });
  if (hasEffects(model)) throw effectsInHunt();
  const report = (activity: string): void =>
    given.onProgress?.({ states: 0, steps: 0, depth: 0, queue: 0, seconds: clock.elapsed(), activity });
  const agenda = new Agenda(model, {
    ...given,
    ...{ maySeekBugs: true, workers: 1, onKnown: undefined, onRung: undefined },
    onProgress: ({ activity = HUNTING, isShortening }) => report(isShortening ? activity : HUNTING),
  });
  const { clock, facts } = agenda;
  agenda.schedule(listTasks(agenda));
  const pace = pacer();
  let [isExhausted, cut]: [boolean, Cut | undefined] = [false, undefined];
  try {
    while (!facts.hasFailure && !isExhausted && cut === undefined) {
      report(HUNTING);
      await agenda.takeRound();
      isExhausted = agenda.ending !== undefined || agenda.isOver;
      await pace();
      cut = cutOf(agenda);
    }
  } finally {
    await agenda.close();
  }
  const head = { ...headOf(languageOf(model).engine(model, [])), ...(model.pluscal && { pluscal: model.pluscal }) };
  const open = { ...undecidedResult(model, given.claims, { kind: "interrupted" }, clock.elapsed()), ...head };
  const seed = (given.seed ?? 0) >>> 0;
  if (!facts.hasFailure) return { ...open, isHunt: true, seed, cut };
  const { status, claims, faults, remarks } = agenda.conclude(open);
  return { ...open, isHunt: true, seed, cut: undefined, status, claims, faults, remarks };
}

/** The searches within bounds hardly depend on a seed, so only the first worker has them. */
function listTasks(agenda: Agenda): readonly Row[] {
  const runs = new RandomRuns(agenda);
  const bounded = agenda.options.isFurtherWorker ? [] : [searchByEvents(agenda), climbLadder(agenda)];
  const rarity: Task = {
    run: async (turn) => (await new RarityTask(agenda).run(turn)) ?? searchIfSmall(agenda, turn),
  };
  const { model, options } = agenda;
  const share = WORK_OF_OTHERS[languageOf(model).name];
  const isAlone = model.isDeadlockAllowed && simulatedClaims(model, selectClaims(model, options.claims)).length === 0;
  return [
    { name: HUNTING, role: "finding", task: rarity, share: TURN },
    ...[runs, runs.calmRuns, ...bounded].map((task): Row => ({ name: HUNTING, role: "finding", task, share })),
    { name: HUNTING, role: "finding", task: seekHangs(agenda), share: WORK_OF_HANGS[isAlone ? "alone" : "beside"] },
  ];
}

/**
 * The search by rarity ends if it runs out of states, but also if it cannot run. Random runs never end. So this returns
 * a result, which ends the hunt, only if a complete search is short.
 */
async function searchIfSmall(agenda: Agenda, { signal, facts, found }: Turn): Promise<CheckResult | undefined> {
  const { model, options, clock } = agenda;
  if (signal.aborted || facts.hasFailure || options.isFurtherWorker) return undefined;
  const selected = selectClaims(model, options.claims);
  const properties = selected.filter((claim) => claimOf(claim, model).kind === "property");
  const claims = [...simulatedClaims(model, selected), ...properties].map((at) => claimOf(at, model).name);
  const apart = languageOf(model).evaluating?.apart(model) ?? model;
  const beside = { options, clock, isInPause: true };
  const result = await searchBeside(checkClaims, apart, beside, { ...SMALL, claims, isVariant: true });
  const violated = result.claims.filter(({ status, trace }) => status === "fails" && trace !== undefined);
  const { faults } = result;
  if (violated.length + faults.length > 0) found({ claims: violated, faults, remarks: [] }, "a short search");
  return result.cut === undefined || result.cut.kind === "max-depth" ? result : undefined;
}

function cutOf({ options: { signal, seconds = 0 }, clock }: Agenda): Cut | undefined {
  if (signal?.aborted) return { kind: signal.reason === "memory" ? "memory" : "interrupted" };
  return clock.secondsLeft() === 0 ? { kind: "time", seconds } : undefined;
}

/** @throws CallError if one of these options, by their names, is given */
export function refuseInHunt(options: Readonly<Record<string, unknown>>): void {
  const name = Object.keys(options).find((each) => options[each] && options[each] !== Infinity);
  if (name === undefined) return;
  const hint = "leave it out. A hunt makes no complete search, and ends at its first find or at its time limit";
  throw callError("E0768", `a hunt does not support \`${name}\``, hint);
}

function effectsInHunt(): CallError {
  const message = "a hunt does not support a spec that uses `TLCGet`, `TLCSet` or random values, or writes files";
  return callError("E0768", message, "`everystep simulate` takes random runs through it");
}
