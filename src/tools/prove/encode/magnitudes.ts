import { ALL_INTS, componentsOf, isUnboundedInt, type Type } from "../../../core/contracts/types.js";

/**
 * The greatest absolute value of the integers in a value. It is infinite if a proof takes them for unbounded. A number
 * covers all parts. A list has the items of a tuple or record, the variants with their fields, or the keys and the
 * values of a function. A set, a sequence and an option have the magnitude of their elements.
 */
export type Magnitude = number | readonly Magnitude[];

export const MAX_INT = Number.MAX_SAFE_INTEGER;

export function magnitudeOfType(type: Type): Magnitude {
  switch (type.kind) {
    case "int":
      return Infinity;
    case "range":
      if (type === ALL_INTS || isUnboundedInt(type) || (type.lowBound ?? type.highBound) !== undefined) return Infinity;
      return Math.max(Math.abs(type.low), Math.abs(type.high));
    case "option":
    case "set":
    case "seq":
      return magnitudeOfType(type.of);
    case "variants":
      return type.variants.map(({ fields }) => fields.map((field) => magnitudeOfType(field.type)));
    default:
      return componentsOf(type).map(magnitudeOfType);
  }
}

export function partOf(whole: Magnitude, at: number): Magnitude {
  return typeof whole === "number" ? whole : (whole[at] ?? 0);
}

export function greatestIn(whole: Magnitude): number {
  return typeof whole === "number" ? whole : Math.max(0, ...whole.map(greatestIn));
}

export function combine(a: Magnitude, b: Magnitude, choose: (a: number, b: number) => number): Magnitude {
  if (typeof a === "number" && typeof b === "number") return choose(a, b);
  const length = Math.max(...[a, b].map((each) => (typeof each === "number" ? 0 : each.length)));
  return Array.from({ length }, (_, at) => combine(partOf(a, at), partOf(b, at), choose));
}

export function join(all: readonly Magnitude[]): Magnitude {
  return all.reduce((a, b) => combine(a, b, Math.max), 0);
}

/** Like `join`, but a part that grows may be any safe integer. */
export function widen(before: Magnitude, after: Magnitude): Magnitude {
  return combine(before, after, (a, b) => (b > a ? Math.max(b, MAX_INT) : a));
}
