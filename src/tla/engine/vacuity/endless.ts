import type { Evaluator, Term } from "../../evaluate/index.js";

/** True if the cost of a term can explode in a state in which the search has not evaluated it. */
export function mayBeEndless(evaluator: Evaluator, whole: Term): boolean {
  let isFound = false;
  evaluator.traverse(whole, (term) => {
    const { expr } = term;
    if (isFound || evaluator.isClosed(term)) return false;
    const isPower = "operator" in expr && (expr.operator === "subsets" || expr.operator === "functionSet");
    isFound = isPower || evaluator.isRecursiveCall(term);
    return true;
  });
  return isFound;
}
