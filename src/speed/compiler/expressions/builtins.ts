import { present } from "../../../core/base/present.js";
import { ALL_INTS, type Expr, type ExprNode, type Type } from "../../../core/model/ir.js";
import { range, type TypeOf } from "../../../core/model/values/bounded-types.js";
import { isSparse, MAX_SET_SIZE, sizeOf } from "../../../core/model/values/domain.js";
import { isEvaluatedOnce, isLazy } from "../../../core/model/values/evaluation-rules.js";
import { kindOf, maxLength } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { isInterned } from "../layout/value-encoding.js";
import { elementIn, popNode, pushLength } from "../values/heap-nodes.js";
import {
  element,
  ifPresent,
  itemsIn,
  type Place,
  payloadIn,
  placeOf,
  popToPlace,
  read,
  readHead,
  readToLocal,
} from "../values/places.js";
import { fromRank } from "../values/rank.js";
import { viewOf } from "../values/sequences.js";
import {
  add,
  collectSet,
  emptySet,
  finishSet,
  finishSortedSet,
  forEachElementOf,
  forEachPass,
  pushSetSize,
} from "../values/set-builder.js";
import { forEachEntry } from "../values/sparse-maps.js";
import { mayInline } from "./calls.js";
import { bindArguments, evaluate, evaluateToLocal } from "./expressions.js";
import { allValues, elementsOfFilter, subsetsOf } from "./iterate-sets.js";
import { memoizeLoop } from "./memoize-loops.js";
import { evaluateAppend, evaluateHeadOrLast, evaluateSlice, evaluateTail, evaluateView } from "./sequences.js";

export function evaluateBuiltin(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const first = present(expr.arguments[0]);
  switch (expr.name) {
    case "size":
      return evaluateSize(first, f);
    case "len": {
      const { type, length } = evaluateView(first, f);
      f.code.get(length).op("i64.extend_i32_u");
      return range(0, maxLength(type));
    }
    case "min":
    case "max":
      return evaluateExtreme(expr, f);
    case "least":
    case "greatest":
      return evaluateLeastOrGreatest(expr, f);
    case "sum":
      return evaluateSum(expr, f);
    case "head":
    case "last":
      return evaluateHeadOrLast(expr, f);
    case "tail":
      return evaluateTail(expr, f);
    case "append":
      return evaluateAppend(expr, f);
    case "slice":
      return evaluateSlice(expr, f);
    case "range":
      return evaluateRange(first, expr, f);
    case "domain":
      return evaluateDomain(first, expr, f);
    case "powerset":
      return evaluatePowerset(expr, f);
  }
}

function evaluateSize(argument: Expr, f: FunctionContext): Type {
  const { model } = f.context;
  const mayCount = f.stackFrame === undefined && !isEvaluatedOnce(argument, model) && !isLazy(argument, model);
  if (mayCount && argument.kind === "call" && mayInline(f)) return evaluateSize(bindArguments(argument, f), f);
  if (mayCount && argument.kind === "filter") {
    const type = kindOf(f.typing.of(argument), "set");
    if (isInterned(type)) {
      memoizeLoop(argument, f, (filter) => countElements(filter, f), COUNT);
      return range(0, sizeOf(type.of));
    }
  }
  const set = kindOf(evaluate(argument, f), "set");
  pushSetSize(set, f.popToLocal(set), f);
  return range(0, sizeOf(set.of));
}

const COUNT = range(0, MAX_SET_SIZE);

/** Pushes the size of a filter without building its set. */
function countElements(filter: ExprNode<"filter">, f: FunctionContext): Type {
  const { code } = f;
  const count = f.zeroed("i32");
  forEachPass(elementsOfFilter(filter, f), f, () => code.add(count, 1));
  code.get(count).i32(MAX_SET_SIZE).op("i32.gt_u");
  f.failIf(filter.span);
  code.get(count).op("i64.extend_i32_u");
  return COUNT;
}

/** `min` and `max` of a set. */
function evaluateExtreme(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const { type, set } = evaluateComparable(expr, f);
  pushSetSize(type, set, f);
  code.op("i64.eqz");
  f.failIf(expr.span);
  const at = f.local("i32");
  code.get(set);
  if (isInterned(type)) {
    const node = popNode(f);
    if (expr.name === "min") code.i32(0).set(at);
    else {
      pushLength(node, type.of, f);
      code.i32(1).op("i32.sub").set(at);
    }
    read(elementIn(node, type.of, at, f), f);
    return type.of;
  }
  if (expr.name === "min") code.op("i64.ctz");
  else {
    const mask = f.local("i64");
    code.set(mask).i64(63).get(mask).op("i64.clz", "i64.sub");
  }
  code.op("i32.wrap_i64").set(at);
  fromRank(type.of, at, f);
  return type.of;
}

