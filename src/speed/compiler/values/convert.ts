import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { type Type, unwrapped } from "../../../core/model/ir.js";
import { isEmptyType, isSameType, isSubtype, type TypeOf } from "../../../core/model/values/bounded-types.js";
import { domainOf, isSparse, sizeOf } from "../../../core/model/values/domain.js";
import { kindOf, maxLength } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { isInterned, nodeElementOf } from "../layout/value-encoding.js";
import { pushConstant } from "./constants.js";
import { appendElement, beginNode, discard, finishNode, type NodeBuilder } from "./heap-nodes.js";
import {
  element,
  fill,
  headIn,
  ifPresent,
  itemsIn,
  newPlace,
  type Place,
  payloadIn,
  placeOf,
  popToPlace,
  pushBuilt,
  read,
  unwrap,
} from "./places.js";
import { fromRank, isDense, toRank } from "./rank.js";
import { lengthBound, type SequenceView, viewOf } from "./sequences.js";
import { add, emptySet, finishSortedSet, forEachElementOf } from "./set-builder.js";
import { appendEntry, forEachEntry } from "./sparse-maps.js";

/** Writes code for a value that is not in the target type. The code must not continue with what follows. */
export type OnMismatch = () => void;

/** For values that are always in the target type. */
const cannotMismatch: OnMismatch = () => {};

/** Converts the value on the stack. `onMismatch` handles a value that is not in the target type. */
export function convert(from: Type, to: Type, f: FunctionContext, onMismatch: OnMismatch = cannotMismatch): void {
  if (isSameType(from, to)) return;
  const { code } = f;
  if (isEmptyType(from) || isEmptyType(to)) {
    if (!isEmptyType(from)) onMismatch();
    code.op("unreachable");
    return;
  }
  if (from.kind === "range" && to.kind === "range") {
    if (!isSubtype(from, to) && onMismatch !== cannotMismatch) checkRange(to, f, onMismatch);
    return;
  }
  if (from.kind === "set" && to.kind === "set") {
    convertSet(from, to, f, onMismatch);
    return;
  }
  if (from.kind === "seq" && to.kind === "seq" && (isInterned(from) || isInterned(to))) {
    convertSequence(from, to, f, onMismatch);
    return;
  }
  if (from.kind === "function" && to.kind === "function" && !hasSamePlaces(from, to)) {
    convertByEntries(from, to, f, onMismatch);
    return;
  }
  const source = popToPlace(from, f);
  const target = newPlace(to, f);
  move(source, target, f, onMismatch);
  pushBuilt(target, f);
}

/** Converts the value in a local to a type that contains it. */
export function convertLocal(value: Local, from: Type, to: Type, f: FunctionContext): Local {
  f.code.get(value);
  convert(from, to, f);
  return f.popToLocal(to);
}

/** Checks the int on the stack, which stays there. */
export function checkRange({ low, high }: TypeOf<"range">, f: FunctionContext, onMismatch: OnMismatch): void {
  const value = f.pop("i64");
  f.code.get(value).i64(low).op("i64.lt_s").get(value).i64(high).op("i64.gt_s", "i32.or");
  f.code.if("none", onMismatch).get(value);
}

