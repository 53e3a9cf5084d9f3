import { traverse } from "../../evaluate/children.js";
import type { Evaluator, Term } from "../../evaluate/index.js";
import { isRecursiveCall } from "../../evaluate/unfold.js";

/** True if the cost of a term can explode in a state in which the search has not evaluated it. */
export function mayBeEndless(evaluator: Evaluator, whole: Term): boolean {
  const { run } = evaluator.plainContext();
  let isFound = false;
  traverse(whole, run, (term) => {
    const { expr } = term;
    if (isFound || evaluator.isClosed(term)) return false;
    const isPower = "operator" in expr && (expr.operator === "subsets" || expr.operator === "functionSet");
    isFound = isPower || isRecursiveCall(term, run);
    return true;
  });
  return isFound;
}
