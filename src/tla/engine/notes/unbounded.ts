import type { Declaration, Expr, Spec } from "../../core.js";
import { reachedFrom } from "../../evaluate/index.js";
import { restrictionOf, writtenConjuncts } from "./conjuncts.js";

const INFINITE_SETS: ReadonlySet<string> = new Set(["Nat", "Int", "Real", "Seq", "Any"]);

/** Returns the variables that no constraint reads, and that no invariant confines to a finite set. */
export function unboundedVariables({ variables, constraints, invariants }: Spec): readonly Declaration[] {
  const read = [...reachedFrom(constraints.map(({ expr }) => expr))].map(variableOf);
  const confined = invariants
    .flatMap(({ expr }) => writtenConjuncts(expr))
    .flatMap(({ expr }) => restrictionOf(expr) ?? [])
    .filter(({ right }) => ![...reachedFrom([right])].some(mayBeUnbounded))
    .map(({ variable }) => variable);
  return variables.filter((each) => !read.includes(each) && !confined.includes(each));
}

function mayBeUnbounded(expr: Expr): boolean {
  if (expr.kind === "native") return INFINITE_SETS.has(expr.name);
  return expr.kind === "builtinSet" ? expr.of === "string" : variableOf(expr) !== undefined;
}

function variableOf(expr: Expr): Declaration | undefined {
  return expr.kind === "call" && expr.target.kind === "variable" ? expr.target : undefined;
}
