import { processorTime } from "../../base/processor-time.js";
import { isForced } from "../../base/shortcuts.js";

/*
 * A thread takes time to start and to warm up, which a short search never regains. So a search earns its threads, each
 * with about as much work as it costs. All workers earn, so the team grows exponentially.
 */

/** Tests change these. */
export const threadPrices = {
  /** The number of threads that need not be earned. */
  free: 1,
  /** Milliseconds of work for each further one: for compiled code, and for an evaluator. */
  compiled: 150,
  hosted: 500,
};

/** Counts the threads that may run. A search and its lowered versions share one, so that they compete as equals. */
export class TeamGrowth {
  /** True while work earns nothing, because its search may be discarded soon. */
  isPaused = false;
  #earned = isForced("threads") ? Number.POSITIVE_INFINITY : threadPrices.free;
  #processorTime = 0;

  get threads(): number {
    return Math.floor(this.#earned);
  }

  /** Adds the milliseconds of all workers in a batch, but no more than the process has run since the last one. */
  add(time: number, isHosted: boolean): void {
    const now = processorTime() ?? this.#processorTime + time;
    const work = Math.min(time, now - this.#processorTime);
    this.#processorTime = now;
    if (!this.isPaused) this.#earned += work / threadPrices[isHosted ? "hosted" : "compiled"];
  }
}