/**
 * The 64-bit sum is exact as long as it is below 2^63. A second sum in doubles detects a larger one, which is outside
 * the integers of the language.
 */
function evaluateSum(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const { type, set } = evaluateComparable(expr, f);
  const [total, approximation] = f.locals("i64", "f64");
  code.i64(0).set(total).f64(0).set(approximation);
  forEachElementOf(type, set, f, (value) => {
    const number = type.of.kind === "option" ? readToLocal(payloadIn(placeOf(type.of, value, f)), f) : value;
    code.get(total).get(number).op("i64.add").set(total);
    code.get(approximation).get(number).op("f64.convert_i64_s", "f64.add").set(approximation);
  });
  code.get(total).i64(Number.MAX_SAFE_INTEGER).op("i64.gt_s");
  code.get(total).i64(Number.MIN_SAFE_INTEGER).op("i64.lt_s", "i32.or");
  code
    .get(approximation)
    .op("f64.abs")
    .f64(2 ** 60)
    .op("f64.gt", "i32.or");
  f.failIf(expr.span);
  code.get(total);
  return ALL_INTS;
}

/** Evaluates a set that is ordered or summed. Fails at the argument if an element, or a part of a tuple, is `none`. */
function evaluateComparable(
  expr: ExprNode<"builtin">,
  f: FunctionContext,
): { readonly type: TypeOf<"set">; readonly set: Local } {
  const argument = present(expr.arguments[0]);
  const type = kindOf(evaluate(argument, f), "set");
  const set = f.popToLocal(type);
  if (mayHaveNone(type.of)) {
    forEachElementOf(type, set, f, (value) => {
      testNone(type.of, value, f);
      f.failIf(argument.span);
    });
  }
  return { type, set };
}

/** True if a value of the type, or a part of a tuple, may be `none`. */
export function mayHaveNone(type: Type): boolean {
  return type.kind === "option" || (type.kind === "tuple" && type.items.some((item) => item.kind === "option"));
}

export function testNone(type: Type, value: Local, f: FunctionContext): void {
  const { code } = f;
  const place = placeOf(type, value, f);
  code.i32(0);
  const options = type.kind === "tuple" ? itemsIn(place) : [place];
  for (const option of options) {
    if (option.type.kind !== "option") continue;
    readHead(option, f);
    code.op("i64.eqz", "i32.or");
  }
}

/** `powerset(S)` as a value. */
function evaluatePowerset(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const elements = subsetsOf(present(expr.arguments[0]), f);
  pushSetSize(elements.type, elements.whole, f);
  code.i64(Math.floor(Math.log2(MAX_SET_SIZE))).op("i64.gt_s");
  f.failIf(expr.span);
  return collectSet(elements, f);
}

function evaluateLeastOrGreatest(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const one = evaluateToLocal(present(expr.arguments[0]), f).local;
  const other = evaluateToLocal(present(expr.arguments[1]), f).local;
  code.get(one).get(other).get(one).get(other);
  code.op(expr.name === "least" ? "i64.lt_s" : "i64.gt_s", "select");
  return f.typing.of(expr);
}

/** `range(m)`: the values of a function, or the elements of a sequence. */
function evaluateRange(argument: Expr, expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const type = kindOf(f.typing.of(expr), "set");
  const place = popToPlace(evaluate(argument, f), f);
  const builder = emptySet(type, f);
  const addValue = (value: Place): void => {
    read(value, f);
    add(builder, value.type, f);
  };
  if (isSparse(place.type)) forEachEntry(place, f, (_, value) => addValue(value));
  else if (place.type.kind === "function") {
    f.forEachIndex(sizeOf(place.type.key), (at) => ifPresent(element(place, at, f), "none", f, addValue));
  } else {
    const sequence = viewOf(place, f);
    f.forEachIndex(sequence.length, (at) => addValue(sequence.element(at)));
  }
  finishSet(builder, f);
  return type;
}

/** `domain(m)`: the keys of a function that have a value, or the positions of a sequence. */
function evaluateDomain(argument: Expr, expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const type = kindOf(f.typing.of(expr), "set");
  const place = popToPlace(evaluate(argument, f), f);
  const source = place.type;
  const builder = emptySet(type, f);
  if (source.kind !== "function") {
    f.forEachIndex(viewOf(place, f).length, (at) => {
      code.get(at).op("i64.extend_i32_u").i64(1).op("i64.add");
      add(builder, type.of, f);
    });
  } else if (isSparse(source)) {
    forEachEntry(place, f, (key) => {
      read(key, f);
      add(builder, source.key, f);
    });
  } else {
    const at = f.zeroed("i32");
    allValues(source.key, f).each((key) => {
      ifPresent(element(place, at, f), "none", f, () => {
        code.get(key);
        add(builder, source.key, f);
      });
      code.add(at, 1);
    });
  }
  finishSortedSet(builder, f);
  return type;
}
