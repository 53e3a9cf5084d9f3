import { present } from "../../../core/base/present.js";
import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import { headOf, isWide, type Part, partsOf, payloadOf, rowOf, widthOf, wordsOf } from "../layout/value-encoding.js";

/*
 * A place holds a value: in memory or, if it is small, in a local with the image of an enclosing value. Parts of places
 * are places, so reading and writing have one implementation. For an index that is not constant, the locals `base`
 * (bytes) and `by` (bits) are added.
 */
export interface Place {
  readonly type: Type;
  /** The local with the enclosing image. Undefined if the value is in memory. */
  readonly image: Local | undefined;
  readonly base: Local | undefined;
  readonly offset: number;
  /** The distance in bits from the lowest bit of the image, or of the word at the address. */
  readonly shift: number;
  readonly by: Local | undefined;
  /** Bits to load for a small value in memory. */
  readonly size: 32 | 64;
}

/** Returns the place of a value that begins `bit` bits after an address. */
export function inMemory(type: Type, base: Local | undefined, address: number, bit = 0): Place {
  const shift = bit % 32;
  return {
    type,
    image: undefined,
    base,
    offset: address + (bit - shift) / 8,
    shift,
    by: undefined,
    size: shift + widthOf(type) <= 32 ? 32 : 64,
  };
}

export function inLocal(type: Type, image: Local): Place {
  return { type, image, base: undefined, offset: 0, shift: 0, by: undefined, size: 64 };
}

export function part(place: Place, { type, bit }: Part): Place {
  if (isWide(place.type)) return inMemory(type, place.base, place.offset, bit);
  return { ...place, type, shift: place.shift + bit };
}

/** Returns the variant index, the presence bit or the length of a value. */
export function headIn(place: Place): Place {
  return part(place, headOf(place.type));
}

/** Returns the value in an option. */
export function payloadIn(place: Place): Place {
  return part(place, payloadOf(kindOf(place.type, "option")));
}

/** Returns the items of a record, a tuple, or the given variant. */
export function itemsIn(place: Place, variant = 0): readonly Place[] {
  return partsOf(place.type, variant).map((each) => part(place, each));
}

export function itemIn(place: Place, at: number): Place {
  return part(place, present(partsOf(place.type)[at]));
}

/** Returns the element of a sequence or function at an index, which is constant or in a local (i32). */
export function element(place: Place, index: Local | number, f: FunctionContext): Place {
  const { type, bit, stride, count } = rowOf(place.type.kind === "seq" ? place.type : kindOf(place.type, "function"));
  if (typeof index === "number") return part(place, { type, bit: bit + index * stride });
  if (count <= 1 || stride === 0) return part(place, { type, bit });
  const { code } = f;
  if (!isWide(place.type)) {
    const by = f.local("i32");
    code.get(index).elementAddress(stride, bit);
    if (place.by !== undefined) code.get(place.by).op("i32.add");
    code.set(by);
    return { ...place, type, by };
  }
  const base = f.local("i32");
  code.get(index).i32(stride >= 64 ? stride / 8 : Math.log2(32 / stride));
  if (stride >= 64) code.op("i32.mul");
  else code.op("i32.shr_u").i32(2).op("i32.shl");
  if (place.base !== undefined) code.get(place.base).op("i32.add");
  code.set(base);
  const at = inMemory(type, base, place.offset, bit);
  if (stride >= 32) return at;
  const by = f.local("i32");
  code.get(index).i32(Math.log2(stride)).op("i32.shl").i32(31).op("i32.and").set(by);
  return { ...at, by, size: 32 };
}

export function pushAddress(place: Place, f: FunctionContext): void {
  if (place.base === undefined) f.code.i32(place.offset);
  else f.code.get(place.base).i32(place.offset).op("i32.add");
}

