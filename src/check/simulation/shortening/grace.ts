import type { Signal, TimeSliced } from "../../../core/contracts/time-slices.js";

/** The time that work may still take after an interrupt or the time limit. Before these, it has no limit. */
export class Grace {
  readonly #signal: Signal | undefined;
  /** In milliseconds. It lies in the future until the time limit or an interrupt. */
  #start: number;

  constructor(signal: Signal | undefined, secondsLeft = Infinity) {
    this.#signal = signal;
    this.#start = performance.now() + 1000 * secondsLeft;
  }

  /** Does the work until it is done, or the grace has lasted for these seconds. Then it returns undefined. */
  *allow<T>(work: TimeSliced<T>, seconds: number): TimeSliced<T | undefined> {
    while (this.#elapsed() < seconds) {
      const { done, value } = work.next();
      if (done) return value;
      yield undefined;
    }
    return undefined;
  }

  #elapsed(): number {
    const now = performance.now();
    if (this.#signal?.aborted) this.#start = Math.min(this.#start, now);
    return (now - this.#start) / 1000;
  }
}
