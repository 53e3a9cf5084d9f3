import { List } from "immutable";
import { present } from "../../../core/base/present.js";
import { mapComponents, type Type, type Variable } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { toDatum } from "../../../core/model/values/datum.js";
import { functionFrom, isSparse, MIN_STORED_INT, valuesOf } from "../../../core/model/values/domain.js";
import { asProduct, itemTypes, product, same, setOfSorted, type Value } from "../../../core/model/values/value.js";
import type { StateStorage } from "../../abi/abi.js";
import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import {
  type Field,
  type Form,
  type Nodes,
  noNodes,
  type Recode,
  type StoredLayout,
  Unreadable,
} from "../../abi/stored-layout.js";
import { isScratch, keysOf, type Layout, layoutOf, packChunks, type Slot } from "./state-layout.js";
import {
  elementWords,
  headOf,
  imageOf,
  isInterned,
  isWide,
  nodeElementOf,
  type Part,
  partsOf,
  payloadOf,
  rowOf,
  widthOf,
} from "./value-encoding.js";
import { treeReaders } from "./value-trees.js";

/*
 * Reads stored states by the description of their layout (speed/abi/stored-layout.ts), and converts them to the
 * present layout. A variable with the same encoding in both is copied. Other values are decoded, encoded, and cached,
 * because variables have few values and states are many.
 */

export function storageOf(program: Program, layout: Layout): StateStorage {
  const stored = describeLayout(layout, program);
  return {
    layout: stored,
    firstLayout: () => describeLayout(layoutOf(program, withDenseMaps), program),
    recoder: (before, oldNodes, newNodes) => createRecoder({ program, layout }, before, oldNodes, newNodes),
    values: (state, nodes) => unpackValues(state, layout, stored, program, nodes).map(toDatum),
    trees: (nodes) => treeReaders(stored, program.model, nodes),
  };
}

function withDenseMaps(type: Type): Type {
  return mapComponents(type.kind === "function" ? { ...type, isDense: true } : type, withDenseMaps);
}

const CACHE_SIZE = 1 << 18;

/**
 * Returns a function that converts stored states to packed ones.
 *
 * @param oldNodes the nodes that stored states refer to
 * @param newNodes the nodes that packed states refer to
 * @throws Unreadable if the description lacks a variable
 */
function createRecoder(
  { program, layout }: { readonly program: Program; readonly layout: Layout },
  stored: StoredLayout,
  oldNodes: Nodes,
  newNodes: Nodes,
): Recode {
  const moveOf = ({ type, bit }: Slot, variable: Variable): Recode => {
    const storedVariable = stored.variables.find(({ name }) => name === variable.name);
    if (storedVariable === undefined) throw new Unreadable(`there is no variable ${variable.name}`);
    const form = formOf(type);
    const { width } = form;
    if (!hasNodes(form) && JSON.stringify(form) === JSON.stringify(storedVariable.form)) {
      return (from, to) => copyBits(from, storedVariable.bit, to, bit, width);
    }
    const keys = keysOf(variable, program);
    const cache = new Map<bigint, bigint>();
    const encode = (image: bigint): bigint => {
      const newImage = imageOf(decode(image, storedVariable.form, type, oldNodes, keys), type, newNodes);
      if (newImage !== BigInt.asUintN(width, newImage))
        throw new Unreadable(`a value of ${variable.name} is out of its range`);
      if (cache.size === CACHE_SIZE) cache.clear();
      cache.set(image, newImage);
      return newImage;
    };
    return (from, to) => {
      const image = readBits(from, storedVariable.bit, storedVariable.form.width);
      putBits(to, bit, cache.get(image) ?? encode(image));
    };
  };
  const moves = layout.slots.flatMap((place, slot) =>
    isScratch(place, layout) ? [] : moveOf(place, present(program.model.variables[slot])),
  );
  const { chunks, words } = layout;
  const whole = new Uint32Array(words);
  return (from, to) => {
    const state = unpack(from, stored, oldNodes);
    if (chunks.length === 0) {
      for (const move of moves) move(state, to);
      return;
    }
    whole.fill(0);
    for (const move of moves) move(state, whole);
    packChunks(whole, layout, newNodes, to);
  };
}

