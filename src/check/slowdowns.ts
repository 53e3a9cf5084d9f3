import { NO_PLACE, noteOn, type Slowdown } from "../core/contracts/note.js";
import { type Remark, subjectOf } from "../core/contracts/remark.js";
import type { SearchCounters } from "../core/contracts/search-counters.js";
import { workOf } from "./lowered/pace.js";

/** A shorter search ends before anybody waits for it. */
const NOTICEABLE_WORK = 20_000;

/** Collects what costs a check its speed, its workers or its disk. Only the first of each name counts. */
export class Slowdowns {
  readonly notes: Remark[] = [];
  readonly #onSlowdown: (note: Remark) => void;
  readonly #names = new Set<string>();
  /** Undefined once a search is noticeable. */
  #waiting: Remark[] | undefined = [];

  constructor(onSlowdown: (note: Remark) => void) {
    this.#onSlowdown = onSlowdown;
  }

  /** Reports it at once, and adds a note to the result unless it may vary. */
  readonly add = (slowdown: Slowdown): void => {
    if (!slowdown.mayVary && !this.notes.some((note) => subjectOf(note) === slowdown.name))
      this.notes.push(noteOf(slowdown));
    if (this.#isNew(slowdown)) this.#onSlowdown(noteOf(slowdown));
  };

  /** Reports it as soon as a search is noticeable. For what the result says elsewhere, or depends on the machine. */
  readonly announce = (slowdown: Slowdown): void => {
    if (!this.#isNew(slowdown)) return;
    if (this.#waiting === undefined) this.#onSlowdown(noteOf(slowdown));
    else this.#waiting.push(noteOf(slowdown));
  };

  onProgress(counters: SearchCounters): void {
    if (this.#waiting === undefined || workOf(counters) < NOTICEABLE_WORK) return;
    for (const note of this.#waiting) this.#onSlowdown(note);
    this.#waiting = undefined;
  }

  #isNew({ name }: Slowdown): boolean {
    return this.#names.size < this.#names.add(name).size;
  }
}

function noteOf({ name, message, span = NO_PLACE }: Slowdown): Remark {
  return noteOn("search slowed", { name, message, span });
}
