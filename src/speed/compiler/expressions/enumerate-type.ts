import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { isSparse, sizeOf } from "../../../core/model/values/domain.js";
import { NODE_HEADER } from "../../abi/heap-layout.js";
import type { Code, Label, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isInterned, isWide, widthOf, wordsOf } from "../layout/value-encoding.js";
import { pushOperand } from "../values/compare.js";
import { convert } from "../values/convert.js";
import {
  appendElement,
  beginNode,
  defineSplice,
  finishNode,
  forEachElement,
  popNode,
  pushLength,
  pushSlot,
  readNode,
  toSlot,
} from "../values/heap-nodes.js";
import {
  element,
  fromImage,
  headIn,
  inMemory,
  itemsIn,
  newPlace,
  type Place,
  payloadIn,
  popToCopy,
  pushAddress,
  pushBuilt,
  read,
  readToLocal,
  write,
} from "../values/places.js";
import { lengthBound } from "../values/sequences.js";
import { pushAllValues } from "./iterate-sets.js";

/*
 * Enumerates all values of a type in canonical order, as an odometer does: it replaces the value in a place by the next
 * one. The first value is all bits 0, because every variant has values (E0401). Code that advances a part pushes 1
 * (i32) if the part wrapped around to its first value, so that the part before it must be advanced, else 0.
 */

export function clear(place: Place, f: FunctionContext): void {
  const { code } = f;
  if (isWide(place.type)) {
    pushAddress(place, f);
    code.memoryFill(wordsOf(place.type) * 4);
    return;
  }
  const width = widthOf(place.type);
  const pieces = [Math.min(width, 32), Math.max(0, width - 32)];
  const bits: Type = { kind: "tuple", items: pieces.map((each) => ({ kind: "range", low: 0, high: 2 ** each - 1 })) };
  code.i64(0);
  write({ ...place, type: bits }, f);
}

/** Replaces the value by the next one, and the last one by the first. */
export function advance(place: Place, f: FunctionContext): void {
  const { code } = f;
  const { type } = place;
  if (sizeOf(type) <= 1) {
    code.i32(1);
    return;
  }
  switch (type.kind) {
    case "bool":
    case "range":
    case "symmetric":
      advanceImage(place, f);
      return;
    case "record":
    case "tuple":
      advanceItems(itemsIn(place), f);
      return;
    case "option":
      advanceCases(place, [[], [payloadIn(place)]], f);
      return;
    case "variants":
      advanceCases(
        place,
        type.variants.map((_, variant) => itemsIn(place, variant)),
        f,
      );
      return;
    case "function":
      if (isSparse(type)) {
        advanceSparse(place, { ...type, isDense: true }, f);
        return;
      }
      code.block("i32", (out) => {
        const at = f.local("i32");
        code.i32(sizeOf(type.key)).set(at);
        advanceDownwards(at, (index) => advance(element(place, index, f), f), out, f);
        code.i32(1);
      });
      return;
    case "set":
      advanceSubset(place, type, f);
      return;
    case "seq":
      if (isInterned(type)) advanceNode(place, type, f);
      else advanceSequence(place, type, f);
      return;
    case "int":
      throw new Error("internal error: the values of int");
  }
}

/** Advances a dense copy of a sparse map. */
function advanceSparse(place: Place, dense: Type, f: FunctionContext): void {
  read(place, f);
  convert(place.type, dense, f);
  const copy = popToCopy(dense, f);
  advance(copy, f);
  const hasWrapped = f.pop("i32");
  read(copy, f);
  convert(dense, place.type, f);
  write(place, f);
  f.code.get(hasWrapped);
}

/** Advances a value whose image is its rank. */
function advanceImage(place: Place, f: FunctionContext): void {
  const { type } = place;
  const size = type.kind === "range" ? BigInt(type.high) - BigInt(type.low) + 1n : sizeOf(type);
  const next = f.local("i64");
  pushOperand(place, f);
  f.code.i64(1).op("i64.add").tee(next).i64(0).get(next).i64(size).op("i64.ne", "select").tee(next);
  fromImage(type, f);
  write(place, f);
  f.code.get(next).op("i64.eqz");
}

/** Advances the last part first. */
function advanceItems(parts: readonly Place[], f: FunctionContext): void {
  const { code } = f;
  code.block("i32", (out) => {
    for (const each of parts.toReversed()) {
      advance(each, f);
      code.op("i32.eqz");
      code.if("none", () => code.i32(0).br(out));
    }
    code.i32(1);
  });
}

