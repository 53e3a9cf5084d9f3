import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import {
  cardinality,
  compare,
  domainOf,
  elementsOf,
  explicit,
  force,
  fromBoolean,
  fromInteger,
  isEnumerable,
  isExplicit,
  isStorable,
  type Kind,
  TRUE,
  toInteger,
  tupleLength,
  type Value,
  valueAt,
} from "../../values/index.js";
import { ALWAYS, and, count, type Guarded, less, literal, NEVER, type Node, not, some } from "../terms/index.js";
import type { Run } from "./run.js";
import {
  type Constant,
  guardedOf,
  type List,
  type Members,
  optionsOf,
  type Single,
  type Symbolic,
  set,
  type Table,
} from "./symbolic.js";

/* Takes symbolic values apart. Each function fails where the value is of another kind. */

/** The most elements of a set, or cases of a value, that are unrolled. */
const MAX_CASES = 8192;

export const NO_MEMBERS: Members = new Map();
const EMPTY_TABLE: Table = { entries: new Map(), length: literal(0) };

export function requireFew(cases: number): void {
  if (cases > MAX_CASES) throw new Unsupported(`a set or value with more than ${MAX_CASES} cases`, undefined);
}

function failUnless(run: Run, value: Symbolic, kind: Kind): void {
  const options = optionsOf(value);
  const others = options.filter((option) => option.value.kind !== kind);
  run.fail(others.length === options.length ? ALWAYS : some(others.map(({ guard }) => guard)));
}

export function only(run: Run, value: Symbolic, kind: "integer" | "set" | "function"): Single | undefined {
  if (value.kind === kind) return value;
  failUnless(run, value, kind);
  return optionsOf(value).find((option) => option.value.kind === kind)?.value;
}

export function truthOf(run: Run, given: Symbolic): Node {
  if (given.kind !== "boolean") failUnless(run, given, "boolean");
  return isTrue(given);
}

function isTrue(given: Symbolic): Node {
  if (given.form === "mixed") return some(given.options.map(({ guard, value }) => and(guard, isTrue(value))));
  return given.form === "boolean" ? given.node : given.form === "constant" && given.value === TRUE ? ALWAYS : NEVER;
}

export function numberOf(run: Run, given: Symbolic): Node {
  const value = only(run, given, "integer");
  if (value?.form === "integer") return value.node;
  return literal(value?.form === "constant" ? toInteger(run.heap, value.value) : 0);
}

export function boundsOf(run: Run, given: Symbolic): { readonly low: number; readonly high: number } {
  const value = only(run, given, "integer");
  return value?.form === "integer" ? value : numberOf(run, given);
}

/** True for a set or function that is not built. */
export function isLazy({ heap }: Run, value: Symbolic): boolean {
  return value.form === "described" || (value.form === "constant" && !isExplicit(heap, value.value));
}

export function isListable({ heap }: Run, value: Symbolic): boolean {
  if (value.form === "described") return value.list !== undefined;
  return value.form !== "constant" || value.kind !== "set" || isEnumerable(heap, value.value);
}

/** Builds a finite set. */
export function forced(run: Run, value: Symbolic): Symbolic {
  if (value.form === "described") return value.list === undefined ? value : set(run, new Map(value.list()));
  return value.form === "constant" && isLazy(run, value) ? run.computed(() => force(run.heap, value.value)) : value;
}

/** Refuses a forced value that cannot be compared part by part. */
export function storable<T extends Symbolic>(run: Run, value: T): T {
  if (value.form !== "described" && (value.form !== "constant" || isStorable(run.heap, value.value))) return value;
  throw new Unsupported("an infinite set or function as a value", undefined);
}

export function membersOf(run: Run, given: Symbolic): Members {
  const value = only(run, given, "set");
  if (value?.form === "set") return value.members;
  if (value?.form === "constant") return value.members ?? constantMembers(run, value);
  if (value?.form === "described" && value.list !== undefined) return value.list();
  run.fail(ALWAYS);
  return NO_MEMBERS;
}

function constantMembers(run: Run, constant: Constant): Members {
  const { heap } = run;
  const built = run.computed(() => {
    requireFew(cardinality(heap, constant.value));
    return explicit(heap, constant.value);
  });
  if (built.form !== "constant") return NO_MEMBERS;
  constant.members = new Map(elementsOf(heap, storable(run, built).value).map((element) => [element, ALWAYS]));
  return constant.members;
}

export function elementsIn(run: Run, value: Symbolic): Guarded<Constant>[] {
  return guardedOf(membersOf(run, value)).map((each) => ({ guard: each.guard, value: run.constant(each.value) }));
}

export function listOf(value: Symbolic): List | undefined {
  return value.form === "set" ? value.items : undefined;
}

/** Returns the items of a set, or else its possible elements. */
export function contentsOf(run: Run, value: Symbolic): List {
  return listOf(value) ?? elementsIn(run, value);
}

export function functionOf(run: Run, given: Symbolic): Table {
  const value = only(run, given, "function");
  if (value?.form !== "constant") return value?.form === "function" ? value : EMPTY_TABLE;
  value.table ??= constantTable(run, storable(run, value).value);
  return value.table;
}

function constantTable(run: Run, f: Value): Table {
  const { heap } = run;
  const keys = elementsOf(heap, domainOf(heap, f));
  const entries = new Map(keys.map((key, at) => [key, { guard: ALWAYS, value: run.constant(valueAt(heap, f, at)) }]));
  return { entries, length: tupleLength(heap, f) < 0 ? undefined : literal(keys.length) };
}

const domains = new WeakMap<Table, Members>();

export function keysOf(f: Table): Members {
  return domains.getOrInsertComputed(f, () => new Map(Array.from(f.entries, ([key, { guard }]) => [key, guard])));
}

/** Returns the keys of sorted maps, sorted. */
export function keysOfAll({ heap }: Run, maps: readonly ReadonlyMap<Value, unknown>[]): Value[] {
  const keys = new Set<Value>();
  for (const map of maps) for (const key of map.keys()) keys.add(key);
  const whole = maps.find(({ size }) => size === keys.size);
  return whole === undefined ? [...keys].sort((a, b) => compare(heap, a, b)) : [...whole.keys()];
}

/** A sequence: the first `length` items. */
export interface Items {
  readonly length: Node;
  readonly items: readonly Symbolic[];
}

export function itemsOf(run: Run, value: Symbolic): Items {
  const { entries, length } = functionOf(run, value);
  if (length !== undefined) return { length, items: Array.from(entries.values(), (entry) => entry.value) };
  const found: Guarded<Symbolic>[] = [];
  for (const [key, entry] of entries) {
    const isNext = key === fromInteger(run.heap, found.length + 1);
    run.fail(isNext ? and(entry.guard, not(found.at(-1)?.guard ?? ALWAYS)) : entry.guard);
    if (isNext) found.push(entry);
  }
  return { length: count(found.map(({ guard }) => guard)), items: found.map((entry) => entry.value) };
}

export function guardedItems({ length, items }: Items): Guarded<Symbolic>[] {
  return items.map((value, at) => ({ guard: less(literal(at), length), value }));
}

/** Returns the result of a test on constants. It fails if the test has an error. */
export function computedTruth(run: Run, test: () => boolean): Node {
  const result = run.computed(() => fromBoolean(test()));
  return truthOf(run, result);
}
