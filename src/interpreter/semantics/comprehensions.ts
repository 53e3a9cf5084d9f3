import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import type { ExprNode, Type } from "../../model/ir.js";
import { hasType, MAX_SET_SIZE, sizeOf, valuesOf } from "../../values/domain.js";
import { cached, type FunctionValue, present, product, type SetValue, type Value } from "../../values/value.js";
import { forEachChoice, matches } from "./binders.js";
import { missingKey, noSuchKey, notExactlyOne, tooLarge } from "./errors.js";
import { evaluate, holds } from "./expressions.js";
import type { Frame } from "./frame.js";
import { elementsIn, iterate } from "./sets.js";
import { recordWitness, recordWitnesses } from "./witnesses.js";

/** Evaluates `forall` and `exists` in canonical order until they are decided. */
export function evaluateQuantifier(expr: ExprNode<"quantifier">, frame: Frame): boolean {
  const isExists = expr.quantifier === "exists";
  let hasElement = false;
  const isUndecided = forEachChoice(expr.binders, frame, (values) => {
    hasElement = true;
    const isTrue = holds(expr.body, frame);
    if (isTrue && isExists) recordWitnesses(expr.binders, values, frame);
    return isTrue !== isExists;
  });
  frame.countSite(expr.site, hasElement);
  return isUndecided !== isExists;
}

/** `the x in S: p` */
export function evaluateThe(expr: ExprNode<"the">, frame: Frame): Value {
  const found: Value[] = [];
  forEachChoice([expr.binder], frame, ([value]) => {
    if (holds(expr.body, frame)) found.push(present(value));
    return found.length < 2;
  });
  const [only] = found;
  if (found.length > 1) throw notExactlyOne("several", expr, expr.binder.set, frame);
  if (only === undefined) throw notExactlyOne("none", expr, expr.binder.set, frame);
  recordWitness(expr.binder.set, only, frame);
  return only;
}

/** `{e for x in S, y in T}` */
export function evaluateMap(expr: ExprNode<"map">, frame: Frame): SetValue {
  const values = ImmutableSet<Value>().asMutable();
  const isComplete = forEachChoice(expr.binders, frame, (chosen) => {
    recordWitnesses(expr.binders, chosen, frame);
    return values.add(evaluate(expr.element, frame)).size <= MAX_SET_SIZE;
  });
  if (!isComplete) throw tooLarge(expr.span, frame);
  return values.asImmutable();
}

/** `fold acc = e0 for x in S: e` */
export function evaluateFold(expr: ExprNode<"fold">, frame: Frame): Value {
  let accumulated = evaluate(expr.initial, frame);
  for (const value of iterate(elementsIn(expr.binder.set, frame))) {
    matches(present(expr.binder.patterns[0]), value, frame);
    frame.bind(expr.accumulator, accumulated);
    accumulated = evaluate(expr.body, frame);
  }
  return accumulated;
}

/** `[p in S, q in T: e]`; with two names, the keys are pairs. */
export function evaluateFunction(expr: ExprNode<"function">, frame: Frame): FunctionValue {
  if (expr.type.kind !== "function") throw new Error("internal error: a function that has no function type");
  const { key: keys, value: values } = expr.type;
  if (sizeOf(keys) > MAX_SET_SIZE) throw tooLarge(expr.span, frame);
  const operands = expr.binders.map((binder) => binder.set);
  const pairs = keys.kind === "option" ? keys.of : keys;
  const table = (values.kind === "option" ? emptyFunctionOn(keys) : ImmutableMap<Value, Value>()).asMutable();
  forEachChoice(expr.binders, frame, (chosen) => {
    const key = chosen.length === 1 ? present(chosen[0]) : product(pairs, 0, [...chosen]);
    if (!hasType(key, keys)) throw noSuchKey(key, { text: frame.text(expr.span), span: expr.span, operands }, frame);
    table.set(key, evaluate(expr.body, frame));
    return true;
  });
  if (table.size < sizeOf(keys)) {
    const missing = present(valuesOf(keys).find((key) => !table.has(key)));
    throw missingKey(missing, expr, operands, frame);
  }
  return table.asImmutable();
}

const emptyFunctions = new WeakMap<Type, FunctionValue>();

/** Returns the function on a type that is `none` for every key. */
function emptyFunctionOn(keys: Type): FunctionValue {
  return cached(emptyFunctions, keys, () => ImmutableMap(valuesOf(keys).map((key) => [key, null])));
}
