import type { Expr, ExprNode } from "../../../tla/core.js";
import { open, type Scope } from "./scope.js";

const nameOf = (expr: Expr | undefined) => (expr?.kind === "call" && expr.args.length === 0 ? expr.target : undefined);

/** Recognises `CHOOSE x \in S : \A y \in S : y <= x`. The solver cannot show that a finite set has such an element. */
export function extremeOf({ binder, body }: ExprNode<"choose">, scope: Scope): "max" | "min" | undefined {
  if (body.kind !== "forall" || body.binders.length > 1) return undefined;
  const [inner, set] = [body.binders[0], nameOf(binder.set)];
  if (!inner || !set || nameOf(inner.set) !== set || binder.isTuple || inner.isTuple) return undefined;
  const test = open(body.body, scope).expr;
  if (test.kind !== "native" || !/^([<>]=|\\[lg]eq)$/.test(test.name)) return undefined;
  const [small, large] = (/<|leq/.test(test.name) ? test.args : test.args.toReversed()).map(nameOf);
  const [x, y] = [binder.names[0], inner.names[0]];
  return small === y && large === x ? "max" : small === x && large === y ? "min" : undefined;
}
