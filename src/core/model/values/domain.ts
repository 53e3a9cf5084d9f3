import { Map as ImmutableMap, List } from "immutable";
import { limits } from "../../base/limits.js";
import { present } from "../../base/present.js";
import { isUnboundedInt, MAX_DENSE_KEYS } from "../../contracts/types.js";
import { componentsOf, type FieldType, type Type } from "../ir.js";
import { isSparse, sizeOf } from "../sizes.js";
import {
  asProduct,
  asSequence,
  asSet,
  denseFunction,
  entriesOf,
  FunctionValue,
  itemTypes,
  type KeySpace,
  type Product,
  product,
  type SetValue,
  SparseMap,
  setOfSorted,
  type Table,
  typedPartsOf,
  type Value,
} from "./value.js";

export { isSparse, sizeOf };

/*
 * Enumerates the values of a finite type in canonical order without holding all of them. A quantifier over a type of
 * 2^40 subsets stops as soon as it is decided.
 */

/** Maximum number of elements in a set. */
export const MAX_SET_SIZE = limits.setSize.value;

const keySpaces = new WeakMap<Type, KeySpace>();

function keySpaceOf(keys: Type): KeySpace {
  return keySpaces.getOrInsertComputed(keys, (type) => {
    const stored: Type = type.kind === "int" ? { kind: "range", low: MIN_STORED_INT, high: MAX_STORED_INT } : type;
    const bounds = stored.kind === "range" ? [stored.low, stored.high] : stored.kind === "seq" ? [stored.max] : [];
    const parts = componentsOf(type).map((part) => keySpaceOf(part).id);
    return { type, id: `${stored.kind}(${[...bounds, ...parts]})` };
  });
}

/**
 * Returns the function on a type that has these entries, and `none` for its other keys.
 *
 * @param entries if the type has more than `MAX_DENSE_KEYS` values, they contain no `none`
 */
export function functionOf(keys: Type, entries: Table): FunctionValue {
  const size = sizeOf(keys);
  if (entries.size === size) return new FunctionValue(entries);
  if (size > MAX_DENSE_KEYS) return new SparseMap(keySpaceOf(keys), entries);
  return denseFunction(valuesOf(keys).map((key) => [key, entries.get(key) ?? null]));
}

/** Like `functionOf`, for any distinct entries. It keeps them as they are unless the type is sparse. */
export function functionFrom(type: Type, entries: Iterable<[Value, Value]>): FunctionValue {
  if (type.kind !== "function" || !isSparse(type)) return denseFunction(entries);
  return functionOf(type.key, ImmutableMap([...entries].filter(([, value]) => value !== null)));
}

/** Makes every value of the type in canonical order. */
export function* eachValue(type: Type): Generator<Value> {
  switch (type.kind) {
    case "bool":
      yield false;
      yield true;
      return;
    case "range":
      return yield* eachInteger(type.low, type.high);
    case "variants":
      for (const variant of type.variants.keys()) {
        for (const items of eachTuple(itemTypes(type, variant))) yield product(type, variant, items);
      }
      return;
    case "record":
    case "tuple":
      for (const items of eachTuple(itemTypes(type))) yield product(type, 0, items);
      return;
    case "option":
      yield null;
      return yield* eachValue(type.of);
    case "set":
      return yield* eachSubset(valuesOf(type.of));
    case "seq":
      if (type.max === undefined) throw new Error("internal error: the values of a sequence without a bound");
      for (let length = 0; length <= type.max; length++) {
        for (const elements of eachTuple(new Array<Type>(length).fill(type.of))) yield List(elements);
      }
      return;
    case "function": {
      const keys = valuesOf(type.key);
      for (const values of eachTuple(new Array<Type>(keys.length).fill(type.value))) {
        yield functionFrom(
          type,
          keys.map((key, at) => [key, present(values[at])]),
        );
      }
      return;
    }
    case "symmetric":
      for (let index = 0; index < type.size; index++) yield product(type, index, []);
      return;
    case "int":
      throw new Error("internal error: the values of int");
  }
}

export function* eachInteger(low: number, high: number): Generator<number> {
  for (let value = low; value <= high; value++) yield value;
}

/** Makes all lists of one value of each type. The last position changes fastest. */
function* eachTuple(types: readonly Type[]): Generator<readonly Value[]> {
  const items: Value[] = [];
  const open: Iterator<Value>[] = [];
  for (let at = 0; at >= 0;) {
    const type = types[at];
    if (type === undefined) {
      yield items.slice();
      at -= 1;
      continue;
    }
    open[at] ??= eachValue(type);
    const { done, value } = present(open[at]).next();
    if (done) open.length = at;
    else items[at] = value;
    at += done ? -1 : 1;
  }
}

/** Makes the subsets of distinct elements in canonical order: by size, then by elements. */
export function* eachSubset(elements: readonly Value[]): Generator<SetValue> {
  for (let size = 0; size <= elements.length; size++) {
    const chosen = Array.from({ length: size }, (_, at) => at);
    for (let at = size; at >= 0;) {
      yield setOfSorted(chosen.map((index) => present(elements[index])));
      // The last element that can move on does so, and those after it follow.
      at = size - 1;
      while (at >= 0 && chosen[at] === elements.length - size + at) at -= 1;
      const next = (chosen[at] ?? 0) + 1;
      for (let later = at; later >= 0 && later < size; later++) chosen[later] = next + later - at;
    }
  }
}

