import { Set as ImmutableSet, List } from "immutable";
import { present } from "../../base/present.js";
import { compute } from "../../model/arithmetic.js";
import { computeBits, isBitOperator } from "../../model/bits.js";
import type { Comparison, Expr, ExprNode } from "../../model/ir.js";
import {
  asInteger,
  asSequence,
  asSet,
  compare,
  entriesOf,
  heldKeysOf,
  Product,
  type SequenceValue,
  type SetValue,
  same,
  setOfSorted,
  type Value,
} from "../../model/values/value.js";
import { emptyOperand, negativeBits, noneWithin, noSuchPosition, notPositive, overflow } from "./errors.js";
import { evaluate } from "./expressions.js";
import type { Frame } from "./frame.js";
import { contains, materializeSet } from "./sets.js";
import { recordWitness } from "./witnesses.js";
import { countElements } from "./work.js";

export function evaluateBuiltin(expr: ExprNode<"builtin">, frame: Frame): Value {
  if (expr.name === "powerset") return materializeSet(expr, frame);
  const argument = (at: number): Value => evaluate(present(expr.arguments[at]), frame);
  const first = argument(0);
  switch (expr.name) {
    case "size":
      return asSet(first).size;
    case "len":
      return asSequence(first).size;
    case "min":
    case "max":
      return evaluateExtreme(expr, first, frame);
    case "least":
      return Math.min(asInteger(first), asInteger(argument(1)));
    case "greatest":
      return Math.max(asInteger(first), asInteger(argument(1)));
    case "sum":
      return evaluateSum(expr, first, frame);
    case "head":
      return present(requireNonEmpty(expr, first, frame).first());
    case "last":
      return present(requireNonEmpty(expr, first, frame).last());
    case "tail":
      return requireNonEmpty(expr, first, frame).shift();
    case "append":
      return asSequence(first).push(argument(1));
    case "slice":
      return evaluateSlice(expr, asSequence(first), [asInteger(argument(1)), asInteger(argument(2))], frame);
    case "range":
      return rangeOf(countElements(first));
    case "domain":
      return domainOfValue(countElements(first));
  }
}

function evaluateExtreme(expr: ExprNode<"builtin">, set: Value, frame: Frame): Value {
  const elements = requireNoNone(expr, set, frame);
  const best = expr.name === "min" ? elements.min(compare) : elements.max(compare);
  if (best === undefined) throw emptyOperand(expr.name, "set", expr, present(expr.arguments[0]), frame);
  return best;
}

function evaluateSum(expr: ExprNode<"builtin">, set: Value, frame: Frame): number {
  // A partial sum may exceed the safe integers, although the total does not.
  const total = Number(requireNoNone(expr, set, frame).reduce((sum, element) => sum + BigInt(asInteger(element)), 0n));
  if (!Number.isSafeInteger(total)) throw overflow(expr, expr.arguments, frame);
  return total;
}

/** An element that is `none` cannot be ordered or added. */
function requireNoNone(expr: ExprNode<"builtin">, set: Value, frame: Frame): SetValue {
  const elements = countElements(asSet(set));
  if (elements.some(hasNone)) throw noneWithin(present(expr.arguments[0]), frame);
  return elements;
}

function requireNonEmpty(expr: ExprNode<"builtin">, value: Value, frame: Frame): SequenceValue {
  const sequence = asSequence(value);
  if (sequence.isEmpty()) throw emptyOperand(expr.name, "sequence", expr, present(expr.arguments[0]), frame);
  return sequence;
}

/** `s[low..high]` */
function evaluateSlice(
  expr: ExprNode<"builtin">,
  sequence: SequenceValue,
  [low, high]: readonly [number, number],
  frame: Frame,
): SequenceValue {
  if (low > high) return sequence.clear();
  if (low >= 1 && high <= sequence.size) return sequence.slice(low - 1, high);
  const outside = low < 1 || low > sequence.size ? low : sequence.size + 1;
  const text = frame.text(present(expr.arguments[0]).span);
  throw noSuchPosition(outside, sequence.size, { text, span: expr.span, operands: expr.arguments }, frame);
}

