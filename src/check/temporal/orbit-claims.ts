import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import { type Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Permutations } from "../../core/contracts/permutations.js";
import type { Property, TemporalSemantics } from "../../core/contracts/temporal.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";
import { VisitedSet } from "../../core/search/visited-set.js";
import type { Outcome } from "../../core/verdict/claim-outcome.js";
import { unpermuted } from "../../speed/search/orbit-system.js";
import { Numbers } from "../../speed/search/storage/paged-list.js";
import { Exploration } from "../liveness/explore.js";
import { bitsOf } from "../liveness/fairness.js";
import { type Action, type FormulaOrbit, formulaOrbits, memoize } from "../liveness/formula-orbits.js";
import { findLiftedLasso, type LiftedState, type Lifting } from "../liveness/orbit-lasso.js";
import { OrbitProduct } from "../liveness/orbit-product.js";
import { type PredicateTable, STOPPING } from "../liveness/product.js";
import type { StateGraph } from "../liveness/state-graph.js";
import { isImmediate } from "../liveness/vacuity.js";
import type { AbstractSteps, GraphWithPredicates, OrbitLabels, Predicates } from "../outcome/search-result.js";
import { checkAbstractFairness, fairLossFormula, fairnessFormula, interpretedSteps } from "./abstract-fairness.js";
import { evaluateAtom, InterpretedPredicates } from "./interpreted-predicates.js";
import { findLatePremise } from "./late-premise.js";
import { MappedFairness } from "./mapped-fairness.js";
import { checkProperty, type FoundError, findVacuity, type NotRefuted } from "./properties.js";
import type { RefinementCheck } from "./refinement.js";

/*
 * Checks properties, and the fairness of abstract specs, on a graph of orbits. A counterexample is only a list of
 * states. The interpreter expands them in the spec itself, and the check without symmetry finds the lasso among them.
 */

/** Evaluation may fail in some state of an orbit. Only a search of all states shows whether that matters. */
export const MAY_FAIL = "may fail";

/** Returns the orbits of some conjuncts of a property; undefined if they are about too many members at once. */
export function propertyOrbits<S>(
  property: Property<S>,
  permutations: Permutations,
  conjuncts: readonly Formula[] = property.conjuncts.map(({ formula }) => formula),
): readonly FormulaOrbit[] | undefined {
  const permuteAtom = memoize((atom, by) => property.permuteAtom(atom, permutations.at(by)) ?? -1);
  return formulaOrbits(conjuncts, property.formulas, permuteAtom, permutations.generators);
}

interface Counterexample<S> {
  /** States of the spec itself, the initial one first. */
  readonly states: readonly S[];
  /** True if the orbit of the last state was not expanded. */
  readonly isEndOpen: boolean;
}

export class OrbitClaims<S> {
  readonly #engine: Engine<S>;
  readonly #graph: StateGraph<S>;
  readonly #predicates: Predicates<S>;
  readonly #labels: OrbitLabels<S>;

  /** @param engine that of the spec itself */
  constructor(engine: Engine<S>, { graph, predicates }: GraphWithPredicates<S, StateGraph<S>>, labels: OrbitLabels<S>) {
    this.#engine = engine;
    this.#graph = graph;
    this.#predicates = predicates;
    this.#labels = labels;
  }

