import { present } from "../core/base/present.js";
import type { Counters, Engine, NumberedStates } from "../core/contracts/engine.js";
import type { SearchCounters } from "../core/contracts/search-counters.js";
import type { RefinedSpec, TemporalSemantics, ViewChange, ViewPart } from "../core/contracts/temporal.js";
import type { Arrival, PathState } from "../core/search/path.js";
import type { CompiledModel } from "../speed/abi/abi.js";
import { Projection } from "../speed/search/graph/projection.js";
import type { Checkpoint, Names, SearchHead, Snapshot, SymmetryNote } from "../speed/search/packed/checkpoint.js";
import type { PackedOptions } from "../speed/search/packed/options.js";
import { type RetainedStates, withOpenStates } from "../speed/search/packed/retained-states.js";
import { PackedSearch } from "../speed/search/packed/search.js";
import {
  createSnapshot,
  hasUncheckedSteps,
  isOfOtherSpec,
  namesOf,
  specChecksum,
  VerifiedCheckpoint,
} from "../speed/search/packed/snapshot.js";
import { sampledNumbers } from "../speed/search/storage/state-sample.js";
import { hasSamePaths } from "./compare-paths.js";
import { LoweredGuard } from "./lowered/guard.js";
import type { AbstractSteps, Effort, GraphWithPredicates } from "./outcome/search-result.js";
import { type EventOptions, ReplayedEvents } from "./replayed-events.js";
import { CompiledGraph } from "./temporal/compiled-graph.js";
import type { PausableSearch } from "./temporal/early-refutation.js";
import { StepLabels } from "./temporal/step-labels.js";

const MAX_REPLAYED_DEPTH = 1000;

/** The most states whose steps are added to the graph after a stop. The limit lets the check end soon. */
const MAX_STATES_AT_STOP = 1 << 17;

export interface CompiledSearchOptions extends PackedOptions, EventOptions {
  readonly from?: Checkpoint | undefined;
  readonly symmetryNote?: SymmetryNote | undefined;
  /** `LoweredModel.shapes` if the model is lowered. `advance` then throws what `LoweredGuard` does. */
  readonly shapes?: string | undefined;
  /** See `CompiledModel`. It needs `retainStates`. */
  readonly dropsWrites?: boolean | undefined;
}

/** Adapts a compiled search to `SearchResult`. Packed states are never unpacked. */
export class CompiledSearch<S> extends ReplayedEvents<S> implements PausableSearch<S> {
  readonly #compiledModel: CompiledModel;
  readonly #search: PackedSearch;
  readonly #notes: Partial<SearchHead>;
  /** The positions of `pauseAt` and `yieldAt`. */
  readonly #limits = { pause: Number.POSITIVE_INFINITY, yield: Number.POSITIVE_INFINITY };
  readonly #dropsWrites: boolean;
  #turns = 0;
  #graph: CompiledGraph<S> | undefined;

  /** `engine` is for the same model and claims as `compiledModel`. */
  constructor(engine: Engine<S>, compiledModel: CompiledModel, options: CompiledSearchOptions) {
    super(engine, options);
    const { symmetryNote, shapes } = options;
    this.#notes = { ...symmetryNote, ...(shapes !== undefined && { shapes }) };
    this.#compiledModel = compiledModel;
    this.#dropsWrites = options.dropsWrites === true;
    const from = options.from && new VerifiedCheckpoint(options.from, this.#names);
    if (from !== undefined && isOfOtherSpec(from.head, engine, compiledModel))
      throw from.foreign("its spec has another text or other constants, or this release has corrected its meaning");
    const isAnyStepUnchecked = hasUncheckedSteps(this.#names, options.from);
    const listener = shapes === undefined ? this : new LoweredGuard(engine, this, options.continueAfterViolation);
    this.#search = new PackedSearch(compiledModel, listener, {
      ...options,
      from,
      retainStates: options.retainStates || isAnyStepUnchecked,
      hasMappedStates:
        options.retainStates && options.refinements?.some((claim) => engine.model.claims[claim]?.kind === "refines"),
      hasUncheckedSteps: isAnyStepUnchecked,
    });
    if (from !== undefined) this.#restore(from);
  }

