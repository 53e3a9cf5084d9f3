import type * as ast from "../syntax/ast.js";
import { namesIn, statementsIn, testedPatterns } from "../syntax/visit.js";

/* Where the result of a macro can be used. There, running the macro first keeps the order from left to right. */

export function hasResult({ result, body }: ast.MacroDeclaration): boolean {
  return result !== undefined || statementsIn(body).some(({ kind }) => kind === "return");
}

/** Returns the parts of a statement that may be uses of macros. */
export function placesForMacros(s: ast.Statement): readonly ast.Expr[] {
  if (s.kind === "if") return s.branches.flatMap(({ condition }) => leadingParts(condition));
  if (s.kind === "while" || s.kind === "when") return leadingParts(s.condition);
  if (s.kind === "match") return leadingParts(s.subject);
  return "value" in s && s.value !== undefined ? leadingParts(s.value) : [];
}

/** Returns what is evaluated first in an expression, and in each side of its `and` and `or`. */
function leadingParts(e: ast.Expr): readonly ast.Expr[] {
  switch (e.kind) {
    case "paren":
      return leadingParts(e.inner);
    case "unary":
      return leadingParts(e.operand);
    case "is":
      return leadingParts(e.subject);
    case "binary": {
      // The names that an `is` binds exist only within the expression.
      const isJunction = ["and", "or"].includes(e.operator) && testedPatterns(e).flatMap(namesIn).length === 0;
      return (isJunction ? [e.left, e.right] : [e.left]).flatMap(leadingParts);
    }
    default:
      return [e];
  }
}
