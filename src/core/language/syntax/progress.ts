import { isInside, type Span } from "../../base/source.js";
import type * as ast from "./ast.js";

/** The name after `progress` for freedom from deadlock, unless a claim has this name. */
export const DEADLOCK = "deadlock";
/** The same claim after `proved`. */
export const NO_DEADLOCK = "no deadlock";

/** The words that begin the lines of a block. */
export const LINE_WORDS: readonly string[] = ["while", "decreases", "helpful", "least"];

export function isInProgressBlock(span: Span | undefined, { declarations }: ast.Spec): boolean {
  return declarations.some((d) => d.kind === "progress" && isInside(span, d.span));
}

/** Returns the groups of a `fairness` declaration, or of the `helpful` lines of a block. */
export function stepGroupsIn(d: ast.Declaration): readonly ast.StepGroup[] {
  if (d.kind === "fairness") return [d];
  return d.kind === "progress" ? d.lines.flatMap((line) => (line.kind === "helpful" ? line.items : [])) : [];
}

/** Returns the patterns of the `forall`s with which a property begins. Its block can use their names. */
export function leadingPatterns(e: ast.Expr): readonly ast.Pattern[] {
  if (e.kind === "paren") return leadingPatterns(e.inner);
  if (e.kind !== "quantifier" || e.quantifier !== "forall") return [];
  return [...e.binders.flatMap(({ patterns }) => patterns), ...leadingPatterns(e.body)];
}

/** Returns the test for each level of a ranking, from the highest. Any other `at` is its only level. */
export function levelsOf({ ranking, ...at }: ast.ExprNode<"at">): readonly ast.ExprNode<"at">[] {
  const rest = [...at.labels];
  return ranking?.map(({ size, hasBraces }) => ({ ...at, labels: rest.splice(0, size), hasBraces })) ?? [at];
}
