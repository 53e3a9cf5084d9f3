import { type Datum, partsOf } from "../../engine/datum.js";
import { withNotes } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { isExhaustion } from "../../engine/time-slices.js";
import { withPause } from "../further/pauses.js";
import type { InternalOptions, Pause, PausedSearch, Progress } from "../options.js";
import { undecidedResult } from "../undecided-result.js";
import { type Walked, withSurvey } from "./survey.js";

/** A search pauses after this many states, and again whenever it has four times as many. The walks cost about 0.2 s. */
const FIRST_PAUSE = { generated: 2_000_000, reference: 100_000 };

/** A state that has grown by a multiple of this many elements counts as that many states. */
const ELEMENTS_PER_STATE = 32;

/** The states are measured again when the search has grown by this factor. */
const MEASURE_GROWTH = 1.25;

export interface LongSearch {
  /** The options of the check that pauses. */
  readonly options: InternalOptions;
  /** Returns what the walks of the first pause have found. */
  walked(): Walked | undefined;
}

export function watchSearch(
  model: Outline,
  options: InternalOptions,
  walk: (paused: CheckResult) => Promise<Walked>,
): LongSearch {
  const { claims, maxStates = Infinity, signal } = options;
  let progress: Progress | undefined;
  let walked: Walked | undefined;
  let pausedAt = 0;
  let measured = { states: 0, weight: 1 };
  const onProgress = (now: Progress): void => {
    progress = now;
    options.onProgress?.(now);
  };
  const pause: Pause = async ({ counts, engine, findGrowth, sample }) => {
    const first = FIRST_PAUSE[engine.name];
    // Only a deep search is measured: a state gains about one element with each step.
    const mayBeDue = pausedAt === 0 && counts.states * counts.depth >= first * ELEMENTS_PER_STATE;
    if (mayBeDue && counts.states > MEASURE_GROWTH * measured.states)
      measured = { states: counts.states, weight: Math.max(1, gainIn(sample(), counts.depth) / ELEMENTS_PER_STATE) };
    const due = Math.max(first / measured.weight, 4 * pausedAt);
    // Close to the limit, the speed of the machine would decide whether a slice ends in time.
    if (counts.states < due || maxStates < 2 * due || signal?.aborted) return undefined;
    pausedAt = counts.states;
    const paused = undecidedResult(model, claims, { kind: "interrupted" }, progress?.seconds ?? 0, progress);
    walked ??= await walk(paused).catch((error) => {
      if (!isExhaustion(error)) throw error;
      return { result: paused };
    });
    const interim =
      walked.result.status === "fails"
        ? walked.result
        : withSurvey(
            withNotes<CheckResult>({ ...paused, walks: walked.result.walks }, findGrowth()),
            walked.survey,
            model,
          );
    if (interim.status === "fails") options.onProvisional?.(interim);
    options.onInterim?.(interim, model);
    return undefined;
  };
  return { options: withPause({ ...options, onProgress }, pause), walked: () => walked };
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
