import { closureOf } from "../../../core/base/closure.js";
import type { Comparison } from "../../../core/contracts/language.js";
import type { Declaration, Expr, Spec } from "../../core.js";
import { bodyOf, reachedBy, reachedFrom, variableOf } from "../../evaluate/index.js";
import { restrictionOf, writtenConjuncts } from "./conjuncts.js";

const INFINITE_SETS: ReadonlySet<string> = new Set(["Nat", "Int", "Real", "Seq", "Any"]);
const ORDER = /^([<>]|<=|=<|>=|\\leq|\\geq)$/;

/** Returns the variables that no constraint reads, no invariant confines to a finite set, and no view hides. */
export function unboundedVariables({ variables, constraints, invariants, view }: Spec): readonly Declaration[] {
  const read = reachedBy(constraints).map(variableOf);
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
  const parts = closureOf([tuple], (part) => (part.kind === "tuple" ? part.items : [bodyOf(part) ?? part]));
  return [...parts].flatMap((part) => variableOf(part) ?? []);
}

export function listComparisons({ specification, next, source }: Spec): readonly Comparison[] {
  const ofSteps = reachedFrom([specification, next].flatMap((each) => each?.expr ?? []));
  const isConstant = (side: Expr): boolean => ![...reachedFrom([side])].some(variableOf);
  return [...ofSteps].flatMap((expr) => {
    const [left, right] = orderedSidesOf(expr) ?? [];
    if (!left || !right) return [];
    // The parameter in `m.term < Max` reads no variable either.
    const [subject, constant] = isConstant(right) ? [left, right] : [right, left];
    if (!isConstant(constant)) return [];
    return { subject: source.slice(subject.span), constant: source.slice(constant.span) };
  });
}

/** `n \in 0..9` compares `n` with 9. With a prime, it is an assignment. */
function orderedSidesOf(expr: Expr): readonly Expr[] | undefined {
  if (expr.kind === "call") return ORDER.test(expr.target.name) ? expr.args : undefined;
  if (expr.kind !== "binary" || expr.operator !== "in" || expr.left.kind === "unary") return undefined;
  const { left, right } = expr;
  return right.kind === "call" && right.target.name === ".." ? [left, ...right.args.slice(1)] : undefined;
}

function mayBeUnbounded(expr: Expr): boolean {
  if (expr.kind === "native") return INFINITE_SETS.has(expr.name);
  return expr.kind === "builtinSet" ? expr.of === "string" : variableOf(expr) !== undefined;
}
