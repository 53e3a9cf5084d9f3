import type { Span } from "../../../core/base/source.js";
import { ALL_INTS } from "../../../core/contracts/types.js";
import { type BitOperator, isBitOperator, MAX_SHIFT } from "../../../core/model/bits.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import { BOOL, boundsOf, isSubtype, join, range } from "../../../core/model/values/bounded-types.js";
import { arithmeticBounds } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import { isOrdered, isWide, wordsOf } from "../layout/value-encoding.js";
import { comparePlaces, pushOperand } from "../values/compare.js";
import { checkRange, convert } from "../values/convert.js";
import { type Place, popToPlace } from "../values/places.js";
import { mayHaveNone, testNone } from "./builtins.js";
import { evaluate, evaluateToLocal, evaluateToLocalAs } from "./expressions.js";

/* Arithmetic has 64 bits, so sums do not overflow. A result that may be outside ±2^53 is checked. */

const MAX_INT = Number.MAX_SAFE_INTEGER;

export function evaluateNegation(expr: ExprNode<"negate">, f: FunctionContext): Type {
  f.code.i64(0);
  const { low, high } = boundsOf(evaluate(expr.operand, f));
  f.code.op("i64.sub");
  return range(-high, -low);
}

export function evaluateArithmetic(expr: ExprNode<"arithmetic">, f: FunctionContext): Type {
  const { code } = f;
  const { operator, span } = expr;
  const { type: leftType, local: left } = evaluateToLocal(expr.left, f);
  const { type: rightType, local: right } = evaluateToLocal(expr.right, f);
  const [low, high] = arithmeticBounds(operator, leftType, rightType);
  const mayOverflow = low < -MAX_INT || high > MAX_INT;
  if (isBitOperator(operator)) {
    for (const [type, local] of [
      [leftType, left],
      [rightType, right],
    ] as const) {
      if (boundsOf(type).low >= 0) continue;
      code.get(local).i64(0).op("i64.lt_s");
      f.failIf(span);
    }
    combineBits(span, operator, left, right, mayOverflow, f);
  } else if (operator === "+" || operator === "-") {
    code
      .get(left)
      .get(right)
      .op(operator === "+" ? "i64.add" : "i64.sub");
    if (mayOverflow) checkRange(ALL_INTS, f, () => f.fail(span));
  } else if (operator === "*") {
    if (mayOverflow) {
      // The product as doubles shows whether the product of integers overflows.
      code.get(left).op("f64.convert_i64_s").get(right).op("f64.convert_i64_s", "f64.mul", "f64.abs");
      code.f64(MAX_INT).op("f64.gt");
      f.failIf(span);
    }
    code.get(left).get(right).op("i64.mul");
  } else {
    if (boundsOf(rightType).low <= 0) {
      code.get(right).i64(0).op("i64.le_s");
      f.failIf(span);
    }
    divide(left, right, boundsOf(leftType).low < 0, operator, f);
  }
  return f.typing.of(expr);
}

const BIT_INSTRUCTIONS = { "&": "i64.and", "|": "i64.or", "^": "i64.xor", "<<": "i64.shl", ">>": "i64.shr_u" } as const;

function combineBits(
  span: Span,
  operator: BitOperator,
  left: Local,
  right: Local,
  mayOverflow: boolean,
  f: FunctionContext,
): void {
  const { code } = f;
  if (operator === "& ~") {
    code.get(left).get(right).i64(-1).op("i64.xor", "i64.and");
    return;
  }
  // WebAssembly takes the length of a shift modulo 64.
  if (operator === "<<" || operator === ">>")
    code.get(right).i64(MAX_SHIFT).get(right).i64(MAX_SHIFT).op("i64.lt_s", "select");
  else code.get(right);
  const operand = f.pop("i64");
  if (operator === "<<" && mayOverflow) {
    code.get(left).i64(MAX_INT).get(operand).op("i64.shr_u", "i64.gt_s");
    f.failIf(span);
  }
  code.get(left).get(operand).op(BIT_INSTRUCTIONS[operator]);
}

/** Rounds down, while WebAssembly rounds towards 0. */
function divide(left: Local, right: Local, mayBeNegative: boolean, operator: "div" | "mod", f: FunctionContext): void {
  const { code } = f;
  const remainder = f.local("i64");
  if (operator === "div") {
    code.get(left).get(right).op("i64.div_s");
    if (!mayBeNegative) return;
    code.get(left).get(right).op("i64.rem_s").i64(0).op("i64.lt_s", "i64.extend_i32_u", "i64.sub");
    return;
  }
  code.get(left).get(right).op("i64.rem_s");
  if (!mayBeNegative) return;
  code.set(remainder);
  code.get(remainder).get(right).op("i64.add").get(remainder).get(remainder).i64(0).op("i64.lt_s", "select");
}

const COMPARISONS = { "<": "lt", "<=": "le", ">": "gt", ">=": "ge" } as const;

/** Compares in the canonical order, by images if they are in that order. Fails if an item of a tuple is `none`. */
export function evaluateComparison(expr: ExprNode<"compare">, f: FunctionContext): Type {
  const { code, typing } = f;
  const type = join(typing.of(expr.left), typing.of(expr.right));
  const comparison = COMPARISONS[expr.operator];
  if (type.kind === "range") {
    evaluate(expr.left, f);
    evaluate(expr.right, f);
    code.op(`i64.${comparison}_s`);
    return BOOL;
  }
  const placeOfOperand = (each: Expr): Place => {
    const from = evaluate(each, f);
    if (mayHaveNone(from)) {
      const value = f.popToLocal(from);
      testNone(from, value, f);
      f.failIf(each.span);
      code.get(value);
    }
    convert(from, type, f);
    return popToPlace(type, f);
  };
  const [left, right] = [placeOfOperand(expr.left), placeOfOperand(expr.right)];
  if (isOrdered(type)) {
    for (const place of [left, right]) pushOperand(place, f);
    code.op(`i64.${comparison}_u`);
    return BOOL;
  }
  comparePlaces(left, right, f);
  code.i32(0).op(`i32.${comparison}_s`);
  return BOOL;
}

export function evaluateEquality(expr: ExprNode<"equal">, f: FunctionContext): Type {
  const { typing } = f;
  const [own, other] = [typing.of(expr.left), typing.of(expr.right)];
  const type = join(own, other);
  const left = evaluateToLocalAs(expr.left, type, f);
  if (isSubtype(other, type)) testEqual(type, left, evaluateToLocalAs(expr.right, type, f), f);
  else {
    // Functions in the join have the keys of the left side. A value with an entry at another key is not equal.
    f.code.block("i32", (out) => {
      convert(evaluate(expr.right, f), type, f, () => f.code.i32(0).br(out));
      testEqual(type, left, f.popToLocal(type), f);
    });
  }
  if (expr.negated) f.code.op("i32.eqz");
  return BOOL;
}

export function testEqual(type: Type, left: Local, right: Local, f: FunctionContext): void {
  const equal = `${stackType(type)}.eq` as const;
  if (isWide(type)) testEqualWords(left, right, wordsOf(type), f);
  else f.code.get(left).get(right).op(equal);
}

function testEqualWords(left: Local, right: Local, words: number, f: FunctionContext): void {
  const { code } = f;
  code.block("i32", (out) => {
    f.forEachIndex(words, (at) => {
      code.i32(0);
      for (const base of [left, right]) code.get(base).get(at).i32(2).op("i32.shl", "i32.add").memory("i32.load");
      code.op("i32.ne").brIf(out).op("drop");
    });
    code.i32(1);
  });
}
