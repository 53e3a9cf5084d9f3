import { Agenda } from "../../check/agenda/agenda.js";
import { passedIn, withoutPassed } from "../../check/agenda/finds.js";
import type { Row, Task, Turn } from "../../check/agenda/task.js";
import { TURN } from "../../check/agenda/work.js";
import { headOf } from "../../check/build-result.js";
import { searchToEnd } from "../../check/check-claims.js";
import type { Clock } from "../../check/clock.js";
import { hasEffects } from "../../check/effects.js";
import { searchBeside } from "../../check/further/search-beside.js";
import { type Options, type Progress, startClockOf, withChanges } from "../../check/options.js";
import { MAX_STEPS } from "../../check/simulation/shorten-walk.js";
import { simulatedClaims } from "../../check/simulation/simulate.js";
import { undecidedResult } from "../../check/undecided-result.js";
import { CallError, callError } from "../../core/base/call-error.js";
import { present } from "../../core/base/present.js";
import { mix } from "../../core/contracts/draws.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, Cut } from "../../core/contracts/result.js";
import { pacer } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { languageOf } from "../../speed/language.js";
import { climbLadder } from "../endless/ladder/task.js";
import { companyOfHangs, seekHangs } from "../hunt/hangs/hang-task.js";
import { HuntAccount } from "../hunt/hunt-account.js";
import { RandomRuns } from "../hunt/random-runs/random-runs.js";
import { RarityTask } from "../hunt/rarity/task.js";

/*
 * A *hunt* is a check without a first search. The searches for bugs take turns with fixed shares, until one has a find.
 * For example, `everystep check paxos.steps --hunt --time 5m` reports the first violation, or nothing after five
 * minutes. To go on after a find, they start again on a model that has it as `passed`.
 * See docs/internals/agenda.md.
 */

/** The work of each other search for a turn of the search by rarity. */
const WORK_OF_OTHERS = { tla: TURN / 8, steps: TURN / 2 };

/** The same for the search for hangs: beside claims or deadlock, which it must not delay much, and without them. */
const WORK_OF_HANGS = { beside: (3 * TURN) / 4, alone: 8 * TURN };

/** The limits of the search that tells if anything is left to try. */
const SMALL = { maxStates: 1_000_000, maxSteps: 2_000_000 };

const HUNTING = "hunting for a bug";
const INTERRUPTED = { kind: "interrupted" } as const;

/** The reason of a signal by which another worker ends the hunt. */
export const FOUND_ELSEWHERE = "found elsewhere";

/** Seeks one violation, or with `continue` each distinct one. No claim holds in the result. */
export async function hunt(spec: Outline, given: Options): Promise<CheckResult> {
  const { request, role, session } = given;
  const [{ bounded, induct, maxStates, why, seed = 0 }, { keeper, from, onProfile }] = [request, session];
  refuseInHunt({ bounded, keeper, from, induct, maxStates, why, onProfile });
  const clock = startClockOf(given);
  const language = languageOf(spec);
  const deepest = Math.min(MAX_STEPS, request.maxDepth ?? Infinity);
  const { model = spec, maxDepth = request.maxDepth } = language.evaluating?.withDepthBound(spec, deepest) ?? {};
  if (hasEffects(model)) throw effectsInHunt(model);
  const engine = language.engine(model, []);
  const account = new HuntAccount(engine.system.transitions);
  const head = { ...headOf(engine), ...(model.tla?.pluscal && { pluscal: model.tla.pluscal }), seed: seed >>> 0 };
  let result: CheckResult = { ...undecidedResult(model, request.claims, INTERRUPTED, 0), ...head, isHunt: true };
  const report = (activity: string): void =>
    session.onProgress?.({ states: 0, steps: 0, depth: 0, queue: 0, seconds: clock.elapsed(), activity });
  const onProgress = ({ activity = HUNTING, isShortening }: Progress) => report(isShortening ? activity : HUNTING);
  const options = withChanges(given, {
    request: { maxDepth, maySeekBugs: true },
    session: { workers: 1, onKnown: undefined, onRung: undefined, onProgress },
  });
  const goesOn = (): boolean => {
    report(HUNTING);
    session.onKnown?.(account.addTo(result));
    return cutOf(given, clock) === undefined;
  };
  for (let agenda = new Agenda(model, options, account); await seekFailure(agenda, goesOn);) {
    const { status, claims, faults, remarks } = agenda.conclude(result);
    const news = withoutPassed({ ...result, claims, faults }, passedIn(result));
    result = { ...result, status, claims, faults, remarks };
    if (!request.continue || news === undefined || !goesOn()) break;
    session.onGoingOn?.(news, spec);
    const passed = passedIn(result);
    const names = claims.flatMap(({ status, name }) => (status === "not selected" ? [] : name));
    const rest = { claims: names.filter((name) => !passed.claims.includes(name)), seconds: clock.secondsLeft() };
    const turn = passed.claims.length + passed.errors.length;
    const next = withChanges(options, { request: { ...rest, seed: mix(seed, turn) } });
    agenda = new Agenda({ ...model, passed }, next, account);
  }
  const isEndedByFind = result.status === "fails" && !request.continue;
  const cut = isEndedByFind ? undefined : cutOf(given, clock);
  const isExplained = !isEndedByFind && session.signal?.reason !== FOUND_ELSEWHERE && !role.isFurtherWorker;
  return account.addTo({ ...result, cut, seconds: clock.elapsed() }, { isExplained });
}

