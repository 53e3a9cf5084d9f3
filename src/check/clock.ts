import type { CheckResult } from "../core/contracts/result.js";

/*
 * The time of a check. If one with `seconds: 10` resumes a checkpoint of 60 s, then after 4 s `elapsed` is 4,
 * `totalSeconds` is 64, and `secondsLeft` is 6.
 */

export interface Clock {
  /** Returns the seconds since the check began. The time limit applies to these. */
  elapsed(): number;
  /** Returns the same plus the seconds of the checkpoint that the check continues. */
  totalSeconds(): number;
  /** Returns what is left of the time limit, if there is one. */
  secondsLeft(): number | undefined;
}

export function startClock(options: {
  readonly seconds?: number | undefined;
  readonly from?: { readonly seconds: number } | undefined;
}): Clock {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  return {
    elapsed,
    totalSeconds: () => (options.from?.seconds ?? 0) + elapsed(),
    secondsLeft: () => options.seconds && Math.max(0, options.seconds - elapsed()),
  };
}

/** A later search has only the rest of the time, but its result names the limit of the whole check. */
export function withTimeLimit(result: CheckResult, seconds = 0): CheckResult {
  return result.cut?.kind === "time" ? { ...result, cut: { kind: "time", seconds } } : result;
}

/** The moment from which a search with more than `states` leaves the rest of the time to others. */
export interface Deadline {
  readonly clock: Clock;
  readonly seconds: number;
  readonly states: number;
  /** The counts of the search whose size matters, if that is another one. */
  readonly counts?: { readonly states: number };
}

export function mustYield(deadline: Deadline | undefined, states: number): boolean {
  if (deadline === undefined || (deadline.counts?.states ?? states) <= deadline.states) return false;
  return deadline.clock.elapsed() >= deadline.seconds;
}
