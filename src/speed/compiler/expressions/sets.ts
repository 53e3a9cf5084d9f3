import { present } from "../../../core/base/present.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import {
  BOOL,
  elementsOf,
  isSameType,
  isSubtype,
  join,
  type TypeOf,
  withBounds,
} from "../../../core/model/values/bounded-types.js";
import { isEnumerable, MAX_SET_SIZE, sizeOf } from "../../../core/model/values/domain.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { isInterned } from "../layout/value-encoding.js";
import { pushOperand } from "../values/compare.js";
import { convert, convertLocal } from "../values/convert.js";
import { popNode, toSlot } from "../values/heap-nodes.js";
import { ifPresent, placeOf, popToPlace, readToLocal } from "../values/places.js";
import { toRank } from "../values/rank.js";
import { add, collectSet, emptySet, finishSet, forEachElementOf } from "../values/set-builder.js";
import { defineChange, defineFind, defineIsSubset, defineMerge } from "../values/set-operations.js";
import { evaluate, evaluateAs, evaluateToLocalAs } from "./expressions.js";
import { elementsOfInterval, pushAllValues } from "./iterate-sets.js";
import { storedValueOf } from "./literals.js";
import { bindPattern } from "./patterns.js";

/* Evaluates set expressions to masks or heap nodes (compiler/values/set-builder.ts). */

export function evaluateSet(expr: ExprNode<"set">, f: FunctionContext): Type {
  const type = kindOf(f.typing.of(expr), "set");
  const builder = emptySet(type, f);
  for (const each of expr.elements) {
    evaluateAs(each, type.of, f);
    f.sparingLocals(() => add(builder, type.of, f));
  }
  finishSet(builder, f);
  return type;
}

export function evaluateTypeSet(expr: ExprNode<"domain">, f: FunctionContext): Type {
  const type: TypeOf<"set"> = { kind: "set", of: withBounds(expr.of) };
  if (isInterned(type) && (!isEnumerable(expr.of) || sizeOf(expr.of) > MAX_SET_SIZE)) f.fail(expr.span);
  else pushAllValues(type, f);
  return type;
}

export function evaluateInterval(expr: ExprNode<"interval">, f: FunctionContext): Type {
  const { code } = f;
  const type = kindOf(f.typing.of(expr), "set");
  const numbers = elementsOfInterval(expr, f);
  const { low, high } = numbers;
  const first = type.of.kind === "range" ? type.of.low : 0;
  if (!isInterned(type)) {
    code
      .get(low)
      .get(high)
      .op("i64.gt_s")
      .if(
        "i64",
        () => code.i64(0),
        () => {
          code.i64(-1).i64(63).get(high).op("i64.sub").get(low).op("i64.add", "i64.shr_u");
          code.get(low).i64(first).op("i64.sub", "i64.shl");
        },
      );
    return type;
  }
  code.get(high).get(low).op("i64.sub").i64(MAX_SET_SIZE).op("i64.ge_s");
  f.failIf(expr.span);
  return collectSet({ ...numbers, type: type.of }, f);
}

export function evaluateSetOperation(expr: ExprNode<"union" | "difference" | "intersect">, f: FunctionContext): Type {
  const { code, typing } = f;
  const left = typing.of(expr.left);
  const type = kindOf(join(left, typing.of(expr.right)), "set");
  if (isInterned(type)) {
    if (tryChangeByElement(expr, left, type, f)) return left;
    for (const set of [expr.left, expr.right].map((each) => evaluateToLocalAs(each, type, f))) pushNodeAddress(set, f);
    code.call(defineMerge(expr.kind, type.of, f.context));
  } else {
    evaluateAs(expr.left, type, f);
    evaluateAs(expr.right, type, f);
    if (expr.kind === "union") code.op("i64.or");
    else if (expr.kind === "intersect") code.op("i64.and");
    else code.i64(-1).op("i64.xor", "i64.and");
  }
  if (expr.kind === "union") return type;
  convert(type, left, f);
  return left;
}

/** Writes `S union {e}` and `S \ {e}` as a change by one element. Returns false for any other form or type. */
function tryChangeByElement(
  expr: ExprNode<"union" | "difference" | "intersect">,
  left: Type,
  type: TypeOf<"set">,
  f: FunctionContext,
): boolean {
  const { code } = f;
  const { kind, right } = expr;
  const only = right.kind === "set" && right.elements.length === 1 ? right.elements[0] : undefined;
  if (kind === "intersect" || only === undefined || !isSameType(left, type)) return false;
  evaluate(expr.left, f);
  code.op("i32.wrap_i64");
  const set = f.pop("i32");
  evaluateAs(only, type.of, f);
  toSlot(type.of, f);
  const slot = f.pop("i64");
  code
    .get(set)
    .get(slot)
    .call(defineChange(kind === "union" ? "with" : "without", type.of, f.context));
  code.op("i64.extend_i32_u");
  return true;
}

function pushNodeAddress(set: Local, f: FunctionContext): void {
  f.code.get(set);
  f.code.get(popNode(f));
}

