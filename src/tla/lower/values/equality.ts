import { clashes, equal as equalValues, FALSE, fromInteger, kindOf, tupleOf, type Value } from "../../values/index.js";
import { ALWAYS, all, and, count, equals, iff, implies, NEVER, type Node, not, or, some } from "../terms/index.js";
import {
  computedTruth,
  contentsOf,
  functionOf,
  keysOf,
  listOf,
  membersOf,
  numberOf,
  storable,
  truthOf,
} from "./access.js";
import { Tags } from "./merge.js";
import type { Run } from "./run.js";
import type { List, Members, Mixed, Single, Symbolic, Table } from "./symbolic.js";

/** `a = b`, for forced values. */
export function equal(run: Run, a: Symbolic, b: Symbolic): Node {
  if (a.form === "constant" && b.form === "constant")
    return computedTruth(run, () => equalValues(run.heap, a.value, b.value));
  run.fail(clash(run, storable(run, a), storable(run, b)));
  return same(run, a, b);
}

/** Compares storable values and never fails: values of different kinds differ. */
export function same(run: Run, a: Symbolic, b: Symbolic): Node {
  if (a === b) return ALWAYS;
  if (a.form === "constant" && b.form === "constant") return NEVER;
  run.graph.tick();
  if (a.form === "mixed")
    return b.form === "mixed" ? sameMixed(run, a, b) : someOption(a, (option) => same(run, option, b));
  if (b.form === "mixed") return same(run, b, a);
  if (a.kind !== b.kind) return NEVER;
  if (a.kind === "boolean") return iff(truthOf(run, a), truthOf(run, b));
  if (a.kind === "integer") return equals(numberOf(run, a), numberOf(run, b));
  if (a.kind === "set") return sameSets(run, a, b);
  return sameTables(run, functionOf(run, a), functionOf(run, b));
}

function someOption({ options }: Mixed, test: (option: Single) => Node): Node {
  let found = NEVER;
  for (const { guard, value } of options) found = or(found, and(guard, test(value)));
  return found;
}

function sameMixed(run: Run, a: Mixed, b: Mixed): Node {
  const tags = new Tags(run, [a, b]);
  const contents = a.options.flatMap(({ guard, value }) => {
    const isCompound = value.kind === "function" || value.kind === "set";
    const other = isCompound ? b.options.find((option) => option.value.kind === value.kind) : undefined;
    return other === undefined ? [] : [implies(guard, same(run, value, other.value))];
  });
  return all([equals(tags.of(a), tags.of(b)), ...contents]);
}

export function isListed(run: Run, element: Symbolic, items: List): Node {
  return some(items.map(({ guard, value }) => and(guard, same(run, element, value))));
}

function sameSets(run: Run, a: Single, b: Single): Node {
  if (!listOf(a) && !listOf(b)) return sameMembers(membersOf(run, a), membersOf(run, b));
  const [left, right] = [contentsOf(run, a), contentsOf(run, b)];
  const isWithin = (part: List, whole: List): Node =>
    all(part.map(({ guard, value }) => implies(guard, isListed(run, value, whole))));
  return and(isWithin(left, right), isWithin(right, left));
}

/** False if no item of one list clashes with one of the other, in any state. */
export function mayClash(run: Run, a: List, b: List): boolean {
  return a.some((one) => {
    run.graph.tick();
    return b.some((other) => clash(run, one.value, other.value) !== NEVER);
  });
}

function sameMembers(a: Members, b: Members): Node {
  const parts: Node[] = [];
  a.forEach((guard, element) => {
    parts.push(iff(guard, b.get(element) ?? NEVER));
  });
  b.forEach((guard, element) => {
    if (!a.has(element)) parts.push(not(guard));
  });
  return all(parts);
}

export function sameDomain(a: Table, b: Table): Node {
  return a.length && b.length ? equals(a.length, b.length) : sameMembers(keysOf(a), keysOf(b));
}

function sameTables(run: Run, a: Table, b: Table): Node {
  const parts = [sameDomain(a, b)];
  for (const [key, { guard, value }] of a.entries) {
    if (parts.at(-1) === NEVER) return NEVER;
    const other = b.entries.get(key);
    if (other !== undefined)
      parts.push(implies(other.guard === ALWAYS ? ALWAYS : guard, same(run, value, other.value)));
  }
  return all(parts);
}

/** Holds at least where the evaluator refuses to compare two storable values: see values/order.ts. */
export function clash(run: Run, a: Symbolic, b: Symbolic): Node {
  if (a === b) return NEVER;
  if (a.form === "mixed") return someOption(a, (option) => clash(run, b, option));
  if (b.form === "mixed") return clash(run, b, a);
  if (a.kind === b.kind && (a.form !== "constant" || b.form !== "constant")) {
    if ((listOf(a) || listOf(b)) && !mayClash(run, contentsOf(run, a), contentsOf(run, b))) return NEVER;
    if (a.kind === "set") return clashOfSets(run, membersOf(run, a), membersOf(run, b));
    return a.kind === "function" ? clashOfTables(run, functionOf(run, a), functionOf(run, b)) : NEVER;
  }
  return clashes(run.heap, exampleOf(run, a), exampleOf(run, b)) ? ALWAYS : NEVER;
}

/** Returns a constant of the same kind. */
function exampleOf({ heap }: Run, value: Single): Value {
  if (value.form === "constant") return value.value;
  if (value.kind === "boolean") return FALSE;
  return value.kind === "integer" ? fromInteger(heap, 0) : value.kind === "set" ? heap.emptySet : tupleOf(heap, []);
}

/** Sets of different sizes differ without a look at their elements. */
export function clashOfSets(run: Run, a: Members, b: Members): Node {
  const found = run.clashes.between(a, b);
  return found === NEVER ? found : and(found, equals(count([...a.values()]), count([...b.values()])));
}

/** The first key with different values decides. Records differ if any field does so without a clash. */
function clashOfTables(run: Run, a: Table, b: Table): Node {
  run.graph.tick();
  const ofDomains = a.length && b.length ? NEVER : clashOfSets(run, keysOf(a), keysOf(b));
  const pairs = [...a.entries].flatMap(([key, { guard, value }]) => {
    const other = b.entries.get(key)?.value;
    return other === undefined ? [] : [{ key, guard, value, other, clashing: and(guard, clash(run, value, other)) }];
  });
  if (pairs.every(({ clashing }) => clashing === NEVER)) return ofDomains;
  const undecided = pairs.map(({ guard, value, other, clashing }) =>
    or(clashing, implies(guard, same(run, value, other))),
  );
  const isRecord = pairs.every(({ key }) => kindOf(run.heap, key) === "string");
  const ofValues = pairs.map(({ clashing }, at) => and(clashing, all(isRecord ? undecided : undecided.slice(0, at))));
  return or(ofDomains, and(sameDomain(a, b), some(ofValues)));
}
