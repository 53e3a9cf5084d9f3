/* Recognises the expressions that a translation of PlusCal is made of. */
import type { Declaration, Expr, Name } from "../core.js";
import { bodyOf, reachedFrom, variableOf } from "../evaluate/index.js";

/** Returns the `v` of `v'`. */
export function primedVariableOf(expr: Expr): Declaration | undefined {
  return expr.kind === "unary" && expr.operator === "prime" ? variableOf(expr.operand) : undefined;
}

export function isUseOf(expr: Expr | undefined, name: Name | undefined): boolean {
  return expr?.kind === "call" && expr.target === name;
}

/** Returns the variables that occur in the expressions, or in the definitions that they reach. */
export function variablesIn(exprs: readonly Expr[]): Declaration[] {
  return [...reachedFrom(exprs)].flatMap((expr) => variableOf(expr) ?? []);
}

/** Returns the body of a definition that is called without arguments, unless it is recursive. */
export function plainBodyOf(expr: Expr): Expr | undefined {
  const body = expr.kind === "call" && expr.args.length === 0 ? bodyOf(expr) : undefined;
  return body === undefined || reachedFrom([body]).has(expr) ? undefined : body;
}

/** Returns the variables of a tuple like `vars`; undefined if it has other items. */
export function tupledVariables(expr: Expr): readonly Declaration[] | undefined {
  const [variable, body] = [variableOf(expr), plainBodyOf(expr)];
  if (variable !== undefined) return [variable];
  if (expr.kind !== "tuple") return body && tupledVariables(body);
  const items = expr.items.map(tupledVariables);
  return items.includes(undefined) ? undefined : items.flatMap((item) => item ?? []);
}

/** Returns the conjuncts of a formula, also through definitions. */
export function conjunctsIn(expr: Expr): readonly Expr[] {
  const body = plainBodyOf(expr);
  return expr.kind === "and" ? expr.items.flatMap(conjunctsIn) : body === undefined ? [expr] : conjunctsIn(body);
}