/** Advances an option or a variant. `cases` has the items for each value of its head. */
function advanceCases(place: Place, cases: readonly (readonly Place[])[], f: FunctionContext): void {
  const { code } = f;
  const tag = readToLocal(headIn(place), f);
  code.block("i32", (out) => {
    for (const [head, items] of cases.entries()) {
      code.get(tag).i64(head).op("i64.eq");
      code.if("none", () => {
        advanceItems(items, f);
        code.op("i32.eqz");
        code.if("none", () => code.i32(0).br(out));
        const next = (head + 1) % cases.length;
        clear(place, f);
        code.i64(next);
        write(headIn(place), f);
        code.i32(next === 0 ? 1 : 0).br(out);
      });
    }
    code.op("unreachable");
  });
}

/** Advances the elements below `at`, the last first. Branches to `out` with 0 after one that did not wrap around. */
function advanceDownwards(at: Local, advanceAt: (index: Local) => void, out: Label, f: FunctionContext): void {
  const { code } = f;
  code.block("none", (done) => {
    code.loop("none", (again) => {
      code.get(at).op("i32.eqz").brIf(done);
      code.add(at, -1);
      advanceAt(at);
      code.brIf(again);
      code.i32(0).br(out);
    });
  });
}

function advanceSequence(place: Place, type: TypeOf<"seq">, f: FunctionContext): void {
  const { code } = f;
  const [at, length] = f.locals("i32", "i32");
  const head = headIn(place);
  read(head, f);
  code.op("i32.wrap_i64").tee(length).set(at);
  code.block("i32", (out) => {
    advanceDownwards(at, (index) => advance(element(place, index, f), f), out, f);
    code.get(length).i32(maxLengthOf(type)).op("i32.eq");
    code.if("none", () => {
      clear(place, f);
      code.i32(1).br(out);
    });
    code.get(length).i32(1).op("i32.add", "i64.extend_i32_u");
    write(head, f);
    code.i32(0);
  });
}

function maxLengthOf(type: TypeOf<"seq">): number {
  return sizeOf(type.of) === 0 ? 0 : lengthBound(type.max ?? 0);
}

/** Advances a copy of an interned sequence. */
function advanceNode(place: Place, type: TypeOf<"seq">, f: FunctionContext): void {
  const { code } = f;
  const { of } = type;
  const [at, length, hasWrapped] = f.locals("i32", "i32", "i32");
  const from = readNode(place, f);
  pushLength(from, of, f);
  code.tee(length).set(at);
  const copy = beginNode(of, f);
  forEachElement(from, of, f, (each) => {
    read(each, f);
    appendElement(copy, f);
  });
  const base = f.local("i32");
  const advanceAt = (index: Local): void => {
    code
      .get(index)
      .elementAddress(elementWords(of) * 4, copy.base)
      .set(base);
    advanceSlot(base, of, f);
  };
  code.block("i32", (out) => {
    advanceDownwards(at, advanceAt, out, f);
    code.i32(1);
  });
  code.set(hasWrapped);
  code.get(hasWrapped);
  code.if("none", () => {
    code.get(length).i32(maxLengthOf(type)).op("i32.eq");
    code.if(
      "none",
      () => code.i32(f.context.heap.top).get(copy.base).memory("i32.store"),
      () => {
        code.i32(0).set(hasWrapped);
        pushBuilt(newPlace(of, f), f);
        appendElement(copy, f);
      },
    );
  });
  finishNode(copy, f);
  write(place, f);
  code.get(hasWrapped);
}

/** Advances an element of an unfinished node. `base` is its offset in the buffer. */
function advanceSlot(base: Local, of: Type, f: FunctionContext): void {
  const { code } = f;
  const slot = inMemory(of, base, f.context.heap.buffer);
  if (!isWide(of)) {
    advance(slot, f);
    return;
  }
  const copy = newPlace(of, f);
  const [node, hasWrapped] = f.locals("i32", "i32");
  code.get(base).memory("i32.load", slot.offset).i32(2).op("i32.shl").set(node);
  read(inMemory(of, node, NODE_HEADER), f);
  write(copy, f);
  advance(copy, f);
  code.set(hasWrapped).get(base);
  pushBuilt(copy, f);
  toSlot(of, f);
  code.memory("i64.store32", slot.offset).get(hasWrapped);
}

