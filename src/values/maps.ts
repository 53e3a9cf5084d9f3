import type { Type } from "../model/ir.js";
import { withBoundsFor } from "./bounded-types.js";
import { functionOf, hasType, MAX_DENSE_KEYS } from "./domain.js";
import { kindOf } from "./infer-bounds.js";
import { asFunction, SparseMap, type Value } from "./value.js";

/* Reads and changes functions in either representation. */

/** Returns the value of a function at a key; undefined if that is not one of its keys. */
export function valueAt(map: Value, key: Value): Value | undefined {
  if (!(map instanceof SparseMap)) return asFunction(map).get(key);
  return map.entries.get(key) ?? (hasType(key, map.keys.type) ? null : undefined);
}

/** Returns a function with another value at one of its keys. `type` is its static type, whose bounds may be others. */
export function withValueAt(map: Value, type: Type, key: Value, value: Value): Value {
  if (map instanceof SparseMap)
    return functionOf(map.keys.type, value === null ? map.entries.delete(key) : map.entries.set(key, value));
  const table = asFunction(map);
  if (value !== null || table.size <= MAX_DENSE_KEYS || kindOf(type, "function").isDense) return table.set(key, value);
  return functionOf(kindOf(withBoundsFor(table, type), "function").key, table.delete(key));
}
