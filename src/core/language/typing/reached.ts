import { closureOf } from "../../base/closure.js";
import { isInside } from "../../base/source.js";
import type { ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

/** Returns the roots with the constants, definitions and macros that they use, directly or not. */
export function reachedFrom(resolved: ResolvedSpec, roots: readonly ast.Node[]): ReadonlySet<ast.Node> {
  const uses = [...resolved.symbolOf].flatMap(([node, symbol]) =>
    symbol.kind === "const" || symbol.kind === "definition" || symbol.kind === "macro" || symbol.kind === "procedure"
      ? [{ node, used: symbol.declaration }]
      : [],
  );
  return closureOf(roots, (outer) => uses.flatMap(({ node, used }) => (isInside(node.span, outer.span) ? used : [])));
}
