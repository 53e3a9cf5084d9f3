import { meter, OutOfWork, withinUnits } from "../../core/base/meter.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { mix } from "../../core/contracts/draws.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { inTimeSlices } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import type { CompiledModel } from "../../speed/abi/abi.js";
import { engineFactoryOf, languageOf } from "../../speed/language.js";
import { walkerIfSupported } from "../../speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../speed/search/walk/interpreted-walker.js";
import { Simulation, type SimulationSettings } from "../../speed/search/walk/simulation.js";
import { walkCode } from "../../speed/search/walk/walk-code.js";
import { startClock } from "../clock.js";
import { RUNS_AFTER_CUT } from "../further/budgets.js";
import { type Round, surveyRuns, type Walked } from "../growth/survey.js";
import { withoutLinearizable } from "../monitor/monitored.js";
import type { Options, Progress, Request } from "../options.js";
import { describeWalks } from "../simulation/describe-walks.js";
import { withLowering } from "../simulation/lowered-walks.js";
import { walkedModelOf } from "../simulation/properties.js";
import { Grace } from "../simulation/shortening/grace.js";
import { finish, SIMULATED, simulatedClaims } from "../simulation/simulate.js";
import type { Account } from "./account.js";
import { withFailures } from "./finds.js";
import { keepFailures } from "./keep-failures.js";

/* Takes the random walks of a check. The interpreter replays one that fails. See docs/internals/walks.md. */

/** The steps in most walks of a turn. */
const RUN_LENGTH = 100;

/** The end of a search takes time, so that the limit may have passed before the walks begin. */
export const GRACE_SECONDS = 0.5;

/** The interpreter of `.steps` counts no loops, so the clock ends its walks. A quick search leaves them this time. */
const MIN_GUARD_SECONDS = 2;

/** Most of the work goes to short walks. A length counts in multiples of `baseLength`. */
const ROUNDS = [
  { seed: 1, length: 1, share: 3 / 4 },
  { seed: 2, length: 16, share: 1 / 4 },
];

/** Some bugs can only happen early in a run, and others need a long history. */
const CALM_ROUNDS = [
  { seed: 1, length: 0.6, share: 1 / 3 },
  { seed: 2, length: 4, share: 2 / 3 },
];

/** A walk whose states keep growing leaves most of the work to others. */
const MIN_WALKS = 4;

/** Of the loops in one step. More end the round. */
const MAX_ITERATIONS = 1 << 26;

/** The units of core/base/meter.ts in one step of TLA+. More end the round. */
const MAX_UNITS = 1 << 23;

/** The first step of a new evaluator also computes the constants. */
const UNITS_OF_CONSTANTS = 1 << 20;

/** A branch of a walk through TLA+ costs about these `units`. The work of a `survey` takes a quarter of a second. */
export const TLA_WORK = { units: 16, survey: 24_000 };

/**
 * After a cut-off, a branch of a walk costs as much as this many states and steps of an `evaluated` or a `lowered`
 * search. A search up to `fullSize` counts in full. Only a branch with more than these `units` counts more than once,
 * so the evaluator has at least two seconds after the smallest search.
 */
const TLA_AFTER_CUT = { evaluated: 4, lowered: 32, fullSize: 400_000, units: 400 };

/** Starting a thread pays only for this much work. */
const WORK_PER_THREAD = 2_000_000;

/** The walks of a survey are those that would follow a search of this size. */
const SURVEY_SIZE = { states: 100_000, steps: 300_000 };

/** The walks of one turn. */
export interface Batch {
  /** Counts from 1, and gives the seeds. The survey of the check comes from the first batch. */
  readonly key: number;
  readonly work: number;
  /** The walks add their work here. It can be far more than `work`, if `Init` draws or a step is costly. */
  done: number;
}

interface WalkOptions extends Omit<Options, "role"> {
  readonly batch?: Batch;
  readonly account?: Account | undefined;
  /** True for calm runs. They need `walkers` of their own, and make no survey. */
  readonly isCalm?: boolean;
  /** By the model that is walked. */
  readonly walkers?: Map<Outline, Walkers>;
  /** True if a failing walk is not described. */
  readonly isSurvey?: boolean;
  /** What to report if a step of a walk does not end. */
  readonly known?: CheckResult;
}

/** What the walks through one model need. It is compiled once. */
export type Walkers = ReturnType<typeof prepareWalkers>;

export async function walkAll(
  model: Outline,
  result: CheckResult,
  options: WalkOptions,
  seconds: number,
): Promise<Walked> {
  const models = modelsToWalk(model, result);
  const own = { ...options, request: { ...options.request, seconds: seconds / models.length } };
  let walked: Walked = { result };
  for (const each of models) if (walked.result.status !== "fails") walked = await walk(each, walked.result, own);
  return walked;
}

