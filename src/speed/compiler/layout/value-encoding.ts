import { present } from "../../../core/base/present.js";
import { componentsOf, type Type } from "../../../core/model/ir.js";
import { isSparse, MIN_STORED_INT, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import {
  asBoolean,
  asInteger,
  asProduct,
  asSequence,
  asSet,
  elementsOf,
  entriesOf,
  itemTypes,
  keysOf,
  product,
  type Value,
} from "../../../core/model/values/value.js";
import { type Nodes, noNodes } from "../../abi/stored-layout.js";

/*
 * HOW VALUES ARE ENCODED
 *
 * A value of at most 64 bits is *small*. It is one number, its image: the same in the state, in a local of compiled
 * code and inside other values. Equal values have equal images. Except for sets, the unsigned order of images is the
 * canonical order:
 *
 *   bool            1 bit
 *   range           value - low; `int` is the range of storable numbers, -2^31..2^31-1
 *   variants        the variant index above the fields of the variant, unused bits 0
 *   record, tuple   the items, the first one highest
 *   option          one presence bit above the value; `none` is all 0
 *   set             bit r for the value with rank r in the canonical order of the element type
 *   seq max n       the length above n elements, the first one highest, unused ones 0
 *   function        the values, that of the first key highest
 *
 * A larger value is *wide*: whole 32-bit words in memory. Its parts follow one another. A small part never crosses a
 * word boundary unless it starts at one, and wide parts are whole words. The first word holds the variant index, the
 * presence bit or the length. The elements of wide sequences and functions are 1, 2, 4, 8, 16, 32 or 64 bits apart, or
 * whole words, the first one first.
 *
 * A set over more than 64 values is *interned*, and so is a sequence that has no bound or is too large. The value is
 * the 32-bit number of a node in the heap (compiler/values/intern.ts). Equal values are the same node, so code copies,
 * stores and compares the number as a small value. The number says nothing about the canonical order. A node holds the
 * elements one after another, each in `elementWords` words: those of a sequence in order, those of a set in canonical
 * order. A wide element is the number of a node with its words. The empty set or sequence is 0.
 *
 * A function `K -> V?` with many keys (`isSparse`) is interned too, as the set of the pairs (K, V) of its entries.
 */

const MAX_SMALL = 64;
/** The largest sequence that is not interned, in bits. */
const MAX_FLAT = 2048;
const NODE_NUMBER_BITS = 32;

/** A part of a value; `bit` counts from the start of the value. */
export interface Part {
  readonly type: Type;
  readonly bit: number;
}

/** Parts of one type at equal distances: element i begins at `bit + i * stride`. */
export interface Row {
  readonly type: Type;
  readonly bit: number;
  /** Negative in small values. */
  readonly stride: number;
  readonly count: number;
}

const widths = new WeakMap<Type, number>();

/** Returns the bits of a type's values. If there are more than 64, they are a multiple of 32. */
export function widthOf(type: Type): number {
  return widths.getOrInsertComputed(type, (fresh) => {
    const small = smallWidth(fresh);
    return small <= MAX_SMALL ? small : wideWidth(fresh);
  });
}

export function isWide(type: Type): boolean {
  return widthOf(type) > MAX_SMALL;
}

/** True if the type's values are node numbers. */
export function isInterned(type: Type): boolean {
  if (type.kind === "set") return sizeOf(type.of) > MAX_SMALL;
  if (type.kind !== "seq") return isSparse(type);
  if (type.max === undefined) return true;
  return flatWidth(type.of, type.max) > MAX_SMALL && wideSequenceWidth(type.of, type.max) > MAX_FLAT;
}

const entryTypes = new WeakMap<Type, Type>();

/** Returns the type of the elements in the node of an interned value. */
export function nodeElementOf(type: Type): Type {
  if (type.kind === "set" || type.kind === "seq") return type.of;
  if (type.kind !== "function" || type.value.kind !== "option") throw new Error(`internal error: a ${type.kind} node`);
  const items = [type.key, type.value.of];
  return entryTypes.getOrInsertComputed(type, (): Type => ({ kind: "tuple", items }));
}

/** Returns the elements in the node of an interned value. */
export function nodeElements(value: Value, type: Type): readonly Value[] {
  if (type.kind === "set") return elementsOf(asSet(value));
  if (type.kind === "seq") return asSequence(value).toArray();
  const table = entriesOf(value);
  return keysOf(table).map((key) => product(nodeElementOf(type), 0, [key, present(table.get(key))]));
}

export function elementWords(of: Type): 1 | 2 {
  const width = widthOf(of);
  return width > 32 && width <= MAX_SMALL ? 2 : 1;
}

/** True if values of the type contain node numbers. */
export function hasInterned(type: Type): boolean {
  return isInterned(type) || imagesIn(type).some(hasInterned);
}

/** True if the unsigned order of images is the canonical order. */
export function isOrdered(type: Type): boolean {
  return type.kind !== "set" && !isWide(type) && !isInterned(type) && imagesIn(type).every(isOrdered);
}

/** Returns the types whose images an image of the type contains. A function does not contain its keys. */
function imagesIn(type: Type): readonly Type[] {
  if (type.kind === "set") return [];
  return type.kind === "function" ? [type.value] : componentsOf(type);
}

/** True if values of the type contain sets, whose images are not in canonical order. */
export function hasSets(type: Type): boolean {
  return type.kind === "set" || imagesIn(type).some(hasSets);
}

/** Returns the bits needed for the numbers from 0 to `count - 1`. */
function bitsFor(count: number): number {
  return bitsBetween(0, count - 1);
}

/** Returns the bits needed for the numbers of a range. From 2^49 numbers on, a logarithm in doubles is not exact. */
function bitsBetween(low: number, high: number): number {
  return high <= low ? 0 : (BigInt(high) - BigInt(low)).toString(2).length;
}

function smallWidth(type: Type): number {
  switch (type.kind) {
    case "bool":
      return 1;
    case "int":
      return 32;
    case "range":
      return bitsBetween(type.low, type.high);
    case "symmetric":
      return bitsFor(type.size);
    case "variants":
      return (
        bitsFor(type.variants.length) + Math.max(0, ...type.variants.map((_, at) => totalWidth(itemTypes(type, at))))
      );
    case "record":
    case "tuple":
      return totalWidth(itemTypes(type));
    case "option":
      return 1 + widthOf(type.of);
    case "set":
      return isInterned(type) ? NODE_NUMBER_BITS : sizeOf(type.of);
    case "seq":
      return isInterned(type) ? NODE_NUMBER_BITS : flatWidth(type.of, type.max ?? 0);
    case "function":
      return isInterned(type) ? NODE_NUMBER_BITS : sizeOf(type.key) * widthOf(type.value);
  }
}

function flatWidth(of: Type, max: number): number {
  return bitsFor(max + 1) + max * widthOf(of);
}

function wideSequenceWidth(of: Type, max: number): number {
  return toWholeWords(32 + max * strideOf(of));
}

function totalWidth(types: readonly Type[]): number {
  return types.reduce((sum, type) => sum + widthOf(type), 0);
}

function wideWidth(type: Type): number {
  switch (type.kind) {
    case "variants":
      return Math.max(...type.variants.map((_, at) => layOut(itemTypes(type, at), 32).end));
    case "record":
    case "tuple":
      return layOut(itemTypes(type), 0).end;
    case "option":
      return layOut([type.of], 32).end;
    case "seq":
      return wideSequenceWidth(type.of, type.max ?? 0);
    case "function":
      return toWholeWords(sizeOf(type.key) * strideOf(type.value));
    default:
      throw new Error(`internal error: a ${type.kind} of more than 64 bits`);
  }
}

export function toWholeWords(bits: number): number {
  return Math.ceil(bits / 32) * 32;
}

/** Returns the distance between the elements of a wide row, in bits. */
function strideOf(type: Type): number {
  const width = widthOf(type);
  if (width > 32) return Math.max(width, MAX_SMALL);
  return width === 0 ? 0 : 2 ** Math.ceil(Math.log2(width));
}

/** Lays out the parts of a wide value from a bit on. `end` is the next word boundary. */
function layOut(types: readonly Type[], from: number): { readonly parts: readonly Part[]; readonly end: number } {
  const parts: Part[] = [];
  let at = from;
  for (const type of types) {
    const width = widthOf(type);
    if (width > 32 || (at % 32) + width > 32) at = toWholeWords(at);
    parts.push({ type, bit: at });
    at += width;
  }
  return { parts, end: toWholeWords(at) };
}

/** Lays out the parts of a small value, the first one highest. */
function layOutSmall(types: readonly Type[]): readonly Part[] {
  let bit = totalWidth(types);
  return types.map((type) => {
    bit -= widthOf(type);
    return { type, bit };
  });
}

/** Returns the parts of a record, a tuple, or the given variant. */
export function partsOf(type: Type, variant = 0): readonly Part[] {
  const types = itemTypes(type, variant);
  return isWide(type) ? layOut(types, type.kind === "variants" ? 32 : 0).parts : layOutSmall(types);
}

/** Returns the variant index, the presence bit or the length, as a range from 0. */
export function headOf(type: Type): Part {
  const count = headCount(type);
  const head: Type = { kind: "range", low: 0, high: count - 1 };
  return { type: head, bit: isWide(type) ? 0 : widthOf(type) - bitsFor(count) };
}

function headCount(type: Type): number {
  switch (type.kind) {
    case "variants":
      return type.variants.length;
    case "option":
      return 2;
    case "seq":
      return (type.max ?? 0) + 1;
    default:
      throw new Error(`internal error: the head of a ${type.kind}`);
  }
}

export function payloadOf(type: Type & { readonly kind: "option" }): Part {
  return { type: type.of, bit: isWide(type) ? 32 : 0 };
}

/** Returns the elements of a sequence, including unused ones, or the values of a function in key order. */
export function rowOf(type: Type & { readonly kind: "seq" | "function" }): Row {
  if (isSparse(type)) throw new Error("internal error: the row of a sparse map");
  const of = type.kind === "seq" ? type.of : type.value;
  const count = type.kind === "seq" ? (type.max ?? 0) : sizeOf(type.key);
  if (!isWide(type)) return { type: of, bit: (count - 1) * widthOf(of), stride: -widthOf(of), count };
  return { type: of, bit: type.kind === "seq" ? 32 : 0, stride: strideOf(of), count };
}

/** Returns the bits of a value of the type as one integer. */
export function imageOf(value: Value, type: Type, nodes: Nodes = noNodes): bigint {
  if (isInterned(type)) return BigInt(nodes.intern(nodeWords(value, type, nodes)));
  switch (type.kind) {
    case "bool":
      return asBoolean(value) ? 1n : 0n;
    case "int":
      return BigInt(asInteger(value)) - BigInt(MIN_STORED_INT);
    case "range":
      return BigInt(asInteger(value)) - BigInt(type.low);
    case "symmetric":
      return BigInt(asProduct(value).shape.index);
    case "set": {
      const set = asSet(value);
      return valuesOf(type.of).reduce((mask, element, at) => (set.has(element) ? mask | (1n << BigInt(at)) : mask), 0n);
    }
    default:
      return contentsOf(value, type).reduce(
        (image, [part, item]) => image | (imageOf(item, part.type, nodes) << BigInt(part.bit)),
        0n,
      );
  }
}

type Content = readonly [Part, Value];

/** Returns the parts of a compound value that is no set and not interned, the head first. All other bits are 0. */
export function contentsOf(value: Value, type: Type): readonly Content[] {
  if (value === null) return [];
  const withHead = (head: number, rest: readonly Content[]): readonly Content[] => [[headOf(type), head], ...rest];
  if (type.kind === "option") return withHead(1, [[payloadOf(type), value]]);
  if (type.kind === "seq" || type.kind === "function") {
    const { type: of, bit, stride } = rowOf(type);
    const items =
      type.kind === "seq" ? asSequence(value).toArray() : valuesOf(type.key).map((key) => entriesOf(value).get(key));
    // A key that is not a process has no value.
    const row = items.flatMap((item, at): Content[] =>
      item === undefined ? [] : [[{ type: of, bit: bit + at * stride }, item]],
    );
    return type.kind === "seq" ? withHead(items.length, row) : row;
  }
  const { shape, items } = asProduct(value);
  const fields = partsOf(type, shape.index).map((part, at): Content => [part, present(items[at])]);
  return type.kind === "variants" ? withHead(shape.index, fields) : fields;
}

function nodeWords(value: Value, type: Type, nodes: Nodes): Uint32Array {
  const elements = nodeElements(value, type);
  const of = nodeElementOf(type);
  const wordsPerElement = elementWords(of);
  const words = new Uint32Array(elements.length * wordsPerElement);
  elements.forEach((element, at) => {
    words.set(wordsOfImage(slotOf(element, of, nodes), wordsPerElement), at * wordsPerElement);
  });
  return words;
}

function slotOf(element: Value, of: Type, nodes: Nodes): bigint {
  const image = imageOf(element, of, nodes);
  return isWide(of) ? BigInt(nodes.intern(wordsOfImage(image, wordsOf(of)))) : image;
}

/** Returns the lowest `count` words of an image, least significant first. */
export function wordsOfImage(image: bigint, count: number): Uint32Array {
  return Uint32Array.from({ length: count }, (_, at) => Number(BigInt.asUintN(32, image >> BigInt(at * 32))));
}

/** Returns the number of words of a value's image outside other values. */
export function wordsOf(type: Type): number {
  return isWide(type) ? widthOf(type) / 32 : 2;
}
