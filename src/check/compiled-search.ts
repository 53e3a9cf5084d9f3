import { type CompiledModel, claimKinds, FALSE, FAULT } from "../compiler/abi/abi.js";
import type { Counters, Engine } from "../engine/engine.js";
import type { SearchCounters } from "../engine/search-counters.js";
import type { RefinedSpec, TemporalSemantics, ViewChange, ViewPart } from "../engine/temporal.js";
import type { Fault, Truth } from "../engine/transition-system.js";
import { Projection } from "../search/graph/projection.js";
import { OrbitSystem } from "../search/orbit-system.js";
import type { Checkpoint, Names, SearchEvent, Snapshot, SymmetryNote } from "../search/packed/checkpoint.js";
import type { PackedOptions } from "../search/packed/options.js";
import { type RetainedStates, withOpenStates } from "../search/packed/retained-states.js";
import { PackedSearch } from "../search/packed/search.js";
import type { SearchListener } from "../search/packed/search-listener.js";
import {
  createSnapshot,
  hasUncheckedSteps,
  isOfOtherSpec,
  namesOf,
  specChecksum,
  VerifiedCheckpoint,
} from "../search/packed/snapshot.js";
import { PathReplay, type PathState, stepTo } from "../search/path.js";
import { type During, type FoundStep, Verdicts } from "../search/verdicts.js";
import { present } from "../values/value.js";
import { hasSamePaths } from "./compare-paths.js";
import type { Effort } from "./outcome/profile.js";
import type { AbstractSteps, GraphWithPredicates } from "./outcome/search-result.js";
import { type CompiledGraph, compiledGraph } from "./temporal/compiled-graph.js";
import type { PausableSearch } from "./temporal/early-refutation.js";
import { StepLabels } from "./temporal/step-labels.js";

/*
 * Adapts a compiled search to `SearchResult`. Compiled code only reports that something is false, or that evaluation
 * failed somewhere. The engine replays the path to find the states and the error. Packed states are never unpacked.
 * This also detects a disagreement of the two engines: if the engine finds nothing wrong, that is reported as an
 * internal error.
 */

/** The most states whose steps are added to the graph after a stop. The limit lets the check end soon. */
const MAX_STATES_AT_STOP = 1 << 17;

export interface CompiledSearchOptions extends PackedOptions {
  readonly from?: Checkpoint | undefined;
  readonly continueAfterViolation: boolean;
  /** See `BreadthOptions`. */
  readonly isDecidedByLevel?: boolean | undefined;
  readonly symmetryNote?: SymmetryNote | undefined;
  /** The refinements that the compiled model checks, as indices into `Outline.claims`. */
  readonly refinements?: readonly number[] | undefined;
}

export class CompiledSearch<S> implements PausableSearch<S>, SearchListener {
  readonly verdicts: Verdicts<S, number>;
  readonly refinedSteps: Map<number, FoundStep<number> | undefined>;
  readonly #engine: Engine<S>;
  readonly #compiledModel: CompiledModel;
  readonly #search: PackedSearch;
  readonly #continueAfterViolation: boolean;
  readonly #isDecidedByLevel: boolean;
  readonly #symmetryNote: SymmetryNote | undefined;
  /** With `isDecidedByLevel`: the claims that were decided at this level. */
  readonly #decidedAtLevel = new Set<number>();
  readonly #replay: PathReplay<S>;
  /** Errors that were reported: what was evaluated, and the location. */
  readonly #reportedErrors = new Set<string>();
  /** Events of the search, the first of each kind. */
  readonly #events = new Map<string, SearchEvent>();
  /** True while the events of an earlier search are replayed. Its sites of errors may have other numbers. */
  #isRestoring = false;
  #turns = 0;
  #graph: CompiledGraph<S> | undefined;

