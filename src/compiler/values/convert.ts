import type { Type } from "../../model/ir.js";
import { Unsupported } from "../abi/unsupported.js";
import type { FunctionContext } from "../context/function-context.js";
import { isEmptyType, isSameType, isSubtype, type TypeOf } from "../layout/bounded-types.js";
import { headOf, isInterned, partsOf, payloadOf, rowOf } from "../layout/value-encoding.js";
import { appendElement, beginNode, discard, finishNode } from "./heap-nodes.js";
import { element, fill, newPlace, type Place, part, popToPlace, pushBuilt, read, readHead } from "./places.js";
import { viewOf } from "./sequences.js";
import { add, emptySet, finishSortedSet, forEachElementOf } from "./set-builder.js";

/** Writes code for a value that is not in the target type. The code must not continue with what follows. */
export type OnMismatch = () => void;

/** For values that are always in the target type. */
export const cannotMismatch: OnMismatch = () => {};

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
    if (isSubtype(from, to) || onMismatch === cannotMismatch) return;
    const value = f.local("i64");
    code.set(value);
    code.get(value).i64(to.low).op("i64.lt_s").get(value).i64(to.high).op("i64.gt_s", "i32.or");
    code.if("none", onMismatch);
    code.get(value);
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
  const source = popToPlace(from, f);
  const target = newPlace(to, f);
  move(source, target, f, onMismatch);
  pushBuilt(target, f);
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
    const setPresent = (): void => {
      code.i64(1);
      fill(part(target, headOf(to)), f);
    };
    if (from.kind !== "option") {
      setPresent();
      move(source, part(target, payloadOf(to)), f, onMismatch);
      return;
    }
    readHead(source, f);
    code.op("i32.wrap_i64").if("none", () => {
      setPresent();
      move(part(source, payloadOf(from)), part(target, payloadOf(to)), f, onMismatch);
    });
    return;
  }
  if (from.kind === "option") {
    readHead(source, f);
    code.op("i64.eqz").if("none", onMismatch);
    move(part(source, payloadOf(from)), target, f, onMismatch);
    return;
  }
  if (isSameType(from, to) || from.kind === "range" || isInterned(from) || isInterned(to) || from.kind === "set") {
    read(source, f);
    convert(from, to, f, onMismatch);
    fill(target, f);
    return;
  }
  if (from.kind === "record" || from.kind === "tuple") {
    const parts = partsOf(to);
    partsOf(from).forEach((each, at) => {
      const into = parts[at];
      if (into !== undefined) move(part(source, each), part(target, into), f, onMismatch);
    });
    return;
  }
  if (from.kind === "seq" && to.kind === "seq") {
    moveSequence(source, target, from, to, f, onMismatch);
    return;
  }
  if (from.kind === "function" && to.kind === "function") {
    const into = rowOf(to);
    f.forEachIndex(rowOf(from).count, (at) => {
      move(element(source, rowOf(from), at, f), element(target, into, at, f), f, onMismatch);
    });
    return;
  }
  throw new Unsupported(`a ${from.kind} where a ${to.kind} is needed`, undefined);
}

/** Converts a sequence if one or both types are interned. */
function convertSequence(from: TypeOf<"seq">, to: TypeOf<"seq">, f: FunctionContext, onMismatch: OnMismatch): void {
  const { code } = f;
  const sequence = viewOf(popToPlace(from, f), f);
  if (to.max !== undefined && (from.max ?? to.max + 1) > to.max && onMismatch !== cannotMismatch) {
    code.get(sequence.length).i32(to.max).op("i32.gt_u");
    code.if("none", onMismatch);
  }
  if (isInterned(from) && isInterned(to) && isSameType(from.of, to.of)) {
    read(sequence.place, f);
    return;
  }
  if (!isInterned(to)) {
    const target = newPlace(to, f);
    code.get(sequence.length).op("i64.extend_i32_u");
    fill(part(target, headOf(to)), f);
    if (to.max !== 0) {
      f.forEachIndex(sequence.length, (at) =>
        move(sequence.element(at), element(target, rowOf(to), at, f), f, onMismatch),
      );
    }
    pushBuilt(target, f);
    return;
  }
  const nodeBuilder = beginNode(to.of, f);
  const discardAndMismatch = (): void => {
    discard(nodeBuilder, f);
    onMismatch();
  };
  f.forEachIndex(sequence.length, (at) => {
    read(sequence.element(at), f);
    convert(from.of, to.of, f, onMismatch === cannotMismatch ? cannotMismatch : discardAndMismatch);
    appendElement(nodeBuilder, f);
  });
  finishNode(nodeBuilder, f);
}

function moveSequence(
  source: Place,
  target: Place,
  from: TypeOf<"seq">,
  to: TypeOf<"seq">,
  f: FunctionContext,
  onMismatch: OnMismatch,
): void {
  const { code } = f;
  const length = f.local("i32");
  readHead(source, f);
  code.op("i32.wrap_i64").set(length);
  if ((from.max ?? 0) > (to.max ?? 0)) {
    code
      .get(length)
      .i32(to.max ?? 0)
      .op("i32.gt_u")
      .if("none", onMismatch);
  }
  code.get(length).op("i64.extend_i32_u");
  fill(part(target, headOf(to)), f);
  if ((to.max ?? 0) === 0) return;
  f.forEachIndex(length, (at) => {
    move(element(source, rowOf(from), at, f), element(target, rowOf(to), at, f), f, onMismatch);
  });
}

/** Converts the set on the stack. `onMismatch` handles an element that is not in the target's element type. */
export function convertSet(from: TypeOf<"set">, to: TypeOf<"set">, f: FunctionContext, onMismatch: OnMismatch): void {
  if (!isInterned(from) && !isInterned(to) && from.of.kind === "range" && to.of.kind === "range") {
    convertRanges(from.of, to.of, f, onMismatch);
    return;
  }
  const set = f.popToLocal(from);
  const builder = emptySet(to, f);
  const { nodeBuilder } = builder;
  forEachElementOf(from, set, f, (value) => {
    f.code.get(value);
    const discardAndMismatch = (): void => {
      if (nodeBuilder !== undefined) discard(nodeBuilder, f);
      onMismatch();
    };
    convert(from.of, to.of, f, onMismatch === cannotMismatch ? cannotMismatch : discardAndMismatch);
    add(builder, to.of, f);
  });
  finishSortedSet(builder, f);
}
function convertRanges(from: TypeOf<"range">, to: TypeOf<"range">, f: FunctionContext, onMismatch: OnMismatch): void {
  const { code } = f;
  if (from.low > from.high) return;
  const shift = from.low - to.low;
  if (onMismatch !== cannotMismatch && !isSubtype(from, to)) {
    const mask = f.local("i64");
    code.set(mask);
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
