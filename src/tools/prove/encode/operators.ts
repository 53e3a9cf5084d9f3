import { present } from "../../../core/base/present.js";
import { type Expr, type ExprNode, type Type, unwrapped } from "../../../core/model/ir.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { all, and, eq, highOf, ite, lowOf, not, type Term } from "../terms/term.js";
import { equal, less } from "./compare.js";
import { enterCall, evaluate, evaluateSet, evaluateTerm } from "./expressions.js";
import { times } from "./logic.js";
import { countMessages } from "./message-counts.js";
import { bindPattern, demand, demandSafeInteger, type Scope, under } from "./scope.js";
import { filter, hasAtLeast, hasElement, isSomeAnd, isSubset, listedIfPossible, sizeOfSet, union } from "./sets.js";
import { unlessRefused } from "./system.js";
import { hasThresholds } from "./thresholds.js";
import { operators } from "./types.js";
import { asOption, asTerm, isTerm, itemsOf, type SymbolicSet, type SymbolicValue } from "./values.js";

/** True unless the value is `none`, or a tuple with that item. */
export function isOrderable(value: SymbolicValue, type: Type): Term {
  const isTuple = unwrapped(type).kind === "tuple";
  return isSomeAnd(value, (content) => !isTuple || all(itemsOf(content).map((item) => asOption(item).isSome)));
}

/** A number that grows strictly with the size of a set that is not listed. */
class Counted {
  constructor(
    readonly set: SymbolicSet,
    readonly at: (size: Term) => Term,
  ) {}
}

/** A comparison with a small number needs no count, but each further element takes a quantifier. */
const MAX_COUNTED = 9;

export function evaluateRelation(expr: ExprNode<"compare" | "equal">, scope: Scope): Term {
  const side = (operand: Expr, other: Expr): SymbolicValue | Counted => {
    const value = countMessages(operand, scope, other) ?? evaluateCounting(operand, scope);
    if (expr.kind === "compare" && !(value instanceof Counted))
      demand(isOrderable(value, operand.type), "none", operand.span, scope);
    return value;
  };
  const [left, right] = [side(expr.left, expr.right), side(expr.right, expr.left)];
  if (left instanceof Counted) return relateSize(left, uncounted(right), (size, other) => relate(expr, size, other));
  if (right instanceof Counted) return relateSize(right, left, (size, other) => relate(expr, other, size));
  return relate(expr, left, right);
}

function relate(expr: ExprNode<"compare" | "equal">, left: SymbolicValue, right: SymbolicValue): Term {
  if (expr.kind === "equal") return eq(equal(left, right), !expr.negated);
  const isLess = expr.operator === "<" || expr.operator === ">=" ? less(left, right) : less(right, left);
  return expr.operator === "<" || expr.operator === ">" ? isLess : not(isLess);
}

function uncounted(value: SymbolicValue | Counted): SymbolicValue {
  return value instanceof Counted ? value.at(sizeOfSet(value.set)) : value;
}

function evaluateCounting(expr: Expr, scope: Scope): SymbolicValue | Counted {
  if (expr.type.kind !== "int" && expr.type.kind !== "range") return evaluate(expr, scope);
  if (expr.kind === "call") return evaluateCounting(...enterCall(expr, scope));
  if (expr.kind === "builtin" && expr.name === "size") {
    const set = listedIfPossible(evaluateSet(present(expr.arguments[0]), scope));
    if (set.isListed || set.interval) return sizeOfSet(set);
    return (hasThresholds(scope.spec.model) ? sizeIfCountable(set) : undefined) ?? new Counted(set, (size) => size);
  }
  if (expr.kind !== "arithmetic" || (expr.operator !== "+" && expr.operator !== "*")) return evaluate(expr, scope);
  const combine = operators[expr.operator];
  const [left, right] = [evaluateCounting(expr.left, scope), evaluateCounting(expr.right, scope)];
  const [first, second] = right instanceof Counted ? [right, left] : [left, right];
  const operand = asTerm(uncounted(second));
  if (!(first instanceof Counted)) return demandSafeInteger(combine(asTerm(first), operand), expr.span, scope);
  if ((expr.operator === "*" && lowOf(operand) < 1) || scope.spec.universe.overflows.has(expr.span))
    return demandSafeInteger(combine(asTerm(uncounted(first)), operand), expr.span, scope);
  return new Counted(first.set, (size) => combine(first.at(size), operand));
}

function sizeIfCountable(set: SymbolicSet): Term | undefined {
  return unlessRefused(() => sizeOfSet(set));
}

/** Above some size the number exceeds `other`, so all further sizes give the same result. */
function relateSize(
  { set, at }: Counted,
  other: SymbolicValue,
  test: (size: Term, other: SymbolicValue) => Term,
): Term {
  const last = times(MAX_COUNTED + 1, at).findIndex((number) => isTerm(other) && lowOf(number) > highOf(other));
  if (last < 0) return test(at(sizeOfSet(set)), other);
  const results = times(last + 1, (size) => test(at(size), asTerm(other)));
  return results.reduce((smaller, result, size) =>
    result === results[size - 1] ? smaller : ite(hasAtLeast(set, size), result, smaller),
  );
}

export function contains(set: Expr, value: SymbolicValue, scope: Scope): Term {
  if (set.kind === "domain") return scope.spec.universe.fits(value, set.of);
  if (set.kind !== "filter" || !isLazy(set, scope.spec.model)) return evaluateSet(set, scope).has(value);
  const isMember = contains(set.binder.set, value, scope);
  const inner = bindPattern(present(set.binder.patterns[0]), value, under(scope, isMember));
  return isMember !== false && and(isMember, evaluateTerm(set.predicate, inner));
}

export function evaluateSubset({ left, right }: ExprNode<"subset">, scope: Scope): Term {
  const set = evaluateSet(left, scope);
  if (right.kind === "domain") return isSubset(set, scope.spec.universe.domainOf(right.of));
  return isSubset(set, evaluateSet(right, right.kind === "interval" ? under(scope, hasElement(set)) : scope));
}

export function evaluateSetOperation(expr: ExprNode<"union" | "difference" | "intersect">, scope: Scope): SymbolicSet {
  const [left, right] = [evaluateSet(expr.left, scope), evaluateSet(expr.right, scope)];
  if (expr.kind === "union") return union(left, right);
  return filter(left, (element) => eq(right.has(element), expr.kind === "intersect"));
}
