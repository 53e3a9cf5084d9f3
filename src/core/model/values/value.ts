import { Map as ImmutableMap, Set as ImmutableSet, List, type ValueObject } from "immutable";
import { present } from "../../base/present.js";
import { finishHash } from "../../contracts/draws.js";
import { componentsOf } from "../../contracts/types.js";
import type { Type } from "../ir.js";
import { haveSameItems } from "./small-tables.js";

/*
 * Values are compared by content, never by identity. `null` is `none`. Sequences and mailboxes are lists. Variants,
 * records, tuples and symmetric values are products. Nothing depends on the iteration order of a Set or Map: see
 * `compare`.
 */
export type Value = boolean | number | null | Product | SequenceValue | SetValue | FunctionValue;
export type SequenceValue = List<Value>;
export type SetValue = ImmutableSet<Value>;
export type Table = ImmutableMap<Value, Value>;

export interface Shape {
  readonly kind: "variant" | "record" | "tuple";
  /** Name of the variant, `RM#1` for a symmetric value; else empty. */
  readonly name: string;
  /** Index of the variant in its type; else 0. */
  readonly index: number;
  /** Names of the fields of a record or variant; else empty. */
  readonly fields: readonly string[];
  /** As in `Type`. */
  readonly isShownAsFirst?: true | undefined;
}

export class Product implements ValueObject {
  #hash: number | undefined;

  constructor(
    readonly shape: Shape,
    readonly items: readonly Value[],
  ) {}

  equals(other: unknown): boolean {
    if (this === other) return true;
    if (!(other instanceof Product)) return false;
    if (this.shape.index !== other.shape.index || this.items.length !== other.items.length) return false;
    if (this.shape.name !== other.shape.name) return false;
    for (let at = 0; at < this.items.length; at++)
      if (!same(this.items[at] as Value, other.items[at] as Value)) return false;
    return true;
  }

  hashCode(): number {
    this.#hash ??= hashAll(this.items, this.shape.index + 1);
    return this.#hash;
  }

  with(position: number, value: Value): Product {
    return new Product(this.shape, this.items.with(position, value));
  }
}

/** The keys of a sparse map. Types with the same values have the same `id`. */
export interface KeySpace {
  readonly type: Type;
  readonly id: string;
}

/**
 * A function, with an entry for every key of its type. Its equality, hash and order depend only on the entries that are
 * not `none`. Its keys decide where it can be read and changed.
 */
export class FunctionValue implements ValueObject {
  #hash: number | undefined;

  constructor(readonly entries: Table) {}

  equals(other: unknown): boolean {
    if (!(other instanceof FunctionValue)) return false;
    if (this.entries === other.entries) return true;
    if (this.#hash !== undefined && other.#hash !== undefined && this.#hash !== other.#hash) return false;
    return haveSameItems(this.entries, other.entries, same) ?? this.#holdsSameAs(other);
  }

  #holdsSameAs(other: FunctionValue): boolean {
    let held = 0;
    const isIncluded = this.entries.every((item, key) => {
      if (item === null) return true;
      held += 1;
      return same(item, other.entries.get(key) ?? null);
    });
    return isIncluded && (held === other.entries.size || held === other.entries.count((item) => item !== null));
  }

  hashCode(): number {
    this.#hash ??= hashEntries(this.entries);
    return this.#hash;
  }
}

/**
 * A function with more than `MAX_DENSE_KEYS` keys, of which at least one has `none`. It holds the other entries. Each
 * function has one representation for its keys, which `functionOf` in domain.ts chooses.
 */
export class SparseMap extends FunctionValue {
  constructor(
    readonly keys: KeySpace,
    entries: Table,
  ) {
    super(entries);
  }
}

/** Returns the function that has exactly these keys. */
export function denseFunction(entries: Iterable<[Value, Value]>): FunctionValue {
  return new FunctionValue(ImmutableMap(entries));
}

/** Returns the entries that a function holds. Those of a sparse map have no `none`. */
export function entriesOf(value: Value): Table {
  return value instanceof FunctionValue ? value.entries : throwWrongKind(value, "a function");
}

export function same(left: Value, right: Value): boolean {
  return left === right || (typeof left === "object" && left !== null && left.equals(right));
}

// ---------------------------------------------------------------------------------------------------------- shapes

const shapes = new WeakMap<Type, readonly Shape[]>();
const typesOfShapes = new WeakMap<Shape, Type>();
const emptyProducts = new WeakMap<Shape, Product>();

