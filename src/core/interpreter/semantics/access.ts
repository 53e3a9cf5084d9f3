import { List } from "immutable";
import { present } from "../../base/present.js";
import { isRecursive } from "../../model/analysis/call-graph.js";
import type { Expr, ExprNode, Model, Type } from "../../model/ir.js";
import { valueAt, withValueAt } from "../../model/values/maps.js";
import { asInteger, asProduct, asSequence, type SequenceValue, type Value } from "../../model/values/value.js";
import { type AccessTarget, noSuchKey, noSuchPosition, noSuchProcess } from "./errors.js";
import { evaluate } from "./expressions.js";
import type { Frame, Read } from "./frame.js";

/*
 * Reads parts of functions, sequences and records, and makes copies that differ in one part. A missing key or position
 * is an error.
 */

/** True for a variable and for a part of one: `node[i].log[1]`. */
export function isPlace(expr: Expr, model: Model): boolean {
  switch (expr.kind) {
    case "apply":
    case "element":
    case "field":
      return isPlace(expr.target, model);
    case "check":
    case "require":
      return isPlace(expr.operand, model);
    case "call":
      return !isRecursive(expr.definition, model) && isPlace(present(model.definitions[expr.definition]).body, model);
    case "fold":
      return expr.viewOf !== undefined && !expr.isSilent;
    default:
      return expr.kind === "variable";
  }
}

/** Returns the recorded read of the expression that was evaluated last, if that is a place. */
function readOf(expr: Expr, { accesses, program }: Frame): Read | undefined {
  return accesses !== undefined && isPlace(expr, program.model) ? accesses.lastRead : undefined;
}

/** Records what a process sees through its buffer as a read of the variable. */
export function evaluateView(expr: ExprNode<"fold">, slot: number, frame: Frame): Value {
  const value = evaluate(expr, frame.withoutTrail());
  if (!expr.isSilent) frame.accesses?.addView(slot, value, expr.span);
  return value;
}

export function evaluateApply(expr: ExprNode<"apply">, frame: Frame): Value {
  const { target } = expr;
  const table = target.kind === "variable" ? frame.value(target.slot) : evaluate(target, frame);
  const read = target.kind === "variable" ? undefined : readOf(target, frame);
  const key = evaluate(expr.key, frame);
  const value = valueAt(table, key);
  if (value !== undefined) {
    if (target.kind === "variable") frame.accesses?.addRead(target.slot, key, value, expr.span);
    else frame.accesses?.narrow(read, key, value, expr.span);
    if (read && target.kind === "fold") read.key = key;
    return value;
  }
  if (target.kind === "variable") frame.accesses?.add("read", target.slot, key);
  const process = processOf(expr.target, frame);
  if (process !== undefined) throw noSuchProcess(process, key, expr, [expr.key], frame);
  throw noSuchKey(key, { text: frame.text(expr.target.span), span: expr.span, operands: [expr.key] }, frame);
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
  const read = readOf(expr.target, frame);
  const position = evaluate(expr.index, frame);
  const value = present(sequence.get(indexOfPosition(sequence, position, target, frame)));
  frame.accesses?.narrow(read, position, value, expr.span);
  return value;
}

export function evaluateField(expr: ExprNode<"field">, frame: Frame): Value {
  const { items, shape } = asProduct(evaluate(expr.target, frame));
  const value = present(items[expr.field]);
  frame.accesses?.narrow(readOf(expr.target, frame), shape.fields[expr.field] ?? expr.field + 1, value, expr.span);
  return value;
}

export function withField(expr: ExprNode<"withField">, frame: Frame): Value {
  const record = asProduct(evaluate(expr.target, frame));
  return record.with(expr.field, evaluate(expr.value, frame));
}

/** `f with [k]: e` and `s with [i]: e` */
export function withEntry(expr: ExprNode<"withKey" | "withElement">, frame: Frame): Value {
  const at = expr.kind === "withKey" ? expr.key : expr.index;
  const whole = evaluate(expr.target, frame);
  const key = evaluate(at, frame);
  const value = evaluate(expr.value, frame);
  const operands = expr.kind === "withKey" ? [at] : [expr.target, at];
  const target = { text: frame.text(expr.target.span), span: at.span, operands, type: expr.type };
  return update(whole, key, () => value, target, frame);
}

/** Changes a function at a key, or a sequence at a position. Positions count from 1. */
export function update(
  whole: Value,
  key: Value,
  change: (old: Value) => Value,
  target: AccessTarget & { readonly type: Type },
  frame: Frame,
) {
  if (List.isList(whole)) {
    const at = indexOfPosition(whole, key, target, frame);
    return whole.set(at, change(present(whole.get(at))));
  }
  const old = valueAt(whole, key);
  if (old === undefined) throw noSuchKey(key, target, frame);
  return withValueAt(whole, target.type, key, change(old));
}

function indexOfPosition(sequence: SequenceValue, index: Value, target: AccessTarget, frame: Frame): number {
  const at = asInteger(index);
  if (at >= 1 && at <= sequence.size) return at - 1;
  throw noSuchPosition(at, sequence.size, target, frame);
}
