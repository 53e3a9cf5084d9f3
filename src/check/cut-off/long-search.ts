import { type Datum, partsOf } from "../../engine/datum.js";
import type { CheckNote } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import { listRemarks, withRemarks } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import { isExhaustion } from "../../engine/time-slices.js";
import { languageOf } from "../../languages.js";
import { withPause } from "../further/pauses.js";
import type { InternalOptions, Pause, PausedSearch, Progress } from "../options.js";
import { undecidedResult } from "../undecided-result.js";
import { type Walked, withSurvey } from "./survey.js";

/** A search is long after this many states. It reports then, and again whenever it has four times as many. */
const LONG = { generated: 2_000_000, reference: 100_000 };

/** The walks begin at this share of a long search if it is shown to be endless, or if its variables keep growing. */
const EARLY = { endless: 1 / 20, growing: 1 / 4 };

/** The work of the walks for each unit of the search. It takes 1 to 6 times as long: usually up to 4 % in all. */
const RATIO = { usual: 1 / 150, growing: 2 / 3, endless: 2 };

/** The work of the first batch of walks, which takes about 0.1 s. Later ones add a share to all before them. */
const BATCH = { first: 100_000, share: 1 / 4 };

/** The steps in most walks of a pause. They add little to a search that is as deep. */
export const RUN_LENGTH = 100;

/** In TLA+, a step of a walk costs more than one of a large search, which has caches. Walks are never lowered. */
const STEP_COST = { steps: 1, tla: 4, lowered: 32 };

/** After a failing walk, an endless search grows by a factor, and to a share of a long one, for a shorter trace. */
const FURTHER = { factor: 1.25, share: 1 / 4 };

/** A state that has grown by a multiple of this many elements counts as that many states. */
const ELEMENTS_PER_STATE = 32;

/** The states are measured again when the search has grown by this factor. */
const MEASURE_GROWTH = 1.25;

/** Some walks of a pause. Each has the same seeds and work on every machine: only its moment differs. */
export interface Batch {
  /** Differs from that of all other batches, and from 0. */
  readonly key: number;
  readonly work: number;
  /** The walks add their work here. It can be far more than `work`, since each walk lists the initial states. */
  done: number;
  /** True if the survey of the check comes from it. */
  readonly isFirst: boolean;
}

export interface LongSearch {
  /** The options of the check that pauses. */
  readonly options: InternalOptions;
  /** Returns what the walks of all pauses have found. */
  walked(): Walked | undefined;
  /** True if a failing walk has ended the search, by the signal of `options`. */
  isEnded(): boolean;
}

export function costOfWalks(language: CheckResult["language"], { isLowered }: CheckResult["engine"]): number {
  return STEP_COST[isLowered ? "lowered" : (language ?? "steps")];
}