/** Makes a product of the type; `variant` is 0 for records and tuples. */
export function product(type: Type, variant: number, items: readonly Value[]): Product {
  const shape = present(shapes.getOrInsertComputed(type, recordedShapesOf)[variant]);
  return items.length > 0
    ? new Product(shape, items)
    : emptyProducts.getOrInsertComputed(shape, (key) => new Product(key, items));
}

/** Returns the type with which a product was made. Its items may since have left their bounds. */
export function typeOfProduct({ shape }: Product): Type {
  return present(typesOfShapes.get(shape));
}

function recordedShapesOf(type: Type): readonly Shape[] {
  const made = shapesOf(type);
  for (const shape of made) typesOfShapes.set(shape, type);
  return made;
}

function shapesOf(type: Type): readonly Shape[] {
  switch (type.kind) {
    case "variants":
      return type.variants.map(({ name, fields }, index) => ({
        kind: "variant",
        name,
        index,
        fields: fields.map((field) => field.name),
      }));
    case "symmetric":
      return Array.from({ length: type.size }, (_, index) => ({
        kind: "variant",
        name: `${type.name}#${index + 1}`,
        index,
        fields: [],
      }));
    case "record":
      return [{ kind: "record", name: "", index: 0, fields: type.fields.map((field) => field.name) }];
    case "tuple":
      return [{ kind: "tuple", name: "", index: 0, fields: [], isShownAsFirst: type.isShownAsFirst }];
    default:
      throw new Error(`internal error: a product of a type of kind ${type.kind}`);
  }
}

/** Returns the types of the items of a record, a tuple, or the given variant. */
export function itemTypes(type: Type, variant = 0): readonly Type[] {
  if (type.kind === "variants") return present(type.variants[variant]).fields.map((field) => field.type);
  return type.kind === "record" || type.kind === "tuple" ? componentsOf(type) : [];
}

type TypedPart = readonly [part: Value, type: Type, position: string];

/** Returns the values directly inside a value. Their positions do not depend on keys, or on the order of a set. */
export function typedPartsOf(value: Value, type: Type): readonly TypedPart[] {
  if (value === null || typeof value !== "object") return [];
  switch (type.kind) {
    case "option":
      return typedPartsOf(value, type.of);
    case "set":
      return [...asSet(value)].map((element) => [element, type.of, "element"]);
    case "seq":
      return [...asSequence(value)].map((element, at) => [element, type.of, `${at}`]);
    case "function":
      return [...entriesOf(value)].flatMap(([key, item]) => [
        [key, type.key, "key"],
        [item, type.value, "value"],
      ]);
    default: {
      const { shape, items } = asProduct(value);
      return itemTypes(type, shape.index).map((of, at) => [present(items[at]), of, `${shape.index}.${at}`]);
    }
  }
}

// ----------------------------------------------------------------------------------------------------------- kinds

export function asBoolean(value: Value): boolean {
  return typeof value === "boolean" ? value : throwWrongKind(value, "a boolean");
}

export function asInteger(value: Value): number {
  return typeof value === "number" ? value : throwWrongKind(value, "an integer");
}

export function asProduct(value: Value): Product {
  return value instanceof Product ? value : throwWrongKind(value, "a variant, record or tuple");
}

export function isSequence(value: Value): value is SequenceValue {
  return List.isList(value);
}

export function sequenceOf(items: readonly Value[]): SequenceValue {
  return List(items);
}

export function asSequence(value: Value): SequenceValue {
  return List.isList(value) ? value : throwWrongKind(value, "a sequence");
}

export function asSet(value: Value): SetValue {
  return ImmutableSet.isSet(value) ? value : throwWrongKind(value, "a set");
}

function throwWrongKind(value: Value, expected: string): never {
  throw new Error(`internal error: ${String(value)} is not ${expected}`);
}

/*
 * Hashes of values for the table of states. Immutable's own hashes of collections add up small numbers: the functions
 * [1: 1, 2: 0] and [1: 0, 2: 1] would collide, and most states differ in little more. Here every part is mixed with its
 * position (the steps of MurmurHash3) before parts are combined. The parts of sets and functions have no order and are
 * added.
 */

/** Returns a 32-bit hash, equal for equal values. */
export function hashOf(value: Value): number {
  if (value === null) return 0x2f0b4a83;
  switch (typeof value) {
    case "boolean":
      return value ? 0x1b56c4e9 : 0x6c8e9cf5;
    case "number":
      return mixHash(Math.imul(value / 2 ** 32, 0x27d4eb2f), value);
    default:
      return value instanceof Product || value instanceof FunctionValue ? value.hashCode() : hashCollection(value);
  }
}

