/** The time by which some work has to end. */
export class Deadline {
  readonly #end: number;

  /** `seconds` count from now, and may be infinite. */
  constructor(seconds: number) {
    this.#end = performance.now() + 1000 * seconds;
  }

  get secondsLeft(): number {
    return Math.max(0, this.#end - performance.now()) / 1000;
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
    return new Deadline(Math.min(fraction * this.secondsLeft, maxSeconds));
  }

  /** Returns the seconds for work that ends by itself: a fraction of the time left, or `minSeconds` if that is more. */
  allowance(fraction: number, minSeconds: number): number {
    return Math.max(fraction * this.secondsLeft, minSeconds);
  }
}
