import { closureOf } from "../../../core/base/closure.js";
import type { Expr, ExprNode, Update } from "../../core.js";
import { childrenOf, isSameTree } from "../../evaluate/index.js";

/* Finds the terms `f[k]` whose key exists wherever they are evaluated. */

/** Returns each `f[k]` in the `e` of an `[f EXCEPT ![k] = e]`. It stands for `@`. */
export function oldEntriesOf(
  { path, value }: Update,
  { function: whole, updates }: ExprNode<"except">,
): readonly Expr[] {
  // An earlier update may have added the inner key.
  if (path.length > 1 && updates.length > 1) return [];
  const isEntry = (expr: Expr, keys: readonly Expr[]): boolean =>
    keys.length === 0
      ? isSameTree(expr, whole)
      : expr.kind === "apply" && isSameTree(expr.key, keys.at(-1)) && isEntry(expr.function, keys.slice(0, -1));
  const prefixes = path.map((_, at) => path.slice(0, at + 1));
  return [...closureOf([value], childrenOf)].filter((expr) => prefixes.some((keys) => isEntry(expr, keys)));
}

/** Returns each `s[i]` in the body of `\A i \in DOMAIN s` or `\A i \in 1..Len(s)`. */
export function visitedEntriesOf({ binders, body }: ExprNode<"forall" | "exists">): readonly Expr[] {
  const isVisited = ({ function: whole, key }: ExprNode<"apply">): boolean =>
    binders.some(({ names, set, isTuple }) => {
      const isBound = !isTuple && key.kind === "call" && names.some((name) => name === key.target);
      return isBound && set !== undefined && isDomainOf(set, whole);
    });
  return [...closureOf([body], childrenOf)].filter((expr) => expr.kind === "apply" && isVisited(expr));
}

function isDomainOf(set: Expr, whole: Expr): boolean {
  if (set.kind === "unary") return set.operator === "domain" && isSameTree(set.operand, whole);
  const [low, high] = argumentsOf(set, "..");
  const isFromOne = low?.kind === "integer" && low.value === 1;
  return isFromOne && high !== undefined && isSameTree(whole, argumentsOf(high, "Len")[0]);
}

/** Returns none unless the term calls this operator of a standard module. */
function argumentsOf(expr: Expr, name: string): readonly Expr[] {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return [];
  const { body } = expr.target;
  return body.kind === "native" && body.name === name ? expr.args : [];
}
