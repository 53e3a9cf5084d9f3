import type { Type } from "../../../core/model/ir.js";
import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Code, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { BUFFER_BYTES, type ModuleContext } from "../context/module-context.js";
import { elementWords, isWide, widthOf } from "../layout/value-encoding.js";
import { defineIntern, pushWordAddress, reportFull } from "./intern.js";
import { inMemory, type Place, read, toImage } from "./places.js";
import { defineSort } from "./sort.js";

/*
 * Reads and builds the nodes of interned sets and sequences (intern.ts). The empty set or sequence is the node at
 * address 0, where memory is 0.
 */

/** Pops an interned value (i64) and returns the address of its node (i32). */
export function popNode(f: FunctionContext): Local {
  f.code.op("i32.wrap_i64").i32(2).op("i32.shl");
  return f.pop("i32");
}

/** Returns the address of the node of the interned value in a place. */
export function readNode(place: Place, f: FunctionContext): Local {
  read(place, f);
  return popNode(f);
}

export function pushLength(node: Local, of: Type, f: FunctionContext): void {
  const words = elementWords(of);
  f.code.get(node).memory("i32.load", WORD_COUNT);
  if (words === 2) f.code.i32(1).op("i32.shr_u");
}

/** Returns the element at an index. It is read-only. */
export function elementIn(node: Local, of: Type, index: Local | number, f: FunctionContext): Place {
  const { code } = f;
  if (typeof index === "number" && !isWide(of)) return inMemory(of, node, NODE_HEADER + index * elementWords(of) * 4);
  const base = f.local("i32");
  if (typeof index === "number") code.get(node);
  else pushSlotAddress(node, of, index, code);
  if (isWide(of))
    code
      .memory("i32.load", NODE_HEADER + (typeof index === "number" ? index * 4 : 0))
      .i32(2)
      .op("i32.shl");
  code.set(base);
  return inMemory(of, base, NODE_HEADER);
}

/** Pushes the address of an element's slot, minus `NODE_HEADER`. */
function pushSlotAddress(node: Local, of: Type, index: Local, code: Code): void {
  code
    .get(index)
    .i32(Math.log2(elementWords(of) * 4))
    .op("i32.shl")
    .get(node)
    .op("i32.add");
}

/** Pushes the slot of an element (i64). Equal elements have equal slots. */
export function pushSlot(node: Local, of: Type, index: Local, { code }: FunctionContext): void {
  pushSlotAddress(node, of, index, code);
  code.memory(elementWords(of) === 1 ? "i64.load32_u" : "i64.load", NODE_HEADER);
}

export function forEachElement(node: Local, of: Type, f: FunctionContext, body: (element: Place) => void): void {
  const { code } = f;
  const at = f.local("i32");
  pushLength(node, of, f);
  code.for(at, 0, f.pop("i32"), () => body(elementIn(node, of, at, f)));
}

/*
 * Builds a node in the module's buffer. The buffer is a stack: while the elements of one node are evaluated, others may
 * be built and finished above it. `top` is the number of bytes in use. Code that leaves a node unfinished, after an
 * error or a mismatch, resets it.
 */
export interface NodeBuilder {
  readonly of: Type;
  /** The offset of the first element in the buffer, in bytes. */
  readonly base: Local;
}

export function beginNode(of: Type, f: FunctionContext): NodeBuilder {
  const base = f.local("i32");
  f.code.i32(f.context.heap.top).memory("i32.load").set(base);
  return { of, base };
}

export function appendElement(builder: NodeBuilder, f: FunctionContext): void {
  toSlot(builder.of, f);
  appendSlot(builder, f);
}

export function appendSlot({ of }: NodeBuilder, f: FunctionContext): void {
  const { code, context } = f;
  const slot = f.pop("i64");
  const bytes = elementWords(of) * 4;
  code.i32(bytes).call(defineReserve(context)).get(slot);
  code.memory(elementWords(of) === 1 ? "i64.store32" : "i64.store", context.heap.buffer);
}

/** Pushes the slot (i64) of a wide element that is read from its own node. */
export function pushBoxedSlot(element: Local, { code }: FunctionContext): void {
  code.get(element).i32(NODE_HEADER).op("i32.sub").i32(2).op("i32.shr_u", "i64.extend_i32_u");
}

/** Converts the element on the stack to its slot (i64), the form in which a node stores it. */
export function toSlot(of: Type, f: FunctionContext): void {
  const { code, context } = f;
  if (isWide(of))
    code
      .i32(widthOf(of) / 32)
      .call(defineIntern(context))
      .op("i64.extend_i32_u");
  else toImage(of, f);
}