export function watchSearch(
  model: Outline,
  options: InternalOptions,
  isEndless: () => boolean,
  walk: (paused: CheckResult, batch: Batch) => Promise<Walked>,
): LongSearch {
  const { claims, maxStates = Infinity, workers = 1 } = options;
  const ending = new AbortController();
  const signal = options.signal ? AbortSignal.any([options.signal, ending.signal]) : ending.signal;
  let progress: Progress | undefined;
  let walked: Walked | undefined;
  let reportedAt = 0;
  let measured = { states: 0, weight: 1 };
  let growth = { states: 0, isEvident: false };
  /** The work of the search before it was resumed, and that of all batches. */
  let resumed = options.from ? undefined : 0;
  let spent = 0;
  /** Set when a walk fails: the states at which an endless search ends. */
  let endsAt: number | undefined;
  const onProgress = (now: Progress): void => {
    progress = now;
    options.onProgress?.(now);
  };
  const pausedResult = (): CheckResult => ({
    ...undecidedResult(model, claims, { kind: "interrupted" }, progress?.seconds ?? 0, progress),
    walks: walked?.result.walks,
  });
  const withGrowth = ({ findGrowth }: PausedSearch): CheckResult =>
    withSurvey(withRemarks(pausedResult(), findGrowth()), walked?.survey);

  /** Returns the number of states from which the search is long. */
  const measure = ({ counts, engine, sample }: PausedSearch): number => {
    // Only a deep search is measured: a state gains about one element with each step.
    const mayBeLong = reportedAt === 0 && counts.states * counts.depth >= LONG[engine.name] * ELEMENTS_PER_STATE;
    if (mayBeLong && counts.states > MEASURE_GROWTH * measured.states)
      measured = { states: counts.states, weight: Math.max(1, gainIn(sample(), counts.depth) / ELEMENTS_PER_STATE) };
    return LONG[engine.name] / measured.weight;
  };

  const hasLargeShare = (search: PausedSearch, long: number): boolean => {
    const { states, depth } = search.counts;
    if (depth >= RUN_LENGTH) return false;
    if (isEndless()) return states >= EARLY.endless * long;
    // A constraint is usually there to end the growth.
    if (model.constraints.length === 0 && states >= Math.max(EARLY.growing * long, MEASURE_GROWTH * growth.states))
      growth = { states, isEvident: listRemarks("note", withGrowth(search)).some(isEvidentGrowth) };
    return growth.isEvident;
  };

  /** Returns the work of the next batch, if the search has earned it. */
  const dueWork = (search: PausedSearch, long: number): number | undefined => {
    const { counts, engine } = search;
    resumed ??= counts.states + counts.steps;
    // A limit on states gives the walks their share after the cut.
    if (maxStates < Infinity) return walked === undefined && reportedAt > 0 ? BATCH.first : undefined;
    const isLarge = hasLargeShare(search, long);
    if (walked === undefined) return isLarge || reportedAt > 0 ? BATCH.first : undefined;
    // The walks of a pause have one worker.
    const searched = (counts.states + counts.steps - resumed) / costOfWalks(languageOf(model).name, engine) / workers;
    // The ladder takes a share of an endless search too.
    const ratio = isLarge ? RATIO[isEndless() ? "endless" : "growing"] : RATIO.usual;
    const work = Math.max(BATCH.first, BATCH.share * spent);
    return spent + work <= ratio * searched ? work : undefined;
  };

  const takeWalks = async (search: PausedSearch, long: number): Promise<void> => {
    for (let work = dueWork(search, long); work !== undefined && !signal.aborted; work = dueWork(search, long)) {
      const paused = pausedResult();
      const batch = { key: 1 + (resumed ?? 0) + Math.floor(spent), work, done: 0, isFirst: walked === undefined };
      const found = await walk(paused, batch).catch((error): Walked => {
        if (!isExhaustion(error)) throw error;
        return { result: paused };
      });
      walked = { result: found.result, survey: walked?.survey ?? found.survey };
      if (batch.isFirst) growth = { states: 0, isEvident: false };
      // If no walk was possible, further batches would only lose time.
      spent = found.result.walks === paused.walks ? Infinity : spent + Math.max(work, batch.done);
      if (found.result.status === "fails") return;
    }
  };

  const pause: Pause = async (search) => {
    if (signal.aborted) return undefined;
    const { states } = search.counts;
    const long = measure(search);
    const due = Math.max(long, 4 * reportedAt);
    // Close to the limit, the speed of the machine would decide whether a slice ends in time.
    const isReportDue = states >= due && maxStates >= 2 * due;
    if (isReportDue) reportedAt = states;
    if (endsAt === undefined) await takeWalks(search, long);
    if (walked?.result.status !== "fails") {
      if (isReportDue) options.onInterim?.(withGrowth(search), model);
    } else if (endsAt === undefined) {
      endsAt = Math.max(FURTHER.factor * states, FURTHER.share * long);
      options.onProvisional?.(walked.result);
      options.onInterim?.(walked.result, model);
    } else if (isEndless() && !options.continue && states >= endsAt) ending.abort();
    return undefined;
  };
  return {
    options: withPause({ ...options, onProgress, signal }, pause),
    walked: () => walked,
    isEnded: () => ending.signal.aborted,
  };
}

function isEvidentGrowth({ code, isEarly }: CheckNote): boolean {
  return code === "variable grows" && !isEarly;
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
