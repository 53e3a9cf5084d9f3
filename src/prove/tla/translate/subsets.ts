import type { Declaration, Expr, Name } from "../../../tla/core.js";
import { reachedFrom } from "../../../tla/evaluate/index.js";
import { translateValue } from "./expressions.js";
import { elementTypeOf, writeSet } from "./relations.js";
import { open, type Term } from "./scope.js";
import { setType } from "./sets.js";
import { refuse } from "./translation.js";
import { isBounded, type Type } from "./types.js";

/* A constant of `--every` can be any subset of a finite set, or any family of such. Only `ASSUME`s restrict it. */

/** An assumption by which a constant, or each of its members, is a subset of `set`. */
export interface Inclusion {
  readonly assumption: Term;
  readonly set: Term;
  readonly isFamily: boolean;
}

const isName = (expr: Expr, name: Name): boolean => expr.kind === "call" && expr.target === name;

/** Returns S for `x \subseteq S` and `x \in SUBSET S`. */
function supersetIn(expr: Expr, isSubject: (left: Expr) => boolean): Expr | undefined {
  if (expr.kind !== "binary" || !isSubject(expr.left)) return undefined;
  const { operator, right } = expr;
  if (operator === "subsetEq") return right;
  return operator === "in" && right.kind === "unary" && right.operator === "subsets" ? right.operand : undefined;
}

export function inclusionsOf(constant: Declaration, assumption: Term): readonly Inclusion[] {
  const { expr, scope } = assumption;
  const isConstant = (each?: Expr): boolean => each !== undefined && isName(open(each, scope).expr, constant);
  const found = (set: Expr | undefined, isFamily: boolean) =>
    set ? [{ assumption, set: { expr: set, scope }, isFamily }] : [];
  if (expr.kind !== "forall") return found(supersetIn(expr, isConstant), false);
  // A binder over another set, which may be empty, would say nothing.
  if (!expr.binders.every(({ set, isTuple }) => !isTuple && isConstant(set))) return [];
  const isMember = (each: Expr) => expr.binders.some(({ names }) => names.some((name) => isName(each, name)));
  return (expr.body.kind === "and" ? expr.body.items : [expr.body])
    .flatMap((part) => found(supersetIn(part, isMember), true))
    .filter(({ set }) => ![...reachedFrom([set.expr])].some(isMember));
}

/** Returns a type that has all elements of the constant. */
export function elementsWithin({ set: { expr, scope }, isFamily }: Inclusion): Type {
  const set = translateValue(expr, scope);
  // An infinite set has no code. Its type would cover only a cut.
  const [code, type] = [writeSet(set), elementTypeOf(set)];
  if (code.dependsOnCut || code.hasError || type.length === 0 || !isBounded(type))
    refuse("every subset of this set", expr.span);
  return isFamily ? setType(type) : type;
}
