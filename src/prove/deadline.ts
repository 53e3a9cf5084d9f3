import { SECOND, workDone } from "./work.js";

/** The count of work at which a task has to end. All its seconds are seconds of work: see work.ts. */
export class Deadline {
  readonly #end: number;

  /**
   * @param seconds count from now, and may be infinite
   * @param stopTime the value of `performance.now()` at which the whole proof stops
   */
  constructor(
    seconds: number,
    readonly stopTime = Number.POSITIVE_INFINITY,
  ) {
    this.#end = workDone() + Math.ceil(SECOND * seconds);
  }

  get secondsLeft(): number {
    return performance.now() >= this.stopTime ? 0 : Math.max(0, this.#end - workDone()) / SECOND;
  }

  get isOver(): boolean {
    return this.secondsLeft === 0;
  }

  /** The limits of a query that may take all the time left. */
  get limits(): { readonly milliseconds: number } {
    return { milliseconds: Math.min(2 ** 31 - 1, Math.floor(1000 * this.secondsLeft) + 1) };
  }

  /** Returns the deadline of a part of the work, which gets a fraction of the time left. */
  share(fraction: number, maxSeconds = Number.POSITIVE_INFINITY): Deadline {
    return new Deadline(Math.min(fraction * this.secondsLeft, maxSeconds), this.stopTime);
  }

  /** Returns the seconds for work that ends by itself: a fraction of the time left, or `minSeconds` if that is more. */
  allowance(fraction: number, minSeconds: number): number {
    return Math.max(fraction * this.secondsLeft, minSeconds);
  }
}
