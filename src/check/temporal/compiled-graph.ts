import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Engine } from "../../core/contracts/engine.js";
import { asUnsupported, Unsupported } from "../../core/contracts/language/unsupported.js";
import {
  type Atom,
  type FairChoices,
  type Property,
  type RefinedSpec,
  type TemporalSemantics,
  TooManyCases,
} from "../../core/contracts/temporal.js";
import { isExhaustion, type TimeSliced } from "../../core/contracts/time-slices.js";
import { EvaluationFault, type Truth } from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";
import { type CompiledModel, FAULT, TRUE } from "../../speed/abi/abi.js";
import { GraphBuilder } from "../../speed/search/graph/build-graph.js";
import { MappedSteps } from "../../speed/search/graph/mapped-steps.js";
import { StepPredicateTable } from "../../speed/search/graph/step-predicates.js";
import { findStutteringSteps } from "../../speed/search/graph/stuttering-steps.js";
import type { RetainedStates } from "../../speed/search/packed/retained-states.js";
import { Arena, type Bytes, Numbers, type PagedList } from "../../speed/search/storage/paged-list.js";
import { StutteringReceptions } from "../liveness/fair-loss.js";
import type { PredicateTable } from "../liveness/product.js";
import { branchOfStep, type EachStep, type GrowingGraph, type Growth } from "../liveness/state-graph.js";
import type { Predicates, VisitGroups } from "../outcome/search-result.js";
import { evaluateAtom } from "./interpreted-predicates.js";
import { verifyLoweredGraph } from "./lowered-graph.js";
import type { StepLabels } from "./step-labels.js";

/*
 * The graph of a compiled search, for claims about behaviours. States are numbers, and the values of predicates are
 * bits. The engine replays paths to find the states, actors and errors behind them.
 */

export interface CompiledSource<S> {
  readonly engine: Engine<S>;
  readonly compiledModel: CompiledModel;
  readonly retained: RetainedStates;
  /** Defined for a graph of orbits. They include the predicates of steps and the conditions of fairness. */
  readonly labels: StepLabels<S> | undefined;
  path(number: number): readonly PathState<S>[];
  state(number: number): S;
  /** Returns a state with the stored values, without a replay. */
  decode(number: number): S;
}

type Stop = (() => boolean) | undefined;

/** The conditions of fairness take some milliseconds for this many states. */
const STATES_PER_SLICE = 1 << 13;

interface RequestedPredicate {
  readonly atom: Atom;
  /** `actor`: a predicate of steps whose value follows from the actor. */
  readonly about: "state" | "step" | "actor";
}

/** Returns the predicates of a claim. */
export function requestedPredicates<S>(
  claim: number,
  { model }: Engine<S>,
  semantics: TemporalSemantics<S>,
): readonly RequestedPredicate[] {
  const { kind, predicate } = model.claims[claim] ?? {};
  if (kind === "always possible" && predicate !== undefined) {
    return [{ atom: present(semantics.atomOf?.(claim)), about: "state" }];
  }
  if (kind !== "property") return [];
  // The error is reported when the claim is checked.
  const property = unlessThrown([TooManyCases, EvaluationFault], () => semantics.property(claim));
  if (property === undefined) return [];
  const ofSteps = property.assumptions === undefined ? "step" : "actor";
  return property.atoms.map((atom, index) => ({ atom, about: property.isStep(index) ? ofSteps : "state" }));
}

export class CompiledGraph<S> implements GrowingGraph<S>, Predicates<S> {
  readonly isCompiled = true;
  readonly isComplete: boolean;
  cut: "stopped" | "memory" | undefined;
  readonly claims: readonly number[];
  readonly states: number;
  readonly initial: readonly number[];
  /** Available at the end, like `targets` and `actors`. */
  offsets = new Numbers();
  targets = new Numbers();
  actors: PagedList = new Numbers();
  readonly receptions: StutteringReceptions | undefined;
  readonly arena: Arena;
  readonly growth: Growth;
  /** How many states, the first ones, have all their steps. */
  readonly finished: number;
  readonly #source: CompiledSource<S>;
  readonly #semantics: TemporalSemantics<S>;
  readonly #requested: ReadonlyMap<number, readonly RequestedPredicate[]>;
  readonly #stop: Stop;
  /** For each claim the indices of its predicates among all predicates of states or of steps. */
  readonly #numbers = new Map<number, readonly number[]>();
  readonly #ofStates: readonly Atom[];
  /** Indices of the conditions of fairness among the predicates of states or of steps. */
  readonly #conditions: readonly { readonly about: RequestedPredicate["about"]; readonly index: number }[];
  readonly #ofSteps: readonly Atom[];
  readonly #builder: GraphBuilder | undefined;
  /** Also undefined if there are no predicates of steps. */
  readonly #stepTable: StepPredicateTable | undefined;
  /** By refinement mapping. */
  readonly #mappedSteps: Map<RefinedSpec["parts"], MappedSteps>;
  #isBuilt = false;
  /** What is left to do once the steps are known. */
  #finishing: TimeSliced<void> | undefined;
  /** How many states, the first ones, `verifyLoweredGraph` has seen. */
  #verified: number;
  readonly #stateCache = new Map<number, S>();

