import type { FairChoices, Property, TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt, type Truth } from "../../core/contracts/transition-system.js";
import type { PredicateTable } from "../liveness/product.js";
import type { StateGraph } from "../liveness/state-graph.js";
import type { Predicates, VisitGroups } from "../outcome/search-result.js";

export class InterpretedPredicates<S> implements Predicates<S> {
  readonly #semantics: TemporalSemantics<S>;
  readonly #graph: StateGraph<S>;

  constructor(semantics: TemporalSemantics<S>, graph: StateGraph<S>) {
    this.#semantics = semantics;
    this.#graph = graph;
  }

  tableFor(_claim: number, property: Property<S>): PredicateTable {
    return new CachedPredicates(property, this.#graph);
  }

  holdsIn(claim: number, state: number): Truth {
    return this.#semantics.holdsIn(claim, this.#graph.state(state));
  }

  *findStutteringGroups(choices: FairChoices<S>, visit: VisitGroups): TimeSliced<void> {
    for (let state = 0; state < this.#graph.states; state++) {
      if (!this.#graph.isOpen(state)) visit(state, choices.stutteringIn(this.#graph.state(state)));
      yield;
    }
  }
}

class CachedPredicates<S> implements PredicateTable {
  readonly #property: Property<S>;
  readonly #graph: StateGraph<S>;
  /** For each atom its values in all states or steps: 0 unknown, 1 false, 2 true. */
  readonly #states = new Map<number, Uint8Array>();
  readonly #steps = new Map<number, Uint8Array>();

  constructor(property: Property<S>, graph: StateGraph<S>) {
    this.#property = property;
    this.#graph = graph;
  }

  ofState(atom: number, state: number): boolean {
    const table = this.#tableOf(this.#states, atom, this.#graph.states);
    if (table[state] === 0) table[state] = this.#evaluate(atom, state, undefined) ? 2 : 1;
    return table[state] === 2;
  }

  ofStep(atom: number, step: number, from: number, to: number): boolean {
    if (step < 0) return this.#evaluate(atom, from, to);
    const table = this.#tableOf(this.#steps, atom, this.#graph.targets.length);
    if (table[step] === 0) table[step] = this.#evaluate(atom, from, to) ? 2 : 1;
    return table[step] === 2;
  }

  #tableOf(tables: Map<number, Uint8Array>, atom: number, size: number): Uint8Array {
    return tables.getOrInsertComputed(atom, () => new Uint8Array(size));
  }

  #evaluate(atom: number, from: number, to: number | undefined): boolean {
    return evaluateAtom(this.#property, this.#graph, atom, from, to);
  }
}

/** Evaluates an atom in a state, or along a step if `to` is given. Throws `FaultAt` if that fails. */
export function evaluateAtom<S>(
  property: Property<S>,
  graph: StateGraph<S>,
  atom: number,
  from: number,
  to: number | undefined,
): boolean {
  const after = to === undefined ? undefined : graph.state(to);
  const value = property.truth(atom, graph.state(from), after);
  if (typeof value !== "boolean") throw new FaultAt(value, from, to);
  return value;
}
