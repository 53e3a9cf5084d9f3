import { cyclicComponents } from "../../base/components.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, boundsIn } from "../syntax/visit.js";
import type { AnySymbol, DefinitionSymbol, ResolvedSpec } from "./symbols.js";

type Symbols = ReadonlyMap<ast.Node, AnySymbol>;

/** Returns the uses of definitions in expressions, each with the definition that it names. */
export function definitionUses(exprs: readonly ast.Expr[], symbolOf: Symbols): Map<ast.Expr, DefinitionSymbol> {
  const uses = new Map<ast.Expr, DefinitionSymbol>();
  for (const e of allExpressions(exprs)) {
    const symbol = e.kind === "name" ? symbolOf.get(e) : e.kind === "call" ? symbolOf.get(e.callee) : undefined;
    if (symbol?.kind === "definition") uses.set(e, symbol);
  }
  return uses;
}

/** Finds the recursive definitions. A cycle through a bound of a type is left out, and so stays an error. */
export function findRecursion(symbolOf: Symbols): ResolvedSpec["recursion"] {
  const used = new Set([...symbolOf.values()].filter((symbol) => symbol.kind === "definition"));
  const definitions = [...used].sort((a, b) => a.declaration.span.start - b.declaration.span.start);
  const usedIn = (exprs: readonly ast.Expr[]) => [...definitionUses(exprs, symbolOf).values()];
  const components = cyclicComponents(definitions, ({ declaration }) =>
    usedIn([...boundsIn(declaration), declaration.body]),
  ).filter((members) =>
    members.every(({ declaration }) => !usedIn(boundsIn(declaration)).some((each) => members.includes(each))),
  );
  return new Map(components.flatMap((members) => members.map(({ declaration }) => [declaration, members] as const)));
}
