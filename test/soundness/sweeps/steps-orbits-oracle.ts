import { between, compare, isCompound, product, type State, type Value } from "./steps-values-oracle.js";

/** The new name of each symmetric value. */
export type Renaming = ReadonlyMap<string, string>;

function orders(size: number): number[][] {
  if (size === 0) return [[]];
  return orders(size - 1).flatMap((order) => between(0, size - 1).map((at) => order.toSpliced(at, 0, size)));
}

export function renamingOf(type: string, order: readonly number[]): Renaming {
  return new Map(order.map((to, from) => [`${type}#${from + 1}`, `${type}#${to}`]));
}

/** Returns all permutations of the symmetric types with these sizes. */
export function renamings(sizes: Readonly<Record<string, number>>): Renaming[] {
  const ofTypes = Object.entries(sizes).map(([type, size]) =>
    orders(size).map((order) => [...renamingOf(type, order)]),
  );
  return product(ofTypes).map((parts) => new Map(parts.flat()));
}

function rename(value: Value, renaming: Renaming, sortsSequences: boolean): Value {
  if (!isCompound(value)) return value;
  const { kind, name } = value;
  const items = value.items.map((each) => rename(each, renaming, sortsSequences));
  if (kind === "set" || kind === "function" || (kind === "seq" && sortsSequences)) items.sort(compare);
  return { kind, name: renaming.get(name) ?? name, items };
}

/** The variable `bag` is a channel without `fifo`. */
export function permuted(state: State, renaming: Renaming): State {
  return Object.fromEntries(
    Object.entries(state).map(([name, value]) => [name, rename(value, renaming, name === "bag")]),
  );
}