export function evaluateSubset(expr: ExprNode<"subset">, f: FunctionContext): Type {
  const { code, typing } = f;
  const left = kindOf(typing.of(expr.left), "set");
  if (expr.right.kind === "domain" || expr.right.kind === "interval") {
    evaluate(expr.left, f);
    const set = f.popToLocal(left);
    code.block("i32", (out) => {
      forEachElementOf(left, set, f, (value) => {
        testMember(expr.right, left.of, value, f);
        code.op("i32.eqz");
        code.if("none", () => code.i32(0).br(out));
      });
      code.i32(1);
    });
    return BOOL;
  }
  const type = kindOf(join(left, typing.of(expr.right)), "set");
  const one = evaluateToLocalAs(expr.left, type, f);
  testSubsetOf(type, one, evaluateToLocalAs(expr.right, type, f), f);
  return BOOL;
}

function testSubsetOf(type: TypeOf<"set">, left: Local, right: Local, f: FunctionContext): void {
  const { code } = f;
  if (!isInterned(type)) {
    code.get(left).get(right).i64(-1).op("i64.xor", "i64.and", "i64.eqz");
    return;
  }
  pushNodeAddress(left, f);
  pushNodeAddress(right, f);
  code.call(defineIsSubset(type.of, f.context));
}

export function evaluateMember(expr: ExprNode<"member">, f: FunctionContext): Type {
  const type = evaluate(expr.element, f);
  testMember(expr.set, type, f.popToLocal(type), f);
  if (expr.negated) f.code.op("i32.eqz");
  return BOOL;
}

function testMember(set: Expr, type: Type, value: Local, f: FunctionContext): void {
  const { code } = f;
  if (set.kind === "interval") {
    const { low, high } = elementsOfInterval(set, f);
    ifSome(type, value, f, (number) => {
      code.get(low).get(number).op("i64.le_s").get(number).get(high).op("i64.le_s", "i32.and");
    });
    return;
  }
  const isListed = set.kind === "set" && storedValueOf(set, f) === undefined;
  if (isListed && type.kind === "range" && set.elements.every((each) => f.typing.of(each).kind === "range")) {
    code.i32(0);
    for (const each of set.elements) {
      code.get(value);
      evaluate(each, f);
      code.op("i64.eq", "i32.or");
    }
    return;
  }
  if (set.kind === "domain") {
    if (isSubtype(type, withBounds(set.of))) code.i32(1);
    else testAs(type, value, withBounds(set.of), f, () => code.op("drop").i32(1));
    return;
  }
  if (set.kind === "builtin" && set.name === "powerset") {
    const of = evaluate(present(set.arguments[0]), f);
    const whole = f.popToLocal(of);
    ifSome(type, value, f, (subset, inner) => {
      const both = kindOf(join(inner, of), "set");
      testSubsetOf(both, convertLocal(subset, inner, both, f), convertLocal(whole, of, both, f), f);
    });
    return;
  }
  if (set.kind === "filter" && isLazy(set, f.context.model)) {
    testFilterMember(set, type, value, f);
    return;
  }
  const whole = kindOf(evaluate(set, f), "set");
  const elements = f.popToLocal(whole);
  testAs(type, value, whole.of, f, () => testElement(whole, elements, f));
}

/** Checks membership in the underlying set, then evaluates the predicate. */
function testFilterMember(set: ExprNode<"filter">, type: Type, value: Local, f: FunctionContext): void {
  const { code } = f;
  testMember(set.binder.set, type, value, f);
  code.andThen(() => {
    const of = elementsOf(f.typing.of(set.binder.set));
    code.get(value);
    convert(type, of, f, () => code.op("unreachable"));
    bindPattern(present(set.binder.patterns[0]), of, f.popToLocal(of), f);
    evaluate(set.predicate, f);
  });
}

/** Pushes the result of the body (i32) for a value that is not `none`, and 0 for `none`. */
function ifSome(type: Type, value: Local, f: FunctionContext, body: (value: Local, type: Type) => void): void {
  if (type.kind !== "option") body(value, type);
  else ifPresent(placeOf(type, value, f), "i32", f, (payload) => body(readToLocal(payload, f), payload.type));
}

/** Pops a value, and tests whether it is in the set. */
function testElement(set: TypeOf<"set">, whole: Local, f: FunctionContext): void {
  if (isInterned(set)) {
    const wanted = popToPlace(set.of, f);
    pushNodeAddress(whole, f);
    pushOperand(wanted, f);
    f.code.call(defineFind(set.of, f.context));
    return;
  }
  toRank(set.of, f);
  const at = f.pop("i32");
  f.code.get(whole).get(at).op("i64.extend_i32_u", "i64.shr_u", "i32.wrap_i64").i32(1).op("i32.and");
}

/** Pushes 0 if the value is not in the type `to`. Otherwise `test` replaces the converted value by the result. */
function testAs(type: Type, value: Local, to: Type, f: FunctionContext, test: () => void): void {
  const { code } = f;
  code.block("i32", (out) => {
    code.block("none", (mismatch) => {
      code.get(value);
      convert(type, to, f, () => code.br(mismatch));
      test();
      code.br(out);
    });
    code.i32(0);
  });
}
