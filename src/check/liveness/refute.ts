import { closureOf } from "../../core/base/closure.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { Arena, Numbers, Slice } from "../../speed/search/storage/paged-list.js";
import { automatonOf } from "./buchi.js";
import { fairComponents, takenBy } from "./fair-cycles.js";
import { transfersIn, unreceivedOn } from "./fair-loss.js";
import { bitsOf, enabledIn, type FairGroups } from "./fairness.js";
import { FALSE, isPrefix, type Lasso, lassoIn, prefixTo, truthsAlong } from "./lasso.js";
import { eventualPersistenceOf, isPersistent, persistenceOf } from "./persistence.js";
import { findFinal, type PredicateTable, Product } from "./product.js";
import { mayAccept } from "./reached-nodes.js";
import { mayViolate, singleStepPart } from "./safety.js";
import { Components } from "./scc.js";
import type { Graph } from "./state-graph.js";

export interface RefuteOptions {
  /** False if a bad prefix is no counterexample, because it may have no fair continuation. Default true. */
  readonly allowsPrefix?: boolean;
  /** See `automatonOf`. */
  readonly maxEffort?: number;
  /** False to build the product even if sets of nodes show that it has no counterexample. Default true. */
  readonly usesNodeSets?: boolean;
  /** Called as soon as the result is certain to be a lasso. The search for a short one can take much longer. */
  readonly onFairCycle?: (() => void) | undefined;
}

/**
 * Returns a fair behaviour of the graph that violates the formula, or undefined if there is none. The definitions of
 * truth and fairness confirm the result, without automata.
 *
 * If states are open, the result may be a bad prefix: every behaviour that begins with it violates the formula
 * (Kupferman and Vardi, "Model checking of safety properties", 2001). If the spec is machine closed, one is fair.
 *
 * @param key identifies the formula and its predicates, so that a call for a grown graph continues this one
 */
export function* refute(
  formula: Formula,
  formulas: Formulas,
  graph: Graph,
  fair: FairGroups,
  truths: PredicateTable,
  key = "",
  { allowsPrefix = true, maxEffort, usesNodeSets = true, onFairCycle }: RefuteOptions = {},
): TimeSliced<Lasso | undefined> {
  const negation = formulas.not(formulas.withStutterValue(formula, true));
  const bits = bitsOf(graph, fair);
  const persistence = persistenceOf(negation, formulas) ?? eventualPersistenceOf(negation, formulas, truths);
  const mayPretest = !isSwitchedOff("pretests");
  const maySweep = mayPretest && !(yield* hasSelfLoop(graph));
  const isAboutLoops =
    maySweep && persistence !== undefined && persistence.within.length + persistence.often.length > 0;
  if (isAboutLoops && !(yield* isPersistent(persistence, formulas, graph, bits, truths, key))) return undefined;
  const stepPredicate = mayPretest ? singleStepPart(negation, formulas) : undefined;
  if (stepPredicate !== undefined && !(yield* mayViolate(stepPredicate, formulas, graph, bits, truths)))
    return undefined;
  const automaton = automatonOf(negation, formulas, maxEffort);
  const isFirstTest = maySweep && usesNodeSets && !isAboutLoops && stepPredicate === undefined;
  if (isFirstTest && !(yield* mayAccept(automaton, truths, { graph, bits, allowsPrefix }, key))) return undefined;
  const withStutterValue = formulas.withStutterValue(formula, true);
  const isCounterexample = (each: Lasso): boolean => truthsAlong(each, withStutterValue, formulas, truths)[0] === FALSE;
  const lasso = yield* graph.arena.during(function* (arena) {
    const product = new Product(graph, bits, automaton, truths, arena);
    yield* product.grow();
    const components = yield* fairComponents(product, bits, automaton, arena);
    if (components.length > 0) {
      onFairCycle?.();
      return yield* lassoIn(components, { product, graph, fair, automaton }, isCounterexample);
    }
    const end = allowsPrefix ? findFinal(product, automaton) : undefined;
    return end === undefined ? undefined : prefixTo(end, product);
  });
  if (lasso === undefined) return undefined;
  if (!isCounterexample(lasso) || !(isPrefix(lasso) || isFair(lasso, graph, fair)))
    throw new Error("internal error: a lasso that refutes nothing");
  return lasso;
}

/** The sweeps assume that each step leads to another state. Most graphs that may have other steps have none. */
export function* hasSelfLoop({ hasLoops, states, offsets, targets }: Graph): TimeSliced<boolean> {
  for (let state = 0; hasLoops && state < states; state++) {
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++) if (targets.at(step) === state) return true;
    if (state % NODES_PER_SLICE === 0) yield;
  }
  return false;
}

/** True if every behaviour of any graph satisfies the formula, whatever the values of its predicates. */
export function isValid(formula: Formula, formulas: Formulas): boolean {
  const { nodes, initial, acceptance } = automatonOf(formulas.not(formulas.withStutterValue(formula, true)), formulas);
  const edges = {
    size: nodes.length,
    edges: (node: number): number => nodes[node]?.next.length ?? 0,
    target: (node: number, edge: number): number => nodes[node]?.next[edge] ?? -1,
    hasLoop: (node: number): boolean => nodes[node]?.next.includes(node) === true,
  };
  const reached = closureOf(initial, (node) => nodes[node]?.next);
  let hasRun = false;
  const work = new Components(edges, new Arena()).each(new Slice(Numbers.from(reached)), (component) => {
    hasRun ||= acceptance.every((set) => component.some((node) => set[node] === true));
  });
  while (!work.next().done);
  return !hasRun;
}

/** Why a loop is fair to a group: it takes a step of the group, or no step of it is enabled at `position`. */
export type Treatment =
  | { readonly kind: "taken" }
  | { readonly kind: "impossible"; readonly position: number }
  | { readonly kind: "never possible" }
  | { readonly kind: "unfair" };

export function treatment(group: number, lasso: Lasso, graph: Graph, fair: FairGroups): Treatment {
  const loop = lasso.states.map((_, at) => at).slice(lasso.start);
  if (loop.some((at) => takenBy(lasso.steps[at] ?? -1, graph, fair).includes(group))) return { kind: "taken" };
  const impossible = loop.filter((at) => !enabledIn(lasso.states[at] ?? 0, graph, fair).has(group));
  if (impossible.length === loop.length) return { kind: "never possible" };
  const [position] = impossible;
  if (position === undefined || fair.groups[group]?.strength === "strong") return { kind: "unfair" };
  return { kind: "impossible", position };
}

export function isFair(lasso: Lasso, graph: Graph, fair: FairGroups): boolean {
  const transfersOf = transfersIn(graph, fair);
  const stuttering = lasso.states.slice(lasso.start).flatMap((state) => graph.receptions?.at(state) ?? []);
  const changing = transfersOf ? lasso.steps.slice(lasso.start).map(transfersOf) : [];
  if (unreceivedOn([...stuttering, ...changing]).size > 0) return false;
  return fair.groups.every((_, group) => treatment(group, lasso, graph, fair).kind !== "unfair");
}
