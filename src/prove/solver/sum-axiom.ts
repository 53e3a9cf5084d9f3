import { present } from "../../base/present.js";
import { add, and, eq, forall, implies, intVariable, ite, le, type Term, type TermNode } from "../terms/term.js";

/** Without a negative summand, a sum is at least any two of them. Without a positive one, it is at most 0. */
export function sumAxiom(total: TermNode): Term {
  const [low, high] = total.operands as [Term, Term];
  const [x, y] = [intVariable("x"), intVariable("y")];
  const at = (element: Term): Term => present(total.symbol?.summand)(total.operands, element);
  const has = (element: Term): Term => and(le(low, element), le(element, high));
  const always = (test: Term): Term => forall([x], implies(has(x), test));
  const pairs = forall([x, y], implies(and(has(x), has(y)), le(add(at(x), ite(eq(x, y), 0, at(y))), total)));
  return and(implies(always(le(0, at(x))), and(le(0, total), pairs)), implies(always(le(at(x), 0)), le(total, 0)));
}
