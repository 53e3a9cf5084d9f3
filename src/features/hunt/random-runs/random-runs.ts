import type { Agenda } from "../../../check/agenda/agenda.js";
import type { Task, Turn } from "../../../check/agenda/task.js";
import { GRACE_SECONDS, type Walkers, walk, walkAll } from "../../../check/agenda/walks.js";
import { TURN, WEIGHTS } from "../../../check/agenda/work.js";
import { MIN_STATES } from "../../../check/agenda/yielding.js";
import { hasEffects } from "../../../check/effects.js";
import { RUNS_AFTER_CUT } from "../../../check/further/budgets.js";
import { optionsBeside } from "../../../check/further/search-beside.js";
import { hasLongRuns, type Walked, withEarlyGrowth, withSurvey } from "../../../check/growth/survey.js";
import { graphClaims } from "../../../check/temporal/graph-claims.js";
import { undecidedResult } from "../../../check/undecided-result.js";
import { isLeftOut } from "../../../core/base/shortcuts.js";
import { isRequested } from "../../../core/contracts/cut.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { hasRemark } from "../../../core/contracts/remark.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { isExhaustion } from "../../../core/contracts/time-slices.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { listFinders, RANDOM_RUN } from "../../../core/verdict/trace.js";
import { onlyFailures } from "../../../core/verdict/untraced.js";
import { languageOf } from "../../../speed/language.js";

/*
 * A breadth-first search sees only the shallow states. So random runs take turns with it, and follow it if it is cut
 * off. They can make a claim fail, and change no other verdict.
 */

/** The name of their row in the profile. */
export const RUNS = "random runs";

const MIN_WIDE_STATES = 10_000;
const MAX_EARLY_DEPTH = 50;

/** The `Walk.work` of the first batch, and the most of a later one. */
const BATCH = 100_000;

/** The runs of the mix, or the calm ones. */
interface Series {
  readonly isCalm: boolean;
  readonly isOff: boolean;
  readonly walkers: Map<Outline, Walkers>;
  batches: number;
}

export class RandomRuns implements Task {
  /** The calm runs, if the spec has channels. This task reports their finds and counts with its own. */
  readonly calmRuns: Task | undefined;
  readonly #agenda: Agenda;
  readonly #mixed: Series = { isCalm: false, isOff: isLeftOut("random-runs"), walkers: new Map(), batches: 0 };
  readonly #calm: Series = { isCalm: true, isOff: isLeftOut("calm-runs"), walkers: new Map(), batches: 0 };
  /** The counts of all batches, and the survey of the first. */
  #walks: CheckResult["walks"];
  #survey: Walked["survey"];
  #claims: readonly string[] | undefined;
  #isOver: boolean;

