import type { FlatForm, FlatReader, FlatWriter } from "../../abi/flat-form.js";
import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Form, StoredLayout } from "../../abi/stored-layout.js";
import type { ExportedFunction, Instance } from "./instance.js";
import { Words } from "./word-list.js";

/*
 * The flat form of compiled code, from the description of its layout. A value is its words with 0 for each number of a
 * node, and then these nodes. Bytes that are 0 are left out: a mask before each two words says which. A node is its
 * number of words, and its elements as values. No encoding depends on the order of node numbers.
 */

/** Where a value has numbers of nodes. */
interface Shape {
  readonly places: { readonly bit: number; readonly node: NodeShape }[];
  /** Parts whose places depend on the variant. */
  readonly unions: { readonly bit: number; readonly width: number; readonly variants: readonly Shape[] }[];
}

interface NodeShape {
  readonly kind: number;
  /** The words of an element, or 0 if the node is one value. */
  readonly stride: number;
  readonly element: Shape;
}

function shapeOf(form: Form, start: number, kinds: Map<string, NodeShape>): Shape {
  const shape: Shape = { places: [], unions: [] };
  const visit = (bit: number, { node, head, fields = [], row }: Form): void => {
    if (node !== undefined) shape.places.push({ bit, node: nodeShapeOf(node, kinds) });
    if (head !== undefined && fields.length > 1) {
      const variants = fields.map((each) => shapeOf({ width: 0, fields: [each] }, bit, kinds));
      if (variants.some(hasNodes)) shape.unions.push({ bit: bit + head.bit, width: head.form.width, variants });
    } else for (const field of fields[0] ?? []) visit(bit + field.bit, field.form);
    for (let at = 0; row !== undefined && at < row.count; at++) visit(bit + row.bit + at * row.stride, row.form);
  };
  visit(start, form);
  return shape;
}

function nodeShapeOf(node: NonNullable<Form["node"]>, kinds: Map<string, NodeShape>): NodeShape {
  const known = (key: string, stride: number, element: () => Shape): NodeShape =>
    kinds.getOrInsertComputed(key, () => {
      const inner = element();
      return { kind: kinds.size, stride, element: inner };
    });
  const key = JSON.stringify(node);
  const element = (): Shape => shapeOf(node.of, 0, kinds);
  if (!node.boxed) return known(key, node.words, element);
  return known(key, 1, () => ({ places: [{ bit: 0, node: known(`box ${key}`, 0, element) }], unions: [] }));
}

function hasNodes({ places, unions }: Shape): boolean {
  return places.length + unions.length > 0;
}

function stateShapeOf({ variables }: StoredLayout): Shape {
  return shapeOf({ width: 0, fields: [variables] }, 0, new Map());
}

/** True if a packed state has numbers of nodes. */
export function needsFlatForm(layout: StoredLayout): boolean {
  return layout.chunks.length > 0 || hasNodes(stateShapeOf(layout));
}

export class FlatState implements FlatForm {
  readonly #instance: Instance;
  /** Code in which all nodes stay empty does not have it. */
  #intern: ExportedFunction | undefined;
  readonly #layout: StoredLayout;
  readonly #shape: Shape;
  readonly #mayRehash: boolean;
  /** The words of the values that are being converted, and their places and nodes. */
  readonly #stack = new Words();
  readonly #places: Shape["places"] = [];
  readonly #numbers: number[] = [];
  #placeCount = 0;
  /** Memory from which nodes are interned. */
  #scratch = { address: 0, words: 0 };

  /** @param mayRehash true to enlarge the table of nodes while reading. No other thread may use the heap then. */
  constructor(instance: Instance, layout: StoredLayout, mayRehash = false) {
    this.#mayRehash = mayRehash;
    this.#instance = instance;
    this.#layout = layout;
    this.#shape = stateShapeOf(layout);
  }

  write(address: number, to: FlatWriter): void {
    const { chunks, packed } = this.#layout;
    const memory = this.#instance.views.words;
    const stack = this.#stack;
    const state = address >>> 2;
    stack.length = 0;
    this.#placeCount = 0;
    for (let at = 0; at < chunks.length; at++) {
      const node = memory[state + at] as number;
      stack.append(memory, node + NODE_HEADER / 4, memory[node + WORD_COUNT / 4] as number);
    }
    stack.append(memory, state + chunks.length, packed - chunks.length);
    this.#writeValue(memory, this.#shape, 0, to);
  }

  read(from: FlatReader, address: number): void {
    const { chunks, packed } = this.#layout;
    const { views } = this.#instance;
    const stack = this.#stack;
    const inChunks = chunks.reduce((sum, [, count]) => sum + count, 0);
    stack.length = 0;
    this.#placeCount = 0;
    this.#readValue(this.#shape, inChunks + packed - chunks.length, from);
    for (let at = 0; at < packed; at++) {
      const chunk = chunks[at];
      const word = chunk === undefined ? stack.array[inChunks + at - chunks.length] : this.#internWords(...chunk);
      views.put(address + 4 * at, word as number);
    }
  }

  /** Returns the number of the node with these words. */
  intern(words: Uint32Array): number {
    this.#stack.length = 0;
    this.#stack.reserve(words.length).set(words);
    return this.#internWords(0, words.length);
  }

