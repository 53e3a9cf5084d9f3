import type { Engine, EngineFactory } from "../engine/engine.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult, Cut, EngineUsed } from "../engine/result.js";
import type { End, SearchCounters } from "../engine/search-counters.js";
import { inTimeSlices, type Signal } from "../engine/time-slices.js";
import { engineFactoryOf, languageOf } from "../languages.js";
import type { BreadthOptions } from "../search/breadth-first.js";
import type { Checkpoint, CheckpointWriter, Snapshot, SymmetryNote } from "../search/packed/checkpoint.js";
import { NUMBERS_EXHAUSTED, STORE_EXHAUSTED } from "../search/packed/search.js";
import type { Threads } from "../search/runtime/team.js";
import type { Bounds } from "../search/storage/memory-budget.js";
import { buildResult } from "./build-result.js";
import { chooseEngine, isCompiledEngineRequired, startReference, startReferenceFor } from "./choose-engine.js";
import { checkInductiveSteps, type InductOptions, isBaseCaseCut } from "./induction.js";
import { violatedInSearch } from "./outcome/claim-outcome.js";
import { type Profile, profileOf } from "./outcome/profile.js";
import type { SearchResult } from "./outcome/search-result.js";
import { findPointsOfNoReturn, NO_CHOICES } from "./point-of-no-return.js";
import { searchedClaims, selectClaims } from "./select-claims.js";
import { type Reduction, reductionOf } from "./symmetry-reduction.js";
import { checkTemporalClaims } from "./temporal/check-temporal.js";
import type { TemporalOutcomes } from "./temporal/claims.js";
import { EarlyRefutation, type PausableSearch, refutable } from "./temporal/early-refutation.js";
import { MappedInitialStates } from "./temporal/mapped-initial-states.js";