function advanceSubset(place: Place, type: TypeOf<"set">, f: FunctionContext): void {
  const { code } = f;
  const set = f.local("i64");
  read(place, f);
  pushAllValues(type, f);
  pushNextSubset(type, f);
  code.tee(set);
  write(place, f);
  code.get(set).op("i64.eqz");
}

/*
 * Enumerates the subsets of a set in canonical order: by size, then by elements. To find the next subset of the same
 * size, remove the last elements that are also the last ones of the set. Replace the element before them by its
 * successor in the set, and append as many of the following ones as were removed (Knuth, "The Art of Computer
 * Programming" 4A, 7.2.1.3, algorithm L, mirrored). After the last subset of a size come the first elements of the set,
 * one more. After the whole set comes 0, the empty set.
 */

/** Pops a subset and the whole set above it, and pushes the next subset. */
export function pushNextSubset(type: TypeOf<"set">, { code, context }: FunctionContext): void {
  code.call(isInterned(type) ? defineNextNode(type.of, context) : defineNextMask(context));
}

function defineNextMask(context: ModuleContext): DefinedFunction {
  return context.define("next mask", ["i64", "i64"], ["i64"], ({ code }, subset, set) => {
    const [remaining, bit, from] = code.locals("i64", "i64", "i64");
    const more = code.local("i32");
    code.get(subset).get(set).op("i64.eq");
    code.if("none", () => code.i64(0).op("return"));
    code.get(set).set(remaining).i32(1).set(more);
    code.repeat((exit) => {
      computeHighest(code, remaining, bit);
      code.get(subset).get(bit).op("i64.and", "i64.eqz").brIf(exit);
      code.get(subset).get(bit).op("i64.xor").set(subset);
      code.get(remaining).get(bit).op("i64.xor").set(remaining);
      code.add(more, 1);
    });
    code.get(set).set(from);
    code.get(subset).op("i64.eqz", "i32.eqz");
    code.if("none", () => {
      computeHighest(code, subset, bit);
      code.get(subset).get(bit).op("i64.xor").set(subset);
      // The elements of the set above the removed one.
      code.get(set).i64(0).get(bit).i64(1).op("i64.shl", "i64.sub", "i64.and").set(from);
    });
    code.loop("none", (again) => {
      code.get(from).i64(0).get(from).op("i64.sub", "i64.and").set(bit);
      code.get(subset).get(bit).op("i64.or").set(subset);
      code.get(from).get(bit).op("i64.xor").set(from);
      code.get(more).i32(1).op("i32.sub").tee(more).brIf(again);
    });
    code.get(subset);
  });
}

function computeHighest(code: Code, mask: Local, bit: Local): void {
  code.i64(1).i64(63).get(mask).op("i64.clz", "i64.sub", "i64.shl").set(bit);
}

function defineNextNode(of: Type, context: ModuleContext): DefinedFunction {
  const words = elementWords(of);
  return context.define(`next node ${words}`, ["i64", "i64"], ["i64"], (f, current, whole) => {
    const { code } = f;
    code.get(current).get(whole).op("i64.eq");
    code.if("none", () => code.i64(0).op("return"));
    code.get(current).get(whole);
    const [set, subset] = [popNode(f), popNode(f)];
    // The result has the first `prefix` elements of the subset, then `count` elements of the set from index `from` on.
    const [size, prefix, from, count] = f.locals("i32", "i32", "i32", "i32");
    const testDifferent = (): void => {
      pushSlot(subset, of, prefix, f);
      pushSlot(set, of, from, f);
      code.op("i64.ne");
    };
    pushLength(subset, of, f);
    code.tee(size).set(prefix);
    pushLength(set, of, f);
    code.set(from);
    code.block("none", (chosen) => {
      code.repeat((replaced) => {
        code.get(prefix).op("i32.eqz");
        code.if("none", () => code.i32(0).set(from).add(count, 1).br(chosen));
        code.add(prefix, -1).add(from, -1).add(count, 1);
        testDifferent();
        code.brIf(replaced);
      });
      code.get(prefix).set(from);
      code.loop("none", (again) => {
        testDifferent();
        code.add(from, 1).brIf(again);
      });
    });
    code.get(subset).get(prefix).i32(words).op("i32.mul");
    code.get(size).get(prefix).op("i32.sub").i32(words).op("i32.mul");
    code.get(from).elementAddress(words * 4, set);
    code.i32(NODE_HEADER).op("i32.add").get(count).i32(words).op("i32.mul");
    code.call(defineSplice(context)).op("i64.extend_i32_u");
  });
}
