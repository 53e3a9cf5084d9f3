import { RUNS_AFTER_CUT } from "../../check/further/budgets.js";
import { optionsBeside } from "../../check/further/search-beside.js";
import { type Walked, withSurvey } from "../../check/growth/survey.js";
import type { InternalOptions } from "../../check/options.js";
import { claimOf } from "../../check/outcome/claim-outcome.js";
import type { Clock } from "../../check/progress.js";
import { selectClaims } from "../../check/select-claims.js";
import { MAX_LOOK_MS } from "../../check/temporal/check-temporal.js";
import { refutable } from "../../check/temporal/early-refutation.js";
import { undecidedResult } from "../../check/undecided-result.js";
import type { Outline } from "../../engine/outline.js";
import { hasRemark } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import { isExhaustion } from "../../engine/time-slices.js";
import { languageOf } from "../../languages.js";
import type { Agenda } from "../agenda.js";
import type { Task, Turn } from "../task.js";
import { TURN, WEIGHTS } from "../work.js";
import { GRACE_SECONDS, type Walkers, walk, walkAll, withNewFailures } from "./walks.js";

/*
 * A breadth-first search sees only the shallow states. So random runs take turns with it, and follow it if it is cut
 * off. They can make a claim fail, and change no other verdict.
 */

/** A smaller search that is cut off was probably meant as a quick look. */
const MIN_STATES = 100_000;
const MIN_WIDE_STATES = 10_000;

/** A resumed check leaves time for the walks if its limit is this many times the seconds of its checkpoint. */
const SLICE_GROWTH = 2;

/** The `Walk.work` of the first batch, and the most of a later one. */
const BATCH = 100_000;

/** The runs of the mix, or the calm ones. */
interface Series {
  readonly isCalm: boolean;
  readonly walkers: Map<Outline, Walkers>;
  batches: number;
}

export class RandomRuns implements Task {
  /** The calm runs, if the spec has channels. This task reports their finds and counts with its own. */
  readonly calmRuns: Task | undefined;
  readonly #agenda: Agenda;
  readonly #mixed: Series = { isCalm: false, walkers: new Map(), batches: 0 };
  readonly #calm: Series = { isCalm: true, walkers: new Map(), batches: 0 };
  /** What all batches have found. */
  #walked: Walked | undefined;
  /** With `continue`, the results of the batches after which the runs have gone on with fewer claims. */
  readonly #failed: CheckResult[] = [];
  #claims: readonly string[] | undefined;
  #isOver: boolean;

