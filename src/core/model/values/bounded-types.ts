import { present } from "../../base/present.js";
import { componentsOf } from "../../contracts/types.js";
import { ALL_INTS, mapComponents, type Type, unwrapped } from "../ir.js";
import { hasType, isSparse, MAX_STORED_INT, MIN_STORED_INT } from "./domain.js";
import { asProduct, asSequence, asSet, entriesOf, SparseMap, type Value } from "./value.js";

/*
 * Types in which every int has bounds. A variable has the bounds of what can be stored. The bounds of an
 * expression follow from its parts, so that a set of sums, or a sequence one element longer than its bound, still has
 * an encoding.
 */

export type TypeOf<K extends Type["kind"]> = Extract<Type, { kind: K }>;

export const BOOL: Type = { kind: "bool" };
/** The element type of an empty set or sequence. */
export const EMPTY_TYPE: Type = { kind: "range", low: 0, high: -1 };
const MAX_INT = Number.MAX_SAFE_INTEGER;

/** Returns a range, clipped to safe integers. */
export function range(low: number, high: number): Type {
  return { kind: "range", low: Math.max(low, -MAX_INT), high: Math.min(high, MAX_INT) };
}

export function boundsOf(type: Type): { readonly low: number; readonly high: number } {
  if (type.kind === "range") return type;
  throw new Error(`internal error: the bounds of a ${type.kind}`);
}

const storedTypes = new WeakMap<Type, Type>();

/** Returns a declared type with bounds for its ints. */
export function withBounds(type: Type): Type {
  return storedTypes.getOrInsertComputed(type, (fresh) => {
    if (fresh.kind === "int") return { kind: "range", low: MIN_STORED_INT, high: MAX_STORED_INT };
    if (fresh.kind === "range" && fresh.isOpen) return range(fresh.low, fresh.high);
    return mapComponents(fresh, withBounds);
  });
}

/**
 * Returns a static type with bounds that contain a value of it. The static bounds need not: neither arguments of
 * definitions nor intermediate results are checked against them.
 */
export function withBoundsFor(value: Value, type: Type): Type {
  return including(withBounds(type), value);
}

function including(type: Type, value: Value): Type {
  if (hasType(value, type)) return type;
  if (value === null) return { kind: "option", of: type };
  if (typeof value === "number") return join(type, range(value, value));
  switch (type.kind) {
    case "option":
      return { kind: "option", of: including(type.of, value) };
    case "set":
      return { kind: "set", of: [...asSet(value)].reduce(including, type.of) };
    case "seq": {
      const items = [...asSequence(value)];
      const max = type.max === undefined ? undefined : Math.max(type.max, items.length);
      return { kind: "seq", of: items.reduce(including, type.of), max };
    }
    case "function": {
      if (value instanceof SparseMap) {
        const values = [null, ...value.entries.values()];
        return { kind: "function", key: withBounds(value.keys.type), value: values.reduce(including, type.value) };
      }
      const key = [...entriesOf(value).keys()].reduce(including, withEmptyRanges(type.key));
      return { ...type, key, value: [...entriesOf(value).values()].reduce(including, type.value) };
    }
    default:
      return mapIndexed(type, (part, at) => including(part, present(asProduct(value).items[at])));
  }
}

function withEmptyRanges(type: Type): Type {
  if (type.kind === "range") return EMPTY_TYPE;
  return type.kind === "variants" ? type : mapComponents(type, withEmptyRanges);
}

/** Returns a type that contains the values of both. */
export function join(left: Type, right: Type): Type {
  if (isSubtype(left, right)) return right;
  if (isSubtype(right, left)) return left;
  if (left.kind === "option" || right.kind === "option") {
    return { kind: "option", of: join(unwrapped(left), unwrapped(right)) };
  }
  if (left.kind !== right.kind) throw new Error(`internal error: a ${left.kind} joined with a ${right.kind}`);
  if (left.kind === "range" && right.kind === "range")
    return range(Math.min(left.low, right.low), Math.max(left.high, right.high));
  if (left.kind !== "seq" || right.kind !== "seq") return combine(left, right, join);
  const max = left.max === undefined || right.max === undefined ? undefined : Math.max(left.max, right.max);
  return { kind: "seq", of: join(left.of, right.of), max };
}

/** Combines the components of two types of one kind. A function keeps the keys of the left one. */
function combine(left: Type, right: Type, both: (left: Type, right: Type) => Type): Type {
  const others = componentsOf(right);
  return mapIndexed(left, (part, at) =>
    left.kind === "function" && at === 0 ? part : both(part, present(others[at])),
  );
}

/** Like `mapComponents`, with the index of each component. */
export function mapIndexed(type: Type, replace: (part: Type, at: number) => Type): Type {
  let at = 0;
  return mapComponents(type, (part) => replace(part, at++));
}

/**
 * Returns a type that contains `to`, in which each bound that grew from `from` is the greatest there is. Repeated
 * widening reaches a fixed point.
 */
export function widen(from: Type, to: Type): Type {
  if (isSubtype(to, from)) return from;
  if (from.kind === "option" || to.kind === "option") {
    return { kind: "option", of: widen(unwrapped(from), unwrapped(to)) };
  }
  if (isEmptyType(from)) return to;
  if (to.kind === "range") return ALL_INTS;
  if (from.kind !== "seq" || to.kind !== "seq") return combine(from, to, widen);
  return { kind: "seq", of: widen(from.of, to.of), max: from.max === to.max ? to.max : undefined };
}

export function isEmptyType(type: Type): boolean {
  return type.kind === "range" && type.low > type.high;
}

/** True if every value of `from` is a value of `to`. */
export function isSubtype(from: Type, to: Type): boolean {
  if (from === to || isEmptyType(from)) return true;
  if (to.kind === "option") return isSubtype(unwrapped(from), to.of);
  switch (from.kind) {
    case "bool":
    case "int":
    case "symmetric":
    case "variants":
      return to.kind === from.kind;
    case "range":
      return to.kind === "range" && to.low <= from.low && from.high <= to.high;
    case "option":
      return false;
    case "record":
      return to.kind === "record" && from.fields.every(({ type }, at) => isPartSubtype(type, to.fields[at]?.type));
    case "tuple":
      return to.kind === "tuple" && from.items.every((item, at) => isPartSubtype(item, to.items[at]));
    case "set":
      return to.kind === "set" && isSubtype(from.of, to.of);
    case "seq":
      return to.kind === "seq" && isSubtype(from.of, to.of) && (from.max ?? MAX_INT) <= (to.max ?? MAX_INT);
    case "function":
      return to.kind === "function" && isSameType(from.key, to.key) && isSubtype(from.value, to.value);
  }
}

function isPartSubtype(from: Type, to: Type | undefined): boolean {
  return to !== undefined && isSubtype(from, to);
}

/** True if both types have the same values, and so the same encoding. */
export function isSameType(left: Type, right: Type): boolean {
  if (isSparse(left) !== isSparse(right)) return false;
  return isSubtype(left, right) && isSubtype(right, left) && left.kind === right.kind && hasSameRange(left, right);
}

/** Empty ranges are subtypes of each other, but their encodings start at different numbers. */
function hasSameRange(left: Type, right: Type): boolean {
  return left.kind !== "range" || right.kind !== "range" || (left.low === right.low && left.high === right.high);
}

export function elementsOf(type: Type): Type {
  if (type.kind === "set" || type.kind === "seq") return type.of;
  throw new Error(`internal error: the elements of a ${type.kind}`);
}