  /** Adds the places of the value that starts at a word of the stack. */
  #findPlaces({ places, unions }: Shape, start: number): void {
    for (const place of places) this.#places[this.#placeCount++] = place;
    for (const { bit, width, variants } of unions) {
      const variant = variants[readBits(this.#stack.array, 32 * start + bit, width)];
      if (variant !== undefined) this.#findPlaces(variant, start);
    }
  }

  /** Writes the value on top of the stack, and removes it. */
  #writeValue(memory: Int32Array, shape: Shape, start: number, to: FlatWriter): void {
    const { array, length } = this.#stack;
    const first = this.#placeCount;
    this.#findPlaces(shape, start);
    const end = this.#placeCount;
    for (let at = first; at < end; at++) {
      const bit = 32 * start + (this.#places[at]?.bit as number);
      this.#numbers[at] = readBits(array, bit, 32) | 0;
      writeWord(array, bit, 0);
    }
    writeWords(array, start, length, to);
    this.#stack.length = start;
    for (let at = first; at < end; at++)
      this.#writeNode(memory, this.#numbers[at] as number, this.#places[at]?.node as NodeShape, to);
    this.#placeCount = first;
  }

  #writeNode(memory: Int32Array, node: number, { kind, stride, element }: NodeShape, to: FlatWriter): void {
    if (node === 0) to.number(0);
    if (node === 0 || to.recall(node, kind)) return;
    const start = to.length;
    const count = memory[node + WORD_COUNT / 4] as number;
    const size = stride || count;
    to.number(count);
    for (let at = 0; at < count; at += size) {
      const top = this.#stack.length;
      this.#stack.append(memory, node + NODE_HEADER / 4 + at, size);
      this.#writeValue(memory, element, top, to);
    }
    to.remember(node, kind, start);
  }

  /** Puts a value of `count` words on the stack. */
  #readValue(shape: Shape, count: number, from: FlatReader): void {
    const stack = this.#stack;
    const start = stack.length;
    readWords(from, stack.reserve(count), start, start + count);
    stack.length += count;
    const first = this.#placeCount;
    this.#findPlaces(shape, start);
    for (let at = first, end = this.#placeCount; at < end; at++) {
      const { bit, node } = this.#places[at] as Shape["places"][number];
      const number = this.#readNode(node, from);
      writeWord(stack.array, 32 * start + bit, number);
    }
    this.#placeCount = first;
  }

  #readNode({ stride, element }: NodeShape, from: FlatReader): number {
    const count = from.number();
    if (count === 0) return 0;
    const start = this.#stack.length;
    for (let at = 0; at < count; at += stride || count) this.#readValue(element, stride || count, from);
    this.#stack.length = start;
    return this.#internWords(start, count);
  }

  /** Returns the node with some words of the stack. */
  #internWords(start: number, count: number): number {
    const instance = this.#instance;
    if (this.#mayRehash) instance.rehash();
    if (count > this.#scratch.words) {
      const size = 2 * count + 64;
      this.#scratch = { address: instance.allocate(4 * size), words: size };
    }
    const { words } = instance.views;
    const { array } = this.#stack;
    const { address } = this.#scratch;
    for (let at = 0; at < count; at++) words[(address >>> 2) + at] = array[start + at] as number;
    this.#intern ??= instance.function("intern");
    return this.#intern(address, count);
  }
}

function writeWords(words: Int32Array, start: number, end: number, to: FlatWriter): void {
  to.reserve(5 * (end - start));
  const { bytes } = to;
  let { length } = to;
  let maskAt = 0;
  let mask = 0;
  for (let at = start; at < end; at++) {
    const half = (at - start) & 1;
    if (half === 0) {
      maskAt = length++;
      mask = 0;
    }
    for (let rest = words[at] as number, bit = half === 0 ? 1 : 16; rest !== 0; rest >>>= 8, bit <<= 1) {
      if ((rest & 255) === 0) continue;
      bytes[length++] = rest;
      mask |= bit;
    }
    bytes[maskAt] = mask;
  }
  to.length = length;
}

function readWords(from: FlatReader, words: Int32Array, start: number, end: number): void {
  let mask = 0;
  for (let at = start; at < end; at++) {
    mask = ((at - start) & 1) === 0 ? from.byte() : mask >> 4;
    let word = 0;
    for (let bits = mask & 15, shift = 0; bits !== 0; bits >>= 1, shift += 8)
      if (bits & 1) word |= from.byte() << shift;
    words[at] = word;
  }
}

/** `width` is in 1..32. */
function readBits(words: Int32Array, bit: number, width: number): number {
  const [at, shift] = [bit >>> 5, bit & 31];
  const word = ((words[at] ?? 0) >>> shift) | (shift === 0 ? 0 : (words[at + 1] ?? 0) << (32 - shift));
  return (word << (32 - width)) >>> (32 - width);
}

function writeWord(words: Int32Array, bit: number, value: number): void {
  const [at, shift] = [bit >>> 5, bit & 31];
  const flipped = readBits(words, bit, 32) ^ value;
  words[at] = (words[at] ?? 0) ^ (flipped << shift);
  if (shift > 0) words[at + 1] = (words[at + 1] ?? 0) ^ (flipped >>> (32 - shift));
}
