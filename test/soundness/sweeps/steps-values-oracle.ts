/* The values of `.steps` and their order, as docs/language.md defines them. */

export type Value = boolean | number | null | Compound;

/**
 * Variants are declared in the order of their names. A symmetric value is a variant named like `P#1`. The fields of a
 * record are `FIELDS`. The items of a function are the pairs of its entries, without those that have `none`.
 */
export interface Compound {
  readonly kind: "tuple" | "record" | "variant" | "set" | "seq" | "function";
  readonly name: string;
  readonly items: readonly Value[];
}

export type Entry = readonly [key: Value, value: Value];
export type State = Readonly<Record<string, Value>>;

/** The variables that a branch assigns. */
export type Outcome = State | "error";

export const FIELDS = "abcdefgh";

/** There is only one, because a stack trace costs more than a case. */
const STEP_ERROR = new Error("an error of the step");

export function fail(): never {
  throw STEP_ERROR;
}

export function attempt<T>(compute: () => T): T | "error" {
  try {
    return compute();
  } catch (error) {
    if (error !== STEP_ERROR) throw error;
    return "error";
  }
}

export const tuple = (...items: readonly Value[]): Compound => ({ kind: "tuple", name: "", items });
export const record = (...items: readonly Value[]): Compound => ({ kind: "record", name: "", items });
export const variant = (name: string, ...items: readonly Value[]): Compound => ({ kind: "variant", name, items });
export const seq = (items: readonly Value[]): Compound => ({ kind: "seq", name: "", items });

export function set(elements: readonly Value[]): Compound {
  const items = elements.toSorted(compare).filter((item, at, all) => at === 0 || !isSame(item, nth(all, at - 1)));
  return { kind: "set", name: "", items };
}

export function mapping(entries: readonly Entry[]): Compound {
  const pairs = entries.filter(([, value]) => value !== null).map((entry) => tuple(...entry));
  return { kind: "function", name: "", items: pairs.sort(compare) };
}

export function isCompound(value: Value): value is Compound {
  return value !== null && typeof value === "object";
}

/** An index outside the list is an error of the step. */
export function nth<T>(list: readonly T[], index: number): T {
  const found = list[index];
  return found === undefined ? fail() : found;
}

export const itemsOf = (value: Value): readonly Value[] => (isCompound(value) ? value.items : fail());
export const item = (value: Value, index: number): Value => nth(itemsOf(value), index);
export const isSame = (one: Value, other: Value): boolean => compare(one, other) === 0;
export const has = (whole: Value, part: Value): boolean => itemsOf(whole).some((each) => isSame(each, part));
export const entriesOf = (map: Value): Entry[] => itemsOf(map).map((pair) => [item(pair, 0), item(pair, 1)]);

export function withItem(value: Value, index: number, replacement: Value): Compound {
  if (!isCompound(value) || !(index in value.items)) fail();
  return { ...value, items: value.items.with(index, replacement) };
}

export function valueAt(map: Value, key: Value): Value {
  return entriesOf(map).find(([each]) => isSame(each, key))?.[1] ?? null;
}

export function withEntry(map: Value, key: Value, value: Value): Compound {
  return mapping([...entriesOf(map).filter(([each]) => !isSame(each, key)), [key, value]]);
}

export function compare(one: Value, other: Value): number {
  if (one === other) return 0;
  if (one === null || other === null) return one === null ? -1 : 1;
  if (typeof one !== "object" || typeof other !== "object") return one < other ? -1 : 1;
  if (one.name !== other.name) return one.name < other.name ? -1 : 1;
  const longer = one.items.length - other.items.length;
  if (one.kind !== "function" && longer !== 0) return longer;
  for (let at = 0; at < one.items.length && at < other.items.length; at++) {
    const left = nth(one.items, at);
    const right = nth(other.items, at);
    // If the keys differ, the function with the later one has `none` at the earlier one.
    const order = (one.kind === "function" && compare(item(right, 0), item(left, 0))) || compare(left, right);
    if (order !== 0) return order;
  }
  return longer;
}

/** Returns an operand of `<`, `min` or `max`. It must not be `none`, nor a tuple with `none`. */
export function comparable(value: Value): Value {
  const parts = isCompound(value) && value.kind === "tuple" ? value.items : [value];
  return parts.includes(null) ? fail() : value;
}

export function literalOf(value: Value): string {
  if (!isCompound(value)) return String(value ?? "none");
  if (value.kind === "function") return `[${entriesOf(value).map((entry) => entry.map(literalOf).join(": "))}]`;
  const items = value.items.map(literalOf);
  if (value.kind === "record") return `{${items.map((text, at) => `${FIELDS[at]}: ${text}`)}}`;
  if (value.kind === "set") return `{${items}}`;
  if (value.kind === "seq") return `[${items}]`;
  return items.length === 0 ? value.name : `${value.name}(${items})`;
}

export function between(low: number, high: number): number[] {
  return Array.from({ length: high - low + 1 }, (_, at) => low + at);
}

/** Returns the lists with one item of each factor. The last item changes fastest. */
export function product<T>(factors: readonly (readonly T[])[], limit = Number.POSITIVE_INFINITY): T[][] {
  return factors.reduceRight<T[][]>(
    (tails, factor) => {
      const heads = factor.slice(0, Math.ceil(limit / tails.length));
      return heads.flatMap((head) => tails.map((tail) => [head, ...tail])).slice(0, limit);
    },
    [[]],
  );
}

/** Returns the subsets of ascending elements, in ascending order. */
export function subsets(elements: readonly Value[], limit = Number.POSITIVE_INFINITY): Compound[] {
  const found = [{ items: [] as readonly Value[], next: 0 }];
  for (const { items, next } of found) {
    for (let at = next; at < elements.length && found.length < limit; at++)
      found.push({ items: [...items, nth(elements, at)], next: at + 1 });
  }
  return found.map(({ items }) => set(items));
}
