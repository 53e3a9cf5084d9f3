import { leastEnough } from "../../core/base/bounds.js";
import { present } from "../../core/base/present.js";
import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import { FALSE, type Lasso, truthsAlong } from "./lasso.js";
import type { PredicateTable } from "./product.js";

/**
 * Returns the shortest prefix of a behaviour that violates the formula whatever follows, if it has one. Such a prefix
 * is "informative" (Kupferman and Vardi, "Model checking of safety properties", 2001).
 *
 * @param mayRepeat false if the prefix must end before the step back
 */
export function badPrefixOf(
  lasso: Lasso,
  formula: Formula,
  formulas: Formulas,
  truths: PredicateTable,
  mayRepeat: boolean,
): Lasso | undefined {
  const iterations = iterationsToRefute(formula, formulas);
  const period = mayRepeat && present(lasso.steps.at(-1)) >= 0 ? lasso.states.length - lasso.start : 0;
  const isBad = (length: number): boolean => truthsAlong(unroll(lasso, length), formula, formulas, truths)[0] === FALSE;
  const bad = lasso.states.length + (iterations - 1) * period;
  if (iterations === 0 || !isBad(bad)) return undefined;
  return unroll(lasso, leastEnough(0, bad, isBad));
}

/** Each nested temporal operator can need one more iteration of a loop. Returns 0 if no prefix refutes the formula. */
function iterationsToRefute(formula: Formula, formulas: Formulas): number {
  const node = formulas.node(formula);
  if (!("left" in node)) return node.kind === "true" ? 0 : 1;
  const left = iterationsToRefute(node.left, formulas);
  const right = iterationsToRefute(node.right, formulas);
  if (node.kind === "and") return Math.max(left, right);
  if (right === 0 || (left === 0 && node.kind !== "release")) return 0;
  return Math.max(left, right) + (node.kind === "or" ? 0 : 1);
}

function unroll({ states, steps, start }: Lasso, length: number): Lasso {
  const period = states.length - start;
  const positions = Array.from({ length }, (_, at) => (at < start ? at : start + ((at - start) % period)));
  return {
    states: positions.map((at) => present(states[at])),
    steps: positions.slice(0, -1).map((at) => present(steps[at])),
    start: length,
  };
}
