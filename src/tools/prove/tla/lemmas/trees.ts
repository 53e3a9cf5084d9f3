import { type Type, unwrapped } from "../../../../core/contracts/types.js";
import type { Expr, ExprNode } from "../../../../core/model/expressions.js";
import { areDisjoint } from "../../order/model-graph.js";
import { unprintable } from "./formula.js";

export const bare = (expr: Expr): Expr =>
  expr.kind === "check" || expr.kind === "require" ? bare(expr.operand) : expr;

export function isNone(expr: Expr): boolean {
  const inner = bare(expr);
  return inner.kind === "literal" && inner.value === null;
}

/** True for `head([])`, by which the translation ends in an error. */
export function isError(expr: Expr): boolean {
  const inner = bare(expr);
  const [argument] = inner.kind === "builtin" && inner.name === "head" ? inner.arguments : [];
  return argument?.kind === "seq" && argument.elements.length === 0;
}

/** Moves arms like `V(x): false` to the end, where they need no test. */
export function sortedArms({ arms }: ExprNode<"match">): ExprNode<"match">["arms"] {
  const rankOf = (body: Expr): number => (body.kind !== "literal" ? 0 : body.value === true ? 1 : 2);
  return areDisjoint(arms) ? arms.toSorted((a, b) => rankOf(a.body) - rankOf(b.body)) : arms;
}

/** Returns the name of a field or a variant. */
export function idIn(whole: Type, at: number): string {
  const type = unwrapped(whole);
  return (
    (type.kind === "record" ? type.fields : type.kind === "variants" ? type.variants : [])[at]?.name ?? unprintable()
  );
}
