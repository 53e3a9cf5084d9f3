import { withNotes } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { isExhaustion } from "../../engine/time-slices.js";
import { withPause } from "../further/pauses.js";
import type { InternalOptions, Pause, Progress } from "../options.js";
import { undecidedResult } from "../undecided-result.js";
import { type Walked, withSurvey } from "./survey.js";

/** A search pauses after this many states, and again whenever it has four times as many. The walks cost about 0.2 s. */
const FIRST_PAUSE = { generated: 2_000_000, reference: 100_000 };

export interface LongSearch {
  /** The options of the check that pauses. */
  readonly options: InternalOptions;
  /** Returns what the walks of the first pause have found. */
  walked(): Walked | undefined;
}

export function watchSearch(
  model: Outline,
  options: InternalOptions,
  walk?: (paused: CheckResult) => Promise<Walked>,
): LongSearch {
  const { claims, maxStates = Infinity, signal } = options;
  let progress: Progress | undefined;
  let walked: Walked | undefined;
  let pausedAt = 0;
  const onProgress = (now: Progress): void => {
    progress = now;
    options.onProgress?.(now);
  };
  const pause: Pause = async ({ counts, engine, findGrowth }) => {
    const due = Math.max(FIRST_PAUSE[engine.name], 4 * pausedAt);
    // Close to the limit, the speed of the machine would decide whether a slice ends in time.
    if (counts.states < due || maxStates < 2 * due || signal?.aborted) return undefined;
    pausedAt = counts.states;
    const paused = undecidedResult(model, claims, { kind: "interrupted" }, progress?.seconds ?? 0, progress);
    walked ??= await walk?.(paused).catch((error) => {
      if (!isExhaustion(error)) throw error;
      return { result: paused };
    });
    const interim =
      walked?.result.status === "fails"
        ? walked.result
        : withSurvey(
            withNotes<CheckResult>({ ...paused, walks: walked?.result.walks }, findGrowth()),
            walked?.survey,
            model,
          );
    if (interim.status === "fails") options.onProvisional?.(interim);
    options.onInterim?.(interim, model);
    return undefined;
  };
  return { options: withPause({ ...options, onProgress }, pause), walked: () => walked };
}
