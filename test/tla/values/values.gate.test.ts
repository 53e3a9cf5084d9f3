import { describe, expect, test } from "vitest";
import { createStore, share } from "../../../src/speed/abi/node-store.js";
import * as v from "../../../src/tla/values/index.js";
import { farHeap } from "../far-heap.js";

const h = farHeap(["zebra", "apple", "c", "b", "a", "v", "type"]);
const int = (n: number): v.Value => v.fromInteger(h, n);
const text = (s: string): v.Value => v.fromString(h, s);
const model = (name: string): v.Value => v.modelValue(h, name);
const set = (...items: v.Value[]): v.Value => v.setOf(h, items);
const tuple = (...items: v.Value[]): v.Value => v.tupleOf(h, items);
const record = (fields: Record<string, v.Value>): v.Value =>
  v.functionFrom(h, Object.keys(fields).map(text), Object.values(fields));
const shown = (value: v.Value): string => v.show(h, v.force(h, value));
const models = ["a", "b", "c"].map(model);

/** Returns a seeded source of whole numbers below a bound. */
function numbers(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

/** Returns a source of values that can be compared with one another. */
function valuesOfOneType(next: (bound: number) => number, depth: number): () => v.Value {
  const pick = <T>(items: readonly T[]): T => items[next(items.length)] as T;
  const kind = next(depth === 0 ? 4 : 8);
  if (kind === 0) return () => int(pick([-(2 ** 31), -(2 ** 30) - 1, -(2 ** 30), -1, 0, 1, 2, 2 ** 30 - 1, 2 ** 30]));
  if (kind === 1) return () => text(pick(["zebra", "apple", "", "x", "xy", "é\u{1F600}"]));
  if (kind === 2) return () => pick(models);
  if (kind === 3) return () => (next(4) === 0 ? pick(models) : int(next(200)));
  const [first, second] = [valuesOfOneType(next, depth - 1), valuesOfOneType(next, depth - 1)];
  if (kind === 4) return () => set(...Array.from({ length: next(4) }, first));
  if (kind === 5) return () => tuple(...Array.from({ length: next(3) }, first));
  if (kind === 6) return () => record({ a: first(), b: second() });
  return () => {
    const keys = Array.from({ length: next(4) }, first);
    return v.functionFrom(h, keys, keys.map(second));
  };
}

function forRandomValues(check: (items: v.Value[], next: (bound: number) => number) => void): void {
  for (let seed = 1; seed <= 150; seed++) {
    const next = numbers(seed * 7919);
    check(Array.from({ length: seed % 10 === 0 ? 300 : 12 }, valuesOfOneType(next, 3)), next);
  }
}

describe("the order", () => {
  test("is that of TLC", () => {
    expect(shown(set(text("apple"), text("b0"), text("a0"), text("zebra"), model("m")))).toBe(
      '{m, "zebra", "apple", "a0", "b0"}',
    );
    expect(shown(set(set(int(1), int(2)), set(int(3)), set()))).toBe("{{}, {3}, {1, 2}}");
    expect(shown(set(tuple(int(1), int(2)), tuple(int(3)), tuple()))).toBe("{<<>>, <<3>>, <<1, 2>>}");
    expect(shown(set(v.TRUE, v.FALSE))).toBe("{FALSE, TRUE}");
    expect(shown(record({ a: int(1), b: text('"\n') }))).toBe('[b |-> "\\"\\n", a |-> 1]');
    expect(shown(v.functionFrom(h, models, [0, 1, 2].map(int)))).toBe("(c :> 2 @@ b :> 1 @@ a :> 0)");
  });

  test("is total, and equal values have one id", () => {
    forRandomValues((items) => {
      const sorted = v.elementsOf(h, set(...items));
      expect(new Set(sorted.map(shown)).size).toBe(new Set(items).size);
      expect(set(...items.toReversed(), ...items)).toBe(set(...items));
      const few = sorted.slice(0, 20);
      const signs = few.map((a) => few.map((b) => Math.sign(v.compare(h, a, b)) + Number(v.equal(h, a, b))));
      expect(signs).toEqual(few.map((_, i) => few.map((_, j) => (i >= j ? 1 : -1))));
      expect(items.map((item) => v.fromDatum(h, v.toDatum(h, item)))).toEqual(items);
    });
  });

  test("does not depend on the order of creation", () => {
    const other = v.Heap.create([...h.ranks.keys()]);
    forRandomValues((items) => {
      const copies = items.toReversed().map((item) => v.fromDatum(other, v.toDatum(h, item)));
      expect(v.show(other, v.setOf(other, copies))).toBe(shown(set(...items)));
    });
  });
});

describe("equality", () => {
  test("refuses values of different kinds, also inside others", () => {
    expect(() => v.equal(h, int(1), text("a"))).toThrow('cannot compare the integer 1 with the string "a"');
    expect(() => v.equal(h, tuple(int(1)), tuple(text("a")))).toThrow('inside <<1>> and <<"a">>');
    expect(() => v.equal(h, record({ a: int(1) }), tuple(int(1)))).toThrow("cannot compare");
    expect(() => set(int(1), text("a"))).toThrow("cannot compare");
    expect(() => v.contains(h, set(int(1)), text("a"))).toThrow("cannot compare");
    expect(() => v.equal(h, model("P_1"), model("Q_1"))).toThrow("cannot compare");
    expect(() => v.equal(h, model("P_1"), int(1))).toThrow("cannot compare");
  });

  test("is false if a size, a model value or another field decides", () => {
    expect(v.equal(h, tuple(int(1)), tuple(text("a"), text("b")))).toBe(false);
    expect(v.equal(h, model("m"), v.naturals(h))).toBe(false);
    expect(v.equal(h, model("P_1"), model("m"))).toBe(false);
    expect(v.equal(h, record({ v: int(1), type: text("a") }), record({ v: text("x"), type: text("b") }))).toBe(false);
  });

  test("never guesses about infinite sets", () => {
    const nat = v.naturals(h);
    const same = v.union(h, nat, set(int(0)));
    const few = v.filtered(h, nat, (n) => n === int(0));
    expect(() => v.equal(h, nat, same)).toThrow("cannot decide");
    expect(() => v.equal(h, tuple(nat), tuple(same))).toThrow("cannot decide");
    expect(() => v.equal(h, few, set(int(0)))).toThrow("cannot decide");
    expect(() => v.contains(h, set(nat), same)).toThrow("cannot decide");
    expect(() => v.indexOfKey(h, v.functionOf(h, set(nat), [v.TRUE]), same)).toThrow("cannot decide");
    expect(() => v.cardinality(h, set(nat, same))).toThrow("cannot count");
    expect(v.equal(h, nat, set())).toBe(false);
    expect(v.isStorable(h, tuple(set(nat)))).toBe(false);
    expect(v.isStorable(h, v.replaceAt(h, tuple(nat), 0, v.interval(h, 1, 2)))).toBe(true);
  });
});

describe("sets", () => {
  test("operations agree with those on lists", () => {
    forRandomValues((items, next) => {
      const [left, right] = [items.filter(() => next(2) === 0), items.filter(() => next(3) === 0)];
      const [a, b] = [set(...left), set(...right)];
      expect(v.union(h, a, b)).toBe(set(...left, ...right));
      expect(v.intersection(h, a, b)).toBe(set(...left.filter((item) => right.includes(item))));
      expect(v.difference(h, a, b)).toBe(set(...left.filter((item) => !right.includes(item))));
      expect(v.isSubset(h, a, b)).toBe(left.every((item) => right.includes(item)));
      expect(v.unionAll(h, set(...items.map((item) => set(item))))).toBe(set(...items));
      const sorted = v.elementsOf(h, a);
      expect(items.map((item) => v.indexIn(h, a, item))).toEqual(items.map((item) => sorted.indexOf(item)));
    });
  });

  test("a lazy set is enumerated in sorted order, and has the elements that it enumerates", () => {
    const three = v.interval(h, 1, 3);
    const powers = v.subsets(h, three);
    const lazy: [v.Value, number][] = [
      [powers, 8],
      [v.functionSet(h, set(...models), three), 27],
      [v.functionSet(h, set(), v.naturals(h)), 1],
      [v.product(h, [three, powers]), 24],
      [v.product(h, [v.naturals(h), set()]), 0],
      [v.recordSet(h, set(text("a"), text("b")), [three, set(...models)]), 9],
      [v.union(h, powers, v.subsets(h, v.interval(h, 3, 4))), 10],
      [v.difference(h, powers, set(set())), 7],
      [v.intersection(h, v.subsets(h, v.naturals(h)), powers), 8],
      [v.interval(h, 2 ** 30 - 2, 2 ** 30 + 1), 4],
    ];
    for (const [each, size] of lazy) {
      const items: v.Value[] = [];
      v.forEach(h, each, (item) => items.push(item) > 0);
      expect(items).toEqual(v.elementsOf(h, set(...items)));
      expect([items.length, v.cardinality(h, each)]).toEqual([size, size]);
      expect(items.every((item) => v.contains(h, each, item))).toBe(true);
      expect(v.contains(h, each, model("m"))).toBe(false);
      expect(tuple(each)).toBe(tuple(set(...items)));
    }
  });

  test("a union of many lazy sets needs no deep recursion", () => {
    const rows = Array.from({ length: 20_000 }, (_, n) => v.product(h, [set(int(n)), set(v.TRUE)]));
    const all = rows.reduce((a, b) => v.union(h, a, b));
    expect([0, 19_999, -1].map((n) => v.contains(h, all, tuple(int(n), v.TRUE)))).toEqual([true, true, false]);
    expect(v.cardinality(h, all)).toBe(20_000);
    expect(v.brief(h, all)).toMatch(/^\(\(\{0\} \\X \{TRUE\}\) \\cup .{0,80}\.\.\.\)$/);
  });

  test("a huge set answers questions without being built", () => {
    const huge = v.functionSet(h, v.interval(h, 1, 40), v.interval(h, 0, 9));
    expect(v.contains(h, huge, tuple(...Array(40).fill(int(9))))).toBe(true);
    expect(v.contains(h, huge, tuple(...Array(40).fill(int(10))))).toBe(false);
    expect(v.equal(h, huge, set())).toBe(false);
    expect(() => v.force(h, huge)).toThrow("too many to build");
    expect(v.contains(h, v.sequences(h, v.naturals(h)), tuple(int(1), int(-1)))).toBe(false);
    expect(() => v.explicit(h, v.sequences(h, set(int(1))))).toThrow("cannot enumerate Seq({1})");
  });
});

describe("functions", () => {
  test("a changed function is the one that is built at once", () => {
    forRandomValues((items, next) => {
      const values = items.slice(0, 3);
      const before = tuple(...values);
      const at = next(3);
      values[at] = items[3] as v.Value;
      expect(v.replaceAt(h, before, at, items[3] as v.Value)).toBe(
        v.functionOf(h, set(int(3), int(1), int(2)), values),
      );
    });
  });

  test("a key outside the domain is an error", () => {
    expect(() => v.apply(h, tuple(int(5)), int(0))).toThrow("the index 0 is outside the sequence <<5>>");
    expect(() => v.apply(h, record({ a: int(1) }), text("b"))).toThrow("the record [a |-> 1] has no field `b`");
    const identity = v.lazyFunction(h, v.naturals(h), (n) => n);
    expect(v.apply(h, identity, int(4))).toBe(int(4));
    expect(() => v.apply(h, identity, int(-1))).toThrow("-1 is outside the domain of the function, Nat");
    expect(() => int(2 ** 31)).toThrow("outside the 32-bit integers");
  });

  test("a permutation renames model values everywhere", () => {
    const [a, b, c] = models as [v.Value, v.Value, v.Value];
    const group = v.symmetryGroup(h, set(v.functionFrom(h, [a, b], [b, a]), v.functionFrom(h, [b, c], [c, b])));
    expect(group).toHaveLength(5);
    forRandomValues((items, next) => {
      const permutation = group[next(5)] as v.Permutation;
      const renamed = JSON.stringify(v.toDatum(h, tuple(...items))).replace(
        /"variant":"(\w)"/g,
        (_, name) => `"variant":"${shown(permutation.imageOf(model(name)))}"`,
      );
      expect(v.permute(h, tuple(...items), permutation)).toBe(v.fromDatum(h, JSON.parse(renamed)));
    });
    expect(() => v.symmetryGroup(h, set(tuple(int(1))))).toThrow("is not a permutation of model values");
  });
});

describe("the heap", () => {
  test("keeps its values while it grows", () => {
    const own = v.Heap.create([]);
    const pair = (n: number): v.Value => v.tupleOf(own, [v.fromInteger(own, n), v.fromString(own, `s${n}`)]);
    const pairs = Array.from({ length: 40_000 }, (_, n) => pair(n));
    const all = v.setOf(own, pairs);
    expect(pairs.every((each, n) => each === pair(n) && each === v.elementAt(own, all, n))).toBe(true);
  });

  test.each([false, true])("shows the values that another view has added; shared: %s", (isShared) => {
    const store = createStore(2 ** 26);
    if (isShared) share(store);
    const use = { isAlone: () => !isShared, noRoom: () => new RangeError() };
    const writer = v.Heap.attach(store, use, []);
    const reader = v.Heap.attach(isShared ? structuredClone(store) : store, use, []);
    const long = "x".repeat(100_001);
    const value = v.tupleOf(writer, [v.fromString(writer, long), v.interval(writer, 1, 30_000)]);
    expect(v.toText(reader, v.valueAt(reader, value, 0))).toBe(long);
    expect(v.tupleOf(reader, [v.fromString(reader, long), v.interval(reader, 1, 30_000)])).toBe(value);
  });
});
