import { closureOf } from "../../core/base/closure.js";
import type { Formula, FormulaNode, Formulas } from "../../core/contracts/ltl.js";
import type { PredicateTable } from "./product.js";
import { isValid } from "./refute.js";
import type { Graph } from "./state-graph.js";

/*
 * Checks whether a formula is true whatever the values of its predicates. Without temporal operators, all values are
 * tried. Otherwise its negation becomes an automaton. If that could be too large, the answer is no.
 */

type States = Pick<Graph, "states" | "initial">;

const MAX_PREDICATES = 8;

/** The most operators in a formula with temporal operators. Each one may double the automaton. */
const MAX_ALTERNATIVES = 12;

export function isTautology(formula: Formula, formulas: Formulas): boolean {
  const parts = partsOf(formula, formulas);
  const nodes = parts.map((part) => formulas.node(part));
  const predicates = [...new Set(nodes.flatMap((node) => (node.kind === "literal" ? [node.atom] : [])))];
  if (predicates.length > MAX_PREDICATES) return false;
  if (!nodes.some(({ kind }) => kind === "until" || kind === "release"))
    return isTrueOfAll(formula, parts, predicates, formulas);
  const alternatives = nodes.filter(({ kind }) => kind !== "literal" && kind !== "true" && kind !== "false");
  return alternatives.length <= MAX_ALTERNATIVES && isValid(formula, formulas);
}

/** Returns the formula and all its parts, each part before the formulas that contain it. */
function partsOf(formula: Formula, formulas: Formulas): readonly Formula[] {
  const reached = closureOf([formula], (part) => {
    const node = formulas.node(part);
    return "left" in node ? [node.left, node.right] : [];
  });
  // A formula is created after its parts, so its number is greater.
  return [...reached].sort((one, other) => one - other);
}

/** Tries all values of the predicates, both for a step and for stuttering forever. */
function isTrueOfAll(
  formula: Formula,
  parts: readonly Formula[],
  predicates: readonly number[],
  formulas: Formulas,
): boolean {
  for (let values = 0; values < 2 ** predicates.length; values++) {
    for (const hasStopped of [false, true]) {
      const truth = new Map<Formula, boolean>();
      const of = (part: Formula): boolean => truth.get(part) === true;
      const isTrue = (node: FormulaNode): boolean => {
        if (node.kind === "and") return of(node.left) && of(node.right);
        if (node.kind === "or") return of(node.left) || of(node.right);
        if ("left" in node) throw new Error("internal error: a temporal operator among predicates");
        if (node.kind !== "literal") return node.kind === "true";
        const value = ((values >>> predicates.indexOf(node.atom)) & 1) === 1;
        const isStuttering = hasStopped && node.about === "step" && !node.isEvaluatedOnStutter;
        return isStuttering ? node.isTrueOnStutter !== false : value !== node.isNegated;
      };
      for (const part of parts) truth.set(part, isTrue(formulas.node(part)));
      if (!of(formula)) return false;
    }
  }
  return true;
}

/** True if the formula demands that something eventually happens: it contains an `until`. */
export function demandsProgress(formula: Formula, formulas: Formulas): boolean {
  const node = formulas.node(formula);
  if (node.kind === "until") return true;
  return "left" in node && (demandsProgress(node.left, formulas) || demandsProgress(node.right, formulas));
}

/**
 * True if all that the formula demands eventually is true at once, whenever it is demanded. Then all behaviours satisfy
 * it, even without any steps. False if that depends on the steps.
 */
export function isImmediate(formula: Formula, formulas: Formulas, graph: States, truths: PredicateTable): boolean {
  const everywhere = new Map<Formula, boolean>();

  /** True if all behaviours from the state on satisfy the formula because what `until` waits for is true at once. */
  function isImmediateIn(part: Formula, state: number): boolean {
    const node: FormulaNode = formulas.node(part);
    switch (node.kind) {
      case "true":
        return true;
      case "false":
        return false;
      case "literal":
        return node.about === "state" && truths.ofState(node.atom, state) !== node.isNegated;
      case "and":
        return isImmediateIn(node.left, state) && isImmediateIn(node.right, state);
      case "or":
        return isImmediateIn(node.left, state) || isImmediateIn(node.right, state);
      case "until":
        return isImmediateIn(node.right, state);
      case "release":
        return everywhere.getOrInsertComputed(node.right, isEverywhere);
    }
  }

  function isEverywhere(part: Formula): boolean {
    for (let state = 0; state < graph.states; state++) if (!isImmediateIn(part, state)) return false;
    return true;
  }

  return graph.initial.every((state) => isImmediateIn(formula, state));
}
