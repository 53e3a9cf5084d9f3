import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { ValueType } from "../../wasm/opcodes.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import {
  isInterned,
  isOrdered,
  isWide,
  nodeElementOf,
  type Part,
  partsOf,
  rowOf,
  widthOf,
} from "../layout/value-encoding.js";
import { elementIn, pushLength, readNode } from "./heap-nodes.js";
import {
  element,
  forEachField,
  headIn,
  ifPresent,
  inLocal,
  inMemory,
  itemIn,
  type Place,
  part,
  payloadIn,
  read,
  readHead,
  readToLocal,
  toImage,
} from "./places.js";

/*
 * Compares values in the canonical order (src/core/model/values/value.ts) if their images are not in that order: values
 * that contain sets or nodes, or have more than 64 bits. Each such type has its own comparison function.
 */

/** Returns how a comparison takes its operands: as images, or as addresses of wide values. */
export function operandType(type: Type): ValueType {
  return isWide(type) ? "i32" : "i64";
}

/** Pushes a number (i32) below, equal to or above 0: the left value is before, equal to or after the right one. */
export function comparePlaces(left: Place, right: Place, f: FunctionContext): void {
  pushOperand(left, f);
  pushOperand(right, f);
  f.code.call(defineCompare(left.type, f.context));
}

/** Pushes 1 (i32) if the left value is after the right one, else 0. */
export function testAfter(left: Place, right: Place, f: FunctionContext): void {
  if (!isOrdered(left.type)) {
    comparePlaces(left, right, f);
    f.code.i32(0).op("i32.gt_s");
    return;
  }
  pushOperand(left, f);
  pushOperand(right, f);
  f.code.op("i64.gt_u");
}

/** Pushes a number (i32) that is not 0 if the values differ. */
export function testDifferent(left: Place, right: Place, f: FunctionContext): void {
  if (isWide(left.type)) {
    comparePlaces(left, right, f);
    return;
  }
  pushOperand(left, f);
  pushOperand(right, f);
  f.code.op("i64.ne");
}

export function pushOperand(place: Place, f: FunctionContext): void {
  read(place, f);
  if (!isWide(place.type)) toImage(place.type, f);
}

export function defineCompare(type: Type, context: ModuleContext): DefinedFunction {
  const operand = operandType(type);
  return context.define(`compare ${JSON.stringify(type)}`, [operand, operand], ["i32"], (f, left, right) => {
    const place = (of: Local): Place => (isWide(type) ? inMemory(type, of, 0) : inLocal(type, of));
    returnUnlessEqual(place(left), place(right), f);
    f.code.i32(0);
  });
}

/** Returns from the comparison function unless the two values are equal. */
function returnUnlessEqual(left: Place, right: Place, f: FunctionContext): void {
  const { type } = left;
  const comparePart = (each: Part): void => returnUnlessEqual(part(left, each), part(right, each), f);
  if (widthOf(type) === 0) return;
  if (isOrdered(type)) {
    compareImages(left, right, f);
    return;
  }
  if (isInterned(type)) {
    compareInterned(left, right, f);
    return;
  }
  switch (type.kind) {
    case "set":
      compareMasks(left, right, f);
      return;
    case "option":
      compareImages(headIn(left), headIn(right), f);
      ifPresent(left, "none", f, (value) => returnUnlessEqual(value, payloadIn(right), f));
      return;
    case "record":
    case "tuple":
      partsOf(type).forEach(comparePart);
      return;
    case "variants":
      compareImages(headIn(left), headIn(right), f);
      forEachField(type, readToLocal(headIn(left), f), f, comparePart);
      return;
    case "seq":
    case "function":
      compareRows(left, right, type, f);
      return;
    default:
      throw new Error(`internal error: values of kind ${type.kind} without an order`);
  }
}

/** Compares values whose images are in canonical order. */
function compareImages(left: Place, right: Place, f: FunctionContext): void {
  const { code } = f;
  pushOperand(left, f);
  const one = f.pop("i64");
  pushOperand(right, f);
  const other = f.pop("i64");
  code.get(one).get(other).op("i64.ne");
  code.if("none", () => code.i32(-1).i32(1).get(one).get(other).op("i64.lt_u", "select", "return"));
}

/** Compares sets by size, then by the least element that only one of them has. */
function compareMasks(left: Place, right: Place, f: FunctionContext): void {
  const { code } = f;
  const [one, other, difference] = [readToLocal(left, f), readToLocal(right, f), f.local("i64")];
  code.get(one).get(other).op("i64.xor").tee(difference).op("i64.eqz", "i32.eqz");
  code.if("none", () => {
    code.get(one).op("i64.popcnt").get(other).op("i64.popcnt", "i64.ne");
    code.if("none", () => {
      code.i32(-1).i32(1);
      code.get(one).op("i64.popcnt").get(other).op("i64.popcnt", "i64.lt_u", "select", "return");
    });
    code.i32(1).i32(-1);
    code.get(one).get(difference).op("i64.ctz", "i64.shr_u").i64(1).op("i64.and", "i64.eqz", "select", "return");
  });
}

function compareRows(left: Place, right: Place, type: TypeOf<"seq" | "function">, f: FunctionContext): void {
  const { code } = f;
  const row = rowOf(type);
  const count = f.local("i32");
  if (type.kind === "seq") {
    compareImages(headIn(left), headIn(right), f);
    readHead(left, f);
    code.op("i32.wrap_i64").set(count);
  } else code.i32(row.count).set(count);
  if (row.count === 0) return;
  f.forEachIndex(count, (at) => returnUnlessEqual(element(left, at, f), element(right, at, f), f));
}

function compareInterned(left: Place, right: Place, f: FunctionContext): void {
  const { code } = f;
  const define = left.type.kind === "function" ? defineCompareEntries : defineCompareNodes;
  const order = f.local("i32");
  const [one, other] = [readNode(left, f), readNode(right, f)];
  code.get(one).get(other).op("i32.ne");
  code.if("none", () => {
    const compare = define(nodeElementOf(left.type), f.context);
    code.get(one).get(other).call(compare).tee(order).returnIf(order);
  });
}

/** Compares sparse maps key by key. At the first key that only one of them holds, the other has `none`. */
function defineCompareEntries(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`entries ${JSON.stringify(of)}`, ["i32", "i32"], ["i32"], (f, left, right) => {
    const { code } = f;
    pushLength(left, of, f);
    pushLength(right, of, f);
    const [other, one] = [f.pop("i32"), f.pop("i32")];
    code.min(one, other);
    f.forEachIndex(f.pop("i32"), (at) => {
      const [first, second] = [elementIn(left, of, at, f), elementIn(right, of, at, f)];
      returnUnlessEqual(itemIn(second, 0), itemIn(first, 0), f);
      returnUnlessEqual(itemIn(first, 1), itemIn(second, 1), f);
    });
    code.get(one).get(other).op("i32.sub");
  });
}

/** Compares interned sets or sequences by length, then element by element. */
function defineCompareNodes(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`nodes ${JSON.stringify(of)}`, ["i32", "i32"], ["i32"], (f, left, right) => {
    const { code } = f;
    pushLength(left, of, f);
    const one = f.pop("i32");
    pushLength(right, of, f);
    const other = f.pop("i32");
    code.get(one).get(other).op("i32.ne");
    code.if("none", () => code.i32(-1).i32(1).get(one).get(other).op("i32.lt_u", "select", "return"));
    f.forEachIndex(one, (at) => returnUnlessEqual(elementIn(left, of, at, f), elementIn(right, of, at, f), f));
    code.i32(0);
  });
}
