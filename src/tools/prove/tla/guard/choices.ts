import type { Expr } from "../../../../tla/core.js";
import { bodyOf, childrenOf, setsOf } from "../../../../tla/evaluate/index.js";

/** 1 if a formula is to be shown true, -1 if false, and 0 if its value has to be exact. */
type Polarity = number;

/**
 * Returns the *choices* of formulas: the sets in which only a witness is sought. If the formulas have the wanted truth
 * with a part of each such set, they have it with the whole sets.
 */
export function choicesIn(formulas: readonly Expr[], wanted: boolean): ReadonlySet<Expr> {
  const seen = new Map<Expr, Set<Polarity>>();
  const isChoice = new Map<Expr, boolean>();
  const pending = formulas.map((formula): [Expr, Polarity] => [formula, wanted ? 1 : -1]);
  for (const [expr, polarity] of pending) {
    const known = seen.getOrInsertComputed(expr, () => new Set());
    if (known.has(polarity)) continue;
    known.add(polarity);
    for (const set of rangesOf(expr))
      isChoice.set(set, polarity === (expr.kind === "forall" ? -1 : 1) && isChoice.get(set) !== false);
    const body = bodyOf(expr);
    if (body !== undefined) pending.push([body, polarity]);
    for (const child of childrenOf(expr)) pending.push([child, polarity * polarityIn(expr, child)]);
  }
  // The loop of a `CHOOSE` has the whole expression as its text.
  return new Set([...isChoice.keys()].filter((set) => isChoice.get(set) && set.kind !== "choose"));
}

function rangesOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "exists" || expr.kind === "forall") return setsOf(expr.binders);
  return expr.kind === "binary" && (expr.operator === "in" || expr.operator === "subsetEq") ? [expr.right] : [];
}

function polarityIn(expr: Expr, child: Expr): Polarity {
  switch (expr.kind) {
    case "and":
    case "or":
      return 1;
    case "exists":
    case "forall":
    case "let":
    case "instance":
      return Number(child === expr.body);
    case "if":
      return Number(child !== expr.condition);
    case "case":
      return Number(expr.arms.every(({ guard }) => guard !== child));
    case "box":
      return Number(child === expr.action);
    case "unary":
      return expr.operator === "not" ? -1 : Number(expr.operator === "always" || expr.operator === "prime");
    case "binary":
      return expr.operator === "implies" ? Number(child === expr.right) - Number(child === expr.left) : 0;
    default:
      return 0;
  }
}
