/* The values of TLA+, and the operators that evaluate all their operands. */

/** A string includes its quotes. Without them, it is a model value. */
export type Value = boolean | number | string | TlaSet | TlaFunction;

/** Thrown if an expression has no value. */
export const NO_VALUE = new Error("no value");

export function fail(): never {
  throw NO_VALUE;
}

export class TlaSet {
  #items: readonly Value[] | undefined;

  /** @param kind TLC tests all elements when it filters a `listed` set, and only the wanted ones of any other */
  constructor(
    readonly kind: "listed" | "described" | "infinite",
    readonly has: (element: Value) => boolean,
    private readonly list: () => readonly Value[] = fail,
  ) {}

  get items(): readonly Value[] {
    this.#items ??= this.list()
      .toSorted(compare)
      .filter((item, at, all) => at === 0 || !isEqual(item, all[at - 1] as Value));
    return this.#items;
  }
}

export class TlaFunction {
  #values: readonly Value[] | undefined;

  constructor(
    readonly domain: TlaSet,
    private readonly compute: (key: Value) => Value,
  ) {}

  at(key: Value): Value {
    return this.domain.has(key) ? this.compute(key) : fail();
  }

  get values(): readonly Value[] {
    this.#values ??= this.domain.items.map((key) => this.compute(key));
    return this.#values;
  }
}

export const asBoolean = (value: Value): boolean => (typeof value === "boolean" ? value : fail());
export const asSet = (value: Value): TlaSet => (value instanceof TlaSet ? value : fail());
export const asFunction = (value: Value): TlaFunction => (value instanceof TlaFunction ? value : fail());
const asNumber = (value: Value): number => (typeof value === "number" ? value : fail());
const isModelValue = (value: Value): boolean => typeof value === "string" && !value.startsWith('"');

export function textOf(value: Value): string {
  if (typeof value !== "object") return String(value);
  if (value instanceof TlaSet) return `{${value.items.map(textOf)}}`;
  return `(${value.domain.items.map((key, at) => `${textOf(key)}:${textOf(value.values[at] as Value)}`)})`;
}

/** The order of TLC, if names first occur in alphabetical order. Values of different kinds have none. */
function compare(one: Value, other: Value): number {
  if (one === other) return 0;
  if (isModelValue(one) !== isModelValue(other)) return isModelValue(one) ? -1 : 1;
  if (one instanceof TlaSet) return compareLists(one.items, asSet(other).items);
  if (one instanceof TlaFunction)
    return compare(one.domain, asFunction(other).domain) || compareLists(one.values, asFunction(other).values);
  if (typeof one !== typeof other) fail();
  return one < other ? -1 : 1;
}

function compareLists(one: readonly Value[], other: readonly Value[]): number {
  return one.reduce<number>((order, item, at) => order || compare(item, other[at] as Value), one.length - other.length);
}

export const isEqual = (one: Value, other: Value): boolean => compare(one, other) === 0;

export function setOf(items: readonly Value[]): TlaSet {
  const has = (element: Value) => items.some((item) => isEqual(item, element));
  return new TlaSet("listed", has, () => items);
}

export function functionOf(keys: readonly Value[], values: readonly Value[]): TlaFunction {
  return new TlaFunction(setOf(keys), (key) => values[keys.findIndex((each) => isEqual(each, key))] as Value);
}

const range = (low: number, high: number): number[] => Array.from({ length: high - low + 1 }, (_, at) => low + at);
const intervals = new Map<string, TlaSet>();

function intervalOf(low: number, high: number): TlaSet {
  const key = `${low}..${high}`;
  if (!intervals.has(key)) intervals.set(key, setOf(range(low, high)));
  return intervals.get(key) as TlaSet;
}

export function tupleOf(items: readonly Value[]): TlaFunction {
  return new TlaFunction(intervalOf(1, items.length), (key) => items[asNumber(key) - 1] as Value);
}

export function itemsOfTuple(value: Value): readonly Value[] {
  const { domain, values } = asFunction(value);
  return domain.items.every((key, at) => key === at + 1) ? values : fail();
}

/** Returns all ways to take one item of each list. The first varies fastest. */
export function combinations<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>((rows, list) => list.flatMap((item) => rows.map((row) => [...row, item])), [[]]);
}

function describedBy(parts: readonly TlaSet[], has: TlaSet["has"], list: () => readonly Value[]): TlaSet {
  return new TlaSet(parts.some(({ kind }) => kind === "infinite") ? "infinite" : "described", has, list);
}

/** Returns the functions that map each key into its own set. */
export function productOf(sets: readonly TlaSet[], keys: readonly Value[] = range(1, sets.length)): TlaSet {
  const has = (f: Value) =>
    isEqual(asFunction(f).domain, setOf(keys)) && keys.every((key, at) => sets[at]?.has(asFunction(f).at(key)));
  return describedBy(sets, has, () => combinations(sets.map(({ items }) => items)).map((row) => functionOf(keys, row)));
}