/** Converts the source into the target, whose bits are all 0. */
function move(source: Place, target: Place, f: FunctionContext, onMismatch: OnMismatch): void {
  const { code } = f;
  const from = source.type;
  const to = target.type;
  if (isEmptyType(from)) return;
  if (isEmptyType(to)) {
    onMismatch();
    code.op("unreachable");
    return;
  }
  if (to.kind === "option") {
    ifPresent(source, "none", f, (value) => {
      code.i64(1);
      fill(headIn(target), f);
      move(value, payloadIn(target), f, onMismatch);
    });
    return;
  }
  if (from.kind === "option") {
    const value = unwrap(source, f, () => code.if("none", onMismatch));
    move(value, target, f, onMismatch);
    return;
  }
  const isWhole =
    from.kind === "function" && to.kind === "function" ? !hasSamePlaces(from, to) : isInterned(from) || isInterned(to);
  if (isSameType(from, to) || from.kind === "range" || from.kind === "set" || isWhole) {
    read(source, f);
    convert(from, to, f, onMismatch);
    fill(target, f);
    return;
  }
  if (from.kind === "record" || from.kind === "tuple") {
    const items = itemsIn(target);
    for (const [at, item] of itemsIn(source).entries()) move(item, present(items[at]), f, onMismatch);
    return;
  }
  if (from.kind === "seq" && to.kind === "seq") {
    const sequence = viewOf(source, f);
    checkLength(sequence, to, f, onMismatch);
    moveElements(sequence, target, f, onMismatch);
    return;
  }
  if (from.kind === "function" && to.kind === "function") {
    f.forEachIndex(sizeOf(from.key), (at) => move(element(source, at, f), element(target, at, f), f, onMismatch));
    return;
  }
  throw new Unsupported(`a ${from.kind} where a ${to.kind} is needed`, undefined);
}

/** True if both functions have a place for each key, and the same keys. */
function hasSamePlaces(from: TypeOf<"function">, to: TypeOf<"function">): boolean {
  if (isSparse(from) || isSparse(to)) return false;
  return isSameType(from.key, to.key) || sizeOf(from.key) + sizeOf(to.key) === 0;
}

/**
 * Converts a function to the one with the same entries. Only a checked value can get other keys: any other keeps its
 * own, which decide where it can be read.
 */
function convertByEntries(
  from: TypeOf<"function">,
  to: TypeOf<"function">,
  f: FunctionContext,
  onMismatch: OnMismatch,
): void {
  const { code } = f;
  if (onMismatch === cannotMismatch && !isSameType(from.key, to.key))
    throw new Unsupported("functions with different keys in one expression", undefined);
  const source = popToPlace(from, f);
  if (isSparse(to)) {
    const builder = beginNode(nodeElementOf(to), f);
    forEachHeldEntry(source, f, (...entry) => {
      const [key, value] = [to.key, unwrapped(to.value)].map((type, at) => {
        const part = present(entry[at]);
        read(part, f);
        convert(part.type, type, f, withDiscard(builder, f, onMismatch));
        return popToPlace(type, f);
      });
      appendEntry(builder, present(key), present(value), f);
    });
    finishNode(builder, f);
    return;
  }
  const target = newPlace(to, f);
  const count = f.zeroed("i32");
  forEachHeldEntry(source, f, (key, value) => {
    read(key, f);
    convert(key.type, to.key, f, onMismatch);
    toRank(to.key, f);
    move(value, element(target, f.pop("i32"), f), f, onMismatch);
    code.add(count, 1);
  });
  if (to.value.kind !== "option") code.get(count).i32(sizeOf(to.key)).op("i32.ne").if("none", onMismatch);
  pushBuilt(target, f);
}

/** Writes a loop over the entries of any function that are not `none`, in the order of their keys. */
function forEachHeldEntry(map: Place, f: FunctionContext, body: (key: Place, value: Place) => void): void {
  const keys = kindOf(map.type, "function").key;
  if (isSparse(map.type)) forEachEntry(map, f, body);
  else if (sizeOf(keys) > 0) {
    forEachKey(keys, f, (key, at) =>
      ifPresent(element(map, at, f), "none", f, (value) => body(placeOf(keys, key, f), value)),
    );
  }
}

/** Writes a loop over the keys of a dense function and their ranks. */
function forEachKey(keys: Type, f: FunctionContext, body: (key: Local, at: Local) => void): void {
  if (isDense(keys)) {
    f.forEachIndex(sizeOf(keys), (at) => {
      fromRank(keys, at, f);
      body(f.popToLocal(keys), at);
    });
    return;
  }
  const all: TypeOf<"set"> = { kind: "set", of: keys };
  const at = f.zeroed("i32");
  pushConstant(domainOf(keys), all, f);
  forEachElementOf(all, f.popToLocal(all), f, (key) => {
    body(key, at);
    f.code.add(at, 1);
  });
}