  get #names(): Names {
    return namesOf(this.engine, [...this.refinedSteps.keys()]);
  }

  get counters(): SearchCounters {
    return this.#search.counters;
  }

  get taken(): ArrayLike<number> {
    return this.#search.taken;
  }

  get changed(): ArrayLike<number> {
    return this.#search.changed;
  }

  get evaluations(): Counters {
    return this.#search.evaluations;
  }

  get spilled(): number {
    return this.#search.spilled;
  }

  get effort(): Effort {
    return { workers: this.#search.profile, costs: this.#search.costs };
  }

  advance(blocks: number): boolean {
    this.#turns += 1;
    this.#search.pauseAt = Math.min(this.#limits.pause, this.#limits.yield);
    const hasMore = this.#search.advance(blocks);
    this.#search.excluded.forEach(({ count, first }, index) => {
      this.verdicts.constraints[index] = { outside: count, example: count === 0 ? undefined : first };
    });
    return hasMore;
  }

  get pausable(): this {
    return this;
  }

  get position(): number {
    return this.#search.position;
  }

  pauseAt(position: number): void {
    this.#limits.pause = position;
  }

  yieldAt(position: number): void {
    this.#limits.yield = position;
  }

  endAtDiskError(reason: string): void {
    this.counters.failure = reason;
    this.#search.end("disk");
  }

  abandon(): void {
    this.#search.release();
    this.dropGraph();
  }

  endAtViolation(): void {
    this.#search.end("violation");
  }

  /** Continues the graph of the previous call if it is for the same semantics and has all the claims. */
  buildGraph(
    claims: readonly number[],
    semantics: TemporalSemantics<S>,
    stop: (() => boolean) | undefined,
  ): GraphWithPredicates<S> | undefined {
    const known = this.#graph?.mayGrow(claims, semantics) ? this.#graph : undefined;
    const retained = this.#statesForGraph(known?.finished ?? 0);
    if (retained === undefined) return undefined;
    if (known === undefined) this.dropGraph();
    const graph = known?.grow(retained, stop) ?? this.#beginGraph(retained, claims, semantics, stop);
    this.#graph = graph;
    return { graph, predicates: graph, labels: graph.labels };
  }

  /** Frees the memory of the graph. */
  dropGraph(): void {
    this.#graph?.release();
    this.#graph = undefined;
  }

  /** @param known how many states the graph has the steps of */
  #statesForGraph(known: number): RetainedStates | undefined {
    const { end } = this.counters;
    if (end === undefined) this.#search.resolveDuplicates();
    const { retained } = this.#search;
    return retained && withOpenStates(retained, end === "stopped" ? known + MAX_STATES_AT_STOP : undefined);
  }

  #beginGraph(
    retained: RetainedStates,
    claims: readonly number[],
    semantics: TemporalSemantics<S>,
    stop: (() => boolean) | undefined,
  ): CompiledGraph<S> {
    const { engine } = this;
    const idsOf = this.#search.idReader();
    const source = {
      engine,
      compiledModel: this.#compiledModel,
      retained,
      labels: this.symmetry && new StepLabels(this.engine, semantics, this.symmetry, claims),
      path: (state: number) => this.path(state),
      state: (state: number) => this.state(state),
      decode: (state: number) =>
        idsOf ? present(engine.ids).stateOf(idsOf(state)) : engine.stateOf(present(this.#search.valuesOf(state))),
    };
    return new CompiledGraph(source, claims, semantics, stop);
  }

  abstractSteps(refined: RefinedSpec): AbstractSteps | undefined {
    return this.#graph?.abstractSteps(refined);
  }

  /** Groups all states by the values of expressions. `onChange` receives each kind of step between two groups. */
  groupStates(parts: readonly ViewPart[], onChange: (change: ViewChange) => boolean): Projection {
    return new Projection(present(this.#search.retained), present(this.#compiledModel.view?.(parts)), onChange);
  }

  numberedStates(): NumberedStates | undefined {
    if (!this.#dropsWrites || this.counters.end !== "exhausted") return undefined;
    const { states, excluded, values } = present(this.#search.retained);
    const row = new Uint8Array(1);
    return {
      length: states.length,
      // Archived states have no values in the heap.
      values: (number) =>
        values?.archived ? this.engine.values(this.state(number)) : present(this.#search.valuesOf(number)),
      isInside: (number) => {
        excluded?.read(number, row);
        return row[0] === 0;
      },
      arrival: (number) => this.arrival(number),
    };
  }

  override path(number: number): PathState<S>[] {
    return this.replay.path(this.#search.path(number));
  }

  sample(isByNumber?: boolean): readonly (() => S)[] {
    const rows = this.#search.sample(isByNumber);
    const numbers = sampledNumbers(this.#search.found);
    // A checkpoint lacks the early rows. They are replayed unless time or memory is short.
    const mayReplay = this.counters.end === "max-states" && this.counters.depth <= MAX_REPLAYED_DEPTH;
    if (isByNumber && mayReplay && rows.length < numbers.length) return numbers.map((each) => () => this.state(each));
    return rows.map((decode) => () => {
      const state = decode();
      return state instanceof Int32Array ? present(this.engine.ids).stateOf(state) : this.engine.stateOf(state);
    });
  }

  protected arrival(number: number): Arrival {
    return this.#search.arrival(number);
  }

  protected markDecided(index: number): void {
    this.#search.markDecided(index);
  }

  snapshot(): Snapshot | undefined {
    const saved = this.#search.save();
    const turn = this.#turns;
    const isCurrent = (): boolean => turn === this.#turns;
    if (saved === undefined) return undefined;
    const event = this.events;
    const head = { ...this.#notes, told: event, search: saved.search, names: this.#names };
    return createSnapshot({ ...head, spec: specChecksum(this.engine) }, saved.pieces, isCurrent);
  }

  /** Replays the events of a checkpoint. If there is no room for all of it, none of its events are certain. */
  #restore(from: VerifiedCheckpoint): void {
    if (this.counters.end !== undefined) return;
    from.end();
    const replay = (number: number) => this.engine.values(this.state(number));
    if (this.#search.isRebuilt && !hasSamePaths(this.#search, from.head.search.next, replay))
      throw from.foreign("it takes steps in another order");
    for (const event of from.head.told) {
      const state = event[event[0] === "verdict" ? 4 : 1] ?? 0;
      if (state >= this.#search.found) throw from.damaged("it has a state that was not found");
      this.restoreEvent(event);
    }
  }
}
