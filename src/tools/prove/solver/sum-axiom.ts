import { present } from "../../../core/base/present.js";
import { add, and, eq, forall, implies, intVariable, ite, le, type Term, type TermNode } from "../terms/term.js";

const summandOf = (total: TermNode, element: Term): Term => present(total.symbol?.summand)(total.operands, element);

/** Without a negative summand, a sum is at least any two of them. Without a positive one, it is at most 0. */
export function sumAxiom(total: TermNode): Term {
  const [low, high] = total.operands as [Term, Term];
  const [x, y] = [intVariable("x"), intVariable("y")];
  const at = (element: Term): Term => summandOf(total, element);
  const has = (element: Term): Term => and(le(low, element), le(element, high));
  const always = (test: Term): Term => forall([x], implies(has(x), test));
  const pairs = forall([x, y], implies(and(has(x), has(y)), le(add(at(x), ite(eq(x, y), 0, at(y))), total)));
  return and(implies(always(le(0, at(x))), and(le(0, total), pairs)), implies(always(le(at(x), 0)), le(total, 0)));
}

/** If two sums have one range, and no summand of the first is larger, then neither is the sum. */
export function comparisonAxiom(small: TermNode, large: TermNode): Term {
  const [low, high] = small.operands as [Term, Term];
  if (large.operands[0] !== low || large.operands[1] !== high) return true;
  const x = intVariable("x");
  const isBelow = forall([x], implies(and(le(low, x), le(x, high)), le(summandOf(small, x), summandOf(large, x))));
  return implies(isBelow, le(small, large));
}