function copyBits(from: Uint32Array, at: number, to: Uint32Array, into: number, width: number): void {
  for (let done = 0; done < width;) {
    const [source, target] = [at + done, into + done];
    const [low, high] = [source & 31, target & 31];
    const count = Math.min(width - done, 32 - low, 32 - high);
    const bits = ((from[source >>> 5] ?? 0) >>> low) & (count === 32 ? -1 : (1 << count) - 1);
    to[target >>> 5] = (to[target >>> 5] ?? 0) | (bits << high);
    done += count;
  }
}

function putBits(to: Uint32Array, bit: number, image: bigint): void {
  let rest = image << BigInt(bit & 31);
  for (let word = bit >>> 5; rest !== 0n; word++) {
    to[word] = (to[word] ?? 0) | Number(BigInt.asUintN(32, rest));
    rest >>= 32n;
  }
}

export function describeLayout({ words, packed, chunks, slots }: Layout, { model, blanks }: Program): StoredLayout {
  return {
    words,
    packed,
    chunks: chunks.map((chunk) => [chunk.first, chunk.words]),
    variables: slots
      .map(({ type, bit }, slot) => ({
        name: present(model.variables[slot]).name,
        bit,
        form: formOf(type),
      }))
      .filter((_, slot) => !blanks?.has(slot)),
    node: [WORD_COUNT, NODE_HEADER],
  };
}

export function formOf(type: Type): Form {
  const width = widthOf(type);
  if (isInterned(type)) {
    const of = nodeElementOf(type);
    return { width, node: { words: elementWords(of), boxed: isWide(of), of: formOf(of) } };
  }
  const field = ({ bit, type: of }: Part): Field => ({ bit, form: formOf(of) });
  switch (type.kind) {
    case "bool":
    case "symmetric":
    case "set":
      return { width };
    case "int":
      return { width, low: MIN_STORED_INT };
    case "range":
      return { width, low: type.low };
    case "record":
    case "tuple":
      return { width, fields: [partsOf(type).map(field)] };
    case "variants":
      return {
        width,
        head: field(headOf(type)),
        fields: type.variants.map((_, variant) => partsOf(type, variant).map(field)),
      };
    case "option":
      return { width, head: field(headOf(type)), fields: [[field(payloadOf(type))]] };
    case "seq":
    case "function": {
      const { stride, count, ...part } = rowOf(type);
      const head = type.kind === "seq" ? field(headOf(type)) : undefined;
      return { width, head, row: { ...field(part), stride, count } };
    }
  }
}

/** True if values contain node numbers. */
function hasNodes({ node, fields = [], row }: Form): boolean {
  const hasNodesInFields = fields.some((each) => each.some(({ form }) => hasNodes(form)));
  return node !== undefined || hasNodesInFields || (row !== undefined && hasNodes(row.form));
}

/**
 * Decodes a value.
 *
 * @param keys the keys of a function that is not defined on its whole key type
 * @throws Unreadable if the type has no such value
 */