  /** Returns a shortest path of the spec itself into the orbit of a state. */
  path(state: number): readonly PathState<S>[] {
    return unpermuted(this.#engine.system, this.#labels.symmetry.representative, this.#graph.path(state));
  }

  *checkProperty(claim: number, property: Property<S>): TimeSliced<Outcome | NotRefuted | typeof MAY_FAIL> {
    const [engine, graph, labels] = [this.#engine, this.#graph, this.#labels];
    const [ofStates, isTrueOn] = [this.#predicates.tableFor(claim, property), labels.truthsOf(claim)];
    const table: PredicateTable = {
      ofState: ofStates.ofState.bind(ofStates),
      ofStep: (atom, step, from) =>
        step === STOPPING ? evaluateAtom(property, graph, atom, from, from) : isTrueOn(atom, graph.actors.at(step)),
    };
    if (labels.hasFault(claim) || (yield* this.#hasFault(property, table))) return MAY_FAIL;
    const found = yield* this.#refute(present(propertyOrbits(property, labels.permutations)), property.formulas, table);
    if (found === undefined) {
      const areImmediate = (conjuncts: readonly Formula[]): boolean => {
        const orbits = propertyOrbits(property, labels.permutations, conjuncts);
        return orbits?.every((orbit) => this.#isImmediate(orbit, property.formulas, table)) === true;
      };
      return {
        remarks: [
          ...(graph.isComplete ? findVacuity(claim, engine, property, graph, table, areImmediate) : []),
          ...findLatePremise(claim, engine.model, property, graph, table),
        ],
      };
    }
    const semantics = engine.temporal();
    const replayed = yield* this.#replay(found.states, semantics);
    const predicates = new InterpretedPredicates(semantics, replayed);
    const outcome = yield* checkProperty(claim, engine, semantics, replayed, predicates);
    // `#hasFault` skips open states, so another part of the property may have an error at the end of a bad prefix.
    return found.isEndOpen && !("status" in outcome) ? MAY_FAIL : requireFailure(outcome);
  }

  *checkAbstractFairness(
    check: RefinementCheck<S>,
    compiled: AbstractSteps | undefined,
  ): TimeSliced<Outcome | undefined | typeof MAY_FAIL> {
    const graph = this.#graph;
    const { permutations, symmetry } = this.#labels;
    const steps = compiled ?? interpretedSteps(check.mapping, graph, symmetry);
    const mapped = new MappedFairness(check.mapping, steps, graph);
    yield* mapped.findAllGroups();
    // The search has mapped the states of all steps, but an initial state may have none.
    if (graph.initial.some((state) => steps.numberOf(state) === 0)) return MAY_FAIL;
    if (this.#labels.hasFault(check.claim) || mapped.fault !== undefined) return MAY_FAIL;
    const permuteGroup = memoize((group, by) => mapped.fairness.permuteGroup(group, permutations.at(by)));
    this.#addImages(mapped.groups, permuteGroup);
    const { loss } = mapped.fairness;
    if (loss) this.#addImages(loss.messages, (message, by) => loss.permuteMessage(message, permutations.at(by)));
    const formulas = new Formulas();
    const conjuncts = [
      ...mapped.groups.map(({ strength }, group) => fairnessFormula(group, strength, formulas)),
      ...(loss?.messages ?? []).map((_, message) => fairLossFormula(mapped.atomsOf(message), formulas)),
    ];
    const permuteAtom = memoize((atom, by) => mapped.permuteAtom(atom, permutations.at(by)));
    const orbits = present(formulaOrbits(conjuncts, formulas, permuteAtom, permutations.generators));
    const found = yield* this.#refute(orbits, formulas, this.#mappedTable(mapped, steps));
    if (found === undefined) return undefined;
    const semantics = this.#engine.temporal();
    const replayed = yield* this.#replay(found.states, semantics);
    return requireFailure(yield* checkAbstractFairness(check, this.#engine, replayed, semantics, undefined));
  }

  /** Whether a step takes an abstract group depends on its successor, which is a permutation of its target. */
  #mappedTable(mapped: MappedFairness<S>, steps: AbstractSteps): PredicateTable {
    const [graph, labels] = [this.#graph, this.#labels];
    const successors = new Numbers(graph.arena);
    return {
      ofState: (group, state) => mapped.ofState(group, state),
      ofStep: (group, step, from, to) => {
        if (successors.at(step) === 0) {
          const by = labels.permutations.invert(labels.permutationOf(graph.actors.at(step)));
          successors.set(step, by === 0 ? steps.numberOf(to) : steps.numberOfPermuted(to, labels.permutations.at(by)));
        }
        return mapped.isTaken(group, from, successors.at(step));
      },
    };
  }

  /** Closes a list of groups or messages under permutations. Representatives alone may not show all of them. */
  #addImages(groups: readonly unknown[], permuteGroup: Action): void {
    for (const group of groups.keys()) for (const by of this.#labels.permutations.generators) permuteGroup(group, by);
  }

  *#hasFault(property: Property<S>, table: PredicateTable): TimeSliced<boolean> {
    const graph = this.#graph;
    const atoms = [...property.atoms.keys()].filter((atom) => !property.isStep(atom));
    const { stutterAtoms } = property.formulas;
    // The bits are computed once, so all groups must be known.
    if (stutterAtoms.size > 0) this.#addImages(this.#labels.groups, this.#labels.permuteGroup);
    const mayStop = (state: number): boolean => bitsOf(graph, this.#labels).mayStop(state);
    try {
      for (let state = 0; state < graph.states; state++) {
        if (!graph.isOpen(state)) for (const atom of atoms) table.ofState(atom, state);
        if (stutterAtoms.size > 0 && mayStop(state))
          for (const atom of stutterAtoms) table.ofStep(atom, STOPPING, state, state);
        if (state % NODES_PER_SLICE === 0) yield;
      }
    } catch (error) {
      if (error instanceof FaultAt) return true;
      throw error;
    }
    return false;
  }

  /** See `isImmediate`. Each pair of a representative and an instance counts as a state. */
  #isImmediate({ formula, atoms, instances }: FormulaOrbit, formulas: Formulas, table: PredicateTable): boolean {
    const { length } = instances;
    const initial = Array.from({ length: this.#graph.initial.length * length }, (_, pair) => pair);
    const ofState = (atom: number, pair: number): boolean =>
      table.ofState(present(instances[pair % length]?.[atoms.indexOf(atom)]), Math.floor(pair / length));
    return isImmediate(formula, formulas, { states: this.#graph.states * length, initial }, { ...table, ofState });
  }

  /** Returns a fair behaviour, or else a bad prefix, that violates an instance of some formula. */
  *#refute(
    orbits: readonly FormulaOrbit[],
    formulas: Formulas,
    table: PredicateTable,
  ): TimeSliced<Counterexample<S> | undefined> {
    const [graph, labels] = [this.#graph, this.#labels];
    const { permutations, symmetry } = labels;
    this.#addImages(labels.groups, labels.permuteGroup);
    if (labels.loss) this.#addImages(labels.loss.messages, labels.loss.permute);
    const stateOf = ({ state, permutation }: LiftedState): S =>
      symmetry.permute(graph.state(state), permutations.at(permutations.invert(permutation)));
    let stem: readonly S[] = [];
    const lifting: Lifting = {
      begin: (first) => {
        stem = this.path(first).map(({ state }) => state);
        return permutations.numberOf(symmetry.toRepresentative(present(stem.at(-1))));
      },
      compose: (first, second) => permutations.compose(first, second),
      isSame: (one, other) => this.#engine.system.equals(stateOf(one), stateOf(other)),
    };
    let prefix: Counterexample<S> | undefined;
    for (const orbit of orbits) {
      const lasso = yield* graph.arena.during((arena) =>
        findLiftedLasso(new OrbitProduct(orbit, formulas, graph, labels, table, arena), labels, lifting, arena),
      );
      if (lasso === undefined || (lasso.isPrefix && prefix !== undefined)) continue;
      const states = [...stem];
      for (const lifted of lasso.states) {
        states.push(stateOf(lifted));
        yield;
      }
      const found = { states, isEndOpen: graph.isOpen(present(lasso.states.at(-1)).state) };
      if (!lasso.isPrefix) return found;
      prefix = found;
    }
    return prefix;
  }

  /** Returns the graph of the spec itself from the first of some states. All other states are open. */
  *#replay(states: readonly S[], semantics: TemporalSemantics<S>): TimeSliced<StateGraph<S>> {
    const { system } = this.#engine;
    const { loss } = semantics.fairness;
    const known = new VisitedSet(system);
    for (const state of states) known.add(state, 0, 0);
    const { size } = known;
    const part = { initial: present(states[0]), has: (state: S): boolean => known.add(state, 0, 0) < size };
    const graph = new Exploration(system, (state, visit) => semantics.steps(state, visit), { part, loss });
    while (graph.advance(1)) yield;
    return graph;
  }
}

function requireFailure(found: Outcome | NotRefuted | FoundError<unknown> | undefined): Outcome {
  if (found !== undefined && "status" in found && found.status === "fails") return found;
  throw new Error("internal error: a lasso found up to symmetry is no counterexample of the spec");
}
