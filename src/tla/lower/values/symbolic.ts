import {
  compare,
  FALSE,
  fromInteger,
  functionOf,
  type Kind,
  sortedSetOf,
  TRUE,
  type Value,
} from "../../values/index.js";
import { ALWAYS, type Guarded, less, literal, NEVER, type Node } from "../terms/index.js";
import type { Run } from "./run.js";

/* Values that depend on the state. A part of one has a meaning only where the guards around it hold. */

/** The possible elements of a set in the order of values, each with the condition that it is there. */
export type Members = ReadonlyMap<Value, Node>;

export interface Table {
  /** By the possible keys, in the order of values. The guard says that the key is in the domain. */
  readonly entries: ReadonlyMap<Value, Guarded<Symbolic>>;
  /** Defined if the function is known to be a sequence. */
  readonly length: Node | undefined;
}

export interface Constant {
  readonly form: "constant";
  readonly kind: Kind;
  readonly value: Value;
  /** The caches of access.ts. */
  members: Members | undefined;
  table: Table | undefined;
}

/** A set that the evaluator does not build. It is never a part of another value. Its functions may fail. */
export interface Described {
  readonly form: "described";
  readonly kind: "set";
  readonly has: (element: Single) => Node;
  /** Undefined if it may be infinite. */
  readonly list: (() => Members) | undefined;
  /** Its elements in the states in which the evaluator builds it after all, as `[S -> T]` for an empty `S`. */
  readonly built?: (() => Members) | undefined;
  readonly isInterval?: true;
}

/** The values that a set is made of. They are in any order, and may be equal. */
export type List = readonly Guarded<Symbolic>[];

interface BuiltSet {
  readonly form: "set";
  readonly kind: "set";
  readonly members: Members;
  /** If these are defined, `members` is computed when it is read. See items.ts. */
  readonly items?: List;
}

/** A value of one kind. */
export type Single =
  | Constant
  | Described
  | { readonly form: "boolean"; readonly kind: "boolean"; readonly node: Node }
  /** Its bounds can be narrower than those of the node. */
  | {
      readonly form: "integer";
      readonly kind: "integer";
      readonly node: Node;
      readonly low: number;
      readonly high: number;
    }
  | BuiltSet
  | ({ readonly form: "function"; readonly kind: "function" } & Table);

/** Exactly one guard holds. At most one option is an integer, one a set, and one a function. */
export interface Mixed {
  readonly form: "mixed";
  readonly kind: undefined;
  readonly options: readonly Guarded<Single>[];
}

export type Symbolic = Single | Mixed;

/** The value of what has failed, or is never reached. */
export const NOTHING: Symbolic = { form: "mixed", kind: undefined, options: [] };

export function optionsOf(value: Symbolic): readonly Guarded<Single>[] {
  return value.form === "mixed" ? value.options : [{ guard: ALWAYS, value }];
}

export function mixed(given: readonly Guarded<Single>[]): Symbolic {
  const options = given.filter(({ guard }) => guard !== NEVER);
  return options.length > 1 ? { form: "mixed", kind: undefined, options } : (options[0]?.value ?? NOTHING);
}

export function boolean(run: Run, node: Node): Single {
  if (node === ALWAYS || node === NEVER) return run.constant(node === ALWAYS ? TRUE : FALSE);
  return { form: "boolean", kind: "boolean", node };
}

export function integer(run: Run, node: Node, least = node.low, most = node.high): Single {
  const low = Math.max(least, node.low);
  const high = Math.min(most, node.high);
  return low >= high ? run.constant(fromInteger(run.heap, low)) : { form: "integer", kind: "integer", node, low, high };
}

/** Sorts a map by its keys. */
export function sorted<T>({ heap }: Run, map: Iterable<readonly [Value, T]>): Map<Value, T> {
  return new Map([...map].sort((a, b) => compare(heap, a[0], b[0])));
}

/** Returns the possible ones of distinct constants. */
export function sortedMembers(run: Run, cases: readonly Guarded<Value>[]): Map<Value, Node> {
  const pairs = cases.flatMap(({ guard, value }) => (guard === NEVER ? [] : [[value, guard] as const]));
  return sorted(run, pairs);
}

/** @param members sorted. The set takes the map over. */
export function set(run: Run, members: Map<Value, Node>): Single {
  let isConstant = true;
  members.forEach((guard, element) => {
    if (guard === NEVER) members.delete(element);
    else isConstant &&= guard === ALWAYS;
  });
  return isConstant ? run.constant(sortedSetOf(run.heap, [...members.keys()])) : { form: "set", kind: "set", members };
}

/** @param entries sorted. The function takes the map over. */
export function table(run: Run, entries: Map<Value, Guarded<Symbolic>>, length?: Node): Single {
  const values: Value[] = [];
  entries.forEach(({ guard, value }, key) => {
    if (guard === NEVER) entries.delete(key);
    else if (guard === ALWAYS && value.form === "constant") values.push(value.value);
  });
  if (values.length < entries.size) return { form: "function", kind: "function", entries, length };
  return run.constant(functionOf(run.heap, sortedSetOf(run.heap, [...entries.keys()]), values));
}

/** Returns the sequence of the first `length` items. */
export function sequence(run: Run, items: readonly Symbolic[], length = literal(items.length)): Single {
  const entry = (value: Symbolic, at: number) =>
    [fromInteger(run.heap, at + 1), { guard: less(literal(at), length), value }] as const;
  return table(run, new Map(items.map(entry)), length);
}

export function unguarded<T>(cases: readonly Guarded<T>[]): T[] {
  return cases.map(({ value }) => value);
}

export function guardedOf<T>(members: ReadonlyMap<T, Node>): Guarded<T>[] {
  const cases: Guarded<T>[] = [];
  members.forEach((guard, value) => {
    cases.push({ guard, value });
  });
  return cases;
}