function hashCollection(value: SequenceValue | SetValue): number {
  if (List.isList(value)) return hashAll(value, value.size);
  let sum = value.size;
  value.forEach((element) => {
    sum = (sum + finishHash(hashOf(element))) | 0;
  });
  return finishHash(sum);
}

function hashEntries(table: Table): number {
  let sum = 0;
  table.forEach((item, key) => {
    if (item !== null) sum = (sum + finishHash(mixHash(hashOf(key), hashOf(item))) + 1) | 0;
  });
  return finishHash(sum);
}

function hashAll(values: Iterable<Value>, start: number): number {
  let sum = start;
  for (const value of values) sum = mixHash(sum, hashOf(value));
  return finishHash(sum);
}

export function combineHashes(hashes: readonly number[]): number {
  return finishHash(hashes.reduce(mixHash, 0));
}

function mixHash(sum: number, value: number): number {
  let bits = Math.imul(value, 0xcc9e2d51);
  bits = (bits << 15) | (bits >>> 17);
  const next = sum ^ Math.imul(bits, 0x1b873593);
  return (Math.imul((next << 13) | (next >>> 19), 5) + 0xe6546b64) | 0;
}

/*
 * The canonical order of values, total on each type: `false < true`, ints ascending, variants as declared, `none`
 * first, tuples and records item by item, functions by key, sequences by length then elements, sets by size then
 * elements.
 */

/** Negative if `left` comes first, zero if they are equal. Both have the same type. */
export function compare(left: Value, right: Value): number {
  if (left === right) return 0;
  if (left === null) return -1;
  if (right === null) return 1;
  if (typeof left !== "object") return Number(left) - Number(right);
  if (left instanceof Product && right instanceof Product) {
    return left.shape.index - right.shape.index || compareAll(left.items, right.items);
  }
  if (List.isList(left) && List.isList(right)) {
    return left.size - right.size || compareAll(left.toArray(), right.toArray());
  }
  if (ImmutableSet.isSet(left) && ImmutableSet.isSet(right)) {
    return left.size - right.size || compareAll(elementsOf(left), elementsOf(right));
  }
  if (left instanceof FunctionValue && right instanceof FunctionValue)
    return compareTables(left.entries, right.entries);
  throw new Error("internal error: values of different kinds compared");
}

/** Compares lists of the same length element by element. */
export function compareAll(left: readonly Value[], right: readonly Value[]): number {
  for (let at = 0; at < left.length; at++) {
    const order = compare(present(left[at]), present(right[at]));
    if (order !== 0) return order;
  }
  return 0;
}

/** Compares key by key. At the first key for which only one side has a value, the other has `none`. */
function compareTables(one: Table, other: Table): number {
  const [these, those] = [heldKeysOf(one), heldKeysOf(other)];
  for (let at = 0; at < Math.min(these.length, those.length); at++) {
    const key = present(these[at]);
    const order = compare(present(those[at]), key) || compare(present(one.get(key)), present(other.get(key)));
    if (order !== 0) return order;
  }
  return these.length - those.length;
}

/** Sets with at least this many elements have their order cached. Sorting smaller ones is cheaper. */
const MIN_CACHED_SIZE = 16;

const sortedElements = new WeakMap<SetValue, readonly Value[]>();

/** Returns the elements of a set in canonical order. */
export function elementsOf(set: SetValue): readonly Value[] {
  if (set.size < 2) return set.toArray();
  if (set.size < MIN_CACHED_SIZE) return set.toArray().sort(compare);
  return sortedElements.getOrInsertComputed(set, () => set.toArray().sort(compare));
}

/** Returns the keys of a function in canonical order. */
export function keysOf(table: Table): readonly Value[] {
  return [...table.keys()].sort(compare);
}

/** Returns the keys whose value is not `none`, in canonical order. */
export function heldKeysOf(table: Table): readonly Value[] {
  const keys: Value[] = [];
  table.forEach((item, key) => {
    if (item !== null) keys.push(key);
  });
  return keys.sort(compare);
}

/** Makes a set of distinct elements that are in canonical order. */
export function setOfSorted(elements: readonly Value[]): SetValue {
  const set = ImmutableSet(elements);
  if (elements.length >= MIN_CACHED_SIZE) sortedElements.set(set, elements);
  return set;
}