function rangeOf(value: Value): Value {
  if (List.isList(value)) return ImmutableSet(value);
  return ImmutableSet(entriesOf(value).values()).delete(null);
}

function domainOfValue(value: Value): Value {
  if (List.isList(value)) return setOfSorted(Array.from({ length: value.size }, (_, at) => at + 1));
  return setOfSorted(heldKeysOf(entriesOf(value)));
}

export function evaluateMember(expr: ExprNode<"member">, frame: Frame): boolean {
  const element = evaluate(expr.element, frame);
  const isMember = contains(expr.set, element, frame);
  if (isMember) recordWitness(expr.set, element, frame);
  return isMember !== expr.negated;
}

export function evaluateSubset(expr: ExprNode<"subset">, frame: Frame): boolean {
  const left = countElements(asSet(evaluate(expr.left, frame)));
  if (expr.right.kind === "domain" || expr.right.kind === "interval") {
    return left.every((element) => contains(expr.right, element, frame));
  }
  return left.isSubset(asSet(evaluate(expr.right, frame)));
}

export function evaluateConcat(expr: ExprNode<"concat">, frame: Frame): Value {
  const left = asSequence(evaluate(expr.left, frame));
  return left.concat(countElements(asSequence(evaluate(expr.right, frame))));
}

export function evaluateSetOperation(expr: ExprNode<"union" | "difference" | "intersect">, frame: Frame): Value {
  const left = asSet(evaluate(expr.left, frame));
  const right = asSet(evaluate(expr.right, frame));
  switch (expr.kind) {
    case "union":
      return left.union(countElements(right));
    case "difference":
      if (right.size > left.size) return countElements(left).filter((element) => !right.has(element));
      return countElements(right).reduce((remaining, element) => remaining.delete(element), left);
    case "intersect":
      return countElements(left).filter((element) => right.has(element));
  }
}

/** Computes an exact result. A sum or product beyond ±(2^53 - 1) is an error, never rounded. */
export function evaluateArithmetic(expr: ExprNode<"arithmetic">, frame: Frame): number {
  const left = asInteger(evaluate(expr.left, frame));
  const right = asInteger(evaluate(expr.right, frame));
  const operands = [expr.left, expr.right];
  const { operator } = expr;
  if ((operator === "div" || operator === "mod") && right <= 0) {
    throw notPositive(expr, expr.right, right, operands, frame);
  }
  if (isBitOperator(operator) && (left < 0 || right < 0))
    throw negativeBits(expr, left < 0 ? expr.left : expr.right, left < 0 ? left : right, frame);
  const result = isBitOperator(operator) ? computeBits(operator, left, right) : compute(operator, left, right);
  if (!Number.isSafeInteger(result)) throw overflow(expr, operands, frame);
  return result;
}

export function evaluateEqual(expr: ExprNode<"equal">, frame: Frame): boolean {
  const left = evaluate(expr.left, frame);
  const right = evaluate(expr.right, frame);
  const isSame = same(left, right);
  // Most unequal values differ in their sizes or their first elements.
  if (isSame && left !== right) countElements(left);
  return isSame !== expr.negated;
}

export function evaluateComparison(expr: ExprNode<"compare">, frame: Frame): boolean {
  const left = evaluateOrdered(expr.left, frame);
  return isOrdered(expr.operator, compare(left, evaluateOrdered(expr.right, frame)));
}

/** Evaluates an operand of `<`. It must not be `none`, or a tuple with that item. Deeper down, `none` comes first. */
function evaluateOrdered(side: Expr, frame: Frame): Value {
  const value = evaluate(side, frame);
  if (hasNone(value)) throw noneWithin(side, frame);
  return value;
}

function hasNone(value: Value): boolean {
  return value === null || (value instanceof Product && value.shape.kind === "tuple" && value.items.includes(null));
}

function isOrdered(operator: Comparison, order: number): boolean {
  switch (operator) {
    case "<":
      return order < 0;
    case "<=":
      return order <= 0;
    case ">":
      return order > 0;
    case ">=":
      return order >= 0;
  }
}
