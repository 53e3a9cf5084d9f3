import type { Engine } from "../core/contracts/engine.js";
import type { TemporalSemantics } from "../core/contracts/temporal.js";
import { BreadthFirst, type BreadthOptions } from "../core/search/breadth-first.js";
import { type PathState, stepTo } from "../core/search/path.js";
import type { FoundStep } from "../core/search/verdicts.js";
import { NOWHERE } from "../core/search/visited-set.js";
import { unconfirmed } from "../core/verdict/confirm.js";
import { sampledNumbers } from "../speed/search/storage/state-sample.js";
import { Exploration } from "./liveness/explore.js";
import type { GraphWithPredicates, SearchResult } from "./outcome/search-result.js";
import { graphClaims } from "./temporal/graph-claims.js";
import { InterpretedPredicates } from "./temporal/interpreted-predicates.js";
import { type RefinementCheck, refinementChecks } from "./temporal/refinement.js";
import { StepLabels } from "./temporal/step-labels.js";

interface ReferenceOptions extends BreadthOptions {
  /** See `Engine.orderedSystem`. Default: true for a depth-first search. */
  readonly isOrdered?: boolean;
  readonly isUnmemoised?: boolean | undefined;
}

/** The search of the reference interpreter, with refinements and the state graph. */
export class ReferenceSearch<S> extends BreadthFirst<S> implements SearchResult<S> {
  readonly isInterpreted = true;
  readonly isRecorded: boolean;
  readonly refinedSteps: Map<number, FoundStep<number> | undefined>;
  readonly #engine: Engine<S>;
  readonly #options: BreadthOptions;
  readonly #refinements: readonly RefinementCheck<S>[];
  /** The states whose paths the plain engine has confirmed. */
  readonly #confirmed = new Set([NOWHERE]);
  #limit = Number.POSITIVE_INFINITY;

  /** @param selected indices into `Outline.claims` */
  constructor(engine: Engine<S>, selected: readonly number[], options: ReferenceOptions) {
    const hasGraph = graphClaims(engine.model, selected).length > 0;
    const { isOrdered = engine.system.isNewestFirst, isUnmemoised = false } = options;
    const system = (hasGraph && engine.recordingSystem?.()) || engine.system;
    const isRecorded = system !== engine.system;
    super((isOrdered && !isRecorded && engine.orderedSystem?.(isUnmemoised)) || system, options);
    this.isRecorded = isRecorded;
    engine.watch?.(this.counters);
    this.#engine = engine;
    this.#options = options;
    this.#refinements = refinementChecks(engine, selected);
    this.refinedSteps = new Map(this.#refinements.map(({ claim }) => [claim, undefined]));
  }

  get position(): number {
    return this.counters.expanded;
  }

  yieldAt(position: number): void {
    this.#limit = position;
  }

  override advance(count: number): boolean {
    const goesOn = super.advance(Math.min(count, this.#limit - this.position));
    if (!this.system.hasWrongMemo) return goesOn;
    this.counters.hasWrongMemo = true;
    this.counters.end ??= "stopped";
    return false;
  }

  get isPlain(): boolean {
    return this.system.isMemoised !== true;
  }

  override path(number: number): readonly PathState<S>[] {
    if (!this.isPlain) this.#confirmStepsTo(number);
    return super.path(number);
  }

  #confirmStepsTo(number: number): void {
    const { store } = this;
    const { system } = this.#engine;
    for (let at = number; !this.#confirmed.has(at); at = store.predecessor(at)) {
      this.#confirmed.add(at);
      const from = store.predecessor(at);
      if (from === NOWHERE) return;
      const step = stepTo(system, store.state(from), store.branch(at));
      if (step === undefined || ("state" in step && !system.equals(step.state, store.state(at))))
        throw unconfirmed("a step");
    }
  }

  get symmetry() {
    return this.#engine.reducedBy;
  }

  sample(isByNumber?: boolean): readonly (() => S)[] {
    const end = this.counters.states + this.counters.outside;
    const numbers = isByNumber || end === 0 ? sampledNumbers(end) : [...sampledNumbers(end - 1), end - 1];
    return numbers.map((number) => () => this.store.state(number));
  }

  insideStates(): readonly S[] {
    const { store } = this;
    return Array.from({ length: store.size }, (_, id) => id)
      .filter((id) => !store.isOutside(id))
      .map((id) => store.state(id));
  }

  override checkStep(before: S, after: S, from: number, branch: number): void {
    for (const refinement of this.#refinements) {
      if (this.refinedSteps.get(refinement.claim) !== undefined || refinement.isStep(before, after)) continue;
      this.refinedSteps.set(refinement.claim, { from, branch });
      this.verdicts.hasFailed = true;
    }
    super.checkStep(before, after, from, branch);
  }

  buildGraph(
    claims: readonly number[],
    semantics: TemporalSemantics<S>,
    stop: (() => boolean) | undefined,
  ): GraphWithPredicates<S> {
    const labels = this.symmetry && new StepLabels(this.#engine, semantics, this.symmetry, claims);
    const [{ hasLoops }, hasSteps] = [semantics, semantics.hasSteps?.bind(semantics)];
    const { loss } = labels ?? semantics.fairness;
    const options = { ...this.#options, stop, hasOrbits: labels !== undefined, hasLoops, hasSteps, loss };
    const graph = new Exploration(this.system, labels?.steps ?? semantics.steps.bind(semantics), options);
    return { graph, labels, predicates: new InterpretedPredicates(semantics, graph) };
  }
}
