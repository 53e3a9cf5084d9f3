import type { Resources } from "./options/session.js";

const INTERVAL_MS = 2;

/** Shares of the limit. The rest is for tables that double, and for the report. */
const COLLECT_AT = 0.9;
const FULL_AT = 0.95;
const BETWEEN_COLLECTIONS = 0.04;

/** Keeps the reference interpreter within a limit. Its states are objects, so only the process can be measured. */
export class MemoryWatch {
  /** In bytes. Nothing is measured while it is undefined. */
  limit: number | undefined;
  #wasFull = false;
  #nextTime = 0;
  #collectAt = COLLECT_AT;
  readonly #options: Resources;

  constructor(options: Resources, limit?: number) {
    this.#options = options;
    this.limit = limit;
  }

  /** True if `isFull` has returned true. */
  get wasFull(): boolean {
    return this.#wasFull;
  }

  isFull(): boolean {
    const { limit } = this;
    const { resident, collectGarbage } = this.#options;
    if (this.#wasFull) return true;
    if (limit === undefined || resident === undefined || performance.now() < this.#nextTime) return false;
    this.#nextTime = performance.now() + INTERVAL_MS;
    if (resident() <= this.#collectAt * limit) return false;
    collectGarbage?.();
    // V8 frees pages in the background, at the latest before its next collection.
    if (resident() > FULL_AT * limit) collectGarbage?.();
    const used = resident() / limit;
    this.#collectAt = Math.max(COLLECT_AT, used + BETWEEN_COLLECTIONS);
    this.#wasFull = used > FULL_AT;
    return this.#wasFull;
  }
}