  constructor(agenda: Agenda) {
    const { model, options } = agenda;
    this.#agenda = agenda;
    this.#claims = options.claims;
    // A walk could use up the one output of a constant, or break a claim in states that a view hides from the search.
    this.#isOver = !options.hasRandomRuns || languageOf(model).maySearchAgain?.(model) === false;
    if (languageOf(model).hasChannels?.(model)) this.calmRuns = { run: (turn) => this.#takeBatches(turn, this.#calm) };
  }

  get survey(): Walked["survey"] {
    return this.#walked?.survey;
  }

  run(turn: Turn): Promise<undefined> {
    return this.#takeBatches(turn, this.#mixed);
  }

  async #takeBatches(turn: Turn, series: Series): Promise<undefined> {
    // A limit on states gives the runs their share after the cut.
    if (Number.isFinite(this.#agenda.options.maxStates)) return;
    while (!this.#isOver && !turn.signal.aborted) await this.#takeBatch(turn, series);
  }

  /** Takes the first batch, unless that is done. It corrects the notes on growth. */
  async takeSurvey(turn: Turn): Promise<void> {
    if (!this.#isOver && this.#mixed.batches === 0) await this.#takeBatch(turn, this.#mixed);
  }

  /** Returns a result without verdicts, with the counts of the first search. */
  open({ first: { counts } }: Turn): CheckResult {
    const { model, options, clock } = this.#agenda;
    const { states, steps, depth, unexplored: queue } = counts;
    const seconds = clock.totalSeconds();
    return undecidedResult(model, options.claims, { kind: "interrupted" }, seconds, {
      states,
      steps,
      depth,
      queue,
      seconds,
    });
  }

  async #takeBatch(turn: Turn, series: Series): Promise<void> {
    const { model, options, clock } = this.#agenda;
    const { isCalm, walkers } = series;
    const weight = isCalm ? WEIGHTS.calmRun : WEIGHTS.run[languageOf(model).name];
    const isFirst = series.batches++ === 0 && !isCalm;
    // A resumed check has other seeds.
    const key = isFirst ? 1 : series.batches + (options.from?.head.search.counts.states ?? 0);
    const batch = { key, work: isFirst ? BATCH : Math.min(BATCH, (2 * TURN) / weight), done: 0 };
    const paused = { ...this.open(turn), walks: this.#walked?.result.walks };
    const inherited = optionsBeside({ options, clock, size: paused, isInPause: true }, { continue: undefined });
    const own = { ...inherited, claims: this.#claims, batch, isCalm, walkers };
    const { result, survey } = await walkAll(model, paused, own, clock.secondsLeft() ?? Infinity).catch(
      (error): Walked => {
        if (!isExhaustion(error)) throw error;
        return { result: paused };
      },
    );
    this.#walked = { result, survey: this.survey ?? survey };
    // If no walk was possible, further batches would only lose time.
    this.#isOver = result.status === "fails" || result.walks === paused.walks;
    turn.facts.hasFailure ||= result.status === "fails";
    if (options.continue && result.status === "fails") this.#goOnAfter(result);
    await turn.spend(weight * Math.max(batch.work, batch.done));
  }

  /** Leaves out the claims that have failed. A deadlock or an error would end each further batch. */
  #goOnAfter(result: CheckResult): void {
    const failed = result.claims.filter(({ status }) => status === "fails");
    if (result.faults.length > 0 || failed.some(({ kind }) => kind === "deadlock")) return;
    const { model } = this.#agenda;
    const names = selectClaims(model, this.#claims).map((claim) => claimOf(claim, model).name);
    this.#claims = names.filter((name) => failed.every((each) => each.name !== name));
    this.#failed.push(result);
    this.#isOver = false;
    for (const { walkers } of [this.#mixed, this.#calm]) walkers.clear();
  }

  amend(result: CheckResult): CheckResult {
    const walked = this.#walked;
    if (walked === undefined) return result;
    const { walks = walked.result.walks } = result;
    const addFailures = (known: CheckResult, other: CheckResult): CheckResult =>
      withNewFailures(known, other, this.#agenda.model) ?? known;
    const failed = [...this.#failed, walked.result].reduce(addFailures, result);
    if (failed !== result) return { ...failed, walks };
    return result.status === "fails" ? result : withSurvey({ ...result, walks }, walked.survey);
  }

  /** Takes random walks after a large search that states, time or memory have ended. */
  async walkAfterCut(result: CheckResult): Promise<CheckResult> {
    const { model, options, clock, facts } = this.#agenda;
    if (!options.hasRandomRuns || result.cut === undefined || result.exact || hasEffects(model)) return result;
    if (facts.hasFailure && (!options.continue || options.tested)) return result;
    const known = this.amend(result);
    if (!isWorthWalking(result) || options.signal?.aborted)
      return known.walks === undefined || this.#mixed.batches === 0
        ? withGrowthSurveyed(result, model, options)
        : result;
    options.onProvisional?.(result);
    await options.reclaimMemory?.();
    options.onMemoryLimit?.(options.memory);
    const left = Math.max(
      clock.secondsLeft() ?? Infinity,
      Math.min(GRACE_SECONDS, RUNS_AFTER_CUT * (options.seconds ?? Infinity)),
    );
    const all = this.calmRuns ? [this.#calm, this.#mixed] : [this.#mixed];
    let walked: Walked = { result: { ...result, walks: known.walks } };
    for (const { isCalm, walkers } of all) {
      const own = { ...options, claims: this.#claims, known: result, isCalm, walkers };
      walked = await walkAll(model, walked.result, own, left / all.length);
    }
    this.#walked = { result: this.#walked?.result ?? walked.result, survey: walked.survey ?? this.survey };
    // Costly claims can keep every walk from ending.
    const lacksSurvey = this.survey === undefined && result.cut.kind === "max-states";
    const surveyed = lacksSurvey ? await withGrowthSurveyed(walked.result, model, options) : walked.result;
    return { ...surveyed, seconds: clock.totalSeconds() };
  }
}

/** Returns the option with which the first search saves time for the walks after a cut-off. */
export function yieldingToWalks(model: Outline, options: InternalOptions, clock: Clock): InternalOptions {
  const { seconds } = options;
  // Walks that an earlier slice has mostly taken get only the time of grace.
  if (seconds === undefined || seconds < SLICE_GROWTH * (options.from?.seconds ?? 0)) return {};
  if (!options.hasRandomRuns || hasEffects(model)) return {};
  // A stopped search still looks for violations of these claims.
  const hasLook = refutable(model, selectClaims(model, options.claims)).length > 0;
  const searchSeconds =
    (1 - RUNS_AFTER_CUT) * seconds - (hasLook ? Math.min(MAX_LOOK_MS / 1000, RUNS_AFTER_CUT * seconds) : 0);
  return { mustYield: (states) => states > MIN_STATES && clock.elapsed() >= searchSeconds };
}

/** True if a step may use registers, counters or random values, or write a file. Mere output is muted. */
function hasEffects(model: Outline): boolean {
  const language = languageOf(model);
  return language.maySearchAgain?.(model) === false && language.engine(model, []).system.hasEffects === true;
}

function isWorthWalking({ status, exact, cut, counts }: CheckResult): boolean {
  const isAtLimit = cut !== undefined && ["max-states", "time", "memory", "disk"].includes(cut.kind);
  return isAtLimit && status === "incomplete" && !exact && counts.states > MIN_STATES;
}

/** After a small or interrupted search, walks check no claim. They only correct its notes on growth. */
async function withGrowthSurveyed(result: CheckResult, model: Outline, options: InternalOptions): Promise<CheckResult> {
  // A wide search is too shallow to show a log that grows.
  const isWide = result.counts.states >= MIN_WIDE_STATES && languageOf(model).unbounded?.(model).length;
  if (!isWide && !hasRemark(result, "variable grows")) return result;
  if (result.status === "fails" || result.cut?.kind === "memory") return result;
  options.onProvisional?.(result);
  const seconds = result.cut?.kind === "max-states" ? undefined : GRACE_SECONDS;
  const { engine, onProvisional } = options;
  const own = { claims: [], engine, seconds, onProvisional, known: result, isSurvey: true };
  return withSurvey(result, (await walk(model, result, own)).survey);
}
