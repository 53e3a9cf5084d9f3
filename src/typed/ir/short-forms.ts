import type { Span } from "../../base/source.js";
import type { Expr } from "./ir.js";

/**
 * Returns a text with the value of an expression. That of its span is none for the sum in `x += 1`, or for the `at` in
 * `P not at L`. `textAt` returns a text on one line, without comments.
 */
export function spelledOut(expr: Expr, textAt: (span: Span) => string): string {
  const text = textAt(expr.span);
  if (expr.kind === "at") return text.replace(/\bnot at\b(?=[^)]*$)/, "at");
  if (expr.kind !== "arithmetic") return text;
  const [, target, value] = /^([^"]*?) ?[+-]= ?(.*)$/.exec(text) ?? [];
  if (value === undefined) return text;
  const needsParentheses = expr.right.kind === "arithmetic" && expr.right.span.end === expr.span.end;
  return `${target} ${expr.operator} ${needsParentheses ? `(${value})` : value}`;
}