/** Converts a sequence if one or both types are interned. */
function convertSequence(from: TypeOf<"seq">, to: TypeOf<"seq">, f: FunctionContext, onMismatch: OnMismatch): void {
  const sequence = viewOf(popToPlace(from, f), f);
  if (onMismatch !== cannotMismatch) checkLength(sequence, to, f, onMismatch);
  if (isInterned(from) && isInterned(to) && isSameType(from.of, to.of)) {
    read(sequence.place, f);
    return;
  }
  if (!isInterned(to)) {
    const target = newPlace(to, f);
    moveElements(sequence, target, f, onMismatch);
    pushBuilt(target, f);
    return;
  }
  const nodeBuilder = beginNode(to.of, f);
  f.forEachIndex(sequence.length, (at) => {
    read(sequence.element(at), f);
    convert(from.of, to.of, f, withDiscard(nodeBuilder, f, onMismatch));
    appendElement(nodeBuilder, f);
  });
  finishNode(nodeBuilder, f);
}

function checkLength(
  { type, length }: SequenceView,
  { max }: TypeOf<"seq">,
  f: FunctionContext,
  onMismatch: OnMismatch,
) {
  if (max !== undefined && (type.max ?? max + 1) > max)
    f.code.get(length).i32(lengthBound(max)).op("i32.gt_u").if("none", onMismatch);
}

function moveElements(sequence: SequenceView, target: Place, f: FunctionContext, onMismatch: OnMismatch): void {
  f.code.get(sequence.length).op("i64.extend_i32_u");
  fill(headIn(target), f);
  if (maxLength(target.type) === 0) return;
  f.forEachIndex(sequence.length, (at) => move(sequence.element(at), element(target, at, f), f, onMismatch));
}

/** Returns a handler that first discards the unfinished node. */
function withDiscard(builder: NodeBuilder | undefined, f: FunctionContext, onMismatch: OnMismatch): OnMismatch {
  if (builder === undefined || onMismatch === cannotMismatch) return onMismatch;
  return () => {
    discard(builder, f);
    onMismatch();
  };
}

/** Converts the set on the stack. `onMismatch` handles an element that is not in the target's element type. */
function convertSet(from: TypeOf<"set">, to: TypeOf<"set">, f: FunctionContext, onMismatch: OnMismatch): void {
  if (!isInterned(from) && !isInterned(to) && from.of.kind === "range" && to.of.kind === "range") {
    convertRanges(from.of, to.of, f, onMismatch);
    return;
  }
  const set = f.popToLocal(from);
  const builder = emptySet(to, f);
  const { nodeBuilder } = builder;
  forEachElementOf(from, set, f, (value) => {
    f.code.get(value);
    convert(from.of, to.of, f, withDiscard(nodeBuilder, f, onMismatch));
    add(builder, to.of, f);
  });
  finishSortedSet(builder, f);
}

function convertRanges(from: TypeOf<"range">, to: TypeOf<"range">, f: FunctionContext, onMismatch: OnMismatch): void {
  const { code } = f;
  if (from.low > from.high) return;
  const shift = from.low - to.low;
  if (onMismatch !== cannotMismatch && !isSubtype(from, to)) {
    const mask = f.pop("i64");
    code.get(mask).i64(~commonBits(from, to)).op("i64.and", "i64.eqz", "i32.eqz").if("none", onMismatch);
    code.get(mask);
  }
  if (shift >= 64 || shift <= -64) code.op("drop").i64(0);
  else if (shift > 0) code.i64(shift).op("i64.shl");
  else if (shift < 0) code.i64(-shift).op("i64.shr_u");
}

/** Returns the bits of a set over `from` whose elements are in `to`. */
function commonBits(from: TypeOf<"range">, to: TypeOf<"range">): bigint {
  let mask = 0n;
  for (let value = Math.max(from.low, to.low); value <= Math.min(from.high, to.high); value++) {
    mask |= 1n << BigInt(value - from.low);
  }
  return mask;
}
