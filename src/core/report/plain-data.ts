/* Compares and groups the data of results. This file imports nothing, so that a page can use it without the engine. */

/** True if two values are equal. Their parts are in canonical order, so equal values have equal JSON. */
export function isSameDatum(left: unknown, right: unknown): boolean {
  return JSON.stringify(left) === JSON.stringify(right);
}

/** Like `isSameDatum`, without making texts. It is faster for the many values that a step leaves alone. */
export function isEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== "object" || typeof right !== "object" || left === null || right === null) return false;
  if (Array.isArray(left))
    return Array.isArray(right) && left.length === right.length && left.every((item, at) => isEqual(item, right[at]));
  for (const name in left) if (!isEqual(Reflect.get(left, name), Reflect.get(right, name))) return false;
  return true;
}

/** True if a value is compound, and of this form: `seq`, `function`. */
export function hasForm<T, Form extends string>(value: T, form: Form): value is Extract<T, Record<Form, unknown>> {
  return typeof value === "object" && value !== null && form in value;
}

/** Groups items by a text, in the order of their first occurrence. The type says that no group is empty. */
export function groupBy<T>(items: Iterable<T>, keyOf: (item: T) => string): ReadonlyMap<string, [T, ...T[]]> {
  return Map.groupBy(items, (item) => keyOf(item)) as Map<string, [T, ...T[]]>;
}

/** Splits a list into runs of neighbours. `joins` says whether an item belongs to the run before it. */
export function groupRuns<T>(items: readonly T[], joins: (run: readonly [T, ...T[]], item: T) => boolean) {
  const runs: [T, ...T[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run !== undefined && joins(run, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

/** Returns the difference of two bags. */
export function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const counts = new Map<string, number>();
  for (const text of others.map((each) => JSON.stringify(each))) counts.set(text, (counts.get(text) ?? 0) + 1);
  return items.filter((item) => {
    const text = JSON.stringify(item);
    const count = counts.get(text) ?? 0;
    counts.set(text, count - 1);
    return count <= 0;
  });
}
