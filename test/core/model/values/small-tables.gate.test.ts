import { List } from "immutable";
import { expect, test } from "vitest";
import { valueAt } from "../../../../src/core/model/values/maps.js";
import { haveSameItems } from "../../../../src/core/model/values/small-tables.js";
import { compare, denseFunction, same, type Value } from "../../../../src/core/model/values/value.js";
import { seeded } from "../../../support/mutations.js";

test("small maps have the list on which the shortcut relies", () => {
  const [one, other] = [denseFunction([[1, 2]]), denseFunction([[1, 3]])];
  expect(haveSameItems(one.entries, other.entries, same)).toBe(false);
});

test.each<[string, (at: number) => Value]>([
  ["identical", (at) => at],
  ["only equal", (at) => List([at])],
])("functions with %s keys are read and compared by content, in any order and size", (_, keyOf) => {
  const random = seeded(1);
  const outcomes = new Set<boolean>();
  for (let round = 0; round < 400; round++) {
    const items = Array.from({ length: random(12) }, () => random(3) || null);
    const others = [...items];
    if (random(2) === 0) others[random(items.length + 1)] = random(3) || null;
    const entriesOf = (all: Value[]) => all.map((item, at): [Value, Value] => [keyOf(at), item]);
    const one = denseFunction(entriesOf(items));
    const other = denseFunction(random(2) === 0 ? entriesOf(others) : entriesOf(others).reverse());
    expect([...items, undefined].map((_, at) => valueAt(one, keyOf(at)))).toEqual([...items, undefined]);
    expect(same(one, other)).toBe(compare(one, other) === 0);
    outcomes.add(same(one, other));
  }
  expect(outcomes.size).toBe(2);
});
