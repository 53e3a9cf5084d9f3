import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import { present } from "../../base/present.js";
import type { ExprNode, Type } from "../../model/ir.js";
import { functionOf, isSparse, MAX_SET_SIZE, sizeOf, valuesOf } from "../../model/values/domain.js";
import { kindOf } from "../../model/values/infer-bounds.js";
import { valueInType } from "../../model/values/maps.js";
import { entriesOf, FunctionValue, product, type SetValue, type Table, type Value } from "../../model/values/value.js";
import { forEachChoice, matches } from "./binders.js";
import { keyOutsideType, missingKey, noSuchKey, notExactlyOne, repeatedKey, tooLarge } from "./errors.js";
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
export function evaluateFunction(expr: ExprNode<"function">, frame: Frame): Value {
  if (expr.type.kind !== "function") throw new Error("internal error: a function that has no function type");
  const { key: keys, value: values } = expr.type;
  const isByEntries = isSparse(expr.type);
  if (!isByEntries && sizeOf(keys) > MAX_SET_SIZE) throw tooLarge(expr.span, frame);
  const operands = expr.binders.map((binder) => binder.set);
  const pairs = keys.kind === "option" ? keys.of : keys;
  const table = (
    values.kind === "option" && !isByEntries ? emptyFunctionOn(keys) : ImmutableMap<Value, Value>()
  ).asMutable();
  forEachChoice(expr.binders, frame, (chosen) => {
    const given = chosen.length === 1 ? present(chosen[0]) : product(pairs, 0, [...chosen]);
    const key = valueInType(given, keys);
    if (key === undefined) throw noSuchKey(given, { text: frame.text(expr.span), span: expr.span, operands }, frame);
    const value = evaluate(expr.body, frame);
    if (value !== null || !isByEntries) table.set(key, value);
    if (table.size > MAX_SET_SIZE) throw tooLarge(expr.span, frame);
    return true;
  });
  if (isByEntries) return functionOf(keys, table.asImmutable());
  if (table.size < sizeOf(keys)) {
    const missing = present(valuesOf(keys).find((key) => !table.has(key)));
    throw missingKey(missing, expr, operands, frame);
  }
  return new FunctionValue(table.asImmutable());
}

/** `[a: 1, b: 2]` */
export function evaluateEntries(expr: ExprNode<"entries">, frame: Frame): Value {
  const { key: keys, value: values } = kindOf(expr.type, "function");
  if (values.kind !== "option" && sizeOf(keys) > MAX_SET_SIZE) throw tooLarge(expr.span, frame);
  const base = expr.base === undefined ? ImmutableMap<Value, Value>() : entriesOf(evaluate(expr.base, frame));
  const listed = ImmutableMap<Value, Value>().asMutable();
  let repeated: Value | undefined;
  for (const entry of expr.entries) {
    const given = evaluate(entry.key, frame);
    const key = valueInType(given, keys);
    if (key === undefined) throw keyOutsideType(given, entry.key, keys, frame);
    if (repeated === undefined && listed.has(key)) repeated = key;
    listed.set(key, evaluate(entry.value, frame));
  }
  if (repeated !== undefined) throw repeatedKey(repeated, expr, frame);
  const table = base.merge(listed.asImmutable());
  if (values.kind !== "option" && table.size < sizeOf(keys))
    throw missingKey(present(valuesOf(keys).find((key) => !table.has(key))), expr, [], frame);
  return functionOf(keys, isSparse(expr.type) ? table.filter((value) => value !== null) : table);
}

const emptyFunctions = new WeakMap<Type, Table>();

/** Returns the function on a type that is `none` for every key. */
function emptyFunctionOn(keys: Type): Table {
  return emptyFunctions.getOrInsertComputed(keys, () => ImmutableMap(valuesOf(keys).map((key) => [key, null])));
}