export function filterOf(set: TlaSet, test: (element: Value) => boolean): TlaSet {
  if (set.kind === "listed") return setOf(set.items.filter(test));
  const has = (element: Value) => set.has(element) && test(element);
  return describedBy([set], has, () => set.items.filter(test));
}

export function unionOf(sets: readonly TlaSet[]): TlaSet {
  const list = () => sets.flatMap(({ items }) => items);
  if (sets.every(({ kind }) => kind === "listed")) return setOf(list());
  return describedBy(sets, (element) => sets.some((set) => set.has(element)), list);
}

export function subsetsOf(set: TlaSet): TlaSet {
  const list = () => combinations(set.items.map((item) => [[], [item]])).map((row) => setOf(row.flat()));
  return describedBy([set], (subset) => asSet(subset).items.every(set.has), list);
}

/** Returns a value with other names for its model values. */
export function renamed(value: Value, names: Readonly<Record<string, string>>): Value {
  if (typeof value !== "object") return names[String(value)] ?? value;
  const all = (values: readonly Value[]) => values.map((each) => renamed(each, names));
  return value instanceof TlaSet ? setOf(all(value.items)) : functionOf(all(value.domain.items), all(value.values));
}

/** Fails if a part of the value has an error or is infinite. */
export const built = (value: Value): Value => renamed(value, {});

function addBag(one: TlaFunction, other: TlaFunction, sign: number): TlaFunction {
  const countIn = (bag: TlaFunction, key: Value) => (bag.domain.has(key) ? asNumber(bag.at(key)) : 0);
  const count = (key: Value) => countIn(one, key) + sign * countIn(other, key);
  const keys = filterOf(unionOf([one.domain, other.domain]), (key) => count(key) > 0);
  return new TlaFunction(keys, count);
}

type Operator = (...operands: Value[]) => Value;

function on<T>(cast: (value: Value) => T, operator: (...operands: T[]) => Value): Operator {
  return (...operands) => operator(...operands.map(cast));
}

const in32Bits = (result: number): number => ((result | 0) === result ? result | 0 : fail());

export const OPERATORS: Readonly<Record<string, Operator>> = {
  TRUE: () => true,
  FALSE: () => false,
  BOOLEAN: () => setOf([false, true]),
  Nat: () => new TlaSet("infinite", (element) => asNumber(element) >= 0),
  Int: () => new TlaSet("infinite", (element) => Number.isInteger(asNumber(element))),
  Seq: on(asSet, (set) => new TlaSet("infinite", (element) => itemsOfTuple(element).every(set.has))),
  Error: fail,
  "~": (operand) => !asBoolean(operand),
  "<=>": on(asBoolean, (one, other) => one === other),
  "=": isEqual,
  "#": (one, other) => !isEqual(one, other),
  "<": on(asNumber, (one, other) => one < other),
  ">": on(asNumber, (one, other) => one > other),
  "<=": on(asNumber, (one, other) => one <= other),
  ">=": on(asNumber, (one, other) => one >= other),
  "+": on(asNumber, (one, other) => in32Bits(one + other)),
  "-": on(asNumber, (one, other) => in32Bits(one - other)),
  "*": on(asNumber, (one, other) => in32Bits(one * other)),
  "\\div": on(asNumber, (one, other) => in32Bits(Math.floor(one / other))),
  "%": on(asNumber, (one, other) => (other > 0 ? one - other * Math.floor(one / other) : fail())),
  "..": on(asNumber, intervalOf),
  set: (...items) => setOf(items),
  "\\in": (element, set) => asSet(set).has(element),
  "\\notin": (element, set) => !asSet(set).has(element),
  "\\subseteq": on(asSet, (one, other) => one.items.every(other.has)),
  "\\cup": on(asSet, (...sets) => unionOf(sets)),
  "\\cap": on(asSet, (one, other) => (one.kind === "listed" ? filterOf(one, other.has) : filterOf(other, one.has))),
  "\\": on(asSet, (one, other) => filterOf(one, (element) => !other.has(element))),
  "\\X": on(asSet, (...sets) => productOf(sets)),
  "->": on(asSet, ({ items }, values) => productOf(Array(items.length).fill(values), items)),
  SUBSET: on(asSet, subsetsOf),
  UNION: on(asSet, ({ items }) => unionOf(items.map(asSet))),
  Cardinality: on(asSet, ({ items }) => items.length),
  SetToSeq: on(asSet, ({ items }) => tupleOf(items)),
  ToString: (value) => `"${textOf(value)}"`,
  tuple: (...items) => tupleOf(items),
  apply: (f, key) => asFunction(f).at(key),
  DOMAIN: (f) => asFunction(f).domain,
  Len: on(itemsOfTuple, (items) => items.length),
  "\\o": on(itemsOfTuple, (one, other) => tupleOf([...one, ...other])),
  ":>": (key, value) => functionOf([key], [value]),
  "@@": on(asFunction, (f, g) => functionOf([...f.domain.items, ...g.domain.items], [...f.values, ...g.values])),
  "(+)": on(asFunction, (one, other) => addBag(one, other, 1)),
  "(-)": on(asFunction, (one, other) => addBag(one, other, -1)),
};
