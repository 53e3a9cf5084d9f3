import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions } from "../syntax/visit.js";

/** Returns the text of a short expression. Undefined if it is too long to quote in a message. */
export function shortText(e: ast.Expr): string | undefined {
  const text = write(e);
  return text === undefined || text.length > 30 ? undefined : text;
}

/** Returns the text of an expression that `[…]` or `.f` follows. */
export function targetText(e: ast.Expr): string {
  const text = shortText(e) ?? "…";
  return e.kind === "binary" || e.kind === "with" ? `(${text})` : text;
}

/** Returns "`x`", or "this" for an expression too long to quote. */
export function quote(e: ast.Expr): string {
  const text = shortText(e);
  return text === undefined ? "this" : `\`${text}\``;
}

export function boundText(e: ast.Expr): string {
  return write(e) ?? "…";
}

const QUOTABLE = "int bool none name call index field binary unary paren tuple set seq".split(" ");

function write(e: ast.Expr): string | undefined {
  return allExpressions([e]).every(({ kind }) => QUOTABLE.includes(kind)) ? lineOf(e) : undefined;
}
