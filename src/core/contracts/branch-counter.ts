import type { SearchCounters } from "./search-counters.js";

/** A transition with this many branches in one state is wide. */
const WIDE_BRANCHES = 1_000_000;

/** Counts the branches of a state by transition, and maintains `SearchCounters.wideStep`. */
export class BranchCounter {
  /**
   * States with fewer branches are ignored, so a search need not count them. It is twice the branches of the last
   * state that reached it. So few states do, and the same ones in every engine.
   */
  threshold = WIDE_BRANCHES;
  readonly #counters: SearchCounters;
  readonly #counts: Float64Array;
  #total = 0;
  /** The transition with the most branches so far, and their number. */
  #widest = 0;
  #most = 0;

  constructor(transitions: number, counters: SearchCounters) {
    this.#counts = new Float64Array(transitions);
    this.#counters = counters;
  }

  add(transition: number): void {
    const count = (this.#counts[transition] ?? 0) + 1;
    this.#counts[transition] = count;
    this.#total += 1;
    if (count > this.#most) {
      this.#widest = transition;
      this.#most = count;
    }
    this.#record(false);
  }

  /** Must be called after a state is expanded completely. */
  endState(): void {
    this.#record(true);
    if (this.#total >= this.threshold) this.threshold = 2 * this.#total;
    this.#counts.fill(0);
    this.#total = 0;
    this.#most = 0;
  }

  #record(isComplete: boolean): void {
    if (this.#total >= this.threshold && this.#most >= WIDE_BRANCHES)
      this.#counters.wideStep = { transition: this.#widest, branches: this.#most, isComplete };
  }
}