const materialised = new WeakMap<Type, readonly Value[]>();

/** Returns all values of a type in canonical order. The type has at most `MAX_SET_SIZE` values. */
export function valuesOf(type: Type): readonly Value[] {
  return materialised.getOrInsertComputed(type, () => [...eachValue(type)]);
}

const domains = new WeakMap<Type, SetValue>();

export function domainOf(type: Type): SetValue {
  return domains.getOrInsertComputed(type, () => setOfSorted(valuesOf(type)));
}

/** True if the keys of functions and the elements of sets are few enough to be held. */
export function isEnumerable(type: Type): boolean {
  switch (type.kind) {
    case "int":
    case "range":
      return !isUnboundedInt(type);
    case "set":
      return sizeOf(type.of) <= MAX_SET_SIZE;
    case "seq":
      return type.max !== undefined && isEnumerable(type.of);
    case "function":
      return sizeOf(type.key) <= MAX_SET_SIZE && isEnumerable(type.value);
    default:
      return componentsOf(type).every(isEnumerable);
  }
}

/** True if values of the type contain sets, sequences or functions, so that there may be very many of them. */
export function hasCollections(type: Type): boolean {
  return ["set", "seq", "function"].includes(type.kind) || componentsOf(type).some(hasCollections);
}

/** Returns the decimal logarithm of the number of values of a type; undefined if there are infinitely many. */
export function magnitudeOf(type: Type): number | undefined {
  if (type.kind === "seq") return magnitudeOfSequences(magnitudeOf(type.of), type.max);
  const parts = componentsOf(type).map(magnitudeOf);
  if (isUnboundedInt(type) || !parts.every((part) => part !== undefined)) return undefined;
  const [first = 0, second = 0] = parts;
  const ofProduct = (factors: readonly number[]): number => factors.reduce((total, each) => total + each, 0);
  switch (type.kind) {
    case "variants":
      return magnitudeOfSum(type.variants.map(({ fields }) => ofProduct(parts.splice(0, fields.length))));
    case "record":
    case "tuple":
      return ofProduct(parts);
    case "option":
      return magnitudeOfSum([0, first]);
    case "set":
      return 10 ** first * Math.log10(2);
    case "function":
      return 10 ** first * second;
    default:
      return Math.log10(sizeOf(type));
  }
}

/** Adds numbers that are given by their logarithms. */
function magnitudeOfSum(magnitudes: readonly number[]): number {
  const max = Math.max(...magnitudes);
  if (!Number.isFinite(max)) return max;
  return max + Math.log10(magnitudes.reduce((total, each) => total + 10 ** (each - max), 0));
}

/** Adds a geometric series: one term for each length. */
function magnitudeOfSequences(each: number | undefined, max: number | undefined): number | undefined {
  if (each === Number.NEGATIVE_INFINITY) return 0;
  if (each === undefined || max === undefined) return max === 0 ? 0 : undefined;
  if (each === 0) return Math.log10(max + 1);
  return max * each + Math.log10((1 - 10 ** (-each * (max + 1))) / (1 - 10 ** -each));
}

/** Greatest `int` that can be stored in a variable. */
export const MAX_STORED_INT = limits.storedNumber.value;
export const MIN_STORED_INT = -MAX_STORED_INT - 1;

/** True if a value of the right kind is within every range, bound and option of the type, and has its keys. */
export function hasType(value: Value, type: Type): boolean {
  if (value === null) return type.kind === "option";
  switch (type.kind) {
    case "bool":
    case "symmetric":
      return true;
    case "int":
      return typeof value === "number" && value >= MIN_STORED_INT && value <= MAX_STORED_INT;
    case "range":
      return typeof value === "number" && value >= type.low && value <= type.high;
    case "variants": {
      const variant = asProduct(value);
      return hasFieldTypes(variant, present(type.variants[variant.shape.index]).fields);
    }
    case "record":
      return hasFieldTypes(asProduct(value), type.fields);
    case "tuple":
      return asProduct(value).items.every((item, at) => hasType(item, present(type.items[at])));
    case "option":
      return hasType(value, type.of);
    case "set":
      return asSet(value).every((element) => hasType(element, type.of));
    case "seq": {
      const sequence = asSequence(value);
      if (type.max !== undefined && sequence.size > type.max) return false;
      return sequence.every((element) => hasType(element, type.of));
    }
    case "function": {
      const table = entriesOf(value);
      if (value instanceof SparseMap) {
        if (type.value.kind !== "option" || value.keys.id !== keySpaceOf(type.key).id) return false;
        return table.every((item) => hasType(item, type.value));
      }
      if (table.size !== sizeOf(type.key)) return false;
      return table.every((item, key) => hasType(key, type.key) && hasType(item, type.value));
    }
  }
}

/** Finds a number in a value that keeps it from belonging to the type, with the type that the number should have. */
export function findOutsideType(value: Value, type: Type): { readonly value: number; readonly type: Type } | undefined {
  for (const [part, of] of typedPartsOf(value, type)) {
    if (hasType(part, of)) continue;
    return typeof part === "number" ? { value: part, type: of } : findOutsideType(part, of);
  }
  return undefined;
}

function hasFieldTypes(product: Product, fields: readonly FieldType[]): boolean {
  return product.items.every((item, at) => hasType(item, present(fields[at]).type));
}
