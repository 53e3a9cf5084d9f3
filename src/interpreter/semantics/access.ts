import type { Expr, ExprNode } from "../../model/ir.js";
import type { Span } from "../../source.js";
import {
  asFunction,
  asInteger,
  asProduct,
  asSequence,
  type FunctionValue,
  present,
  type SequenceValue,
  type Value,
} from "../../values/value.js";
import { noSuchKey, noSuchPosition, noSuchProcess } from "./errors.js";
import { evaluate } from "./expressions.js";
import type { Frame } from "./frame.js";

/*
 * Reads parts of functions, sequences and records, and makes copies that differ in one part. A missing key or position
 * is an error.
 */

export interface AccessTarget {
  readonly text: string;
  readonly span: Span;
  readonly operands: readonly Expr[];
}

export function evaluateApply(expr: ExprNode<"apply">, frame: Frame): Value {
  const { target } = expr;
  const table = asFunction(target.kind === "variable" ? frame.value(target.slot) : evaluate(target, frame));
  const key = evaluate(expr.key, frame);
  if (target.kind === "variable") frame.accesses?.add("read", target.slot, key);
  const value = table.get(key);
  if (value !== undefined) return value;
  const process = processOf(expr.target, frame);
  if (process !== undefined) throw noSuchProcess(process, key, expr, [expr.key], frame);
  throw noSuchKey(frame.text(expr.target.span), key, expr.span, [expr.key], frame);
}

/** If the expression is a local with one value for each member of a process, returns the name of the process. */
function processOf(target: Expr, { program }: Frame): string | undefined {
  const role = target.kind === "variable" ? program.model.variables[target.slot]?.role : undefined;
  const process = role?.kind === "local" ? program.model.processes[role.process] : undefined;
  return process?.parameter === undefined ? undefined : process.name;
}

export function evaluateElement(expr: ExprNode<"element">, frame: Frame): Value {
  const sequence = asSequence(evaluate(expr.target, frame));
  const target = { text: frame.text(expr.target.span), span: expr.span, operands: [expr.target, expr.index] };
  return present(sequence.get(indexOfPosition(sequence, evaluate(expr.index, frame), target, frame)));
}

export function evaluateField(expr: ExprNode<"field">, frame: Frame): Value {
  return present(asProduct(evaluate(expr.target, frame)).items[expr.field]);
}

export function withField(expr: ExprNode<"withField">, frame: Frame): Value {
  const record = asProduct(evaluate(expr.target, frame));
  return record.with(expr.field, evaluate(expr.value, frame));
}

export function withKey(expr: ExprNode<"withKey">, frame: Frame): Value {
  const table = asFunction(evaluate(expr.target, frame));
  const key = evaluate(expr.key, frame);
  const value = evaluate(expr.value, frame);
  const target = { text: frame.text(expr.target.span), span: expr.key.span, operands: [expr.key] };
  return setKey(table, key, () => value, target, frame);
}

export function withElement(expr: ExprNode<"withElement">, frame: Frame): Value {
  const sequence = asSequence(evaluate(expr.target, frame));
  const index = evaluate(expr.index, frame);
  const value = evaluate(expr.value, frame);
  const target = { text: frame.text(expr.target.span), span: expr.index.span, operands: [expr.target, expr.index] };
  return setElement(sequence, index, () => value, target, frame);
}

export function setKey(
  table: FunctionValue,
  key: Value,
  change: (old: Value) => Value,
  target: AccessTarget,
  frame: Frame,
): FunctionValue {
  const old = table.get(key);
  if (old === undefined) throw noSuchKey(target.text, key, target.span, target.operands, frame);
  return table.set(key, change(old));
}

/** Returns the sequence with the element at a position changed. Positions count from 1. */
export function setElement(
  sequence: SequenceValue,
  index: Value,
  change: (old: Value) => Value,
  target: AccessTarget,
  frame: Frame,
): SequenceValue {
  const at = indexOfPosition(sequence, index, target, frame);
  return sequence.set(at, change(present(sequence.get(at))));
}

function indexOfPosition(sequence: SequenceValue, index: Value, target: AccessTarget, frame: Frame): number {
  const at = asInteger(index);
  if (at >= 1 && at <= sequence.size) return at - 1;
  throw noSuchPosition(target.text, index, sequence.size, target.span, target.operands, frame);
}