/** Pushes the value, or the address of a wide value. */
export function read(place: Place, f: FunctionContext): void {
  const { code } = f;
  if (isWide(place.type)) {
    pushAddress(place, f);
    return;
  }
  if (widthOf(place.type) === 0) {
    // A value without bits may be positioned after the last bit.
    code.i64(0);
    fromImage(place.type, f);
    return;
  }
  if (place.image === undefined && place.size === 32) {
    readWord(place, f);
    return;
  }
  if (place.image === undefined) load(place, "i64.load", f);
  else code.get(place.image);
  if (place.shift > 0) code.i64(place.shift).op("i64.shr_u");
  if (place.by !== undefined) code.get(place.by).op("i64.extend_i32_s", "i64.shr_u");
  if (widthOf(place.type) < 64) code.i64((1n << BigInt(widthOf(place.type))) - 1n).op("i64.and");
  fromImage(place.type, f);
}

export function readToLocal(place: Place, f: FunctionContext): Local {
  read(place, f);
  return f.popToLocal(place.type);
}

/** Pushes the variant index, the presence bit or the length of a value (i64). */
export function readHead(place: Place, f: FunctionContext): void {
  read(headIn(place), f);
}

/** Runs the body with the value unless it is `none`. If the body pushes a `result`, that is 0 for `none`. */
export function ifPresent(
  place: Place,
  result: "none" | "i32",
  f: FunctionContext,
  body: (value: Place) => void,
): void {
  if (place.type.kind !== "option") {
    body(place);
    return;
  }
  readHead(place, f);
  f.code.op("i32.wrap_i64");
  if (result === "i32") f.code.andThen(() => body(payloadIn(place)));
  else f.code.if("none", () => body(payloadIn(place)));
}

/** Returns the value in an option, and other places unchanged. `onNone` pops a condition that is true for `none`. */
export function unwrap(place: Place, f: FunctionContext, onNone: () => void): Place {
  if (place.type.kind !== "option") return place;
  readHead(place, f);
  f.code.op("i64.eqz");
  onNone();
  return payloadIn(place);
}

/** Runs the body with each field of the variant whose index is in a local (i64). */
export function forEachField(
  type: TypeOf<"variants">,
  tag: Local,
  { code }: FunctionContext,
  body: (field: Part) => void,
) {
  for (const [variant, { fields }] of type.variants.entries()) {
    if (fields.length === 0) continue;
    code.get(tag).i64(variant).op("i64.eq");
    code.if("none", () => partsOf(type, variant).forEach(body));
  }
}

function readWord(place: Place, f: FunctionContext): void {
  const { code } = f;
  load(place, "i32.load", f);
  if (place.by !== undefined) {
    code.get(place.by);
    if (place.shift > 0) code.i32(place.shift).op("i32.add");
    code.op("i32.shr_u");
  } else if (place.shift > 0) code.i32(place.shift).op("i32.shr_u");
  const width = widthOf(place.type);
  if (width < 32 && (place.by !== undefined || place.shift + width < 32)) code.i32(2 ** width - 1).op("i32.and");
  if (place.type.kind === "bool") return;
  code.op("i64.extend_i32_u");
  fromImage(place.type, f);
}

function load(place: Place, access: "i32.load" | "i64.load" | "i64.load32_u", f: FunctionContext): void {
  pushBase(place, f);
  f.code.memory(access, place.offset);
}

/** Converts the small value on the stack to its image (i64). */
export function toImage(type: Type, f: FunctionContext): void {
  if (type.kind === "bool") f.code.op("i64.extend_i32_u");
  if (type.kind === "range" && type.low !== 0) f.code.i64(type.low).op("i64.sub");
}

/** Converts the image (i64) on the stack to its value. */
export function fromImage(type: Type, f: FunctionContext): void {
  if (type.kind === "bool") f.code.op("i32.wrap_i64");
  if (type.kind === "range" && type.low !== 0) f.code.i64(type.low).op("i64.add");
}

/** Pops a value into a place whose bits are all 0. */
export function fill(place: Place, f: FunctionContext): void {
  store(place, false, f);
}

export function write(place: Place, f: FunctionContext): void {
  store(place, true, f);
}

