import { componentsOf, MAX_DENSE_KEYS, type Type } from "../contracts/types.js";
import { hasSymbolicBound } from "./symbolic-bounds.js";

const sizes = new WeakMap<Type, number>();

/** Infinite for `int`, for sequences without a bound, and beyond the range of a double. */
export function sizeOf(type: Type): number {
  return sizes.getOrInsertComputed(type, computeSize);
}

function computeSize(type: Type): number {
  switch (type.kind) {
    case "bool":
      return 2;
    case "int":
      return Number.POSITIVE_INFINITY;
    case "range":
      return Math.max(0, type.high - type.low + 1);
    case "variants":
      return type.variants.reduce((sum, { fields }) => sum + sizeOfAll(fields.map((field) => field.type)), 0);
    case "record":
    case "tuple":
      return sizeOfAll(componentsOf(type));
    case "option":
      return 1 + sizeOf(type.of);
    case "set":
      return 2 ** sizeOf(type.of);
    case "seq": {
      const each = sizeOf(type.of);
      if (each === 0) return 1;
      if (type.max === undefined) return Number.POSITIVE_INFINITY;
      let sum = 1;
      for (let length = 1; length <= type.max && Number.isFinite(sum); length++) {
        sum += each ** length;
      }
      return sum;
    }
    case "function":
      return sizeOf(type.value) === 1 ? 1 : sizeOf(type.value) ** sizeOf(type.key);
    case "symmetric":
      return type.size;
  }
}

function sizeOfAll(types: readonly Type[]): number {
  return types.reduce((size, type) => (size === 0 ? 0 : size * sizeOf(type)), 1);
}

/** True for the type of a function that is stored by its entries. */
export function isSparse(type: Type): boolean {
  if (type.kind !== "function" || type.value.kind !== "option" || type.isDense) return false;
  return sizeOf(type.key) > MAX_DENSE_KEYS;
}

/** True if the type is sparse, or may be so for other values of the symbolic constants. */
export function mayBeSparse(type: Type): boolean {
  return isSparse(type) || (type.kind === "function" && type.value.kind === "option" && hasSymbolicBound(type.key));
}

/** Returns the ranges of the keys of all variables, like processes. Elements of sets count as keys. */
export function keyRangesOf(variables: readonly { readonly type: Type }[]): Type[] {
  const rangesIn = (type: Type, isKey = false): Type[] => {
    if (type.kind === "range" || type.kind === "symmetric") return isKey ? [type] : [];
    if (type.kind === "function") return [...rangesIn(type.key, true), ...rangesIn(type.value, isKey)];
    return componentsOf(type).flatMap((part) => rangesIn(part, isKey || type.kind === "set"));
  };
  return variables.flatMap(({ type }) => rangesIn(type));
}
