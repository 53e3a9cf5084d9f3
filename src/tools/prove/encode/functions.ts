import { present } from "../../../core/base/present.js";
import type { Term } from "../terms/term.js";
import { equal } from "./compare.js";
import { filter, mergeSets, setOfValues, union } from "./sets.js";
import type { SymbolicFunction, SymbolicSet, SymbolicValue } from "./values.js";
import { asOption, firstOf, identityOf, isConstant, memoised, merge, NONE } from "./values.js";

/** Makes a table if the keys are constant. Otherwise `at` is called when a value is read, so it must have no effect. */
export function functionOn(keys: SymbolicSet, at: SymbolicFunction["at"], support = keys): SymbolicFunction {
  if (!isConstant(keys)) return { kind: "function", keys, support, at: memoised(at) };
  const values = keys.members().map(({ value }) => at(value));
  return tableOn(keys, values);
}

const positionsByKeys = new WeakMap<SymbolicSet, ReadonlyMap<string, number>>();

export function tableOn(keys: SymbolicSet, table: readonly SymbolicValue[]): SymbolicFunction {
  const members = keys.members();
  const positions = positionsByKeys.getOrInsertComputed(
    keys,
    () => new Map(members.map(({ value }, at) => [identityOf(value), at])),
  );
  const search = memoised((key) =>
    firstOf(members.map(({ value }, at) => ({ guard: equal(value, key), value: present(table[at]) }))),
  );
  const at = (key: SymbolicValue) => (isConstant(key) ? table[positions.get(identityOf(key)) ?? -1] : search(key));
  return { kind: "function", keys, support: keys, at: (key) => at(key) ?? NONE };
}

export function valueOrNone(map: SymbolicFunction, key: SymbolicValue): SymbolicValue {
  const isKey = map.keys.has(key);
  return isKey === false ? NONE : merge(isKey, map.at(key), NONE);
}

export function heldKeys(map: SymbolicFunction): SymbolicSet {
  return filter(map.support, (key) => asOption(map.at(key)).isSome);
}

export function withValue(map: SymbolicFunction, key: SymbolicValue, value: SymbolicValue): SymbolicFunction {
  const support = map.support === map.keys ? map.keys : union(map.support, setOfValues([key]));
  const changed = functionOn(map.keys, (other) => merge(equal(other, key), value, map.at(other)), support);
  return { ...changed, at: (other) => (identityOf(other) === identityOf(key) ? value : changed.at(other)) };
}

export function mergeFunctions(condition: Term, left: SymbolicFunction, right: SymbolicFunction): SymbolicFunction {
  const keys = mergeSets(condition, left.keys, right.keys);
  const isWhole = left.support === left.keys || right.support === right.keys;
  const support = isWhole ? keys : mergeSets(condition, left.support, right.support);
  return functionOn(keys, (key) => merge(condition, left.at(key), right.at(key)), support);
}
