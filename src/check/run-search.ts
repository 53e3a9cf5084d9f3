import type { EngineUsed } from "../engine/result.js";
import { inTimeSlices } from "../engine/time-slices.js";
import type { BreadthOptions } from "../search/breadth-first.js";
import type { Checkpoint } from "../search/packed/checkpoint.js";
import type { Search, StartedSearch, StartSearch } from "./check.js";
import type { SearchResult } from "./outcome/search-result.js";
import type { PreparedCheck } from "./prepare.js";
import type { Reduction } from "./symmetry-reduction.js";
import { checkTemporalClaims } from "./temporal/check-temporal.js";
import type { TemporalOutcomes } from "./temporal/claims.js";
import { EarlyRefutation } from "./temporal/early-refutation.js";

/** Everything in which two searches of one check can differ. */
export interface SearchPlan<S> {
  readonly startSearch: StartSearch<S>;
  readonly reduction: Reduction<S>;
  readonly limits: Pick<BreadthOptions, "continueAfterViolation" | "maxStates" | "maxDepth">;
  readonly isUnmemoised: boolean;
  readonly from: Checkpoint | undefined;
}

/** A check with a search that has ended. Its results may be invalid: see restarts.ts. */
export interface SearchedCheck<S> extends PreparedCheck<S> {
  readonly plan: SearchPlan<S>;
  readonly search: Search<S>;
  readonly engineUsed: EngineUsed;
  readonly early: EarlyRefutation<S> | undefined;
  /** Seconds until the search began. */
  readonly prepared: number;
}

/** A check with the outcomes of its search and of its temporal claims. */
export interface ExploredCheck<S> extends SearchedCheck<S> {
  /** The results of `search`, in states of the spec itself. */
  readonly searchResult: SearchResult<S>;
  readonly temporalOutcomes: TemporalOutcomes;
  /** Seconds until the search ended. */
  readonly searched: number;
}

/** Runs one search to its end. Reports progress, and saves snapshots when they are due. */
export async function runSearch<S>(check: PreparedCheck<S>, plan: SearchPlan<S>): Promise<SearchedCheck<S>> {
  const { options, engine, toRefute, initialStates, clock, progress, stop } = check;
  const { search, engine: engineUsed } = start(check, plan);
  const { pausable } = search;
  const early =
    options.continue || options.isTemporalAtEnd || pausable === undefined || toRefute.length === 0
      ? undefined
      : new EarlyRefutation(engine, pausable, toRefute, stop);
  const prepared = clock.elapsed();
  if (!options.continue) initialStates.endIfWrong(search, stop);
  await search.follow?.((workers) => progress.report(search.counters, search.counters.unexplored, workers));
  await inTimeSlices(early ?? search, () => {
    progress.report(search.counters, search.counters.unexplored);
    if (options.keeper?.due()) saveSnapshot(check, search);
  });
  return { ...check, plan, search, engineUsed, early, prepared };
}

function start<S>(check: PreparedCheck<S>, plan: SearchPlan<S>): StartedSearch<S> {
  const { options, selected, claims, progress, stop } = check;
  const { startSearch, reduction, limits, isUnmemoised, from } = plan;
  // Undefined while `startSearch` runs, which may call `stop`.
  let search: Search<S> | undefined;
  const isDiscarded = (): boolean => search !== undefined && reduction.retryAfter(search) !== undefined;
  if (reduction.isRestarted) options.onRestart?.("everystep 0.1.0 may have counted symmetric states twice");
  const started = startSearch(
    reduction.engine,
    {
      ...limits,
      selected,
      isUnmemoised,
      isDecidedByLevel: reduction.isDecidedByLevel,
      symmetryNote: reduction.symmetryNote,
      from: reduction.isRestarted ? undefined : from,
      stop: () => {
        if (search !== undefined && search.follow === undefined) progress.reportInitial(search.counters);
        return stop() || isDiscarded();
      },
    },
    claims,
    reduction.isReduced,
  );
  search = started.search;
  return started;
}

export function saveSnapshot<S>({ options, clock }: PreparedCheck<S>, search: Search<S>): void {
  const snapshot = search.snapshot?.();
  if (snapshot !== undefined) options.keeper?.keep(snapshot, clock.totalSeconds());
}

/** Decides the temporal claims. Requires a search whose results are valid. */
export async function decideTemporalClaims<S>(check: SearchedCheck<S>): Promise<ExploredCheck<S>> {
  const { options, engine, selected, initialStates, clock, progress, stop, plan, search, early } = check;
  const searched = clock.elapsed();
  const searchResult = plan.reduction.resultFor(search);
  const temporalOutcomes = await checkTemporalClaims(engine, searchResult, selected, {
    stop,
    early,
    initialStates,
    maxLookMs: options.maxLookMs,
    progress: (queue) => progress.report(searchResult.counters, queue),
  });
  return { ...check, searchResult, temporalOutcomes, searched };
}
