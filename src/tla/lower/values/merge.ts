import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { FALSE, TRUE, type Value } from "../../values/index.js";
import {
  ALWAYS,
  and,
  atMost,
  equals,
  type Guarded,
  grouped,
  isBit,
  literal,
  NEVER,
  type Node,
  not,
  or,
  select,
  some,
} from "../terms/index.js";
import { boundsOf, functionOf, isLazy, keysOfAll, membersOf, numberOf, truthOf } from "./access.js";
import type { Run } from "./run.js";
import {
  boolean,
  integer,
  mixed,
  NOTHING,
  optionsOf,
  type Single,
  type Symbolic,
  set,
  sorted,
  table,
  unguarded,
} from "./symbolic.js";

/* Chooses among values. The guards of the cases exclude each other, and the result means nothing where none holds. */

export function mergeTruth(given: readonly Guarded<Node>[]): Node {
  const [first] = given;
  if (given.every(({ value }) => value === first?.value)) return first?.value ?? NEVER;
  const cases = grouped(given);
  if (cases.some(({ value }) => value === ALWAYS) && !cases.some(({ value }) => value === NEVER))
    return not(some(cases.map(({ guard, value }) => and(guard, not(value)))));
  if (cases.every(({ value }) => isBit(value)))
    return equals(select(cases.map(({ guard, value }) => ({ guard, value: value.first }))), literal(1));
  const [a, b, more] = cases;
  if (a && b && !more)
    return extension(a, b.value) ?? extension(b, a.value) ?? or(and(a.guard, a.value), and(b.guard, b.value));
  return some(cases.map(({ guard, value }) => and(guard, value)));
}

/** Merges `old \/ x` or `old /\ x` with `old`. */
function extension({ guard, value }: Guarded<Node>, old: Node): Node | undefined {
  if (value.first !== old) return undefined;
  if (value.operation === "or") return or(old, and(guard, value.second));
  return value.operation === "and" ? and(old, or(not(guard), value.second)) : undefined;
}

export function choice(run: Run, condition: Node, yes: Symbolic, no: Symbolic): Symbolic {
  if (condition === ALWAYS || condition === NEVER) return condition === ALWAYS ? yes : no;
  return merge(run, [
    { guard: condition, value: yes },
    { guard: not(condition), value: no },
  ]);
}

export function merge(run: Run, given: readonly Guarded<Symbolic>[]): Symbolic {
  run.graph.tick();
  const cases = grouped(given.filter(({ guard, value }) => guard !== NEVER && value !== NOTHING));
  if (cases.length <= 1) return cases[0]?.value ?? NOTHING;
  if (cases.some(({ value }) => isLazy(run, value))) throw new Unsupported("a choice among infinite values", undefined);
  if (cases.every(({ value }) => optionsOf(value).every((option) => option.value.kind === "boolean")))
    return boolean(run, mergeTruth(run.map(cases, (value) => truthOf(run, value))));
  const tags = new Tags(run, unguarded(cases));
  const tag = select(cases.map(({ guard, value }) => ({ guard, value: tags.of(value) })));
  const options = Array.from(tags.codes, ([key, code]): Guarded<Single> => {
    const guard = equals(tag, literal(code));
    if (typeof key === "number") return { guard, value: run.constant(key) };
    const parts = partsOf(cases, key);
    return { guard, value: key === "set" ? mergeSets(run, parts) : mergeFunctions(run, parts) };
  });
  const { low, high } = tags;
  if (low > high) return mixed(options);
  return mixed([{ guard: atMost(tag, literal(high)), value: integer(run, tag, low, high) }, ...options]);
}

type Compound = "function" | "set";

/** Numbers the options of some values as a shape does: integers, then atoms, then functions and sets. */
export class Tags {
  readonly low: number = 0;
  readonly high: number = -1;
  readonly codes = new Map<Value | Compound, number>();

  constructor(
    private readonly run: Run,
    values: readonly Symbolic[],
  ) {
    const atoms = new Map<Value, true>();
    const compounds = new Set<Compound>();
    for (const { value } of values.flatMap(optionsOf)) {
      if (value.kind === "integer") {
        const { low, high } = boundsOf(run, value);
        const isFirst = this.low > this.high;
        this.low = isFirst ? low : Math.min(this.low, low);
        this.high = isFirst ? high : Math.max(this.high, high);
      } else if (value.kind === "function" || value.kind === "set") compounds.add(value.kind);
      else if (value.form === "constant") atoms.set(value.value, true);
      else atoms.set(FALSE, true).set(TRUE, true);
    }
    for (const key of [...sorted(run, atoms).keys(), ...[...compounds].sort()])
      this.codes.set(key, this.high + 1 + this.codes.size);
  }

  of(whole: Symbolic): Node {
    const cases: Guarded<Node>[] = [];
    const add = (guard: Node, key: Value | Compound) =>
      cases.push({ guard, value: literal(this.codes.get(key) as number) });
    for (const { guard, value } of optionsOf(whole)) {
      if (value.kind === "integer") cases.push({ guard, value: numberOf(this.run, value) });
      else if (value.kind === "function" || value.kind === "set") add(guard, value.kind);
      else if (value.form === "constant") add(guard, value.value);
      else {
        add(and(guard, not(value.node)), FALSE);
        add(and(guard, value.node), TRUE);
      }
    }
    return select(cases);
  }
}

function partsOf(cases: readonly Guarded<Symbolic>[], kind: Compound): Guarded<Single>[] {
  return cases.flatMap(({ guard, value }) => {
    const option = optionsOf(value).find((each) => each.value.kind === kind);
    return option === undefined ? [] : [{ guard, value: option.value }];
  });
}

function mergeSets(run: Run, cases: readonly Guarded<Single>[]): Single {
  const sets = run.map(cases, (value) => membersOf(run, value));
  const members = new Map<Value, Node>();
  for (const key of keysOfAll(run, unguarded(sets)))
    members.set(key, mergeTruth(sets.map(({ guard, value }) => ({ guard, value: value.get(key) ?? NEVER }))));
  return set(run, members);
}

function mergeFunctions(run: Run, cases: readonly Guarded<Single>[]): Single {
  const tables = run.map(cases, (value) => functionOf(run, value));
  const lengths = tables.flatMap(({ guard, value }) => (value.length ? [{ guard, value: value.length }] : []));
  const length = lengths.length === tables.length ? select(lengths) : undefined;
  const entries = new Map<Value, Guarded<Symbolic>>();
  const ofCases = tables.map(({ value }) => value.entries);
  for (const key of keysOfAll(run, ofCases)) {
    const guards = tables.map(({ guard, value }) => ({ guard, value: value.entries.get(key)?.guard ?? NEVER }));
    const values = tables.map(({ guard, value }) => ({ guard, value: value.entries.get(key)?.value ?? NOTHING }));
    const guard = length === undefined ? mergeTruth(guards) : atMost(literal(entries.size + 1), length);
    entries.set(key, { guard, value: merge(run, values) });
  }
  return table(run, entries, length);
}