/** Lets the searches take turns. Returns false if they end without a find. */
async function seekFailure(agenda: Agenda, goesOn: () => boolean): Promise<boolean> {
  agenda.schedule(listTasks(agenda));
  const pace = pacer();
  try {
    while (!agenda.facts.hasFailure && agenda.ending === undefined && !agenda.isOver && goesOn()) {
      await agenda.takeRound();
      await pace();
    }
  } finally {
    await agenda.close();
  }
  return agenda.facts.hasFailure;
}

/** The searches within bounds hardly depend on a seed, so only the first worker has them. */
function listTasks(agenda: Agenda): readonly Row[] {
  const runs = new RandomRuns(agenda);
  const ladder = agenda.options.role.isFurtherWorker ? undefined : climbLadder(agenda);
  const rarity: Task = {
    run: async (turn) => (await new RarityTask(agenda).run(turn)) ?? searchIfSmall(agenda, turn),
  };
  const share = WORK_OF_OTHERS[languageOf(agenda.model).name];
  const ofHangs = WORK_OF_HANGS[companyOfHangs(agenda)];
  return [
    { name: HUNTING, role: "finding", task: rarity, share: TURN },
    ...[runs, runs.calmRuns, ladder].map((task): Row => ({ name: HUNTING, role: "finding", task, share })),
    { name: HUNTING, role: "finding", task: seekHangs(agenda), share: ofHangs },
  ];
}

/**
 * The search by rarity ends if it runs out of states, but also if it cannot run. Random runs never end. So this returns
 * a result, which ends the hunt, only if a complete search is short.
 */
async function searchIfSmall(agenda: Agenda, { signal, facts, found }: Turn): Promise<CheckResult | undefined> {
  const { model, options, request, clock } = agenda;
  if (signal.aborted || facts.hasFailure || options.role.isFurtherWorker) return undefined;
  const selected = selectClaims(model, request.claims);
  const properties = selected.filter((claim) => claimOf(claim, model).kind === "property");
  const claims = [...simulatedClaims(model, selected), ...properties].map((at) => claimOf(at, model).name);
  const apart = languageOf(model).evaluating?.apart(model) ?? model;
  const beside = { options, clock, isInPause: true };
  const own = { request: { ...SMALL, claims }, role: { isVariant: true } };
  const result = await searchBeside(searchToEnd, apart, beside, own);
  const violated = result.claims.filter(({ status, trace }) => status === "fails" && trace !== undefined);
  const { faults } = result;
  if (violated.length + faults.length > 0) found({ claims: violated, faults, remarks: [] }, "a short search");
  return result.cut === undefined || result.cut.kind === "max-depth" ? result : undefined;
}

export function cutOf({ request, session }: Options, clock: Clock): Cut | undefined {
  const { signal } = session;
  if (signal?.aborted) return { kind: signal.reason === "memory" ? "memory" : "interrupted" };
  return clock.secondsLeft() === 0 ? { kind: "time", seconds: request.seconds ?? 0 } : undefined;
}

/** @throws CallError if one of these options, by their names, is given */
export function refuseInHunt(options: Readonly<Record<string, unknown>>): void {
  const name = Object.keys(options).find((each) => options[each] && options[each] !== Infinity);
  if (name === undefined) return;
  const hint = "leave it out. A hunt makes no complete search, and ends at a find or at its time limit";
  throw callError("E0768", `a hunt does not support \`${name}\``, hint);
}

function effectsInHunt(model: Outline): CallError {
  const { construct, span } = present(languageOf(model).evaluating?.findEffect(model));
  const message = `a hunt does not support ${construct} here, because it depends on the order of a search`;
  const { diagnostic } = callError("E0768", message, "`everystep simulate` takes random runs through such a spec");
  return new CallError({ ...diagnostic, source: model.source, span });
}
