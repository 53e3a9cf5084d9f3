import { traverse } from "../../evaluate/children.js";
import type { Evaluator, Term } from "../../evaluate/index.js";
import { Trait } from "../../evaluate/summary.js";

/** Visits a term and, if `visit` returns true, the terms inside it. */
export function visitTerms(evaluator: Evaluator, root: Term, visit: (term: Term) => boolean): void {
  traverse(root, evaluator.plainContext().run, visit);
}

/** True if a term uses a file or the environment, also through definitions. */
export function dependsOnData(evaluator: Evaluator, term: Term): boolean {
  return (evaluator.plainContext().run.analysis.facts(term).traits & Trait.data) !== 0;
}

/** True if a term uses a bound name that has no value. */
export function hasBoundNames(evaluator: Evaluator, term: Term): boolean {
  return evaluator.plainContext().run.analysis.facts(term).hasCells;
}