export function decode(image: bigint, form: Form, type: Type, nodes: Nodes, keys?: readonly Value[]): Value {
  const decodePart = ({ bit, form: of }: Field, as: Type): Value =>
    decode(BigInt.asUintN(of.width, image >> BigInt(bit)), of, as, nodes);
  const numberAt = ({ bit, form: of }: Field): number => Number(BigInt.asUintN(of.width, image >> BigInt(bit)));
  const decodeItems = (variant: number, types: readonly Type[]): Value[] => {
    const fields = requirePart(form.fields?.[variant]);
    return types.map((of, at) => decodePart(requirePart(fields[at]), of));
  };
  if (form.node !== undefined) return decodeNode(nodes.words(Number(image)), form.node, type, nodes);
  switch (type.kind) {
    case "bool":
      return image === 1n;
    case "int":
    case "range":
      return Number(image + BigInt(requirePart(form.low)));
    case "symmetric":
      return product(type, Number(image), []);
    case "record":
    case "tuple":
      return product(type, 0, decodeItems(0, itemTypes(type)));
    case "variants": {
      const variant = numberAt(requirePart(form.head));
      requirePart(type.variants[variant]);
      return product(type, variant, decodeItems(variant, itemTypes(type, variant)));
    }
    case "option":
      return numberAt(requirePart(form.head)) === 0 ? null : requirePart(decodeItems(0, [type.of])[0]);
    case "set":
      return setOfSorted(valuesOf(type.of).filter((_, at) => ((image >> BigInt(at)) & 1n) === 1n));
    case "seq": {
      const { bit, form: of, stride, count } = requirePart(form.row);
      const length = numberAt(requirePart(form.head));
      if (length > count) throw new Unreadable("a sequence is too long");
      return List(Array.from({ length }, (_, at) => decodePart({ bit: bit + at * stride, form: of }, type.of)));
    }
    case "function": {
      const { bit, form: of, stride, count } = requirePart(form.row);
      const all = valuesOf(type.key);
      if (all.length !== count) throw new Unreadable("a function has other keys");
      const isKey = (key: Value): boolean => keys === undefined || keys.some((each) => same(each, key));
      const entries = all.flatMap((key, at): [Value, Value][] =>
        isKey(key) ? [[key, decodePart({ bit: bit + at * stride, form: of }, type.value)]] : [],
      );
      return functionFrom(type, entries);
    }
  }
}

function decodeNode(
  words: Uint32Array,
  { words: wordsPerElement, boxed, of }: NonNullable<Form["node"]>,
  type: Type,
  nodes: Nodes,
): Value {
  if (type.kind !== "set" && type.kind !== "seq" && !isSparse(type)) throw new Unreadable(`a ${type.kind} is a node`);
  const elements = Array.from({ length: words.length / wordsPerElement }, (_, at) => {
    const slot = words.subarray(at * wordsPerElement, (at + 1) * wordsPerElement);
    return decode(imageOfWords(boxed ? nodes.words(slot[0] ?? 0) : slot), of, nodeElementOf(type), nodes);
  });
  if (type.kind === "function") {
    const pairs = elements.map((each) => asProduct(each).items);
    return functionFrom(
      type,
      pairs.map(([key, value]) => [present(key), present(value)]),
    );
  }
  return type.kind === "set" ? setOfSorted(elements) : List(elements);
}

export function imageOfWords(words: Uint32Array): bigint {
  return words.reduceRight((sum, word) => (sum << 32n) | BigInt(word), 0n);
}

function requirePart<T>(part: T | undefined): T {
  if (part === undefined) throw new Unreadable("a type has other parts");
  return part;
}

export function unpack(packed: Uint32Array, { chunks }: StoredLayout, nodes: Nodes): Uint32Array {
  if (nodes === noNodes || chunks.length === 0) return packed;
  return Uint32Array.of(
    ...chunks.flatMap((_, at) => [...nodes.words(packed[at] ?? 0)]),
    ...packed.subarray(chunks.length),
  );
}

function readBits(words: Uint32Array, bit: number, width: number): bigint {
  const [first, end] = [bit >>> 5, (bit + width + 31) >>> 5];
  return BigInt.asUintN(width, imageOfWords(words.subarray(first, end)) >> BigInt(bit & 31));
}

/** Decodes a packed state, in the order of `Model.variables`. */
export function unpackValues(
  packed: Uint32Array,
  layout: Layout,
  stored: StoredLayout,
  program: Program,
  nodes: Nodes = noNodes,
): readonly Value[] {
  const words = unpack(packed, stored, nodes);
  return layout.slots.map(({ type }, slot) => {
    const blank = program.blanks?.get(slot);
    if (blank !== undefined) return blank;
    const variable = present(program.model.variables[slot]);
    const { bit, form } = requirePart(stored.variables.find(({ name }) => name === variable.name));
    return decode(readBits(words, bit, form.width), form, type, nodes, keysOf(variable, program));
  });
}