  /** `engine` is for the same model and claims as `compiledModel`. */
  constructor(engine: Engine<S>, compiledModel: CompiledModel, options: CompiledSearchOptions) {
    this.#engine = engine;
    this.#compiledModel = compiledModel;
    this.#continueAfterViolation = options.continueAfterViolation;
    this.#isDecidedByLevel = options.isDecidedByLevel ?? false;
    this.#symmetryNote = options.symmetryNote;
    this.#replay = new PathReplay(engine.system);
    this.verdicts = new Verdicts(engine.system);
    this.refinedSteps = new Map(options.refinements?.map((claim) => [claim, undefined]));
    const from = options.from && new VerifiedCheckpoint(options.from, this.#names);
    if (from !== undefined && isOfOtherSpec(from.head, engine, compiledModel))
      throw from.foreign("its spec has another text or other constants");
    const isAnyStepUnchecked = hasUncheckedSteps(this.#names, options.from);
    this.#search = new PackedSearch(compiledModel, this, {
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
    return namesOf(this.#engine, [...this.refinedSteps.keys()]);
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

  get symmetry() {
    return this.#engine.reducedBy;
  }

  get spilled(): number {
    return this.#search.spilled;
  }

  get effort(): Effort {
    return { workers: this.#search.profile, costs: this.#search.costs };
  }

  advance(blocks: number): boolean {
    this.#turns += 1;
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
    this.#search.pauseAt = position;
  }

  endAtDiskError(reason: string): void {
    this.counters.failure = reason;
    this.#search.end("disk");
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
    const source = {
      engine: this.#engine,
      compiledModel: this.#compiledModel,
      retained,
      labels: this.symmetry && new StepLabels(this.#engine, semantics, this.symmetry, claims),
      path: (state: number) => this.path(state),
      state: (state: number) => this.#state(state),
    };
    return compiledGraph(source, claims, semantics, stop);
  }

  abstractSteps(refined: RefinedSpec): AbstractSteps | undefined {
    return this.#graph?.abstractSteps(refined);
  }

  /** Groups all states by the values of expressions. `onChange` receives each kind of step between two groups. */
  groupStates(parts: readonly ViewPart[], onChange: (change: ViewChange) => boolean): Projection {
    return new Projection(present(this.#search.retained), present(this.#compiledModel.view?.(parts)), onChange);
  }

  path(number: number): PathState<S>[] {
    return this.#replay.path(this.#search.path(number));
  }

  sample(): readonly (() => S)[] {
    return this.#search.sample().map((decode) => () => this.#engine.stateOf(decode()));
  }

  onVerdict(kindIndex: number, index: number, value: number, number: number): boolean {
    const kind = claimKinds[kindIndex] ?? "constraint";
    const event: SearchEvent = ["verdict", kindIndex, index, value, number];
    if (value >= FAULT) {
      const evaluate = (): Truth => this.#engine.system[kind](index, this.#state(number));
      this.#addFault({ kind, index }, value - FAULT, number, evaluate, event);
      return this.#isOver();
    }
    this.#addEvent(`${kind} ${index} ${value}`, event);
    if (kind === "invariant") {
      this.verdicts.violated(index, number);
      this.#markDecided(index);
    } else if (kind === "reachable") {
      this.verdicts.witnessed(index, number);
      this.#markDecided(this.#engine.system.invariants + index);
    }
    return this.#isOver();
  }

  onStepVerdict(index: number, value: number, from: number, branch: number): boolean {
    const event: SearchEvent = ["step", from, branch, index, value];
    const { system } = this.#engine;
    const refinement = [...this.refinedSteps.keys()][index - system.stepInvariants];
    if (refinement !== undefined) {
      // The engine finds out later whether the step is wrong or the mapping fails.
      this.#addEvent(`step invariant ${index}`, event);
      this.refinedSteps.set(refinement, this.refinedSteps.get(refinement) ?? { from, branch });
      this.verdicts.hasFailed = true;
      this.#markDecided(system.invariants + system.reachables + index);
      return this.#isOver();
    }
    // Compiled code has evaluated the state's later steps already, but a violated claim has no further errors.
    if (this.verdicts.violatingSteps[index] !== undefined) return this.#isOver();
    if (value >= FAULT) {
      const evaluate = (): Truth => {
        const before = this.#state(from);
        const step = stepTo(system instanceof OrbitSystem ? system.original : system, before, branch);
        return step !== undefined && "state" in step && system.stepInvariant(index, before, step.state);
      };
      this.#addFault({ kind: "step invariant", index, branch }, value - FAULT, from, evaluate, event);
      return this.#isOver();
    }
    this.#addEvent(`step invariant ${index}`, event);
    this.verdicts.violatedByStep(index, { from, branch });
    this.#markDecided(system.invariants + system.reachables + index);
    return this.#isOver();
  }

  #markDecided(index: number): void {
    if (this.#isDecidedByLevel) this.#decidedAtLevel.add(index);
    else this.#search.markDecided(index);
  }

  onLevelEnd(): void {
    if (this.#decidedAtLevel.size === 0) return;
    for (const index of this.#decidedAtLevel) this.#search.markDecided(index);
    this.#decidedAtLevel.clear();
  }

  onError(number: number, branch: number, transition: number, location: number): boolean {
    const from = number < 0 ? undefined : number;
    const during: During = from === undefined ? { kind: "init" } : { kind: "step", transition, branch };
    const evaluate = (): Truth => {
      const step = stepTo(this.#engine.system, from === undefined ? undefined : this.#state(from), branch);
      return step !== undefined && "fault" in step ? step.fault : false;
    };
    this.#addFault(during, location, from, evaluate, ["faulted", number, branch, transition, location]);
    return this.#isOver();
  }

  onDeadlock(number: number, value: number): boolean {
    const event: SearchEvent = ["stuck", number, value];
    const evaluate = (): Truth => this.#engine.system.mayTerminate(this.#state(number));
    if (value !== FALSE) this.#addFault({ kind: "end" }, value - FAULT, number, evaluate, event);
    else {
      this.#addEvent("stuck", event);
      this.verdicts.deadlocked(number);
    }
    return this.#isOver();
  }

  snapshot(): Snapshot | undefined {
    const saved = this.#search.save();
    const turn = this.#turns;
    const isCurrent = (): boolean => turn === this.#turns;
    if (saved === undefined) return undefined;
    const event = [...this.#events.values()];
    const head = { ...this.#symmetryNote, told: event, search: saved.search, names: this.#names };
    return createSnapshot({ ...head, spec: specChecksum(this.#engine) }, saved.pieces, isCurrent);
  }

  /** Replays the events of a checkpoint. If there is no room for all of it, none of its events are certain. */
  #restore(from: VerifiedCheckpoint): void {
    if (this.counters.end !== undefined) return;
    from.end();
    const replay = (number: number) => this.#engine.values(this.#state(number));
    if (this.#search.isRebuilt && !hasSamePaths(this.#search, from.head.search.next, replay))
      throw from.foreign("it takes steps in another order");
    this.#isRestoring = true;
    for (const [kind, ...numbers] of from.head.told) {
      const state = numbers[kind === "verdict" ? 3 : 0] ?? 0;
      if (state >= this.#search.found) throw from.damaged("it has a state that was not found");
      this.#replayEvent(kind, numbers);
    }
    this.#isRestoring = false;
  }

  #replayEvent(kind: SearchEvent[0], [first = 0, second = 0, third = 0, fourth = 0]: readonly number[]): void {
    switch (kind) {
      case "verdict":
        return void this.onVerdict(first, second, third, fourth);
      case "step":
        return void this.onStepVerdict(third, fourth, first, second);
      case "faulted":
        return void this.onError(first, second, third, fourth);
      case "stuck":
        return void this.onDeadlock(first, second);
    }
  }

  #addEvent(key: string, event: SearchEvent): void {
    if (!this.#events.has(key)) this.#events.set(key, event);
  }

  /** Adds an error. `evaluate` repeats the evaluation that failed. */
  #addFault(
    during: During,
    location: number,
    where: number | undefined,
    evaluate: () => Truth,
    event: SearchEvent,
  ): void {
    this.verdicts.hasFailed = true;
    const kind = "index" in during ? `${during.kind} ${during.index}` : during.kind;
    if (!this.#isRestoring) {
      if (this.#reportedErrors.has(`${kind} ${location}`)) return;
      this.#reportedErrors.add(`${kind} ${location}`);
    }
    const fault = requireFault(evaluate(), kind);
    const key = `${kind} at ${fault.span.start} ${fault.span.end}`;
    if (this.#events.has(key)) return;
    this.#events.set(key, event);
    this.verdicts.fault(fault, during, where);
  }

  #state(number: number): S {
    return this.#replay.state(number, (state) => this.#search.arrival(state));
  }

  #isOver(): boolean {
    return this.verdicts.hasFailed && !this.#continueAfterViolation;
  }
}

function requireFault(value: Truth, kind: string): Fault {
  if (typeof value === "boolean") throw new Error(`internal error: only compiled code found an error (${kind})`);
  return value;
}
