import { closureOf } from "../../base/closure.js";
import type { Expr } from "../core.js";
import { childrenOf } from "./children.js";

/** Returns the body of the definition that a call names, directly or through a constant of the root module. */
export function bodyOf(expr: Expr): Expr | undefined {
  if (expr.kind !== "call" || expr.target.kind === "parameter") return undefined;
  return (expr.target.kind === "definition" ? expr.target : expr.target.definition)?.body;
}

/** Returns the expressions directly inside one, and the body of the definition that it names. */
export function partsOf(expr: Expr): readonly Expr[] {
  const body = bodyOf(expr);
  return body === undefined ? childrenOf(expr) : [...childrenOf(expr), body];
}

/** Returns all expressions inside the given ones and inside the definitions that they reach. */
export function reachedFrom(roots: readonly Expr[]): ReadonlySet<Expr> {
  return closureOf(roots, partsOf);
}
