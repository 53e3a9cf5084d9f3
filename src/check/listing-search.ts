import { present } from "../core/base/present.js";
import type { Engine } from "../core/contracts/engine.js";
import type { BreadthOptions } from "../core/search/breadth-first.js";
import { NOWHERE } from "../core/search/visited-set.js";
import { confirmTruth } from "../core/verdict/confirm.js";
import { ReferenceSearch } from "./reference-search.js";

/*
 * Lists the violations as TLC does under `-continue`, while it finds them:
 *
 *   an initial state      each invariant that it violates
 *   a later state         the first such invariant; outside the constraints, each time that a step leads there
 *   a step                then the first step invariant that it violates
 *
 * A deadlock or an error ends the search. As always, the verdicts have the first violation of each claim.
 */

export interface ViolationListener {
  /** Called when the search has passed all initial states. `generated` includes repetitions. */
  onInitial(generated: number, distinct: number): void;
  /** Receives an index into `Outline.claims`, and states of the engine. Returns false to end the search. */
  onViolation(claim: number, path: readonly unknown[]): boolean;
}

export class ListingSearch<S> extends ReferenceSearch<S> {
  readonly #engine: Engine<S>;
  readonly #listener: ViolationListener;
  #generatedInitial = 0;

  constructor(engine: Engine<S>, selected: readonly number[], options: BreadthOptions, listener: ViolationListener) {
    super(engine, selected, { ...options, isOrdered: true });
    this.#engine = engine;
    this.#listener = listener;
  }

  override advance(count: number): boolean {
    const { counters } = this;
    if (counters.level === 0 && super.advance(0)) this.#listener.onInitial(this.#generatedInitial, counters.initial);
    return super.advance(count);
  }

  override addState(state: S, predecessor: number, branch: number): number | undefined {
    if (predecessor === NOWHERE) this.#generatedInitial += 1;
    return super.addState(state, predecessor, branch);
  }

  protected override revisit(state: S, id: number, predecessor: number): void {
    this.checkInvariants(state, id, predecessor);
  }

  override addStep(before: S, _after: S, next: S, from: number, branch: number): number | undefined {
    const id = this.addState(next, from, branch);
    if (id !== undefined) this.checkStep(before, next, from, branch);
    if (this.verdicts.hasFailed) this.counters.end ??= "violation";
    return this.counters.end === undefined ? id : undefined;
  }

  override checkStep(before: S, after: S, from: number, branch: number): void {
    const { system, verdicts } = this;
    for (let index = 0; index < system.stepInvariants; index++) {
      const truth = system.stepInvariant(index, before, after);
      if (truth === true) continue;
      if (truth === false) {
        if (!this.isPlain) confirmTruth(false, this.#engine.system.stepInvariant(index, before, after), "a violation");
        verdicts.violatingSteps[index] ??= { from, branch };
        this.#list(present(this.#engine.stepInvariants[index]), from, after);
      } else verdicts.fault(truth, { kind: "step invariant", index, branch }, from);
      return;
    }
  }

  protected override checkInvariants(state: S, id: number, from = this.store.predecessor(id)): void {
    const { system, verdicts } = this;
    for (let index = 0; index < system.invariants; index++) {
      const truth = system.invariant(index, state);
      if (truth === true) continue;
      if (truth === false) {
        if (!this.isPlain) confirmTruth(false, this.#engine.system.invariant(index, state), "a violation");
        verdicts.violations[index] ??= id;
        this.#list(present(this.#engine.invariants[index]), from, state);
      } else verdicts.fault(truth, { kind: "invariant", index }, id);
      if (from !== NOWHERE || verdicts.hasFailed) return;
    }
  }

  #list(claim: number, from: number, last: S): void {
    const path = [...this.path(from).map(({ state }) => state), last];
    if (!this.#listener.onViolation(claim, path)) this.verdicts.hasFailed = true;
  }
}
