import { processorTime } from "../../../core/base/processor-time.js";
import { isForced } from "../../../core/base/shortcuts.js";

/*
 * A thread takes time to start and to warm up, which a short search never regains. So a search earns its threads, each
 * with about as much work as it costs.
 *
 * Work is counted in steps. If steps are costly, time counts instead. Its price has to be well above a thread's cost,
 * or the warming up of each thread would earn the next one.
 */

/** Tests change these. */
export const threadPrices = {
  /** The number of threads that need not be earned. */
  free: 1,
  /** For each further one, steps or milliseconds: of compiled code, and of an evaluator. */
  compiled: { steps: 3_000_000, time: 1000 },
  hosted: { steps: 40_000, time: 2000 },
};

/** All workers wait while the first one starts a thread. So from this size of the team on, the price grows with it. */
const LARGE_TEAM = 8;

/** Counts the threads that may run. A search and its lowered versions share one, so that they compete as equals. */
export class TeamGrowth {
  /** True while work earns nothing, because its search may be discarded soon. */
  isPaused = false;
  #earned = isForced("threads") ? Number.POSITIVE_INFINITY : threadPrices.free;
  #processorTime = 0;

  /** Returns how many of `most` threads may run. The team doubles, because all wait for a new thread's first block. */
  allowed(most: number): number {
    return this.#earned >= most ? most : 2 ** Math.floor(Math.log2(1 + this.#earned)) - 1;
  }

  /** Adds a batch. `time` is that of all its workers, and counts only as far as the process has run. */
  add(steps: number, time: number, isHosted: boolean): void {
    const now = processorTime() ?? this.#processorTime + time;
    const used = Math.min(time, now - this.#processorTime);
    this.#processorTime = now;
    if (this.isPaused) return;
    const price = threadPrices[isHosted ? "hosted" : "compiled"];
    this.#earned += Math.max(steps / price.steps, used / price.time) / Math.max(1, this.#earned / LARGE_TEAM);
  }
}
