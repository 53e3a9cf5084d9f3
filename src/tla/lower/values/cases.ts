import { FALSE, fromInteger, functionOf, sortedSetOf, TRUE, tupleOf, UNSET, type Value } from "../../values/index.js";
import { ALWAYS, and, equals, firstOf, type Guarded, grouped, literal, NEVER, type Node, not } from "../terms/index.js";
import { membersOf, numberOf, requireFew, storable } from "./access.js";
import { merge, mergeTruth } from "./merge.js";
import type { Run } from "./run.js";
import { guardedOf, integer, NOTHING, type Single, type Symbolic, type Table } from "./symbolic.js";

/* A symbolic value as the list of the constants that it can be. */

type Cases = readonly Guarded<Value>[];

const known = new WeakMap<Symbolic, Cases>();

function possible<T>(cases: readonly Guarded<T>[]): Guarded<T>[] {
  return cases.filter(({ guard }) => guard !== NEVER);
}

/** Returns all ways to take one case of each list. The last list varies fastest. */
export function combinations<T>(run: Run, lists: readonly (readonly Guarded<T>[])[]): Guarded<T[]>[] {
  let rows: Guarded<T[]>[] = [{ guard: ALWAYS, value: [] }];
  for (const list of lists) {
    const longer: Guarded<T[]>[] = [];
    for (const row of rows) {
      for (const each of list) {
        run.graph.tick();
        const guard = and(row.guard, each.guard);
        if (guard !== NEVER) requireFew(longer.push({ guard, value: [...row.value, each.value] }));
      }
    }
    rows = longer;
  }
  return rows;
}

/** The guards exclude each other. */
export function casesOf(run: Run, value: Symbolic): Cases {
  if (value.form === "constant") return [{ guard: ALWAYS, value: value.value }];
  return known.getOrInsertComputed(value, () => possible(listCases(run, storable(run, value))));
}

/** Estimates the length of `casesOf`, without listing them. */
export function countCases(value: Symbolic): number {
  const listed = known.get(value);
  if (listed !== undefined) return listed.length;
  switch (value.form) {
    case "mixed":
      return value.options.reduce((sum, option) => sum + countCases(option.value), 0);
    case "boolean":
      return 2;
    case "integer":
      return value.high - value.low + 1;
    case "function":
      return countCombinations([...value.entries.values()]);
    case "set":
      return value.items === undefined ? 2 ** value.members.size : countCombinations(value.items);
    default:
      return 1;
  }
}

function countCombinations(parts: readonly Guarded<Symbolic>[]): number {
  return parts.reduce((product, { guard, value }) => product * (countCases(value) + (guard === ALWAYS ? 0 : 1)), 1);
}

function casesUnder(run: Run, { guard, value }: Guarded<Symbolic>): Cases {
  return casesOf(run, value).map((each) => ({ guard: and(guard, each.guard), value: each.value }));
}

function listCases(run: Run, value: Symbolic): Cases {
  const { heap } = run;
  switch (value.form) {
    case "mixed":
      return value.options.flatMap((option) => casesUnder(run, option));
    case "boolean":
      return [
        { guard: not(value.node), value: FALSE },
        { guard: value.node, value: TRUE },
      ];
    case "integer":
      return numbers(value.low, value.high).map((n) => ({
        guard: equals(value.node, literal(n)),
        value: fromInteger(heap, n),
      }));
    case "function":
      if (value.length !== undefined) return sequenceCases(run, value, value.length);
      return functionsFrom(run, value.entries, (entry) => casesOf(run, entry));
    default:
      return subsetCases(run, guardedOf(membersOf(run, value)), not);
  }
}

export function numbers(low: number, high: number): number[] {
  requireFew(high - low + 1);
  return Array.from({ length: Math.max(0, high - low + 1) }, (_, at) => low + at);
}

function isThere(value: Value | undefined): boolean {
  return value !== UNSET;
}

/** @param mayLack returns, for the guard of an element, the condition under which a subset can be without it */
export function subsetCases(run: Run, elements: Cases, mayLack: (guard: Node) => Node): Cases {
  const lists = elements.map((element) => [{ guard: mayLack(element.guard), value: UNSET }, element]);
  return combinations(run, lists).map(({ guard, value }) => ({
    guard,
    value: sortedSetOf(run.heap, value.filter(isThere)),
  }));
}

function sequenceCases(run: Run, { entries }: Table, length: Node): Cases {
  const items = Array.from(entries.values(), ({ value }) => casesOf(run, value));
  return numbers(0, items.length)
    .flatMap((size) =>
      combinations(run, [[{ guard: equals(length, literal(size)), value: UNSET }], ...items.slice(0, size)]),
    )
    .map(({ guard, value }) => ({ guard, value: tupleOf(run.heap, value.slice(1)) }));
}

/** Lists the functions that have, at each key whose guard holds, one of the values that `range` gives for it. */
export function functionsFrom(run: Run, entries: Table["entries"], range: (value: Symbolic) => Cases): Cases {
  const keys = [...entries.keys()];
  const lists = Array.from(entries.values(), ({ guard, value }) => [
    { guard: not(guard), value: UNSET },
    ...range(value).map((each) => ({ guard: and(guard, each.guard), value: each.value })),
  ]);
  return combinations(run, lists).map(({ guard, value }) => {
    const domain = sortedSetOf(
      run.heap,
      keys.filter((_, at) => isThere(value[at])),
    );
    return { guard, value: functionOf(run.heap, domain, value.filter(isThere)) };
  });
}

/** Like `merge`. A choice among constants keeps its cases, which are fewer than the combinations of its parts. */
export function oneOf(run: Run, cases: readonly Guarded<Symbolic>[]): Symbolic {
  const result = merge(run, cases);
  if (result.form !== "function" && result.form !== "set") return result;
  const constants = cases.flatMap(({ guard, value }) =>
    value.form === "constant" ? [{ guard, value: value.value }] : [],
  );
  if (constants.length === cases.length) known.set(result, grouped(possible(constants)));
  return result;
}

/** Evaluates each case under its guard, and chooses among the results. */
export function byCases<T>(run: Run, cases: readonly Guarded<T>[], evaluate: (value: T) => Symbolic): Symbolic {
  return oneOf(run, run.map(cases, evaluate));
}

/** Returns the first value whose guard holds. The result means nothing where none does. */
export function earliest(run: Run, given: readonly Guarded<Single>[]): Symbolic {
  const cases = possible(given);
  if (cases.length === 0) return NOTHING;
  if (cases.every(({ value }) => value.kind === "integer"))
    return integer(run, firstOf(run.map(cases, (value) => numberOf(run, value))));
  const index = firstOf(cases.map(({ guard }, at) => ({ guard, value: literal(at) })));
  return oneOf(
    run,
    cases.map(({ value }, at) => ({ guard: equals(index, literal(at)), value })),
  );
}

/** Applies code of the evaluator to all cases of some values. */
export function tabulated(run: Run, operands: readonly Symbolic[], compute: (...values: Value[]) => Value): Symbolic {
  const lists = operands.map((operand) => casesOf(run, operand));
  return byCases(run, combinations(run, lists), (values) => run.computed(() => compute(...values)));
}

/** Tests each option of a value. */
export function byOptions(run: Run, value: Symbolic, test: (option: Single) => Node): Node {
  return value.form === "mixed" ? mergeTruth(run.map(value.options, test)) : test(value);
}
