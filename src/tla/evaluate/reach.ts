import type { Expr } from "../core.js";
import { childrenOf } from "./children.js";

/** Returns the body of the definition that a call names, directly or through a constant of the root module. */
export function bodyOf(expr: Expr): Expr | undefined {
  if (expr.kind !== "call" || expr.target.kind === "parameter") return undefined;
  return (expr.target.kind === "definition" ? expr.target : expr.target.definition)?.body;
}

/** Returns all expressions inside the given ones and inside the definitions that they reach. */
export function reachedFrom(roots: readonly Expr[]): ReadonlySet<Expr> {
  const reached = new Set(roots);
  for (const expr of reached) {
    for (const child of childrenOf(expr)) reached.add(child);
    const body = bodyOf(expr);
    if (body !== undefined) reached.add(body);
  }
  return reached;
}
