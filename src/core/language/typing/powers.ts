import { error } from "../../base/diagnostic.js";
import { isBitOperator } from "../../model/bits.js";
import type { AnySymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { expressionsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";

/*
 * `^` is an exclusive or, but in TLA+ and on paper it is a power. So its right operand has to be a mask, which no
 * exponent is. The left one proves nothing: `0x10 ^ n` can be a power.
 */

const HINT =
  "write `n * n`, or `1 << n` for a power of 2. For an exclusive or, write the right operand in bits: " +
  "`n ^ 0b10`, `n ^ (m | 0)`, or `n ^ M` with `const M = 0b10`";

export function refusePower(t: Inference, { left, right, span }: ast.ExprNode<"binary">): void {
  const isOne = right.kind === "int" && right.value === 1;
  const isBase = left.kind === "int" && left.text === undefined && [2, 10].includes(left.value);
  if (isBase || !(isOne || isMask(t, right, []) || isUsedAsMask(t, right)))
    t.report(error("E0124", span, "there is no operator for powers", { hint: HINT }));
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

/** True for a constant such as `LOCKED`, if the spec also has `state & LOCKED` or `state | LOCKED`. */
function isUsedAsMask(t: Inference, name: ast.Expr): boolean {
  const symbol = t.symbol(name);
  const isUse = (e: ast.Expr): boolean =>
    e.kind === "binary" && ["&", "& ~", "|"].includes(e.operator) && t.symbol(e.right) === symbol;
  return symbol?.kind === "const" && t.resolved.spec.declarations.flatMap(expressionsIn).some(isUse);
}
