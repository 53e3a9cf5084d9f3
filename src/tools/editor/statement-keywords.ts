import type * as ast from "../../core/language/syntax/ast.js";
import { STATEMENT_KEYWORDS } from "../../core/language/syntax/statement-kinds.js";
import { blocksOf, declarationStatements } from "../../core/language/syntax/visit.js";

/** Returns the words that can begin a statement at an offset of a declaration. */
export function statementKeywordsAt(d: ast.Declaration | undefined, offset: number): readonly string[] {
  const statements = d === undefined ? [] : declarationStatements(d);
  const around = statements.filter((s) => blocksOf(s).some(({ span }) => span.start < offset && offset < span.end));
  return STATEMENT_KEYWORDS.filter((keyword) => {
    switch (keyword) {
      case "break":
      case "continue":
        return around.some(({ kind }) => kind === "while" || kind === "for");
      case "return":
        return d?.kind === "procedure" || d?.kind === "macro";
      case "while":
      case "goto":
        return d?.kind !== "action" && d?.kind !== "init" && d?.kind !== "macro";
      case "on crash":
        return d?.kind === "process" && around.length === 0 && statements.every(({ kind }) => kind !== "crash");
      default:
        return true;
    }
  });
}
