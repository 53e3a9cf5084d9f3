import type { Span } from "../core/base/source.js";
import type { BinaryOperator, Expr, Name, Parameter, UnaryOperator } from "./core.js";

/** Returns functions that make expressions which the text does not have. All get this span. */
export function buildersAt(span: Span) {
  return {
    parameter: (name: string): Parameter => ({ kind: "parameter", name, arity: 0, span }),
    use: (target: Name, ...args: Expr[]): Expr => ({ kind: "call", target, args, span }),
    text: (value: string): Expr => ({ kind: "string", value, span }),
    and: (items: readonly Expr[]): Expr => ({ kind: "and", items, span }),
    or: (items: readonly Expr[]): Expr => ({ kind: "or", items, span }),
    tuple: (items: readonly Expr[]): Expr => ({ kind: "tuple", items, span }),
    entry: (whole: Expr, key: Expr): Expr => ({ kind: "apply", function: whole, key, span }),
    unary: (operator: UnaryOperator, operand: Expr): Expr => ({ kind: "unary", operator, operand, span }),
    binary: (left: Expr, operator: BinaryOperator, right: Expr) =>
      ({ kind: "binary", operator, left, right, span }) as const,
  };
}
