import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isInterned } from "../layout/value-encoding.js";
import { defineSplice, elementIn, pushLength, readNode, toSlot } from "./heap-nodes.js";
import { memoize } from "./memoize.js";
import { element, type Place, readHead } from "./places.js";
import { defineChange } from "./set-operations.js";

/** Access to a sequence, interned or not. */
export interface SequenceView {
  readonly type: TypeOf<"seq">;
  readonly place: Place;
  /** The address of its node, if it is interned. */
  readonly node: Local | undefined;
  readonly length: Local;
  /** Returns the element at an index. In an interned sequence it is read-only. */
  element(index: Local | number): Place;
}

/** Returns a `max` as an unsigned 32-bit number. No sequence in memory reaches the greatest one. */
export function lengthBound(max: number): number {
  return Math.min(max, 2 ** 32 - 1);
}

/** Returns a view of the sequence in a place. It is not updated if the sequence changes. */
export function viewOf(place: Place, f: FunctionContext): SequenceView {
  const type = kindOf(place.type, "seq");
  const length = f.local("i32");
  if (!isInterned(type)) {
    readHead(place, f);
    f.code.op("i32.wrap_i64").set(length);
    return { type, place, node: undefined, length, element: (index) => element(place, index, f) };
  }
  const node = readNode(place, f);
  pushLength(node, type.of, f);
  f.code.set(length);
  return { type, place, node, length, element: (index) => elementIn(node, type.of, index, f) };
}

/* Changes a node's elements. Each function pushes the number of the new node (i64). */

export function replaceInNode(node: Local, of: Type, index: Local, f: FunctionContext): void {
  const { code } = f;
  const words = elementWords(of);
  const address = popToWords(of, f);
  code.get(node).get(index);
  if (words > 1) code.i32(words).op("i32.mul");
  code.i32(words).get(address).i32(words);
  code.call(defineSplice(f.context)).op("i64.extend_i32_u");
}

/** Pops an element and adds it to a node: at the end, or in canonical order, `once` only if it is new. */
export function addToNode(node: Local, of: Type, where: "end" | "sorted" | "once", f: FunctionContext): void {
  const { code, context } = f;
  toSlot(of, f);
  const slot = f.pop("i64");
  const change = where === "once" ? "with" : "insert";
  const add = where === "end" ? defineAppend(elementWords(of), context) : defineChange(change, of, context);
  code.get(node).i32(2).op("i32.shr_u").get(slot).call(add).op("i64.extend_i32_u");
}

/** `append(node, slot)` returns the node number with an element appended. `words` is the size of an element. */
function defineAppend(words: 1 | 2, context: ModuleContext): DefinedFunction {
  return memoize(`append ${words}`, context, ({ code }, number, slot) => {
    const { element } = context.heap;
    const node = code.local("i32");
    code.i32(element).get(slot).memory("i64.store");
    code.get(number).i32(2).op("i32.shl").tee(node).get(node).memory("i32.load", WORD_COUNT);
    code.i32(0).i32(element).i32(words).call(defineSplice(context));
  });
}

/** `remove(node, index)` returns the node number without an element. `words` is the size of an element. */
function defineRemove(words: 1 | 2, context: ModuleContext): DefinedFunction {
  return memoize(`without element ${words}`, context, ({ code }, number, index) => {
    code.get(number).i32(2).op("i32.shl");
    code.get(index).op("i32.wrap_i64").i32(words).op("i32.mul").i32(words).i32(0).i32(0).call(defineSplice(context));
  });
}

export function removeFromNode(node: Local, of: Type, index: Local | 0, f: FunctionContext): void {
  const { code, context } = f;
  code.get(node).i32(2).op("i32.shr_u");
  if (index === 0) code.i64(0);
  else code.get(index).op("i64.extend_i32_u");
  code.call(defineRemove(elementWords(of), context)).op("i64.extend_i32_u");
}

export function concatNodes(left: Local, right: Local, f: FunctionContext): void {
  const { code } = f;
  code.get(left).get(left).memory("i32.load", WORD_COUNT).i32(0);
  code.get(right).i32(NODE_HEADER).op("i32.add").get(right).memory("i32.load", WORD_COUNT);
  code.call(defineSplice(f.context)).op("i64.extend_i32_u");
}

/** Pops an element and returns the address of its slot. */
function popToWords(of: Type, f: FunctionContext): Local {
  const { code } = f;
  const [address, slot] = f.locals("i32", "i64");
  toSlot(of, f);
  code.set(slot).i32(f.context.heap.element).tee(address).get(slot);
  code.memory(elementWords(of) === 1 ? "i64.store32" : "i64.store");
  return address;
}
