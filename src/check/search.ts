import type { Span } from "../core/base/source.js";
import type { Engine } from "../core/contracts/engine.js";
import type { EngineUsed } from "../core/contracts/result.js";
import type { BreadthOptions } from "../core/search/breadth-first.js";
import type { LoweredModel, Lowering, LoweringLimits } from "../speed/abi/lowering.js";
import type { Checkpoint, Snapshot, SymmetryNote } from "../speed/search/packed/checkpoint.js";
import type { TeamGrowth } from "../speed/search/runtime/team-growth.js";
import type { SearchResult } from "./outcome/search-result.js";
import type { PausableSearch } from "./temporal/early-refutation.js";

/** A running search. `advance` does a number of pieces of it and returns false at the end. */
export interface Search<S> extends SearchResult<S> {
  advance(pieces: number): boolean;
  /** How many states it has taken from its queue. */
  readonly position: number;
  /** Lets `advance` do nothing more once the search is at this position. */
  yieldAt(position: number): void;
  /** Returns a snapshot between two pieces; undefined if the search cannot be continued. */
  snapshot?(): Snapshot | undefined;
  /** If defined, other processes search, and this waits for them in place of `advance`. It yields their number. */
  follow?(): AsyncGenerator<number>;
  /** Ends the threads of a search that will not go on. */
  abandon?(): void;
  /** The search itself, if it can pause. */
  readonly pausable?: PausableSearch<S>;
}

export interface StartedSearch<S> {
  /** With `lowerable`, it begins when it is first read. */
  readonly search: Search<S>;
  readonly engine: EngineUsed;
  /** The place of `engine.refused`. */
  readonly refusedAt?: Span | undefined;
  /** Defined if the language can lower the model. */
  readonly lowerable?: Lowerable<S> | undefined;
}

export interface Lowerable<S> {
  readonly growth: TeamGrowth;
  /** See `MoveOptions`. */
  readonly isSmallCopy: boolean;
  lowering(limits: LoweringLimits): Lowering<S>;
  /** Starts the same search with lowered code. */
  start(lowered: LoweredModel, changes: Pick<SearchOptions, "from" | "stop">): StartedSearch<S>;
}

export interface SearchOptions extends BreadthOptions {
  /** All claims of the check, as indices into `Outline.claims`. */
  readonly selected: readonly number[];
  readonly symmetryNote?: SymmetryNote | undefined;
  readonly from?: Checkpoint | undefined;
  /** See `CompileModelOptions`. */
  readonly isUnmemoised?: boolean | undefined;
  /** See `CompileModelOptions`. */
  readonly dropsWrites?: boolean | undefined;
  /** True if the code for the state graph is not compiled on trial before the search. */
  readonly skipsTrial?: boolean | undefined;
}

/** Starts a search. `claims` are those of the engine. `isReduced`: states stand for their orbits. */
export type StartSearch<S> = (
  engine: Engine<S>,
  options: SearchOptions,
  claims: readonly number[],
  isReduced: boolean,
) => StartedSearch<S>;
