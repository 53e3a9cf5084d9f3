import type { Type } from "../../../engine/types.js";
import type { Expr } from "../../../typed/ir/expressions.js";
import { unprintable } from "./formula.js";

export const bare = (expr: Expr): Expr =>
  expr.kind === "check" || expr.kind === "require" ? bare(expr.operand) : expr;

export const required = (type: Type): Type => (type.kind === "option" ? type.of : type);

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

/** Returns the name of a field or a variant. */
export function idIn(whole: Type, at: number): string {
  const type = required(whole);
  return (
    (type.kind === "record" ? type.fields : type.kind === "variants" ? type.variants : [])[at]?.name ?? unprintable()
  );
}
