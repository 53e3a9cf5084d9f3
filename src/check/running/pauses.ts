import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { CheckResult, Counts } from "../../core/contracts/result.js";
import type { SearchCounters } from "../../core/contracts/search-counters.js";
import type { SearchLog } from "../further/search-log.js";
import type { Role } from "../options/role.js";
import type { Profile } from "../outcome/profile.js";
import type { Search } from "../search.js";

/*
 * A running search is a generator that yields in its pauses. So it knows nothing of the searches that take turns with
 * it, and its caller ends it by leaving the loop:
 *
 *   for await (const pause of new Pauses(searchClaims(model, { stepsPerTurn: 1000 })))
 *     if (pause !== BEFORE_GRAPH && pause.counts.depth > 50) return pause.result();
 */

export type Searching<Result = CheckResult> = AsyncGenerator<PausedSearch | typeof BEFORE_GRAPH, Result, void>;

/** The pause between a complete search and its temporal claims, which may need all memory. */
export const BEFORE_GRAPH = "before the graph";

export interface SearchSize extends Pick<CheckResult, "engine"> {
  readonly counts: Pick<Counts, "states" | "steps" | "depth">;
}

/** A search in a pause. */
export interface PausedSearch extends SearchSize {
  readonly counts: SearchSize["counts"] & Pick<SearchCounters, "unexplored" | "comparisons">;
  /** True if it examines its graph for temporal claims while it runs. */
  readonly hasGraph: boolean;
  /** See `LoweringProfile`. */
  readonly code?: string | undefined;
  readonly log?: SearchLog | undefined;
  /** How many claims have a trace, and how many errors it has found. */
  readonly found: number;
  /** Returns its result if it were interrupted now, without remarks. That replays its traces. */
  result(): CheckResult;
  /** Returns its times up to this pause. */
  profile(): Profile;
  /** Writes a checkpoint now, if the check has any. */
  save(): void;
  /** Returns the notes on the variables that grow. */
  findGrowth(): readonly Remark[];
  /** Returns functions that make the values of some states, in the order of their depth. */
  sample(): readonly (() => readonly Datum[])[];
}

/** The pauses of a search, for a loop. A loop drops what a generator returns, so this keeps it. */
export class Pauses<Result> {
  /** Undefined until the search has ended by itself. */
  result: Result | undefined;

  constructor(readonly search: Searching<Result>) {}

  async *[Symbol.asyncIterator](): Searching<void> {
    this.result = yield* this.search;
  }
}

/** What the caller of a search does in a pause. If it returns a result, the search ends with that. */
export type InPause<Result = CheckResult> = (paused: PausedSearch) => Promise<Result | undefined>;

export async function runToEnd<Result>(search: Searching<Result>, inPause?: InPause<Result>): Promise<Result> {
  const pauses = new Pauses(search);
  for await (const pause of pauses) {
    const ending = pause === BEFORE_GRAPH ? undefined : await inPause?.(pause);
    if (ending !== undefined) return ending;
  }
  return present(pauses.result);
}

/** A `rising` turn has this many steps of each worker, or this share of all steps before if that is more. */
const RISING = { steps: 40_000, share: 1 / 16 };

/** The states before the first pause. Until a turn has its full length, each one at most doubles them. */
const FIRST_PAUSE = 64;

/** Returns the position of the next pause. It depends only on counts, so it is the same on every machine. */
export function nextPauseOf({ position, counters }: Search<unknown>, turn: Role["stepsPerTurn"], workers = 1): number {
  if (turn === undefined) return Infinity;
  const steps = turn === "rising" ? Math.max(RISING.steps * workers, RISING.share * counters.steps) : turn;
  const states = Math.ceil((steps * (position + 1)) / (counters.steps + 1));
  return position + Math.min(states, Math.max(FIRST_PAUSE, position));
}
