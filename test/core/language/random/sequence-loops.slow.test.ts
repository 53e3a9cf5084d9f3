import { expect, test } from "vitest";
import { agree } from "../../../support/compiled.js";
import { seeded } from "../../../support/mutations.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/*
 * Random loops over sequences, with ranges without an upper bound and patterns as parameters. Each comes with its value
 * in JavaScript, because a mistake in lowering would be the same in both engines.
 */

useSmallBatches();

type Names = Readonly<Record<string, number>>;
type Piece<T> = readonly [text: string, value: (names: Names) => T];

/** Returns a spec, and the number of its states if all loops have their values. */
function randomSpec(below: (bound: number) => number): { text: string; states: number } {
  const oneOf = <T>(...items: readonly T[]): T => items[below(items.length)] as T;
  const low = below(4) - 2;
  const q = Array.from({ length: 1 + below(3) }, () => low + below(3));
  const number = (names: readonly string[]): Piece<number> => {
    const [a, b, k] = [oneOf(...names), oneOf(...names), below(3)];
    return oneOf<Piece<number>>(
      [`${a} + ${k}`, (values) => Number(values[a]) + k],
      [`mix((${a}, ${b}))`, (values) => 3 * Number(values[a]) - Number(values[b])],
    );
  };
  const names = ["a", "b"].slice(0, 1 + below(2));
  let choices: readonly Names[] = [{ Low: low }];
  const binders = names.map((name, at) => {
    const [outer, outerValue] = number(["Low", ...names.slice(0, at)]);
    const [text, elements] = oneOf<Piece<readonly number[]>>(
      [`${name} in q`, () => q],
      [`${name} in append(tail(q), ${outer})`, (values) => [...q.slice(1), outerValue(values)]],
      [`${name} in range(q)`, () => [...new Set(q)].sort((x, y) => x - y)],
      [`(${name}, false) in [(v, v == Low) for v in q]`, () => q.filter((v) => v !== low)],
    );
    const [tested, testedValue] = number(names.slice(0, at + 1));
    choices = choices.flatMap((values) => elements(values).map((v) => ({ ...values, [name]: v })));
    if (below(2) === 0) return text;
    choices = choices.filter((values) => testedValue(values) % 3 !== 0);
    return `${text} when (${tested}) mod 3 != 0`;
  });
  const [element, value] = number(names);
  const expected = choices.map(value);
  const sums = new Set([0]);
  for (const v of expected) for (const sum of [...sums]) sums.add(sum + v);
  const text = `spec Loops
const Low = ${low}
type N = ${oneOf("Low..", "Low..Low + 2", "int")}
var q: seq of N ${oneOf("", "max 3", "max 70")} = [${q}]
var out: seq of -99.. = []
var total: int? = none
def mix((x, y)) = 3 * x - y
def Put({item: x}) { out := append(out, x) }
action A {
  when total == none and [${element} for ${binders}] == [${expected}]
  for ${binders} { Put({item: ${element}}) }
  when out == [${expected}] and (fold t = 1 for v in out: 2 * t - v) == ${expected.reduce((t, v) => 2 * t - v, 1)}
  total := 0
  for v in out { out := tail(out)  either { total := total + v } or { skip } }
}`;
  return { text, states: 1 + sums.size };
}

test("both engines give random loops the values that JavaScript does", () => {
  for (let seed = 0; seed < Number(process.env.SPECS ?? 25); seed++) {
    const { text, states } = randomSpec(seeded(seed));
    expect(agree(modelOf(text), 1000), text).toBe(states);
  }
});