function store(place: Place, mayBeOccupied: boolean, f: FunctionContext): void {
  const { code } = f;
  if (isWide(place.type)) {
    copyFromStack(place, f);
    return;
  }
  if (widthOf(place.type) === 0) {
    code.op("drop");
    return;
  }
  toImage(place.type, f);
  shiftUp(place, f);
  const bits = f.pop("i64");
  const pushOtherBits = (): void => {
    if (place.image !== undefined) code.get(place.image);
    else load(place, place.size === 32 ? "i64.load32_u" : "i64.load", f);
    if (!mayBeOccupied) return;
    const mask = (1n << BigInt(widthOf(place.type))) - 1n;
    if (place.by === undefined) code.i64(~(mask << BigInt(place.shift)));
    else {
      code.i64(mask);
      shiftUp(place, f);
      code.i64(-1).op("i64.xor");
    }
    code.op("i64.and");
  };
  if (place.image !== undefined) {
    pushOtherBits();
    code.get(bits).op("i64.or").set(place.image);
    return;
  }
  pushBase(place, f);
  pushOtherBits();
  code
    .get(bits)
    .op("i64.or")
    .memory(place.size === 32 ? "i64.store32" : "i64.store", place.offset);
}

function shiftUp(place: Place, f: FunctionContext): void {
  if (place.shift > 0) f.code.i64(place.shift).op("i64.shl");
  if (place.by !== undefined) f.code.get(place.by).op("i64.extend_i32_s", "i64.shl");
}

function copyFromStack(place: Place, f: FunctionContext): void {
  const { code } = f;
  const from = f.pop("i32");
  const words = wordsOf(place.type);
  if (words > MAX_COPIED_WORDS) {
    pushAddress(place, f);
    code
      .get(from)
      .i32(words * 4)
      .memoryCopy();
    return;
  }
  forEachPair(words, (load, store, offset) => {
    pushBase(place, f);
    code
      .get(from)
      .memory(load, offset)
      .memory(store, place.offset + offset);
  });
}

/** Up to this many words are copied or cleared one by one, which is faster than a bulk instruction. */
const MAX_COPIED_WORDS = 16;

/** Visits two words at a time, and a single last word. */
function forEachPair(
  words: number,
  body: (load: "i64.load" | "i64.load32_u", store: "i64.store" | "i64.store32", offset: number) => void,
): void {
  for (let word = 0; word + 1 < words; word += 2) body("i64.load", "i64.store", word * 4);
  if (words % 2 === 1) body("i64.load32_u", "i64.store32", (words - 1) * 4);
}

/** Pushes the address that a place's offset is relative to. */
function pushBase(place: Place, { code }: FunctionContext): void {
  code.push(place.base ?? 0);
}

/** Allocates a place for a new value, all bits 0: a local, or memory if it is wide. */
export function newPlace(type: Type, f: FunctionContext): Place {
  const { code } = f;
  if (!isWide(type)) return inLocal(type, f.zeroed("i64"));
  const bytes = wordsOf(type) * 4;
  const at = (f.stackFrame ?? f.context).allocate(bytes);
  const place = inMemory(type, f.stackFrame?.base, at);
  f.live?.push({ address: at, bytes });
  if (bytes > MAX_COPIED_WORDS * 4) {
    pushAddress(place, f);
    code.memoryFill(bytes);
    return place;
  }
  forEachPair(bytes / 4, (_, store, offset) => {
    pushBase(place, f);
    code.i64(0).memory(store, at + offset);
  });
  return place;
}

/** Pushes the value of a place from `newPlace`. */
export function pushBuilt(place: Place, f: FunctionContext): void {
  if (place.image === undefined) {
    pushAddress(place, f);
    return;
  }
  f.code.get(place.image);
  fromImage(place.type, f);
}

/** Pops a value into a place: a wide one stays where it is, a small one goes to a local. */
export function popToPlace(type: Type, f: FunctionContext): Place {
  if (isWide(type)) return inMemory(type, f.popToLocal(type), 0);
  toImage(type, f);
  return inLocal(type, f.pop("i64"));
}

/** Pops a value into a place of its own. A wide value is copied, because its memory may change. */
export function popToCopy(type: Type, f: FunctionContext): Place {
  if (!isWide(type)) return popToPlace(type, f);
  const copy = newPlace(type, f);
  write(copy, f);
  return copy;
}

export function placeOf(type: Type, local: Local, f: FunctionContext): Place {
  if (isWide(type)) return inMemory(type, local, 0);
  if (stackType(type) === "i64" && (type.kind !== "range" || type.low === 0)) return inLocal(type, local);
  f.code.get(local);
  return popToPlace(type, f);
}