const plainModels = new WeakMap<Outline, Outline>();

/** The bounds of a monitor end runs early, so other open claims get runs without it. */
function modelsToWalk(model: Outline, { claims }: CheckResult): readonly Outline[] {
  const hasMonitor = claims.some(({ linearizable, status }) => linearizable && status !== "not selected");
  const hasOthers = claims.some(({ linearizable, status }) => !linearizable && status === "undecided");
  return hasMonitor && hasOthers
    ? [model, plainModels.getOrInsertComputed(model, () => withoutLinearizable(model))]
    : [model];
}

export function prepareWalkers(given: Outline, request: Request, options: Omit<WalkOptions, keyof Options> = {}) {
  const { model, partial, restate } = walkedModelOf(given, request.claims, SIMULATED);
  const claims = simulatedClaims(model, selectClaims(model, request.claims));
  const engine = engineFactoryOf(model, request.engine)(model, claims);
  let code: CompiledModel | undefined;
  // Compiled code only proposes a walk, so it serves both engines. They then have the same result.
  const compiled = walkerIfSupported(() => {
    code = languageOf(model).compile(model, claims, {});
    return walkCode({ ...code, passed: model.passed }, true, true, MAX_ITERATIONS, options.isCalm);
  });
  // Only a large search is followed by walks.
  const plannedSteps = options.known && !options.isSurvey ? Infinity : undefined;
  const fast = compiled && withLowering(compiled, model, claims, { plannedSteps, isCounting: true });
  return { partial, restate, model, claims, engine, code, compiled, fast };
}

export async function walk(given: Outline, result: CheckResult, options: WalkOptions): Promise<Walked> {
  const { request, session, batch, walkers = new Map<Outline, Walkers>() } = options;
  const [{ seconds = Infinity }, { signal }] = [request, session];
  const clock = startClock({});
  const isOver = (limit: number): boolean => signal?.aborted === true || clock.elapsed() >= limit;
  const prepared = walkers.getOrInsertComputed(given, () => prepareWalkers(given, request, options));
  const { partial, model, claims, engine, code, compiled, fast } = prepared;
  const guard = Math.max(MIN_GUARD_SECONDS, RUNS_AFTER_CUT * result.seconds);
  const isGuarded = compiled === undefined && result.language !== "tla";
  const limit = isGuarded ? Math.min(seconds, guard) : seconds;
  if (isGuarded && options.known) session.onProvisional?.(options.known, limit + GRACE_SECONDS);
  const { states, steps, depth } = result.counts;
  const report = (doing: Pick<Progress, "activity" | "isShortening">) => (): void =>
    session.onProgress?.({
      states,
      steps,
      depth,
      queue: result.unexplored,
      seconds: result.seconds + clock.elapsed(),
      ...doing,
    });
  const names = claims.filter((claim) => !partial.includes(claim)).map((claim) => claimOf(claim, model).name);
  const checked = [...new Set([...(result.walks?.checked ?? []), ...names])];
  const walks = { runs: 0, steps: 0, ...result.walks, checked };
  const rounds: Round[] = [];
  let end = 0;
  for (const round of options.isCalm ? CALM_ROUNDS : ROUNDS) {
    end += round.share * limit;
    const transitions = options.account && engine.system.transitions.length;
    const settings = { ...settingsOf(round, result, options), transitions };
    const simulation = new Simulation(InterpretedWalker.of(engine), fast, settings);
    // Each step may cost a multiple of the one before.
    const maxDraws = isGuarded || result.language === "tla" ? 1 : Infinity;
    const step = metered(batch ? Infinity : unitsOf(settings), (draws) =>
      simulation.advance(Math.min(draws, maxDraws)),
    );
    const advance = (draws: number): boolean => !isOver(end) && step(draws);
    await muted(engine, () =>
      inTimeSlices({ advance }, report(batch ? {} : { activity: "taking random runs" })),
    ).finally(() => simulation.endThreads());
    if (batch) batch.done += simulation.work;
    options.account?.addRuns(simulation);
    walks.runs += simulation.runs;
    walks.steps += simulation.steps;
    // A replay has other caches, and so it must not end by its work.
    const replayed = settings.unitsPerWork ? { ...settings, maxWalkWork: undefined } : settings;
    if (simulation.runs > 0) rounds.push({ simulation, settings: replayed });
    if (simulation.failing.length === 0) continue;
    if (options.isSurvey) return { result };
    session.onProvisional?.({ ...result, walks: { ...walks, isUnconfirmed: true } });
    // The main thread must not end the replay at the time limit. The shortening observes that itself.
    session.onDecided?.();
    session.onMemoryLimit?.(session.memory);
    const grace = new Grace(signal, seconds - clock.elapsed());
    const described = describeWalks(engine, simulation, replayed, grace, "failures");
    const showShortening = report({ activity: "shortening a trace", isShortening: true });
    const found = await keepFailures(prepared, session, () => finish(described, showShortening));
    return { result: { ...withRemarks(withFailures(result, found, given), found.remarks), walks } };
  }
  if (walks.steps === (result.walks?.steps ?? 0)) return { result };
  if (options.isCalm || (batch !== undefined && batch.key > 1)) return { result: { ...result, walks } };
  const stop = () => isOver(seconds + GRACE_SECONDS);
  const survey = await muted(engine, () => finish(surveyRuns(engine, rounds, fast, code, stop)));
  return { result: { ...result, walks }, survey };
}

