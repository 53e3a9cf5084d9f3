import type { Expr } from "../../../../tla/core.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { openBodyOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import { is, Level, part, type Term } from "../../../../tla/evaluate/index.js";
import { Meanings } from "../../../shared/doubts/tla/meanings.js";
import { Tautologies } from "../../../shared/doubts/tla/tautologies.js";

/** True if an action sets a flag that an invariant forbids. That invariant claims that the action is never taken. */
export function raisesAlarm(action: Term, { evaluator, spec }: Machine): boolean {
  const tautologies = new Tautologies(new Meanings(evaluator));
  const isForbidden = (setting: Expr): boolean =>
    spec.invariants.some(({ expr }) => {
      const operand: Expr = { kind: "and", items: [setting, expr], span: expr.span };
      return tautologies.has(evaluator.term({ kind: "unary", operator: "not", operand, span: expr.span }));
    });
  const raises = (given: Term): boolean => {
    if (evaluator.level(given) < Level.action) return false;
    const term = evaluator.resolve(given);
    if (is(term, "and")) return term.expr.items.some((item) => raises(part(term, item)));
    if (is(term, "exists")) return raises(openBodyOf(term));
    if (!is(term, "binary") || term.expr.operator !== "equal" || term.expr.right.kind !== "boolean") return false;
    const target = evaluator.resolve(part(term, term.expr.left));
    if (!is(target, "unary") || target.expr.operator !== "prime") return false;
    const { expr: left } = evaluator.resolve(part(target, target.expr.operand));
    return left.kind === "call" && left.target.kind === "variable" && isForbidden({ ...term.expr, left });
  };
  return raises(action);
}
