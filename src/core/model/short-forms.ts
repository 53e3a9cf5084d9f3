import type { Span } from "../base/source.js";
import type { Expr, ExprNode } from "./ir.js";

/**
 * Returns a text with the value of an expression. That of its span is none for the sum in `x += 1`, or for the `at` in
 * `P not at L`. `textAt` returns a text on one line, without comments.
 */
export function spelledOut(expr: Expr, textAt: (span: Span) => string): string {
  const text = textAt(expr.span);
  if (expr.kind === "at") return text.replace(/\bnot at\b(?=[^)]*$)/, "at");
  if (!isUpdate(expr)) return text;
  const [, target, value] = /^([^"]*?) ?[+-]= ?(.*)$/.exec(text) ?? [];
  if (value === undefined) return text;
  const { right } = expr;
  const needsParentheses = (isUpdate(right) || right.kind === "intersect") && right.span.end === expr.span.end;
  const operator = expr.kind === "arithmetic" ? expr.operator : { union: "union", difference: "\\" }[expr.kind];
  return `${target} ${operator} ${needsParentheses ? `(${value})` : value}`;
}

/** True for the operations that `+=` and `-=` can stand for. */
export function isUpdate(expr: Expr): expr is ExprNode<"arithmetic" | "union" | "difference"> {
  return expr.kind === "arithmetic" || expr.kind === "union" || expr.kind === "difference";
}
