import type { Type } from "../../model/ir.js";
import type { Span } from "../../source.js";
import { MAX_SET_SIZE } from "../../values/domain.js";
import type { FunctionContext } from "../context/function-context.js";
import { kindOf } from "../context/infer-bounds.js";
import type { TypeOf } from "../layout/bounded-types.js";
import { elementWords, isInterned } from "../layout/value-encoding.js";
import type { Local } from "../wasm/function-builder.js";
import { convert } from "./convert.js";
import {
  appendElement,
  appendSlot,
  beginNode,
  finishNode,
  finishSetNode,
  forEachElement,
  type NodeBuilder,
  popNode,
  pushBoxedSlot,
  pushLength,
} from "./heap-nodes.js";
import { read } from "./places.js";
import { fromRank, toRank } from "./rank.js";
import { defineSort } from "./sort.js";

/*
 * A set under construction. It is a mask in a local, with bit r for the element with rank r, or a list of elements in
 * the node buffer, which is sorted at the end.
 */
export interface SetBuilder {
  readonly of: Type;
  readonly mask: Local | undefined;
  readonly nodeBuilder: NodeBuilder | undefined;
  /** The buffer offset from which on the elements are sorted early, to remove duplicates. */
  readonly sortLimit: Local | undefined;
}

/** Bytes in the buffer before the first early sort. */
const FIRST_SORT_BYTES = 1 << 20;

export function emptySet(type: Type, f: FunctionContext): SetBuilder {
  const { of } = kindOf(type, "set");
  if (isInterned(type)) {
    const sortLimit = f.local("i32");
    const nodeBuilder = beginNode(of, f);
    f.code.get(nodeBuilder.base).i32(FIRST_SORT_BYTES).op("i32.add").set(sortLimit);
    return { of, mask: undefined, nodeBuilder, sortLimit };
  }
  const mask = f.local("i64");
  f.code.i64(0).set(mask);
  return { of, mask, nodeBuilder: undefined, sortLimit: undefined };
}

/** Adds the element on the stack, which has the type `from`. */
export function add(builder: SetBuilder, from: Type, f: FunctionContext): void {
  const { code } = f;
  convert(from, builder.of, f);
  if (builder.nodeBuilder !== undefined) {
    appendElement(builder.nodeBuilder, f);
    return;
  }
  toRank(builder.of, f);
  const at = f.local("i32");
  const mask = maskOf(builder);
  code.set(at).get(mask).i64(1).get(at).op("i64.extend_i32_u", "i64.shl", "i64.or").set(mask);
}

/** Adds an element in a local. For `isBoxed`, see `SetIteration`. */
export function addElement(builder: SetBuilder, element: Local, isBoxed: boolean, f: FunctionContext): void {
  if (isBoxed && builder.nodeBuilder !== undefined) {
    pushBoxedSlot(element, f);
    appendSlot(builder.nodeBuilder, f);
    return;
  }
  f.code.get(element);
  add(builder, builder.of, f);
}

/** Fails if the set has too many distinct elements. Called after each addition if their number is unbounded. */
export function limitSize(builder: SetBuilder, span: Span, f: FunctionContext): void {
  const { of, nodeBuilder, sortLimit } = builder;
  if (nodeBuilder === undefined || sortLimit === undefined) return;
  const { code } = f;
  const { top, buffer } = f.context.heap;
  const bytes = elementWords(of) * 4;
  code.i32(top).memory("i32.load").get(sortLimit).op("i32.ge_u");
  code.if("none", () => {
    const count = f.local("i32");
    code.get(nodeBuilder.base).i32(buffer).op("i32.add");
    code.i32(top).memory("i32.load").get(nodeBuilder.base).op("i32.sub").i32(bytes).op("i32.div_u");
    code.call(defineSort("set", of, f.context)).set(count);
    code.get(count).i32(MAX_SET_SIZE).op("i32.gt_u");
    f.failIf(span);
    code.get(nodeBuilder.base).get(count).i32(bytes).op("i32.mul", "i32.add").set(count);
    code.i32(top).get(count).memory("i32.store");
    code
      .get(count)
      .get(count)
      .op("i32.add")
      .get(nodeBuilder.base)
      .op("i32.sub")
      .i32(FIRST_SORT_BYTES)
      .op("i32.add")
      .set(sortLimit);
  });
}

/** Pushes the set of the elements that `each` visits in canonical order without duplicates. */
export function collectSet(
  type: TypeOf<"set">,
  each: (visit: (value: Local) => void) => void,
  f: FunctionContext,
): void {
  const builder = emptySet(type, f);
  each((value) => {
    f.code.get(value);
    add(builder, type.of, f);
  });
  finishSortedSet(builder, f);
}

export function finishSet(builder: SetBuilder, f: FunctionContext): void {
  if (builder.nodeBuilder === undefined) f.code.get(maskOf(builder));
  else finishSetNode(builder.nodeBuilder, f);
}

/** Pushes the set, whose elements were added in canonical order without duplicates. */
export function finishSortedSet(builder: SetBuilder, f: FunctionContext): void {
  if (builder.nodeBuilder === undefined) f.code.get(maskOf(builder));
  else finishNode(builder.nodeBuilder, f);
}

function maskOf({ mask }: SetBuilder): Local {
  if (mask === undefined) throw new Error("internal error: a set builder without a mask");
  return mask;
}

/** Fails at the span if the set on the stack, which stays there, has more elements than the language allows. */
export function requireSizeLimit(type: TypeOf<"set">, span: Span, f: FunctionContext): void {
  if (!isInterned(type)) return;
  const { code } = f;
  const set = f.popToLocal(type);
  pushSetSize(type, set, f);
  code.i64(MAX_SET_SIZE).op("i64.gt_s");
  f.failIf(span);
  code.get(set);
}

export function pushSetSize(type: TypeOf<"set">, set: Local, f: FunctionContext): void {
  const { code } = f;
  code.get(set);
  if (!isInterned(type)) {
    code.op("i64.popcnt");
    return;
  }
  pushLength(popNode(f), type.of, f);
  code.op("i64.extend_i32_u");
}

/** Writes a loop over the elements of the set in a local, in canonical order. */
export function forEachElementOf(
  type: TypeOf<"set">,
  set: Local,
  f: FunctionContext,
  body: (value: Local) => void,
): void {
  const { code } = f;
  code.get(set);
  if (isInterned(type)) {
    forEachElement(popNode(f), type.of, f, (element) => {
      read(element, f);
      body(f.popToLocal(type.of));
    });
    return;
  }
  const remaining = f.local("i64");
  code.set(remaining);
  f.forEachBit(remaining, (at) => {
    fromRank(type.of, at, f);
    body(f.popToLocal(type.of));
  });
}
