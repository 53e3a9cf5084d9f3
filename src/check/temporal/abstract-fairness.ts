import type { Engine } from "../../engine/engine.js";
import { Formulas } from "../../engine/ltl.js";
import type { Fairness, RefinementMapping } from "../../engine/temporal.js";
import type { TimeSliced } from "../../engine/time-slices.js";
import type { Fault } from "../../engine/transition-system.js";
import type { PredicateTable } from "../../liveness/product.js";
import { refute } from "../../liveness/refute.js";
import { starvedGroups } from "../../liveness/starvation.js";
import type { StateGraph } from "../../liveness/state-graph.js";
import { VisitedSet } from "../../search/visited-set.js";
import type { Outcome } from "../outcome/claim-outcome.js";
import type { AbstractSteps } from "../outcome/search-result.js";
import { CompiledMappedFairness } from "./mapped-fairness.js";
import { lassoTrace } from "./properties.js";
import { isFault, type RefinementCheck } from "./refinement.js";

/**
 * Returns a fair behaviour that maps to an unfair one. The fairness of the abstract spec is checked as a property.
 *
 * @param mapped computes the mapped states by compiled code
 */
export function* checkAbstractFairness<S>(
  check: RefinementCheck<S>,
  engine: Engine<S>,
  graph: StateGraph<S>,
  fairness: Fairness,
  mapped: AbstractSteps | undefined,
): TimeSliced<Outcome | undefined> {
  const { mapping } = check;
  const compiled = mapped && compiledFairness(mapping, graph, mapped);
  if (compiled !== undefined && (yield* starvedGroups(graph, fairness, compiled())).size === 0) return undefined;
  const ordered = compiled?.();
  // Groups are numbered as they are found, and the first one that is starved is reported.
  if (ordered !== undefined) for (let state = 0; state < graph.states; state++) ordered.findGroups(state);
  const starved = ordered && (yield* starvedGroups(graph, fairness, ordered));
  const mappedFairness = ordered ?? new MappedFairness(mapping, graph);
  if (mappedFairness.fault !== undefined) {
    const reason = `the fairness of ${check.name} cannot be evaluated: ${mappedFairness.fault.message}`;
    return { status: "undecided", reason };
  }
  const formulas = new Formulas();
  for (const [group, { strength, name }] of mappedFairness.groups.entries()) {
    if (starved?.has(group) === false) continue;
    const enabled = formulas.literal("state", group);
    const taken = formulas.eventually(formulas.literal("step", group));
    const formula =
      strength === "weak"
        ? formulas.always(formulas.eventually(formulas.or(formulas.not(enabled), formulas.literal("step", group))))
        : formulas.implies(formulas.always(formulas.eventually(enabled)), formulas.always(taken));
    const lasso = yield* refute(formula, formulas, graph, fairness, mappedFairness);
    if (lasso === undefined) continue;
    const path = lasso.states.map((number) => ({ state: graph.state(number), branch: 0 }));
    const trace = check.withMappedStates(yield* lassoTrace(lasso, engine, fairness, graph), path);
    const possible = strength === "weak" ? "stays enabled for ever" : "is enabled infinitely often";
    const how = strength === "weak" ? "weakly" : "strongly";
    const violation = `The mapped behaviour is not: a step of it ${possible}, and none is taken`;
    const reason = `${check.name} is ${how} fair to ${name}. ${violation}`;
    return { status: "fails", trace, reason };
  }
  return undefined;
}

/** Returns what makes a new table of fairness by compiled code. Undefined if the interpreter has to evaluate it. */
function compiledFairness<S>(
  mapping: RefinementMapping<S>,
  graph: StateGraph<S>,
  steps: AbstractSteps,
): (() => CompiledMappedFairness<S>) | undefined {
  if (mapping.spec.abstract.fairness.some(({ condition }) => condition !== undefined)) return undefined;
  const mapState = (state: number): S => {
    const mapped = mapping.mapped(graph.state(state));
    if (isFault(mapped)) throw new Error("internal error: a mapping that fails only in the interpreter");
    return mapped;
  };
  return () => new CompiledMappedFairness(mapping, steps, graph.states, mapState);
}

/** The predicates for the fairness of the abstract spec, evaluated on mapped states. */
class MappedFairness<S> implements PredicateTable {
  readonly groups: Fairness["groups"];
  readonly fault: Fault | undefined;
  /** For each state the number of its mapped state. It is -1 if the mapping fails in a state beyond a limit. */
  readonly #numbers: Int32Array;
  /** Groups with an enabled step that changes the abstract state, and for each successor those that reach it. */
  readonly #enabled = new Map<number, Set<number>>();
  readonly #taken = new Map<number, Map<number, Set<number>>>();

  constructor(mapping: RefinementMapping<S>, graph: StateGraph<S>) {
    const store = new VisitedSet(mapping.engine.system);
    this.#numbers = Int32Array.from({ length: graph.states }, (_, state) => {
      const mapped = mapping.mapped(graph.state(state));
      return isFault(mapped) ? -1 : store.add(mapped, 0, 0);
    });
    const semantics = mapping.engine.temporal();
    this.groups = semantics.fairness.groups;
    for (const mapped of this.#numbers) {
      if (mapped < 0 || this.#enabled.has(mapped)) continue;
      const enabled = new Set<number>();
      const taken = new Map<number, Set<number>>();
      semantics.steps(store.state(mapped), (next, _, actor) => {
        const to = store.add(next, 0, 0);
        if (to === mapped) return true;
        const by = taken.get(to) ?? new Set();
        for (const group of semantics.fairness.groupsOf(actor)) {
          enabled.add(group);
          by.add(group);
        }
        taken.set(to, by);
        return true;
      });
      this.#enabled.set(mapped, enabled);
      this.#taken.set(mapped, taken);
    }
    this.fault = semantics.fairnessFault?.fault;
  }

  ofState(group: number, state: number): boolean {
    return this.#enabled.get(this.#numbers[state] ?? -1)?.has(group) === true;
  }

  ofStep(group: number, _step: number, from: number, to: number): boolean {
    return (
      this.#taken
        .get(this.#numbers[from] ?? -1)
        ?.get(this.#numbers[to] ?? -1)
        ?.has(group) === true
    );
  }
}
