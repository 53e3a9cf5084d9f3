import { hasQuantifier, type Scalar, type Term, type TermNode } from "../terms/term.js";
import type { Assignment } from "./assignment.js";
import { Candidates } from "./candidates.js";
import type { Answer, Solution } from "./session.js";
import { ViolationSearch } from "./violations.js";

/** Returns the answer for an assignment. It is real if the formulas evaluate to true over all integers. */
export function satisfiedBy(assignment: Assignment, formulas: readonly Term[]): Answer & { kind: "sat" } {
  const candidates = new Candidates(assignment, assignment.constants.keys(), []);
  const truthOf = (formula: Term) => new ViolationSearch(assignment, candidates, true).truthOf(formula);
  const known = new Map<TermNode, Scalar>();
  const value = (term: Term) =>
    hasQuantifier(term) ? assignment.evaluate(term, known, (node) => truthOf(node) ?? true) : assignment.value(term);
  const solution: Solution = {
    value,
    values: (terms) => terms.map(value),
    entries: (symbol) => [...assignment.entries(symbol)],
  };
  return { kind: "sat", solution, isReal: formulas.filter(hasQuantifier).every(truthOf) };
}
