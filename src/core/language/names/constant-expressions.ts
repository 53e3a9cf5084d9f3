import type * as ast from "../syntax/ast.js";
import { allExpressions } from "../syntax/visit.js";
import { StateUses } from "./state-uses.js";
import type { ResolvedSpec } from "./symbols.js";

/** Finds a part that keeps an expression from being constant: it reads the state, or a name that is bound outside. */
export function findVariablePart(e: ast.Expr, { symbolOf, recursion }: ResolvedSpec): ast.Expr | undefined {
  const uses = new StateUses(symbolOf, recursion);
  return allExpressions([e]).find((part) => {
    const symbol = symbolOf.get(part);
    if (symbol?.kind !== "binding") return uses.directUses(part).length > 0;
    return symbol.node.span.start < e.span.start || symbol.node.span.end > e.span.end;
  });
}
