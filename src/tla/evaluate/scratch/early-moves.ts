import { isForced, isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Heap } from "../../values/heap.js";

/*
 * A new value costs less on the scratch heap, which stays in the processor's caches. But nothing is memoised there. So
 * an evaluation that builds much in each run is measured on the main heap, and then moves before it has to, for as
 * long as it does less work there. Work is `Heap.effort`, and a price for each new unit.
 */

/** A smaller main heap is about as fast. */
const MIN_HEAP_BYTES = 1 << 24;
/** A measurement takes at least this many runs and units. */
const MIN_RUNS = 8;
const MEASURED_UNITS = 1 << 17;
const MIN_UNITS_PER_RUN = 256;
/** The work for a new unit on the scratch heap. A unit that is new on the main heap, or is copied, counts 1. */
const SCRATCH_WORK = 1 / 8;
/** The memo may have become useful, so a move ends after this many times the measured runs. */
const STAY = 24;
/** After a move that did not pay, a measurement is this much longer. */
const BACKOFF = 8;

/** Decides for one evaluation. */
export class EarlyMoves {
  /** Those of the measurement so far. */
  runs = 0;
  /** The work that the scratch heap may still take. */
  budget = 0;
  #units = 0;
  #effort = 0;
  #wanted: number;
  #workPerRun = 0;
  #runsLeft = 0;

  constructor(readonly mode: "off" | "on" | "forced") {
    this.#wanted = mode === "off" ? Number.POSITIVE_INFINITY : mode === "forced" ? 1 : MEASURED_UNITS;
  }

  static get mode(): EarlyMoves["mode"] {
    return isSwitchedOff("early-moves") ? "off" : isForced("early-moves") ? "forced" : "on";
  }

  /** Counts a run on the main heap that has built something. Returns true if the evaluation is to move. */
  measure(units: number, heap: Heap): boolean {
    this.#units += units;
    this.#effort += heap.effort;
    if (this.#units < this.#wanted || (this.runs < MIN_RUNS && this.mode === "on")) return false;
    const work = this.#units + this.#effort;
    const mayPay =
      heap.bytes >= MIN_HEAP_BYTES && this.#units >= Math.max(MIN_UNITS_PER_RUN * this.runs, this.#effort / 2);
    this.#workPerRun = work / this.runs;
    this.#runsLeft = STAY * this.runs;
    this.budget = work;
    this.runs = 0;
    this.#units = 0;
    this.#effort = 0;
    return mayPay || this.mode === "forced";
  }

  /** Counts a run on the scratch heap. Returns true if the evaluation is to stay there. */
  review(effort: number, built: number, copied: number): boolean {
    this.budget += this.#workPerRun - (effort + SCRATCH_WORK * built + copied);
    if (this.budget < 0) this.fail();
    return this.budget >= 0 && --this.#runsLeft > 0;
  }

  fail(): void {
    if (this.mode === "on") this.#wanted *= BACKOFF;
  }
}
