import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import type { GroupBits } from "./fairness.js";
import { TRUE, truthsAlong } from "./lasso.js";
import { isOfOneStep, isOfStates } from "./persistence.js";
import { isTrueOn, type PredicateTable, STOPPING } from "./product.js";
import type { Graph } from "./state-graph.js";

/*
 * `always p`, where p is about single states and steps, is violated by one step, or by stopping in one state. If a pass
 * over the graph finds neither, no product with an automaton is needed.
 */

/** Returns p if the formula says `eventually p` and p has no temporal operators, else undefined. */
export function singleStepPart(formula: Formula, formulas: Formulas): Formula | undefined {
  const node = formulas.node(formula);
  if (node.kind !== "until" || node.left !== formulas.true) return undefined;
  return isOfOneStep(node.right, formulas) ? node.right : undefined;
}

interface Moment {
  readonly step: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Returns true if some step, or a stop, makes the formula true. Also true after an error: the product may never get to
 * evaluate that predicate.
 */
export function* mayViolate(
  predicate: Formula,
  formulas: Formulas,
  graph: Graph,
  bits: GroupBits,
  truths: PredicateTable,
): TimeSliced<boolean> {
  const { states, offsets, targets } = graph;
  const isTrueAt = (moment: Moment): boolean => isTrueThen(predicate, moment, formulas, truths);
  const isOfState = isOfStates(predicate, formulas);
  const isTrueWithoutStep = (state: number): boolean =>
    truthsAlong({ states: [state], steps: [], start: 1 }, predicate, formulas, truths)[0] === TRUE;
  const isTrueFrom = (from: number): boolean => {
    if (isOfState) return isTrueAt({ step: STOPPING, from, to: from });
    if (graph.isOpen(from)) return isTrueWithoutStep(from);
    const end = offsets.at(from + 1);
    for (let step = offsets.at(from); step < end; step++)
      if (isTrueAt({ step, from, to: targets.at(step) })) return true;
    return bits.mayStop(from) && isTrueAt({ step: STOPPING, from, to: from });
  };
  try {
    for (let state = 0; state < states; state++) {
      if (isTrueFrom(state)) return true;
      if (state % NODES_PER_SLICE === 0) yield;
    }
  } catch (error) {
    if (error instanceof FaultAt) return true;
    throw error;
  }
  return false;
}

/** Evaluates all parts, so that it misses no error that another evaluation order would find. */
function isTrueThen(formula: Formula, moment: Moment, formulas: Formulas, truths: PredicateTable): boolean {
  const node = formulas.node(formula);
  switch (node.kind) {
    case "true":
    case "false":
      return node.kind === "true";
    case "literal":
      if (node.about === "state") return truths.ofState(node.atom, moment.from) !== node.isNegated;
      return isTrueOn(node, truths, moment.step, moment.from, moment.to);
    case "and":
    case "or": {
      const left = isTrueThen(node.left, moment, formulas, truths);
      const right = isTrueThen(node.right, moment, formulas, truths);
      return node.kind === "and" ? left && right : left || right;
    }
    case "until":
    case "release":
      throw new Error("internal error: a formula of more than a step");
  }
}
