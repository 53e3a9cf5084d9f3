import { SECOND, workDone } from "./work.js";

/** Ends a proof at its time limit. No stage catches it, so the clock cannot change what a stage does. */
export class OutOfTime extends Error {}

/** The count of work at which a task has to end. All its seconds are seconds of work: see work.ts. */
export class Deadline {
  readonly #end: number;

  /**
   * @param seconds count from now, and may be infinite
   * @param stopTime the value of `performance.now()` from which asking for the work left throws `OutOfTime`
   * @param stopWork the same for `workDone()`
   */
  constructor(
    seconds: number,
    readonly stopTime = Number.POSITIVE_INFINITY,
    private readonly stopWork = Number.POSITIVE_INFINITY,
  ) {
    this.#end = Math.min(workDone() + Math.ceil(SECOND * seconds), stopWork);
  }

  get secondsLeft(): number {
    this.throwIfOutOfTime();
    return Math.max(0, this.#end - workDone()) / SECOND;
  }

  get isOver(): boolean {
    return this.secondsLeft === 0;
  }

  /** The limits of a query that may take all the work left. */
  get limits(): { readonly milliseconds: number; readonly stopTime: number } {
    return { milliseconds: Math.floor(1000 * this.secondsLeft) + 1, stopTime: this.stopTime };
  }

  /** Returns the deadline of a part of the task, which gets a fraction of the work left. */
  share(fraction: number, maxSeconds = Number.POSITIVE_INFINITY): Deadline {
    return this.renewed(Math.min(fraction * this.secondsLeft, maxSeconds));
  }

  /** Returns the deadline of another task of the same proof. It may be later than this one. */
  renewed(seconds: number): Deadline {
    return new Deadline(seconds, this.stopTime, this.stopWork);
  }

  /** Returns a deadline for the rest of a proof, which ends it like the time limit after this much work. */
  stoppedAfter(seconds: number): Deadline {
    const stopWork = Math.min(this.stopWork, workDone() + SECOND * seconds);
    return new Deadline(Number.POSITIVE_INFINITY, this.stopTime, stopWork);
  }

  throwIfOutOfTime(): void {
    if (performance.now() >= this.stopTime || workDone() >= this.stopWork) throw new OutOfTime();
  }
}
