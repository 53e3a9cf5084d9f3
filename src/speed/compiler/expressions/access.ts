import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import { BOOL, isEmptyType, withBounds } from "../../../core/model/values/bounded-types.js";
import { hasType, isSparse, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { same, type Value } from "../../../core/model/values/value.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { keysOf } from "../layout/state-layout.js";
import { convert } from "../values/convert.js";
import { element, inMemory, itemIn, type Place, placeOf, popToPlace, read } from "../values/places.js";
import { toRank } from "../values/rank.js";
import { type SequenceView, viewOf } from "../values/sequences.js";
import { copyValue } from "../values/sparse-maps.js";
import { evaluate } from "./expressions.js";
import { locateEntry } from "./maps.js";

/* Access to parts of values by key, position and field. A key or position that does not exist is an error. */

/** Returns the place of an expression's value. A value outside variables and names gets a new place. */
export function locate(expr: Expr, f: FunctionContext): Place {
  const place = locateKind(expr, f);
  if (!isEmptyType(place.type)) return place;
  f.code.op("unreachable");
  return inMemory(withBounds(expr.type), undefined, 0);
}

function locateKind(expr: Expr, f: FunctionContext): Place {
  switch (expr.kind) {
    case "variable":
      return variablePlace(expr.slot, f);
    case "binding":
      if (f.constants.has(expr.binding.number)) break;
      return placeOf(f.typing.ofBinding(expr.binding), f.localOf(expr.binding), f);
    case "apply": {
      const target = locate(expr.target, f);
      const variable = expr.target.kind === "prime" ? expr.target.operand : expr.target;
      return valueAtKey(target, expr.key, variable.kind === "variable" ? variable.slot : undefined, expr.span, f);
    }
    case "element": {
      const target = locate(expr.target, f);
      evaluate(expr.index, f);
      const sequence = viewOf(target, f);
      return sequence.element(popPositionIndex(sequence, expr.span, f));
    }
    case "field":
      return itemIn(locate(expr.target, f), expr.field);
    case "prime":
      return f.primed(() => locate(expr.operand, f));
    default:
  }
  return popToPlace(evaluate(expr, f), f);
}

/** Returns the place of a function's value. `slot`: the variable that is the function. Fails at a missing key. */
export function valueAtKey(table: Place, key: Expr, slot: number | undefined, span: Span, f: FunctionContext): Place {
  if (isSparse(table.type)) return copyValue(locateEntry(table, key, span, f), f);
  const at = findKey(key, kindOf(table.type, "function").key, span, f);
  if (slot !== undefined) requireMember(slot, at, span, f);
  return element(table, at, f);
}

export function variablePlace(slot: number, f: FunctionContext): Place {
  const { type, bit } = f.context.slot(slot);
  return inMemory(type, undefined, f.frame, bit);
}

/** Returns the place of the label or a local of one member of a process. A single process has no member. */
export function memberPlace(slot: number, member: Value | undefined, f: FunctionContext): Place {
  const place = variablePlace(slot, f);
  if (member === undefined || place.type.kind !== "function") return place;
  return element(place, rankOfKey(member, place.type.key), f);
}

export function rankOfKey(key: Value, keys: Type): number {
  return valuesOf(keys).findIndex((each) => same(each, key));
}

/** The largest key type whose constant keys are looked up at compile time. */
const MAX_CONSTANT_KEYS = 256;

/** Returns the index of a key in a function's row, as a number if it is constant. Fails if it is not a key. */
export function findKey(key: Expr, keys: Type, span: Span, f: FunctionContext): Local | number {
  const value = constantValue(key, f);
  if (value !== undefined && sizeOf(keys) <= MAX_CONSTANT_KEYS) {
    const at = rankOfKey(value, keys);
    if (at >= 0) return at;
  }
  return popKeyIndex(evaluate(key, f), keys, span, f);
}

function constantValue(expr: Expr, f: FunctionContext): Value | undefined {
  switch (expr.kind) {
    case "literal":
      return expr.value ?? undefined;
    case "constant":
      return f.context.program.constants[expr.index] ?? undefined;
    case "binding":
      return f.constants.get(expr.binding.number);
    case "check": {
      const value = constantValue(expr.operand, f);
      return value !== undefined && hasType(value, expr.type) ? value : undefined;
    }
    default:
      return undefined;
  }
}

/** Pops a key and returns its index in a function's row (i32). Fails at the span if it is not a key. */
export function popKeyIndex(from: Type, keys: Type, span: Span, f: FunctionContext): Local {
  convert(from, keys, f, () => f.fail(span));
  toRank(keys, f);
  return f.pop("i32");
}

/** Pops a position and returns its index in a sequence's row (i32). Fails at the span if it is out of range. */
export function popPositionIndex(sequence: SequenceView, span: Span, f: FunctionContext): Local {
  const { code } = f;
  const position = f.pop("i64");
  code.get(position).i64(1).op("i64.lt_s");
  code.get(position).get(sequence.length).op("i64.extend_i32_u", "i64.gt_s", "i32.or");
  f.failIf(span);
  code.get(position).op("i32.wrap_i64").i32(1).op("i32.sub");
  return f.pop("i32");
}

/** Fails at the span if the key at the index is not a process, so that the process's variable has no value for it. */
export function requireMember(slot: number, at: Local | number, span: Span, f: FunctionContext): void {
  const keys = keysOf(present(f.context.model.variables[slot]), f.context.program);
  const { type } = f.context.slot(slot);
  if (keys === undefined || type.kind !== "function" || keys.length === sizeOf(type.key)) return;
  const all = valuesOf(type.key);
  if (typeof at === "number") {
    if (!keys.some((each) => same(each, present(all[at])))) f.fail(span);
    return;
  }
  f.code.i32(0);
  for (const [index, key] of all.entries()) {
    if (keys.some((each) => same(each, key))) f.code.get(at).i32(index).op("i32.eq", "i32.or");
  }
  f.code.op("i32.eqz");
  f.failIf(span);
}

/** `P(i) at {a, b}` */
export function evaluateAt(expr: ExprNode<"at">, f: FunctionContext): Type {
  const { code } = f;
  const { pc } = present(f.context.model.processes[expr.process]);
  const place = variablePlace(pc, f);
  read(expr.instance === undefined ? place : valueAtKey(place, expr.instance, pc, expr.span, f), f);
  const [only] = expr.labels;
  if (expr.labels.length === 1 && only !== undefined) {
    code.i64(only).op("i64.eq");
    return BOOL;
  }
  const label = f.pop("i64");
  code.i32(0);
  for (const each of expr.labels) code.get(label).i64(each).op("i64.eq", "i32.or");
  return BOOL;
}