/** Pushes the sequence of the appended elements (i64). If they are distinct and in canonical order, it is their set. */
export function finishNode(builder: NodeBuilder, f: FunctionContext): void {
  pushSize(builder, f);
  f.code.i32(2).op("i32.shr_u");
  finish(builder, f);
}

/** Pushes the appended elements in canonical order (i64). A set loses its duplicates. */
export function finishSorted(builder: NodeBuilder, kind: "set" | "mailbox", f: FunctionContext): void {
  sortElements(builder, kind, f);
  f.code.i32(elementWords(builder.of)).op("i32.mul");
  finish(builder, f);
}

/** Sorts the appended elements in place, and pushes their number. */
export function sortElements(builder: NodeBuilder, kind: "set" | "mailbox", f: FunctionContext): void {
  pushAddress(builder, f);
  pushSize(builder, f);
  f.code.i32(elementWords(builder.of) * 4).op("i32.div_u");
  f.code.call(defineSort(kind, builder.of, f.context));
}

/** Pops the number of words of the node. */
function finish(builder: NodeBuilder, f: FunctionContext): void {
  const { code, context } = f;
  const words = f.pop("i32");
  pushAddress(builder, f);
  code.get(words).call(defineIntern(context)).op("i64.extend_i32_u");
  discard(builder, f);
}

export function discard({ base }: NodeBuilder, f: FunctionContext): void {
  f.code.i32(f.context.heap.top).get(base).memory("i32.store");
}

/** Empties the buffer after an error. A module without interned values has none. */
export function discardAll(f: FunctionContext): void {
  if (f.context.heap.functions !== undefined) f.code.i32(f.context.heap.top).i32(0).memory("i32.store");
}

function pushAddress({ base }: NodeBuilder, f: FunctionContext): void {
  f.code.get(base).i32(f.context.heap.buffer).op("i32.add");
}

function pushSize({ base }: NodeBuilder, f: FunctionContext): void {
  f.code.i32(f.context.heap.top).memory("i32.load").get(base).op("i32.sub");
}

/** `reserve(bytes)` allocates in the buffer and returns the offset. */
function defineReserve(context: ModuleContext): DefinedFunction {
  return context.define("reserve", ["i32"], ["i32"], ({ code }, bytes) => {
    const { top } = context.heap;
    const before = code.local("i32");
    code.i32(top).memory("i32.load").set(before);
    code.get(before).get(bytes).op("i32.add").i32(BUFFER_BYTES).op("i32.gt_u");
    code.if("none", () => reportFull(code));
    code.i32(top).get(before).get(bytes).op("i32.add").memory("i32.store");
    code.get(before);
  });
}

/**
 * `splice(node, from, removed, address, inserted)` returns the number of a copy of the node, with `removed` words from
 * index `from` on replaced by the `inserted` words at `address`. `node` is an address.
 */
export function defineSplice(context: ModuleContext): DefinedFunction {
  const parameters = ["i32", "i32", "i32", "i32", "i32"] as const;
  return context.define("splice", parameters, ["i32"], ({ code }, node, from, removed, address, inserted) => {
    const { top, buffer } = context.heap;
    const [base, into, rest, source, at] = code.locals("i32", "i32", "i32", "i32", "i32");
    const copy = (words: Local, offset: number): void => {
      code.for(at, 0, words, () => {
        pushWordAddress(code, into, at);
        pushWordAddress(code, source, at);
        code.memory("i32.load", offset).memory("i32.store", buffer);
      });
      code.get(into).get(words).i32(2).op("i32.shl", "i32.add").set(into);
    };
    code.get(node).memory("i32.load", WORD_COUNT).get(from).op("i32.sub").get(removed).op("i32.sub").set(rest);
    code.get(from).get(inserted).op("i32.add").get(rest).op("i32.add").i32(2).op("i32.shl");
    code.call(defineReserve(context)).tee(base).set(into);
    code.get(node).set(source);
    copy(from, NODE_HEADER);
    code.get(address).set(source);
    copy(inserted, 0);
    code.get(node).get(from).get(removed).op("i32.add").i32(2).op("i32.shl", "i32.add").set(source);
    copy(rest, NODE_HEADER);
    code.get(base).i32(buffer).op("i32.add");
    code.get(into).get(base).op("i32.sub").i32(2).op("i32.shr_u").call(defineIntern(context));
    code.i32(top).get(base).memory("i32.store");
  });
}
