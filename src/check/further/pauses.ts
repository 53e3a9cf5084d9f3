import type { CheckResult } from "../../engine/result.js";
import type { InternalOptions, Pause, PausedSearch } from "../options.js";
import type { Search } from "../search.js";

/** The result of a pause. The layers between the search and `check` pass it on as it is. */
export interface Replacement extends CheckResult {
  readonly isFromPause: true;
}

export function withPause(options: InternalOptions, pause: Pause | undefined): InternalOptions {
  return pause === undefined ? options : { ...options, pauses: [...(options.pauses ?? []), pause] };
}

/** The first search pauses after this many steps of each worker, or this share of all before if that is more. */
const INTERVAL = { steps: 40_000, share: 1 / 16 };

/** The states before the first pause. Until the interval is reached, each pause at most doubles them. */
const FIRST_PAUSE = 64;

/** Returns the position of the next pause. It depends only on counts, so it is the same on every machine. */
export function nextPauseOf(
  { position, counters }: Search<unknown>,
  { stepsPerTurn, workers = 1 }: InternalOptions,
): number {
  const steps = stepsPerTurn ?? Math.max(INTERVAL.steps * workers, INTERVAL.share * counters.steps);
  const states = Math.ceil((steps * (position + 1)) / (counters.steps + 1));
  return position + Math.min(states, Math.max(FIRST_PAUSE, position));
}

/** Runs the pauses until one of them returns a result. */
export async function runPauses(
  { pauses = [] }: InternalOptions,
  search: PausedSearch,
): Promise<Replacement | undefined> {
  for (const pause of pauses) {
    const result = await pause(search);
    if (result !== undefined) return { ...result, isFromPause: true };
  }
  return undefined;
}

export function isReplacement(result: object): result is Replacement {
  return "isFromPause" in result;
}

export function withoutMark({ isFromPause, ...result }: Replacement): CheckResult {
  return result;
}