/** Returns the most units of core/base/meter.ts for a round. Its walks usually end by their work long before. */
function unitsOf({ maxWork = Infinity, unitsPerWork = Infinity }: SimulationSettings): number {
  return UNITS_OF_CONSTANTS + 2 * maxWork * unitsPerWork;
}

/** Ends a round after this many units, even in the middle of a step of TLA+. */
export function metered(units: number, advance: (draws: number) => boolean) {
  let left = units;
  return (draws: number): boolean => {
    const { spent } = meter;
    const hasMore = unlessThrown([OutOfWork], () => withinUnits(Math.min(left, MAX_UNITS), () => advance(draws)));
    left -= meter.spent - spent;
    return hasMore === true;
  };
}

/** Keeps the spec from printing. */
export function muted<S, T>(engine: Engine<S>, work: () => Promise<T>): Promise<T> {
  engine.setReplaying?.(true);
  return work().finally(() => engine.setReplaying?.(false));
}

/** Returns the work of all rounds after a search. */
function workAfter({ language, counts, cut, engine }: CheckResult, isSurvey = false): number {
  const { states, steps } = isSurvey ? SURVEY_SIZE : counts;
  const searched = states + steps;
  const earnedBy = (size: number): number => (size * RUNS_AFTER_CUT) / (1 - RUNS_AFTER_CUT);
  if (language !== "tla") return earnedBy(searched);
  if (isSurvey) return TLA_WORK.survey;
  // The clock decides whether a search is lowered, and a limit on states has to give the same walks either way.
  const cost = engine.isLowered && cut?.kind !== "max-states" ? TLA_AFTER_CUT.lowered : TLA_AFTER_CUT.evaluated;
  return earnedBy(Math.min(searched, Math.max(TLA_AFTER_CUT.fullSize, searched / cost)));
}

function settingsOf(
  { seed, length, share }: (typeof ROUNDS)[number],
  result: CheckResult,
  options: WalkOptions,
): SimulationSettings {
  const { request, session, batch, isSurvey } = options;
  const [{ maxDepth = Infinity, continue: mayContinue }, { threads, workers = 1 }] = [request, session];
  const isTla = result.language === "tla";
  const work = share * (batch?.work ?? workAfter(result, isSurvey));
  const freeUnits = batch || isSurvey ? undefined : TLA_AFTER_CUT.units;
  const baseLength = batch || options.isCalm ? RUN_LENGTH : Math.max(RUN_LENGTH, 3 * result.counts.depth);
  // Each thread has its own caches, so its units would make the walks depend on the load.
  const count = isTla ? 0 : Math.min(workers - 1, Math.floor(work / WORK_PER_THREAD));
  return {
    seed: seed + ROUNDS.length * (batch?.key ?? 0) + (request.seed ? mix(request.seed, 0) : 0),
    isMixed: true,
    calmShare: options.isCalm ? 1 : 0,
    prefersChange: !isTla,
    // A walk expands its last state. In a hunt, `maxDepth` can stand for a constraint, which forbids that.
    length: Math.min(length * baseLength, maxDepth - (options.account ? 2 : 1)),
    runs: Infinity,
    // The search has left that time to the walks.
    maxWork: result.cut?.kind === "time" && !isSurvey ? Infinity : work,
    maxWalkWork: work / MIN_WALKS,
    ...(isTla && { unitsPerWork: freeUnits ?? TLA_WORK.units, freeUnits }),
    isEndedByViolation: !mayContinue,
    isEndedByExhaustion: true,
    helpers: threads !== undefined && count > 0 ? { threads, count } : undefined,
  };
}
