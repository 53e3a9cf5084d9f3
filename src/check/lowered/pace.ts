import { present } from "../../core/base/present.js";
import { processorTime } from "../../core/base/processor-time.js";
import type { SearchCounters } from "../../core/contracts/search-counters.js";

const usedTime = (): number => processorTime() ?? performance.now();

/**
 * Measures the milliseconds since this call, but no more than the processor time: a busy machine adds little.
 *
 * @param resolution a result may be this many milliseconds old
 */
export function startStopwatch(resolution = 0): () => number {
  const [start, used] = [performance.now(), usedTime()];
  let [readAt, elapsed] = [start, 0];
  return () => {
    const now = performance.now();
    if (now - readAt >= resolution) [readAt, elapsed] = [now, Math.min(now - start, usedTime() - used)];
    return elapsed;
  };
}

/** How far a search is. All searches of one model pass through the same values. */
export function workOf({ steps, expanded }: SearchCounters): number {
  return steps + expanded;
}

const MAX_PIECES = 1 << 10;

/** Measures how fast a search works. */
export class Pace {
  /** Milliseconds of all pieces. */
  time = 0;
  /** Milliseconds of listing the initial states, which is no piece. */
  initialTime = 0;
  /** The most states that were in the queue before a piece. */
  longestQueue = 0;
  readonly #pieces: { readonly work: number; readonly time: number }[] = [];

  add(work: number, time: number): void {
    if (work === 0) return;
    this.#pieces.push({ work, time });
    if (this.#pieces.length > MAX_PIECES) this.#pieces.shift();
    this.time += time;
  }

  /** Milliseconds for a unit of work in the last third of the time. Earlier pieces ran code that was not optimised. */
  get cost(): number {
    let [work, time] = [0, 0];
    for (let at = this.#pieces.length - 1; at >= 0; at--) {
      const piece = present(this.#pieces[at]);
      work += piece.work;
      time += piece.time;
      if (3 * time >= this.time) break;
    }
    return work === 0 ? Number.POSITIVE_INFINITY : time / work;
  }
}
