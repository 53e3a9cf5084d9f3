import type { Engine } from "../../core/contracts/engine.js";
import { hasAbstractFairness, type Outline } from "../../core/contracts/outline.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import { isExhaustion, type TimeSliced, type Work } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { reasonOf } from "../../speed/search/storage/memory-budget.js";
import type { SearchResult } from "../outcome/search-result.js";
import { TemporalClaims, type TemporalOutcomes } from "./claims.js";

/** A search that can pause, so that the states found so far can be examined. */
export interface PausableSearch<S> extends SearchResult<S>, Work {
  /** How many states, the first ones, are expanded or excluded. */
  readonly position: number;
  /** Lets `advance` do nothing more once the search is at this position. */
  pauseAt(position: number): void;
  endAtViolation(): void;
  endAtDiskError(reason: string): void;
  /** Frees the memory of the graph. */
  dropGraph(): void;
}

/** The number of expanded states at the first examination. A smaller search ends before it. */
const FIRST_PAUSE = 1 << 16;

/**
 * The same if all claims are refinements. Their examinations share no search for cycles, and an earlier one adds 11 %
 * to the time of specs/bakery_distributed.steps.
 */
const FIRST_PAUSE_OF_REFINEMENTS = 1 << 17;

/** The ratio of two pauses. With 2, `Served` in the model `bakery_waits` takes a sixth more processor time. */
const GROWTH = 4;

/**
 * Runs a search, and examines the states found so far each time that their number has quadrupled. If a behaviour among
 * them violates a temporal claim, the search ends. Each examination continues the graph of the one before.
 */
export class EarlyRefutation<S> implements Work {
  readonly semantics: TemporalSemantics<S>;
  readonly #engine: Engine<S>;
  readonly #search: PausableSearch<S>;
  readonly #stop: () => boolean;
  readonly #claims: readonly number[];
  #nextPause: number;
  #examination: TimeSliced<void> | undefined;
  /** See `TemporalClaims.refutation`. If there is one, the search has ended. */
  refutation: TemporalOutcomes | undefined;
  /** The time that the examinations have taken. */
  seconds = 0;

  constructor(
    engine: Engine<S>,
    search: PausableSearch<S>,
    claims: readonly number[],
    stop: () => boolean,
    firstPause = firstPauseOf(engine.model, claims),
  ) {
    this.#engine = engine;
    this.semantics = (search.symmetry?.eager ?? engine).temporal();
    this.#search = search;
    this.#claims = claims;
    this.#stop = stop;
    this.#nextPause = firstPause;
    // A resumed search goes on where it was.
    while (this.#nextPause < search.position) this.#nextPause *= GROWTH;
    search.pauseAt(this.#nextPause);
  }

  get isExamining(): boolean {
    return this.#examination !== undefined;
  }

  advance(pieces: number): boolean {
    const search = this.#search;
    if (this.#examination === undefined) {
      const hasMore = search.advance(pieces);
      if (hasMore && search.position >= this.#nextPause) this.#examination = this.#examine();
      return hasMore;
    }
    const start = performance.now();
    for (let left = pieces; left > 0 && this.#examination !== undefined; left--)
      if (this.#examination.next().done) this.#examination = undefined;
    this.seconds += (performance.now() - start) / 1000;
    if (this.#examination !== undefined && this.#stop()) {
      this.#examination = undefined;
      // The search does not pause again before it stops.
      this.#pauseAt(Number.POSITIVE_INFINITY);
    }
    return search.counters.end === undefined;
  }

  *#examine(): TimeSliced<void> {
    const temporal = new TemporalClaims(this.#engine, this.semantics, this.#claims, this.#stop, this.#search);
    try {
      while (temporal.advance(1)) yield;
      if (temporal.cut === "memory") return this.#pauseNoMore();
      if (temporal.cut === undefined) yield* temporal.decide([]);
    } catch (error) {
      if (!isExhaustion(error)) this.#search.endAtDiskError(reasonOf(error));
      this.#pauseNoMore();
    }
    this.refutation = temporal.refutation;
    if (this.refutation !== undefined) this.#search.endAtViolation();
    this.#pauseAt(GROWTH * this.#nextPause);
  }

  #pauseNoMore(): void {
    this.#search.dropGraph();
    this.#pauseAt(Number.POSITIVE_INFINITY);
  }

  #pauseAt(position: number): void {
    this.#nextPause = position;
    this.#search.pauseAt(position);
  }
}

function firstPauseOf(model: Outline, claims: readonly number[]): number {
  return claims.every((claim) => claimOf(claim, model).kind === "refines") ? FIRST_PAUSE_OF_REFINEMENTS : FIRST_PAUSE;
}

/** Returns the claims of which a part of the states can have a counterexample. */
export function refutable(model: Outline, claims: readonly number[]): readonly number[] {
  const properties = claims.filter((claim) => ["property", "always possible"].includes(claimOf(claim, model).kind));
  // Refinements take longest, and the time after a stop is limited.
  return [...properties, ...claims.filter((claim) => hasAbstractFairness(claim, model))];
}
