import type { Datum } from "../contracts/datum.js";
import { hasForm } from "./plain-data.js";
import { keysOf } from "./untyped-values.js";

/* A sparse map lists only the keys whose value is not `none`, so its entries are not at fixed positions. */

export function isSparseMap(value: Datum | undefined): boolean {
  return hasForm(value, "function") && value.sparse === true;
}

/**
 * Returns two functions with the same keys in the same order, if one of them is sparse. A key that only one of them
 * lists has `none` in the other. Other values stay as they are.
 */
export function withSameKeys(one: Datum, other: Datum): readonly [Datum, Datum] {
  if (!isSparseMap(one) && !isSparseMap(other)) return [one, other];
  const keys = new Map([one, other].flatMap((map) => keysOf(map).map((key) => [JSON.stringify(key), key] as const)));
  const fill = (map: Datum): Datum => {
    if (!hasForm(map, "function")) return map;
    const values = new Map(map.function.map(([key, value]) => [JSON.stringify(key), value]));
    return { function: [...keys].map(([text, key]) => [key, values.get(text) ?? null]) };
  };
  return [fill(one), fill(other)];
}

/** True for `none`, and for a function that has no other value at any depth. */
export function isNone(value: Datum): boolean {
  return value === null || (hasForm(value, "function") && value.function.every(([, each]) => isNone(each)));
}