  /**
   * @param previous has the steps of some states already
   * @throws Unsupported if a requested predicate is
   */
  constructor(
    source: CompiledSource<S>,
    claims: readonly number[],
    semantics: TemporalSemantics<S>,
    stop: Stop,
    previous?: CompiledGraph<S>,
  ) {
    const { engine, retained } = source;
    const requested = previous
      ? previous.#requested
      : new Map(claims.map((claim) => [claim, requestedPredicates(claim, engine, semantics)]));
    this.isComplete = retained.isComplete;
    this.#source = source;
    this.#semantics = semantics;
    this.#requested = requested;
    this.#stop = stop;
    this.claims = [...requested.keys()];
    this.states = retained.states.length;
    this.initial =
      previous?.initial.length === retained.initial
        ? previous.initial
        : Array.from({ length: retained.initial }, (_, number) => number);
    const atoms: Record<RequestedPredicate["about"], Atom[]> = { state: [], step: [], actor: [] };
    const indices = new Map<Atom, number>();
    for (const [claim, each] of requested) {
      this.#numbers.set(
        claim,
        each.map(({ atom, about }) => indices.getOrInsertComputed(atom, () => atoms[about].push(atom) - 1)),
      );
    }
    const conditions = source.labels ? [] : semantics.fairness.conditions;
    this.#conditions = conditions.map((each) => ({ about: each.about, index: atoms[each.about].push(each) - 1 }));
    this.#ofStates = atoms.state;
    this.#ofSteps = source.labels ? [] : atoms.step;
    const begin = <T>(write: () => T) => this.#withMemory(() => written(write));
    this.#builder = previous ? previous.#builder : begin(() => this.#beginGraph());
    this.#stepTable = previous ? previous.#stepTable : begin(() => this.#beginStepTable());
    this.#mappedSteps = previous ? previous.#mappedSteps : new Map();
    const arena = this.#builder?.arena ?? new Arena();
    const { loss } = source.labels ?? semantics.fairness;
    this.receptions = previous ? previous.receptions : loss && new StutteringReceptions(loss, arena);
    this.arena = new Arena(arena);
    this.finished = retained.finished;
    this.#verified = previous ? previous.#verified : 0;
    this.growth = { finished: this.finished, arena, parts: previous?.growth.parts ?? new Map() };
  }

  /** True if `grow` can continue the graph for these claims. */
  mayGrow(claims: readonly number[], semantics: TemporalSemantics<S>): boolean {
    // A refinement has no predicates.
    const isCovered = (claim: number): boolean =>
      this.claims.includes(claim) || (this.#hasActors && this.#kindOf(claim) === "refines");
    return semantics === this.#semantics && claims.every(isCovered) && this.cut === undefined;
  }

  /** True if some claim depends on fairness. */
  get #hasActors(): boolean {
    return this.claims.some((claim) => this.#kindOf(claim) !== "always possible");
  }

  #kindOf(claim: number) {
    return this.#source.engine.model.claims[claim]?.kind;
  }

  /** Returns the graph of all states that the same search has found since. This one cannot be used afterwards. */
  grow(retained: RetainedStates, stop: Stop): CompiledGraph<S> {
    this.arena.release();
    this.#built.grow(retained);
    this.#stepTable?.grow(retained);
    for (const steps of this.#mappedSteps.values()) steps.grow(retained);
    return new CompiledGraph({ ...this.#source, retained }, this.claims, this.#semantics, stop, this);
  }

  /** Gives up all memory. The graph cannot be used afterwards. */
  release(): void {
    this.#builder?.releaseNumbers();
    this.growth.arena.release();
  }

  get labels(): StepLabels<S> | undefined {
    return this.#source.labels;
  }

  get hasLoops(): boolean | undefined {
    return this.#semantics.hasLoops;
  }

  get unexplored(): number {
    return this.#stepTable?.left ?? this.#builder?.left ?? this.states;
  }

  isOpen(state: number): boolean {
    return state >= this.finished || this.#builder?.isOutside(state) === true;
  }

  advance(pieces: number): boolean {
    if (this.cut !== undefined || this.#isBuilt) return false;
    const hasMore = this.#withMemory(() => this.#advance(pieces)) ?? false;
    if (hasMore && this.#stop?.()) this.cut = "stopped";
    if (this.cut !== undefined) this.#builder?.endWorkers();
    this.#isBuilt = !hasMore && this.cut === undefined;
    return hasMore && this.cut === undefined;
  }

  #advance(pieces: number): boolean {
    if (this.#finishing === undefined && (this.#built.advance(pieces) || this.#stepTable?.advance(pieces))) return true;
    this.#finishing ??= this.#finish();
    return !this.#finishing.next().done;
  }

  *#finish(): TimeSliced<void> {
    ({ offsets: this.offsets, targets: this.targets, actors: this.actors } = this.#built);
    if (this.#built.model.isLowered) this.#verify();
    if (this.#source.retained.memory.hasSearchEnded) this.#built.releaseNumbers();
    if (this.#conditions.length > 0) yield* this.#applyConditions();
  }

  #verify(): void {
    const [graph, semantics] = [this, this.#semantics];
    const property = semantics.property(present(this.claims[0]));
    const tables = this.#ofStates.map((atom, index) => ({
      atom: property.atoms.indexOf(atom),
      truths: this.#built.truths(index),
      isUsedIfOpen: !this.#built.model.unusedIfOpen?.has(index),
    }));
    verifyLoweredGraph({ ...this.#source, graph, semantics, property, tables }, this.#verified, this.finished);
    this.#verified = this.finished;
  }

  /** Gives each step the actor for the conditions of fairness that are true of it. */
  *#applyConditions(): TimeSliced<void> {
    const { fairness } = this.#semantics;
    const truths = this.#conditions.map(({ about, index }) => ({
      isOfStep: about === "step",
      table: about === "step" ? present(this.#stepTable?.stepTruths[index]) : this.#built.truths(index),
    }));
    const actors = new Numbers(this.arena, this.actors.length);
    for (let state = 0; state < this.states; state++) {
      let isFaulty = !this.isOpen(state) && truths.some(({ isOfStep, table }) => !isOfStep && table.at(state) >= FAULT);
      const end = this.offsets.at(state + 1);
      for (let step = this.offsets.at(state); step < end; step++) {
        const actor = fairness.actorWhere(this.actors.at(step), (condition) => {
          const { isOfStep, table } = present(truths[condition]);
          const truth = table.at(isOfStep ? step : state);
          isFaulty ||= truth >= FAULT;
          return truth === TRUE;
        });
        actors.set(step, actor);
      }
      if (isFaulty && this.#semantics.fairnessFault === undefined) this.#semantics.steps(this.state(state), () => true);
      if ((state + 1) % STATES_PER_SLICE === 0) yield;
    }
    this.actors = actors;
  }

  findState(state: S): number | undefined {
    for (const [number, known] of this.#stateCache) if (known === state) return number;
    return undefined;
  }

  state(number: number): S {
    return this.#stateCache.getOrInsertComputed(number, () => this.#source.state(number));
  }

  path(number: number): readonly PathState<S>[] {
    return this.#source.path(number);
  }

  /** One actor of compiled code may stand for several with the same groups and transfers. */
  branchOf(from: number, step: number): number {
    const { system } = this.#source.engine;
    const to = this.state(this.targets.at(step));
    const { fairness } = this.#semantics;
    const keyOf = (actor: number) => JSON.stringify([fairness.groupsOf(actor), fairness.loss?.transfersOf(actor)]);
    const wanted = this.actors.at(step);
    const steps: EachStep<S> = (state, visit) =>
      this.#semantics.steps(state, (next, branch, actor) =>
        visit(next, branch, !this.hasLoops && keyOf(actor) === keyOf(wanted) ? wanted : actor),
      );
    return branchOfStep(system, steps, this.state(from), to, wanted);
  }

  tableFor(claim: number, property: Property<S>): PredicateTable {
    const number = (atom: number): number => present(this.#numbers.get(claim)?.[atom]);
    const tables: Bytes[] = [];
    return {
      ofState: (atom, state) => {
        if (tables[atom] === undefined) tables[atom] = this.#built.truths(number(atom));
        const value = tables[atom]?.at(state) ?? FAULT;
        return value < FAULT ? value === TRUE : evaluateAtom(property, this, atom, state, undefined);
      },
      tableOf: (atom) => this.#built.truths(number(atom)),
      ofStep: (atom, step, from, to) => {
        const { stateTruths, stepTruths } = present(this.#stepTable);
        const value = (step < 0 ? stateTruths[number(atom)]?.at(from) : stepTruths[number(atom)]?.at(step)) ?? FAULT;
        return value < FAULT ? value === TRUE : evaluateAtom(property, this, atom, from, to);
      },
    };
  }

  abstractSteps(refined: RefinedSpec): MappedSteps {
    const { retained, compiledModel } = this.#source;
    const compile = () => new MappedSteps(retained, present(compiledModel.mappedSteps?.(refined)), this.growth.arena);
    return this.#mappedSteps.getOrInsertComputed(refined.parts, () => written(compile));
  }

  holdsIn(claim: number, state: number): Truth {
    const value = this.#built.truths(present(this.#numbers.get(claim)?.[0])).at(state);
    return value < FAULT ? value === TRUE : this.#semantics.holdsIn(claim, this.state(state));
  }

  findStutteringGroups(choices: FairChoices<S>, visit: VisitGroups): TimeSliced<void> {
    const { retained, compiledModel, decode } = this.#source;
    return findStutteringSteps(
      retained,
      present(compiledModel.fairChoices?.(choices.atoms)),
      (state) => choices.stutteringActors(retained.values?.archived ? decode(state) : this.state(state)),
      (state, actors, isTrue) => visit(state, choices.stutteringOf(actors, isTrue)),
    );
  }

  #beginGraph(): GraphBuilder {
    const { compiledModel, labels } = this.#source;
    const code = labels
      ? compiledModel.labelledSteps?.(this.#ofStates, labels.atoms, this.#hasActors)
      : compiledModel.statePredicates?.(this.#ofStates, this.#hasActors);
    if (code === undefined) throw new Unsupported("behaviours", undefined);
    const actorsOf = (state: number, count: number): number[] => {
      if (!this.#hasActors) return new Array(count).fill(0);
      const actors: number[] = [];
      // After each drop, actors are asked for again. Replays of their paths would fill the memory.
      const isDecoded = code.isLowered || this.#source.retained.values?.archived !== undefined;
      const from = isDecoded ? this.#source.decode(state) : this.state(state);
      this.#semantics.steps(from, (_, __, actor) => actors.push(actor) < count);
      if (this.#semantics.fairnessFault?.state === from) this.#stateCache.set(state, from);
      return actors;
    };
    const { retained } = this.#source;
    if (this.#semantics.fairness.loss === undefined) return new GraphBuilder(retained, code, actorsOf, labels);
    const take = (from: number, to: number, actor: number) => present(this.receptions).take(from, to, actor);
    return new GraphBuilder(retained, { ...code, hasLoops: true }, actorsOf, labels, take);
  }

  #beginStepTable(): StepPredicateTable | undefined {
    const { length } = this.#ofSteps;
    if (length === 0 || this.#builder === undefined) return undefined;
    const code = this.#source.compiledModel.stepPredicates?.(this.#ofSteps);
    if (code === undefined) throw new Unsupported("steps", undefined);
    return new StepPredicateTable(this.#source.retained, code, length, this.#builder);
  }

  get #built(): GraphBuilder {
    if (this.#builder === undefined) throw new Error("internal error: a graph that is not there");
    return this.#builder;
  }

  /** Runs `body`. If memory is exhausted, sets `cut` and returns undefined. */
  #withMemory<T>(body: () => T): T | undefined {
    try {
      return body();
    } catch (error) {
      this.#builder?.endWorkers();
      if (!this.#builder?.isFull && !this.#stepTable?.isFull && !isExhaustion(error)) throw error;
      this.cut = "memory";
      return undefined;
    }
  }
}

/** Code that is too deep for the stack is unsupported, and no lack of memory. */
function written<T>(write: () => T): T {
  try {
    return write();
  } catch (error) {
    throw asUnsupported(error) ?? error;
  }
}
