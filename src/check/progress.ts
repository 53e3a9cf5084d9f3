import type { SearchCounters } from "../engine/search-counters.js";
import type { CheckOptions } from "./check.js";

export interface Clock {
  /** Returns the seconds since the check began. The time limit applies to these. */
  elapsed(): number;
  /** Returns the same plus the seconds of the checkpoint that the check continues. */
  totalSeconds(): number;
}

export function startClock(options: CheckOptions): Clock {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  return { elapsed, totalSeconds: () => (options.from?.seconds ?? 0) + elapsed() };
}

/** Seconds between two reports of progress among the initial states. */
const PROGRESS_INTERVAL = 0.05;

/** Calls `CheckOptions.onProgress`. */
export class ProgressReporter {
  readonly #options: CheckOptions;
  readonly #clock: Clock;
  #nextReport = PROGRESS_INTERVAL;

  constructor(options: CheckOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  report({ states, steps, depth }: SearchCounters, queue: number, workers?: number): void {
    this.#options.onProgress?.({
      states,
      steps,
      depth,
      queue,
      seconds: this.#clock.totalSeconds(),
      ...(workers !== undefined && { workers }),
    });
  }

  /** The initial states are listed in one time slice, during which the search only calls `stop`. */
  reportInitial({ level, states, steps, depth }: SearchCounters): void {
    const clock = this.#clock;
    if (level > 0 || clock.elapsed() < this.#nextReport) return;
    this.#nextReport = clock.elapsed() + PROGRESS_INTERVAL;
    this.#options.onProgress?.({
      states,
      steps,
      depth,
      queue: states,
      seconds: clock.totalSeconds(),
      isAmongInitial: true,
    });
  }
}