/** Options of a check. The memory limits apply to the compiled engine. */
export interface CheckOptions extends Bounds {
  /** Names of the claims to check. Default: those that the chosen model names, else all. Deadlock is always checked. */
  readonly claims?: readonly string[] | undefined;
  /** Continues after the first violation, so that every claim is decided and the counts are exact. */
  readonly continue?: boolean | undefined;
  /**
   * The engine that evaluates the spec: the compiled engine (`generated`), or the reference interpreter, which defines
   * the language and is many times slower. Default: `generated`, or `reference` for a spec that the compiled engine
   * does not support. `CheckResult.engine` has the one that was used.
   */
  readonly engine?: "reference" | "generated" | undefined;
  /** Number of workers of the compiled engine, each in a thread of its own. Default 1. */
  readonly workers?: number | undefined;
  /** Starts the threads of all workers but the first. Without it there is one worker. */
  readonly threads?: Threads | undefined;
  /** Saves snapshots of the search. This requires the compiled engine. */
  readonly keeper?: CheckpointWriter | undefined;
  /** A snapshot to continue from, of a search for the same model, claims and limits. */
  readonly from?: Checkpoint | undefined;
  /** Called if the states of `from` cannot be used, so that the search starts again. `reason` is a clause. */
  readonly onRestart?: ((reason: string) => void) | undefined;
  /** For each violation, finds the last state from which it could be avoided, and the alternatives before it. */
  readonly why?: boolean | undefined;
  /** Visits one state of each orbit of the symmetric values, if that is sufficient for the claims. Default true. */
  readonly symmetry?: boolean | undefined;
  /**
   * Checks the base case and the inductive step of every selected invariant completely, however long that takes.
   * `maxStates` then does not apply to initial states.
   */
  readonly induct?: InductOptions | undefined;
  readonly maxStates?: number | undefined;
  /** Counted in states, as `Counts.depth` is. */
  readonly maxDepth?: number | undefined;
  readonly seconds?: number | undefined;
  /** Aborting stops the search and keeps what is known by then. Reason `"memory"`: memory is exhausted. */
  readonly signal?: Signal | undefined;
  /** Called at the end with the time of each part. Measuring makes the compiled engine slightly slower. */
  readonly onProfile?: ((profile: Profile) => void) | undefined;
  /** Called about twenty times a second. */
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

export interface Progress {
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  readonly queue: number;
  readonly seconds: number;
  /** True while the initial states are being listed. */
  readonly isAmongInitial?: boolean | undefined;
  /** The number of workers of a cluster. */
  readonly workers?: number | undefined;
}

/** Seconds between two reports of progress among the initial states. */
const PROGRESS_INTERVAL = 0.05;

/**
 * Visits every reachable state of a model in breadth-first order, and decides its claims.
 *
 * @throws RangeError if `options.claims` names a claim that the spec does not have
 * @throws Unsupported if `options.engine` is `generated` and does not support the spec
 */
export function check(model: Outline, options: CheckOptions = {}): Promise<CheckResult> {
  return checkWith(engineFactoryOf(model, options.engine), model, options, chooseEngine(options));
}

/** A running search. `advance` does a number of pieces of it and returns false at the end. */
export interface Search<S> extends SearchResult<S> {
  advance(pieces: number): boolean;
  /** Returns a snapshot between two pieces; undefined if the search cannot be continued. */
  snapshot?(): Snapshot | undefined;
  /** If defined, other processes search, and this waits for them in place of `advance`. */
  follow?(onProgress: (workers: number) => void): Promise<void>;
  /** The search itself, if it can pause. */
  readonly pausable?: PausableSearch<S>;
}

export interface StartedSearch<S> {
  readonly search: Search<S>;
  readonly engine: EngineUsed;
}

export interface SearchOptions extends BreadthOptions {
  /** All claims of the check, as indices into `Outline.claims`. */
  readonly selected: readonly number[];
  readonly symmetryNote?: SymmetryNote | undefined;
  readonly from?: Checkpoint | undefined;
  /** See `CompileModelOptions`. */
  readonly isUnmemoised?: boolean | undefined;
}

/** Starts a search. `claims` are those of the engine. `isReduced`: states stand for their orbits. */
export type StartSearch<S> = (
  engine: Engine<S>,
  options: SearchOptions,
  claims: readonly number[],
  isReduced: boolean,
) => StartedSearch<S>;

interface FinishedSearch<S> extends StartedSearch<S> {
  readonly searchResult: SearchResult<S>;
  readonly temporalOutcomes: TemporalOutcomes;
  readonly reduction: Reduction<S>;
  /** Seconds until it began, and until it ended. */
  readonly prepared: number;
  readonly searched: number;
}

export interface InternalOptions extends CheckOptions {
  /** Called if the check has ended by itself, before its traces are replayed. `violated`: see `violatedInSearch`. */
  readonly onDecided?: ((violated: readonly string[]) => void) | undefined;
  /** Looks for no violation of a temporal claim during the search. */
  readonly isTemporalAtEnd?: boolean | undefined;
}

export async function checkWith<S>(
  make: EngineFactory<S>,
  model: Outline,
  options: InternalOptions,
  begin: StartSearch<S> = startReference,
): Promise<CheckResult> {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const totalSeconds = (): number => (options.from?.seconds ?? 0) + elapsed();
  const selected = selectClaims(model, options.claims);
  if (options.induct !== undefined && languageOf(model).compileInduction === undefined)
    throw new RangeError("inductive steps are checked only for .steps specs, whose variables have types");
  const claims = searchedClaims(model, selected);
  const engine = make(model, claims);
  const stop = (): boolean =>
    options.signal?.aborted === true || elapsed() >= (options.seconds ?? Number.POSITIVE_INFINITY);
  const limits = {
    continueAfterViolation: options.continue ?? false,
    maxStates: options.maxStates,
    maxDepth: options.maxDepth,
    stop,
  };
  const reportProgress = ({ counters: { states, steps, depth } }: SearchResult<S>, queue: number, workers?: number) =>
    options.onProgress?.({
      states,
      steps,
      depth,
      queue,
      seconds: totalSeconds(),
      ...(workers !== undefined && { workers }),
    });
  let nextReport = PROGRESS_INTERVAL;
  /** The initial states are listed in one time slice, during which the search only calls `stop`. */
  const reportInitial = ({ level, states, steps, depth }: SearchCounters): void => {
    if (level > 0 || elapsed() < nextReport) return;
    nextReport = elapsed() + PROGRESS_INTERVAL;
    options.onProgress?.({ states, steps, depth, queue: states, seconds: totalSeconds(), isAmongInitial: true });
  };
  const initialStates = new MappedInitialStates(engine);
  const toRefute = refutable(model, selected);
  let startSearch = begin;
  let isUnmemoised = false;
  /** Searches and decides the temporal claims. Does so again without symmetry if the results do not count. */
  const explore = async (reduction: Reduction<S>, from: Checkpoint | undefined): Promise<FinishedSearch<S>> => {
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
          if (search !== undefined && search.follow === undefined) reportInitial(search.counters);
          return stop() || isDiscarded();
        },
      },
      claims,
      reduction.isReduced,
    );
    search = started.search;
    const { pausable } = search;
    const early =
      options.continue || options.isTemporalAtEnd || pausable === undefined || toRefute.length === 0
        ? undefined
        : new EarlyRefutation(engine, pausable, toRefute, stop);
    const prepared = elapsed();
    const saveSnapshot = (): void => {
      const snapshot = started.search.snapshot?.();
      if (snapshot !== undefined) options.keeper?.keep(snapshot, totalSeconds());
    };
    if (!options.continue) initialStates.endIfWrong(search, stop);
    await search.follow?.((workers) => reportProgress(started.search, started.search.counters.unexplored, workers));
    await inTimeSlices(early ?? search, () => {
      reportProgress(started.search, started.search.counters.unexplored);
      if (options.keeper?.due()) saveSnapshot();
    });
    if (search.counters.isStackExhausted && !isCompiledEngineRequired(options)) {
      startSearch = startReferenceFor("a `for` with this many choices");
      return explore(reduction, undefined);
    }
    if (search.counters.hasWrongMemo) {
      isUnmemoised = true;
      return explore(reduction, undefined);
    }
    const retry = reduction.retryAfter(search) ?? reduction.verify(search);
    if (retry !== undefined) return explore(retry, undefined);
    if (search.counters.end === "stopped") saveSnapshot();
    const searched = elapsed();
    const searchResult = reduction.resultFor(search);
    const progress = (queue: number): void => reportProgress(searchResult, queue);
    const temporalOutcomes = await checkTemporalClaims(engine, searchResult, selected, {
      stop,
      early,
      initialStates,
      progress,
    });
    const unreduced = reduction.retryAfter(search, temporalOutcomes.inconclusive);
    const finished = { ...started, searchResult, temporalOutcomes, reduction, prepared, searched };
    if (unreduced === undefined) return finished;
    // Another search would stop at once, and lose the violations and the checkpoint of this one.
    if (stop()) return { ...finished, temporalOutcomes: { ...temporalOutcomes, cut: "stopped" } };
    pausable?.dropGraph();
    return explore(unreduced, undefined);
  };
  let finished = await explore(reductionOf(make, engine, selected, options), options.from);
  if (options.induct !== undefined && isBaseCaseCut(engine, finished.search)) {
    limits.maxStates = undefined;
    limits.maxDepth = 1;
    limits.continueAfterViolation &&= selected.length > 1;
    finished = await explore(finished.reduction, undefined);
    if (finished.search.counters.end === "max-depth") finished.search.counters.end = "max-states";
  }
  const { search, searchResult, temporalOutcomes, engine: used, reduction, prepared, searched } = finished;
  const inductiveOptions = { ...options, isCompiled: used.name === "generated", stop };
  const outcomes = await checkInductiveSteps(temporalOutcomes, engine, searchResult, selected, inductiveOptions, () =>
    reportProgress(search, 0),
  );
  const cut = cutOf(outcomes.cut ?? search.counters.end, options, {
    states: search.counters.states,
    failure: outcomes.failure ?? search.counters.failure,
  });
  if (cut === undefined) options.onDecided?.(violatedInSearch(engine, searchResult));
  const choices = options.why ? await findPointsOfNoReturn(make(model, claims), searchResult, stop) : NO_CHOICES;
  const claimsDecided = elapsed();
  const hasNamedClaims = options.claims !== undefined;
  const about = {
    selected,
    hasNamedClaims,
    temporal: outcomes,
    cut,
    engine: used,
    symmetry: reduction.describe(search),
    choices,
  };
  const result = buildResult(engine, searchResult, { ...about, seconds: totalSeconds() });
  const phases = { prepared, searched, claimsDecided, concluded: elapsed() };
  options.onProfile?.(profileOf(engine, search, { engine: used.name, ...phases }));
  return engine.conclude?.(result) ?? result;
}

function cutOf(
  end: End | undefined,
  options: CheckOptions,
  { states, failure = "" }: Pick<SearchCounters, "states" | "failure">,
): Cut | undefined {
  const { maxStates, maxDepth, seconds, signal, memory, disk } = options;
  switch (end) {
    case "max-states":
      return { kind: end, limit: maxStates ?? 0 };
    case "max-depth":
      return { kind: end, limit: maxDepth ?? 0 };
    case "stopped":
      if (signal?.aborted) return { kind: signal.reason === "memory" ? "memory" : "interrupted" };
      return seconds === undefined ? { kind: "interrupted" } : { kind: "time", seconds };
    case "memory":
      if (failure === NUMBERS_EXHAUSTED) return { kind: "max-states", limit: states };
      if (failure === STORE_EXHAUSTED) return { kind: end };
      return { kind: end, limit: memory, disk: disk !== undefined };
    case "disk":
    case "cluster":
      return { kind: end, reason: failure };
    case "exhausted":
    case "violation":
    case undefined:
      return undefined;
  }
}
