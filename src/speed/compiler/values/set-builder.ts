import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { MAX_SET_SIZE } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { elementWords, isInterned } from "../layout/value-encoding.js";
import { convert } from "./convert.js";
import {
  appendElement,
  appendSlot,
  beginNode,
  finishNode,
  finishSorted,
  forEachElement,
  type NodeBuilder,
  popNode,
  pushBoxedSlot,
  pushLength,
  sortElements,
} from "./heap-nodes.js";
import { type Passes, withPasses } from "./passes.js";
import { readToLocal } from "./places.js";
import { fromRank, toRank } from "./rank.js";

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
  const mask = f.zeroed("i64");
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
  const mask = present(builder.mask);
  code.set(at).get(mask).i64(1).get(at).op("i64.extend_i32_u", "i64.shl", "i64.or").set(mask);
}

/** Fails if the set has too many distinct elements. Called after each addition if their number is unbounded. */
export function limitSize(builder: SetBuilder, span: Span, f: FunctionContext): void {
  const { of, nodeBuilder, sortLimit } = builder;
  if (nodeBuilder === undefined || sortLimit === undefined) return;
  const { code } = f;
  const { top } = f.context.heap;
  const bytes = elementWords(of) * 4;
  code.i32(top).memory("i32.load").get(sortLimit).op("i32.ge_u");
  code.if("none", () => {
    sortElements(nodeBuilder, "set", f);
    const count = f.pop("i32");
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

/** The elements of a set in canonical order. */
export interface SetIteration {
  /** The type of the elements. */
  readonly type: Type;
  /** True if the elements are wide and each is in its own node. */
  readonly isBoxed?: boolean;
  /** Writes a loop. The element is in a local. The body may branch to a label outside the loop. */
  each(body: (value: Local) => void): void;
  /** Replaces the loop of `forEachPass`. It is required if the loop carries a new node from one pass to the next. */
  readonly eachPass?: (body: PassBody) => void;
}

export type PassBody = (value: Local, passes: Passes) => void;

/** Like `each`, for a body whose nodes, and whose element, are not used after it unless it keeps them. */
export function forEachPass(elements: SetIteration, f: FunctionContext, body: PassBody): void {
  if (elements.eachPass !== undefined) {
    elements.eachPass(body);
    return;
  }
  withPasses(f, (passes) =>
    elements.each((value) => {
      body(value, passes);
      passes.end();
    }),
  );
}

/** Pushes the set of the elements. If a span is given, too many elements are an error there. */
export function collectSet(elements: SetIteration, f: FunctionContext, span?: Span): TypeOf<"set"> {
  const type: TypeOf<"set"> = { kind: "set", of: elements.type };
  const builder = emptySet(type, f);
  elements.each((value) => {
    if (elements.isBoxed && builder.nodeBuilder !== undefined) {
      pushBoxedSlot(value, f);
      appendSlot(builder.nodeBuilder, f);
    } else {
      f.code.get(value);
      add(builder, type.of, f);
    }
    if (span !== undefined) limitSize(builder, span, f);
  });
  finishSortedSet(builder, f);
  if (span !== undefined) requireSizeLimit(type, span, f);
  return type;
}

export function finishSet(builder: SetBuilder, f: FunctionContext): void {
  if (builder.nodeBuilder === undefined) f.code.get(present(builder.mask));
  else finishSorted(builder.nodeBuilder, "set", f);
}

/** Pushes the set, whose elements were added in canonical order without duplicates. */
export function finishSortedSet(builder: SetBuilder, f: FunctionContext): void {
  if (builder.nodeBuilder === undefined) f.code.get(present(builder.mask));
  else finishNode(builder.nodeBuilder, f);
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
    forEachElement(popNode(f), type.of, f, (element) => body(readToLocal(element, f)));
    return;
  }
  const remaining = f.pop("i64");
  f.forEachBit(remaining, (at) => {
    fromRank(type.of, at, f);
    body(f.popToLocal(type.of));
  });
}
