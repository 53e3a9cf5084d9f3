import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { present } from "../../base/present.js";
import type { Permutation } from "../../contracts/permutations.js";
import { componentsOf, type Type } from "../ir.js";
import { FunctionValue, itemTypes, Product, product, SparseMap, type Value } from "./value.js";

const symmetric = new WeakMap<Type, ReadonlySet<string>>();

/** Returns the names of the symmetric types whose values can occur in a value of the type. */
export function symmetricIn(type: Type): ReadonlySet<string> {
  return symmetric.getOrInsertComputed(type, () => {
    if (type.kind === "symmetric") return new Set([type.name]);
    return new Set(componentsOf(type).flatMap((part) => [...symmetricIn(part)]));
  });
}

/** Applies a permutation to every symmetric value in a value. The elements of sequences stay in their order. */
export function permute(value: Value, type: Type, by: Permutation): Value {
  if (value === null || typeof value !== "object" || symmetricIn(type).size === 0) return value;
  switch (type.kind) {
    case "symmetric": {
      const index = value instanceof Product ? by.get(type.name)?.[value.shape.index] : undefined;
      return index === undefined ? value : product(type, index, []);
    }
    case "variants":
    case "record":
    case "tuple":
      return value instanceof Product ? permuteProduct(value, type, by) : value;
    case "option":
      return permute(value, type.of, by);
    case "set":
      return ImmutableSet.isSet(value) ? value.map((element) => permute(element, type.of, by)) : value;
    case "seq":
      return List.isList(value) ? value.map((element) => permute(element, type.of, by)) : value;
    case "function":
      if (!(value instanceof FunctionValue)) return value;
      return mapEntries(value, ([key, item]) => [permute(key, type.key, by), permute(item, type.value, by)]);
    default:
      return value;
  }
}

/** Like `permute`, for a value of any type. It finds symmetric values by their names, which is slower. */
export function permuteUntyped(value: Value, by: Permutation): Value {
  const image = (part: Value): Value => permuteUntyped(part, by);
  if (value instanceof FunctionValue) return mapEntries(value, ([key, item]) => [image(key), image(item)]);
  if (ImmutableSet.isSet(value) || List.isList(value)) return value.map(image);
  if (!(value instanceof Product)) return value;
  const [name = "", member] = value.shape.name.split("#");
  const to = member === undefined ? undefined : by.get(name);
  if (to === undefined) return new Product(value.shape, value.items.map(image));
  return product({ kind: "symmetric", name, size: to.length }, present(to[value.shape.index]), []);
}

function mapEntries(map: FunctionValue, image: (entry: [Value, Value]) => [Value, Value]): FunctionValue {
  const entries = ImmutableMap(map.entries.entrySeq().map(image));
  return map instanceof SparseMap ? new SparseMap(map.keys, entries) : new FunctionValue(entries);
}

function permuteProduct(value: Product, type: Type, by: Permutation): Product {
  const types = itemTypes(type, value.shape.index);
  const items = value.items.map((item, at) => permute(item, present(types[at]), by));
  return items.every((item, at) => item === value.items[at]) ? value : new Product(value.shape, items);
}
