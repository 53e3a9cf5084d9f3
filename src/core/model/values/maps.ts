import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { present } from "../../base/present.js";
import { MAX_DENSE_KEYS } from "../../contracts/types.js";
import { componentsOf, type Type } from "../ir.js";
import { withBoundsFor } from "./bounded-types.js";
import { functionOf, hasType, sizeOf } from "./domain.js";
import { kindOf } from "./infer-bounds.js";
import { lookUp } from "./small-tables.js";
import {
  asProduct,
  asSequence,
  asSet,
  entriesOf,
  FunctionValue,
  itemTypes,
  product,
  SparseMap,
  type Value,
} from "./value.js";

/* Reads and changes functions in either representation, and gives them other keys. */

/** Returns the value of a function at a key; undefined if that is not one of its keys. */
export function valueAt(map: Value, key: Value): Value | undefined {
  if (!(map instanceof SparseMap)) return lookUp(entriesOf(map), key);
  return map.entries.get(key) ?? (valueInType(key, map.keys.type) === undefined ? undefined : null);
}

/** Returns a function with another value at one of its keys. `type` is its static type, whose bounds may be others. */
export function withValueAt(map: Value, type: Type, given: Value, value: Value): Value {
  const { key: keys, isDense } = kindOf(type, "function");
  const key = (hasFunction(keys) && valueInType(given, map instanceof SparseMap ? map.keys.type : keys)) || given;
  if (map instanceof SparseMap)
    return functionOf(map.keys.type, value === null ? map.entries.delete(key) : map.entries.set(key, value));
  const table = entriesOf(map);
  if (value !== null || table.size <= MAX_DENSE_KEYS || isDense) return new FunctionValue(table.set(key, value));
  return functionOf(kindOf(withBoundsFor(map, type), "function").key, table.delete(key));
}

/** Returns the value of a type that equals this one; undefined if there is none. Functions get the keys of the type. */
export function valueInType(value: Value, type: Type): Value | undefined {
  if (hasType(value, type)) return value;
  if (value === null || !hasFunction(type)) return undefined;
  switch (type.kind) {
    case "option":
      return valueInType(value, type.of);
    case "set": {
      const elements = allInType([...asSet(value)], () => type.of);
      return elements && ImmutableSet(elements);
    }
    case "seq": {
      const elements = allInType([...asSequence(value)], () => type.of);
      return elements && elements.length <= (type.max ?? elements.length) ? List(elements) : undefined;
    }
    case "function": {
      const held = entriesOf(value).filter((item) => item !== null);
      if (type.value.kind !== "option" && held.size !== sizeOf(type.key)) return undefined;
      const [keys, items] = [
        allInType([...held.keys()], () => type.key),
        allInType([...held.values()], () => type.value),
      ];
      return keys && items && functionOf(type.key, ImmutableMap(keys.map((key, at) => [key, present(items[at])])));
    }
    default: {
      const { shape, items } = asProduct(value);
      const converted = allInType(items, (at) => present(itemTypes(type, shape.index)[at]));
      return converted && product(type, shape.index, converted);
    }
  }
}

function allInType(values: readonly Value[], typeAt: (at: number) => Type): readonly Value[] | undefined {
  const converted = values.map((value, at) => valueInType(value, typeAt(at)));
  return converted.every((value) => value !== undefined) ? converted : undefined;
}

const withFunctions = new WeakMap<Type, boolean>();

export function hasFunction(type: Type): boolean {
  return withFunctions.getOrInsertComputed(
    type,
    ({ kind }) => kind === "function" || componentsOf(type).some(hasFunction),
  );
}
