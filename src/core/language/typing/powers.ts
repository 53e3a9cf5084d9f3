import { isBitOperator } from "../../model/bits.js";
import type { AnySymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { foreignPower } from "../syntax/errors.js";
import type { Inference } from "./context.js";

/*
 * `^` is an exclusive or, but in TLA+ and on paper it is a power. So its right operand has to be a mask, which no
 * exponent is. The left one proves nothing: `0x10 ^ n` can be a power.
 */

export function refusePower(t: Inference, { left, right, span }: ast.ExprNode<"binary">): void {
  const isOne = right.kind === "int" && right.value === 1;
  if (isUsualBase(left) || !(isOne || isMask(t, right, []))) t.report(foreignPower(span));
}

function isUsualBase(e: ast.Expr): boolean {
  if (e.kind === "paren") return isUsualBase(e.inner);
  return e.kind === "int" && e.text === undefined && [2, 10].includes(e.value);
}

/** True if the value is written in bits, here or in the declaration of its name. */
function isMask(t: Inference, e: ast.Expr, visited: readonly AnySymbol[]): boolean {
  if (e.kind === "int") return e.text !== undefined;
  if (e.kind === "paren") return isMask(t, e.inner, visited);
  if (e.kind === "binary") return isBitOperator(e.operator) || (e.operator === "-" && isMask(t, e.left, visited));
  const symbol = t.symbol(e.kind === "call" ? e.callee : e);
  if (symbol === undefined || visited.includes(symbol)) return false;
  if (symbol.kind === "definition") return isMask(t, symbol.declaration.body, [...visited, symbol]);
  return symbol.kind === "const" && isMask(t, symbol.declaration.value, [...visited, symbol]);
}
