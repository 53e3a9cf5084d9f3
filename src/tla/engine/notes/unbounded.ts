import type { Declaration, Expr, Spec } from "../../core.js";
import { bodyOf, reachedFrom } from "../../evaluate/index.js";
import { restrictionOf, writtenConjuncts } from "./conjuncts.js";

const INFINITE_SETS: ReadonlySet<string> = new Set(["Nat", "Int", "Real", "Seq", "Any"]);

/** Returns the variables that no constraint reads, no invariant confines to a finite set, and no view hides. */
export function unboundedVariables({ variables, constraints, invariants, view }: Spec): readonly Declaration[] {
  const read = [...reachedFrom(constraints.map(({ expr }) => expr))].map(variableOf);
  const confined = invariants
    .flatMap(({ expr }) => writtenConjuncts(expr))
    .flatMap(({ expr }) => restrictionOf(expr) ?? [])
    .filter(({ right }) => ![...reachedFrom([right])].some(mayBeUnbounded))
    .map(({ variable }) => variable);
  const viewed = view === undefined ? variables : wholeVariablesIn(view.expr);
  return variables.filter((each) => viewed.includes(each) && !read.includes(each) && !confined.includes(each));
}

/** Returns the variables that are items of a tuple, also through names. Any other expression may hide their growth. */
function wholeVariablesIn(tuple: Expr): readonly Declaration[] {
  const parts = new Set([tuple]);
  for (const part of parts)
    for (const inner of part.kind === "tuple" ? part.items : [bodyOf(part) ?? part]) parts.add(inner);
  return [...parts].flatMap((part) => variableOf(part) ?? []);
}

function mayBeUnbounded(expr: Expr): boolean {
  if (expr.kind === "native") return INFINITE_SETS.has(expr.name);
  return expr.kind === "builtinSet" ? expr.of === "string" : variableOf(expr) !== undefined;
}

function variableOf(expr: Expr): Declaration | undefined {
  return expr.kind === "call" && expr.target.kind === "variable" ? expr.target : undefined;
}
