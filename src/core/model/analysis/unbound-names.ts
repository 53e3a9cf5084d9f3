import { present } from "../../base/present.js";
import type { Binding, Block, Expr, Pattern } from "../ir.js";
import { bindingsOf, blocksOf, hasPart, ownExpressions } from "../visit.js";
import { bindingsIn } from "./call-graph.js";

/** True if the block uses a name that it has not bound, and that is not among `outer`. */
export function usesUnboundName(block: Block, outer: readonly Binding[]): boolean {
  let bound = outer;
  for (const statement of block) {
    const chosen = "binders" in statement ? statement.binders.flatMap(({ patterns }) => patterns) : [];
    const visible = withNamesOf(chosen, bound);
    if (ownExpressions(statement).some((expr) => readsOtherName(expr, visible))) return true;
    for (const [at, inner] of blocksOf(statement).entries()) {
      const matched = statement.kind === "match" ? [present(statement.arms[at]).pattern] : [];
      if (usesUnboundName(inner, withNamesOf(matched, visible))) return true;
    }
    if ("pattern" in statement) bound = withNamesOf([statement.pattern], bound);
  }
  return false;
}

function withNamesOf(patterns: readonly Pattern[], outer: readonly Binding[]): readonly Binding[] {
  return [...outer, ...patterns.flatMap(bindingsOf)];
}

function readsOtherName(expr: Expr, outer: readonly Binding[]): boolean {
  const bound = new Set(bindingsIn({ parameters: outer, body: expr }).map(({ number }) => number));
  return hasPart(expr, [], (part) => part.kind === "binding" && !bound.has(part.binding.number));
}
