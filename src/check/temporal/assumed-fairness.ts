import type { Source } from "../../core/base/source.js";
import { findingOn } from "../../core/contracts/finding.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { Gap } from "../../core/contracts/remarks/gap.js";
import type { Assumptions, Property } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import { AssumedBehaviours } from "../liveness/assumptions.js";
import { AutomatonTooLarge } from "../liveness/buchi.js";
import type { PredicateTable } from "../liveness/product.js";
import { eachIndex, type Graph, type StateGraph } from "../liveness/state-graph.js";
import type { Predicates } from "../outcome/search-result.js";
import { evaluateAtom } from "./interpreted-predicates.js";

/* Fairness that is given by formulas: see `Assumptions`. */

const ofGraphs = new WeakMap<Graph, AssumedBehaviours>();

/** Evaluates the assumptions of a property on a graph, once for all properties. Throws `FaultAt`. */
export function* assumedOn<S>(
  graph: StateGraph<S>,
  claim: number,
  property: Property<S>,
  predicates: Predicates<S>,
): TimeSliced<AssumedBehaviours | undefined> {
  const { assumptions, formulas } = property;
  const known = ofGraphs.get(graph);
  if (assumptions === undefined || known !== undefined) return known;
  const ofStates = predicates.tableFor(claim, property);
  const truths: PredicateTable = {
    ...(ofStates.tableOf && { tableOf: ofStates.tableOf.bind(ofStates) }),
    ofState: ofStates.ofState.bind(ofStates),
    ofStep: (atom, step, from, to) =>
      assumptions.truthOfActor(atom, graph.actors.at(step)) ?? evaluateAtom(property, graph, atom, from, to),
  };
  const behaviours = new AssumedBehaviours(graph, formulas, assumptions, truths);
  yield* behaviours.prepare();
  yield* evaluateEagerAtoms(graph, assumptions, truths);
  ofGraphs.set(graph, behaviours);
  return behaviours;
}

function* evaluateEagerAtoms(graph: Graph, { eager }: Assumptions, truths: PredicateTable): TimeSliced<void> {
  for (const atom of eager?.atoms ?? []) {
    try {
      yield* eachIndex(graph.states, (state) => graph.isOpen(state) || truths.ofState(atom, state));
    } catch (error) {
      if (!(error instanceof FaultAt) || eager?.isFatal(error.fault)) throw error;
    }
  }
}

/**
 * Finds fairness that is never enabled, and assumptions that no behaviour satisfies, if `assumedOn` has evaluated any.
 * `hasAllBehaviours`: false if some continue outside a constraint.
 */
export function* findFairnessProblems(graph: Graph, hasAllBehaviours: boolean, source: Source): TimeSliced<Remark[]> {
  const behaviours = ofGraphs.get(graph);
  const [first] = behaviours?.assumptions.conjuncts ?? [];
  if (behaviours === undefined || first === undefined) return [];
  const spans = behaviours.named.groups.map(({ declared }) => declared ?? first.span);
  const idle = new Map(spans.map((span) => [span.start, span]));
  for (const [group, { start }] of spans.entries()) if (behaviours.isEverEnabled(group)) idle.delete(start);
  const findings = [...idle.values()].map(
    (span): Remark => findingOn("fair to nothing", { name: source.slice(span), span }),
  );
  const suspect = spans.find((_, group) => behaviours.isEverEnabled(group) && !behaviours.isEverTaken(group));
  if (hasAllBehaviours && (yield* hasNoFairBehaviour(graph)))
    findings.push(findingOn("no fair behaviour", { name: behaviours.assumptions.name, span: suspect ?? first.span }));
  return findings;
}

const unfairGraphs = new WeakMap<AssumedBehaviours, boolean>();

/** True if `assumedOn` has evaluated assumptions on a complete graph, and none of its behaviours satisfies them. */
export function* hasNoFairBehaviour(graph: Graph): TimeSliced<boolean> {
  const behaviours = ofGraphs.get(graph);
  if (behaviours === undefined || behaviours.assumptions.conjuncts.length === 0) return false;
  try {
    if (!unfairGraphs.has(behaviours)) unfairGraphs.set(behaviours, !(yield* behaviours.exist()));
  } catch (error) {
    if (!(error instanceof FaultAt || error instanceof AutomatonTooLarge)) throw error;
    unfairGraphs.set(behaviours, false);
  }
  return unfairGraphs.get(behaviours) === true;
}

export function unfairnessGap(claims: readonly string[]): Gap {
  const repair =
    "Correct the fairness that the finding points to: it may only demand steps that the next-state action allows.";
  return { code: "no fair behaviour", reason: "no behaviour satisfies the fairness", repair, claims };
}