  constructor(agenda: Agenda) {
    const { model, request } = agenda;
    this.#agenda = agenda;
    this.#claims = request.claims;
    // A walk could use up the one output of a constant, or break a claim in states that a view hides from the search.
    this.#isOver =
      !request.maySeekBugs || (!request.hunt && languageOf(model).evaluating?.maySearchAgain(model) === false);
    // A hunt reports no growth, so it skips the survey.
    if (request.hunt) this.#mixed.batches = 1;
    if (languageOf(model).bounding?.hasChannels(model))
      this.calmRuns = { run: (turn) => this.#takeBatches(turn, this.#calm), release: () => this.release() };
  }

  run(turn: Turn): Promise<undefined> {
    return this.#takeBatches(turn, this.#mixed);
  }

  async #takeBatches(turn: Turn, series: Series): Promise<undefined> {
    const { maxStates, continue: mayContinue } = this.#agenda.request;
    // A limit on states gives the runs their share after the cut.
    if (Number.isFinite(maxStates) || series.isOff) return;
    // After a find, the other searches are more likely to give a shorter trace.
    while (!this.#isOver && this.#hasRoom && !turn.signal.aborted && (mayContinue || !turn.facts.hasFailure))
      await turn.spend(await this.#takeBatch(turn, series));
  }

  /** Runs need little memory. They give way only to a search that may end, and that cannot simply use the disk. */
  get #hasRoom(): boolean {
    const { model, request, session, facts, hasSpareMemory } = this.#agenda;
    if (hasSpareMemory || request.hunt || facts.isEndless || facts.seemsEndless) return true;
    return session.disk !== undefined && graphClaims(model, selectClaims(model, request.claims)).length === 0;
  }

  release(): void {
    for (const { walkers } of [this.#mixed, this.#calm]) walkers.clear();
  }

  /** Takes the first batch, unless that is done. It corrects the notes on growth. */
  async takeSurvey(turn: Turn): Promise<void> {
    if (this.#isOver || !this.#hasRoom || this.#mixed.isOff || this.#mixed.batches > 0) return;
    await turn.spend(await this.#agenda.time(RUNS, () => this.#takeBatch(turn, this.#mixed)));
  }

  /** Returns a result without verdicts, with the counts of the first search if there is one. */
  open(): CheckResult {
    const { model, request, clock, first } = this.#agenda;
    const { states = 0, steps = 0, depth = 0, unexplored: queue = 0 } = first?.counts ?? {};
    const seconds = clock.totalSeconds();
    return undecidedResult(model, request.claims, { kind: "interrupted" }, seconds, {
      states,
      steps,
      depth,
      queue,
      seconds,
    });
  }

  /** Returns its work. */
  async #takeBatch(turn: Turn, series: Series): Promise<number> {
    const { model, options, request, session, clock, account } = this.#agenda;
    const { isCalm, walkers } = series;
    const weight = isCalm ? WEIGHTS.calmRun : WEIGHTS.run[languageOf(model).name];
    const isFirst = series.batches++ === 0 && !isCalm;
    // A resumed check has other seeds.
    const key = isFirst ? 1 : series.batches + (session.from?.head.search.counts.states ?? 0);
    const batch = { key, work: isFirst ? BATCH : Math.min(BATCH, (2 * TURN) / weight), done: 0 };
    const paused = { ...this.open(), walks: this.#walks };
    const onDecided = onlyFailures(session.onDecided);
    const changes = { request: { continue: undefined, claims: this.#claims }, session: { onDecided } };
    const inherited = optionsBeside({ options, clock, size: paused, isInPause: true }, changes);
    const own = { ...inherited, batch, isCalm, walkers, account };
    const { result, survey } = await walkAll(model, paused, own, clock.secondsLeft() ?? Infinity).catch(
      (error): Walked => {
        if (!isExhaustion(error)) throw error;
        return { result: paused };
      },
    );
    this.#walks = result.walks;
    this.#survey ??= survey;
    // If no walk was possible, further batches would only lose time.
    this.#isOver = result.status === "fails" || result.walks === paused.walks;
    if (result.status === "fails") turn.found(result, RANDOM_RUN);
    if (request.continue && result.status === "fails") this.#goOnAfter(result);
    return weight * Math.max(batch.work, batch.done);
  }

  /** Leaves out the claims that have failed. A deadlock or an error would end each further batch. */
  #goOnAfter(result: CheckResult): void {
    const failed = result.claims.filter(({ status }) => status === "fails");
    if (result.faults.length > 0 || failed.some(({ kind }) => kind === "deadlock")) return;
    const { model } = this.#agenda;
    const names = selectClaims(model, this.#claims).map((claim) => claimOf(claim, model).name);
    this.#claims = names.filter((name) => failed.every((each) => each.name !== name));
    this.#isOver = false;
    this.release();
  }

  amend(given: CheckResult): CheckResult {
    const isUntested = !hasLongRuns(this.#survey) && this.#agenda.request.maySeekBugs;
    const result = isUntested && isCutNearStart(given) ? withEarlyGrowth(given) : given;
    const { walks = this.#walks } = result;
    if (walks === undefined) return result;
    if (result.status !== "fails") return withSurvey({ ...result, walks }, this.#survey);
    const { walks: _, ...others } = result;
    return listFinders(others).includes(RANDOM_RUN) ? { ...result, walks } : others;
  }

  /** Takes random walks after a large search that states, time or memory have ended. */
  async walkAfterCut(result: CheckResult): Promise<CheckResult> {
    const { model, request, session, clock, facts } = this.#agenda;
    if (!request.maySeekBugs || result.cut === undefined || result.exact || hasEffects(model)) return result;
    if (facts.hasFailure && (!request.continue || request.tested)) return result;
    if (!isWorthWalking(result) || session.signal?.aborted)
      return this.#walks && this.#mixed.batches > 0 ? result : this.#withGrowthSurveyed(result);
    session.onProvisional?.(result);
    await session.reclaimMemory?.();
    session.onMemoryLimit?.(session.memory);
    const left = Math.max(
      clock.secondsLeft() ?? Infinity,
      Math.min(GRACE_SECONDS, RUNS_AFTER_CUT * (request.seconds ?? Infinity)),
    );
    const all = (this.calmRuns ? [this.#calm, this.#mixed] : [this.#mixed]).filter(({ isOff }) => !isOff);
    let walked: Walked = { result: { ...result, walks: this.#walks } };
    for (const { isCalm, walkers } of all) {
      const own = { request: { ...request, claims: this.#claims }, session, known: result, isCalm, walkers };
      walked = await walkAll(model, walked.result, own, left / all.length);
    }
    this.#walks = walked.result.walks;
    // The clock may have left these walks only short runs.
    if (hasLongRuns(walked.survey) || !hasLongRuns(this.#survey)) this.#survey = walked.survey ?? this.#survey;
    const hasFailed = walked.result.status === "fails";
    if (hasFailed) this.#agenda.found(walked.result, RANDOM_RUN);
    const known = { ...result, walks: this.#walks };
    // Costly claims can keep every walk from ending.
    const lacksSurvey = !hasFailed && this.#survey === undefined && result.cut.kind === "max-states";
    const surveyed = lacksSurvey ? await this.#withGrowthSurveyed(known) : known;
    return { ...surveyed, seconds: clock.totalSeconds() };
  }

  /** After a small or interrupted search, walks check no claim. They only correct its notes on growth. */
  async #withGrowthSurveyed(result: CheckResult): Promise<CheckResult> {
    const { model, request, session } = this.#agenda;
    // A wide search is too shallow to show a log that grows.
    const isWide = result.counts.states >= MIN_WIDE_STATES && languageOf(model).unbounded(model).length;
    if (!isWide && !hasRemark(result, "variable grows")) return result;
    if (result.status === "fails" || result.cut?.kind === "memory") return result;
    session.onProvisional?.(result);
    const seconds = result.cut?.kind === "max-states" ? undefined : GRACE_SECONDS;
    const { onProvisional } = session;
    const own = { request: { claims: [], engine: request.engine, seconds }, session: { onProvisional } };
    const { survey } = await walk(model, result, { ...own, known: result, isSurvey: true });
    this.#survey ??= survey;
    return withSurvey(result, survey);
  }
}

function isWorthWalking({ status, exact, cut, counts }: CheckResult): boolean {
  const isAtLimit = cut !== undefined && ["max-states", "time", "memory", "disk"].includes(cut.kind);
  return isAtLimit && status === "incomplete" && !exact && counts.states > MIN_STATES;
}

/** True if the clock has ended a search at a depth at which a finite model still grows. */
function isCutNearStart({ cut, counts }: CheckResult): boolean {
  const isByClock = cut?.kind === "time" || isRequested(cut);
  return isByClock && counts.states >= MIN_WIDE_STATES && counts.depth < MAX_EARLY_DEPTH;
}
