import type { ResolvedSpec } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import {
  allExpressions,
  binderExpressions,
  declarationExpressions,
  declarationStatements,
  statementExpressions,
} from "../../core/language/syntax/visit.js";

const SYSTEM: readonly ast.Declaration["kind"][] = ["var", "init", "action", "process", "fairness"];

/** Returns the declarations that say what the system does, with their definitions, macros and procedures. */
export function systemOf(resolved: ResolvedSpec): readonly ast.Declaration[] {
  const roots = resolved.spec.declarations.filter(({ kind }) => SYSTEM.includes(kind));
  return withUsed(roots, resolved, ({ kind }) => kind === "def" || kind === "macro" || kind === "procedure");
}

/** Returns the names of the claims that use each definition, directly or not. */
export function claimsByDefinition(resolved: ResolvedSpec): ReadonlyMap<ast.Declaration, readonly string[]> {
  const claims = new Map<ast.Declaration, string[]>();
  for (const claim of resolved.spec.declarations) {
    if (claim.kind !== "claim" && claim.kind !== "refines" && claim.kind !== "linearizable") continue;
    for (const used of withUsed([claim], resolved, () => true)) claims.getOrInsert(used, []).push(claim.name.text);
  }
  return claims;
}

/** Adds the accepted declarations that the roots use, directly or through accepted ones. */
export function withUsed(
  roots: readonly ast.Declaration[],
  { symbolOf, globals }: ResolvedSpec,
  isAccepted: (declaration: ast.Declaration) => boolean,
): readonly ast.Declaration[] {
  const found = new Set(roots);
  for (const declaration of found) {
    const statements = declarationStatements(declaration);
    const symbols = [
      ...allExpressions(effectiveExpressions(declaration)).map((e) => symbolOf.get(e.kind === "call" ? e.callee : e)),
      ...statements.map((s) => (s.kind === "macro" ? globals.get(s.name.text) : undefined)),
    ];
    for (const symbol of symbols) {
      const hasStatements = symbol?.kind === "macro" || symbol?.kind === "procedure";
      const isHelper = hasStatements || symbol?.kind === "definition" || symbol?.kind === "const";
      if (isHelper && isAccepted(symbol.declaration)) found.add(symbol.declaration);
    }
  }
  return [...found];
}

/** Returns the outermost expressions of a declaration, without those of `assert` and `says`. */
function effectiveExpressions(d: ast.Declaration): readonly ast.Expr[] {
  const inBody = declarationStatements(d).flatMap((s) =>
    s.kind === "assert" || s.kind === "label" ? [] : statementExpressions(s),
  );
  switch (d.kind) {
    case "init":
    case "macro":
    case "procedure":
      return inBody;
    case "action":
      return [...d.parameters.flatMap(binderExpressions), ...inBody];
    case "process":
      return [...d.locals.flatMap(declarationExpressions), ...inBody];
    default:
      return declarationExpressions(d);
  }
}
