import { describe, expect, onTestFinished, test, vi } from "vitest";
import { ModuleContext } from "../../../src/speed/compiler/context/module-context.js";
import {
  compileAsIfLarge,
  forPairs,
  modelOfSweep,
  type Row,
  sweep,
  titled,
  watchContinuations,
} from "./steps-sweep.js";
import {
  bits,
  bool,
  functionOf,
  int,
  named,
  optionOf,
  range,
  recordOf,
  sampleOf,
  seqOf,
  setOf,
  type Type,
  tupleOf,
} from "./steps-types-oracle.js";
import {
  between,
  fail,
  has,
  item,
  itemsOf,
  literalOf,
  mapping,
  nth,
  record,
  seq,
  set,
  subsets,
  tuple,
  type Value,
  valueAt,
  withEntry,
} from "./steps-values-oracle.js";

const MAX = Number.MAX_SAFE_INTEGER;
const NUMBER = range(-MAX, MAX);
const THREE = range(1, 3);
const sum = (numbers: readonly Value[]) => numbers.reduce<number>((total, each) => total + Number(each), 0);

describe("integers", () => {
  const exact = (value: bigint) => (value > MAX || value < -MAX ? fail() : Number(value));
  const mod = (x: number, y: number) => (y > 0 ? ((BigInt(x) % BigInt(y)) + BigInt(y)) % BigInt(y) : fail());
  const ROWS: Row<{ x: number; y: number }>[] = [
    ["n := x + y", ({ x, y }) => ({ n: exact(BigInt(x) + BigInt(y)) })],
    ["n := x - y", ({ x, y }) => ({ n: exact(BigInt(x) - BigInt(y)) })],
    ["n := x * y", ({ x, y }) => ({ n: exact(BigInt(x) * BigInt(y)) })],
    ["n := x div y", ({ x, y }) => ({ n: exact((BigInt(x) - mod(x, y)) / BigInt(y)) })],
    ["n := x mod y", ({ x, y }) => ({ n: exact(mod(x, y)) })],
    ["y := -x", ({ x }) => ({ y: -x })],
    ["x := min(x, y)", ({ x, y }) => ({ x: Math.min(x, y) })],
    ["x := max(x, y)", ({ x, y }) => ({ x: Math.max(x, y) })],
    ["n := sum({x, y})", ({ x, y }) => ({ n: x === y ? x : exact(BigInt(x) + BigInt(y)) })],
    [
      "q := [x < y, x <= y, x > y, x >= y, x != y]",
      ({ x, y }) => ({ q: seq([x < y, x <= y, x > y, x >= y, x !== y]) }),
    ],
    [
      "q := [x in -1..y, x in {y, 1, y}, {x, 1} subset of 0..y]",
      ({ x, y }) => ({ q: seq([-1 <= x && x <= y, x === y || x === 1, x >= 0 && x <= y && y >= 1]) }),
    ],
    ["when y - x < 70  s := x..y", ({ x, y }) => (exact(BigInt(y) - BigInt(x)) < 70 ? { s: set(between(x, y)) } : [])],
  ];
  const POINTS = [0, 1, 2, 7, 2 ** 31, 2 ** 32 + 1, 2 ** 52].flatMap((point) => [point, -point]);
  const pointsOf = (type: Type) => set([...type.samples, ...POINTS.filter(type.has)]).items.map(Number);
  const cases: [Type, Type][] = [
    [range(-1, 62), range(0, 62)],
    [range(0, 64), range(1, 64)],
    [int, range(-2, 2 ** 32)],
    [range(-MAX, 0), range(0, 2)],
    [range(0, MAX), range(0, 2)],
    [NUMBER, range(-1, 2 ** 50)],
  ];
  test.each(titled(cases))("of %s", (_, left, right) => {
    const variables = { x: named("X", left), y: named("Y", right), n: NUMBER, q: seqOf(bool, 5), s: setOf(NUMBER) };
    sweep({ variables, rows: ROWS, states: forPairs(pointsOf(left), pointsOf(right), (x, y) => ({ x, y })) });
  });
});

describe("connectives, binders, patterns, literals and calls", () => {
  type Operands = { x: number; y: number; o: number | null; w: Value };
  const inverse = (y: number) => (y > 0 ? Math.floor(6 / y) : fail());
  const rotated = (w: Value, times: number) => tuple(...[0, 1, 2].map((at) => item(w, (at + times) % 3)));
  const pairs = (xs: number[], ys: number[]) => forPairs(xs, ys, (i, j) => [i, j] as const);
  const DEFINITIONS = `
    def inverse(k) = 6 div k
    def same(k) = k
    def shifted(k) = k + x
    def rotated((i, j, k): W) = (j, k, i)
    def rotations(v: W, k: int): W = if k == 0 then v else rotated(rotations(v, k - 1))
    def mixed(k: int): int =
      if k == 0 then inverse(y) else let v = rotations(w, k): mixed(k - 1) + (let (_, j, _) = v: j)
    def isEven(k: int): bool = k == 0 or isOdd(k - 1)
    def isOdd(k: int): bool = k != 0 and isEven(k - 1)
    def total(k: int): int = if k == 0 then x else 1 + total(k - 1)
    def below(k: int): set of int = {k} union {size(below(j)) * 100 for j in 0..k - 1}
    def sized(k) = {u in powerset(1..3): size(u) == k}
    def above(k) = {i in Many: i > k}
    def whileZero = {u in powerset(1..x): n == 0}
    def orZero(k: int?) = match k { none: 0, j: j }
    def squares = {k * k * 99 for k in 1..3}
    def broken = {inverse(k) for k in 0..3}`;
  const ROWS: Row<Operands>[] = [
    ["b := x > 1 and inverse(y) > 2", ({ x, y }) => ({ b: x > 1 && inverse(y) > 2 })],
    ["b := x > 1 or inverse(y) > 2", ({ x, y }) => ({ b: x > 1 || inverse(y) > 2 })],
    ["b := x > 1 => inverse(y) > 2", ({ x, y }) => ({ b: x <= 1 || inverse(y) > 2 })],
    ["b := x > 1 <=> not y > 1", ({ x, y }) => ({ b: x > 1 !== y > 1 })],
    ["b := exists i, j in 1..2: (i, j) == (x, y)", ({ x, y }) => ({ b: x % 3 > 0 && y % 3 > 0 })],
    ["b := forall (i, j) in Pair: i + j != x + y", ({ x, y }) => ({ b: x + y < 2 || x + y > 4 })],
    ["b := exists i in x..3: inverse(y - i) == 3", ({ x, y }) => (y - x >= 2 ? { b: true } : "error")],
    ["b := forall i in 2..1: i == x", () => ({ b: true })],
    ["n := fold k = x for i in {900, 7, 80, 7}: 2 * k + i", ({ x }) => ({ n: 8 * x + 28 + 160 + 900 })],
    ["w := fold v = w for i in 1..x: rotated(v)", ({ w, x }) => ({ w: rotated(w, x) })],
    [
      "s := {10 * i + j for i in x..y, j in i..2}",
      ({ x, y }) => ({ s: set(between(x, y).flatMap((i) => between(11 * i, 10 * i + 2))) }),
    ],
    [
      "s := {(i * 37) mod 41 - y for i in 0..15 * x}",
      ({ x, y }) => ({ s: set(between(0, 15 * x).map((i) => ((i * 37) % 41) - y)) }),
    ],
    ["s := Three \\ {x}", ({ x }) => ({ s: set([1, 2, 3].filter((i) => i !== x)) })],
    ["s := Many \\ {x}", ({ x }) => ({ s: set(between(1, 65).filter((i) => i !== x)) })],
    ["b := {x, y} subset of Three", ({ x, y }) => ({ b: x > 0 && y > 0 })],
    ["b := x * 40 in {i + 39 for i in 1..y}", ({ x, y }) => ({ b: x === 1 && y > 0 })],
    ["b := o in x..y", ({ o, x, y }) => ({ b: o !== null && x <= o && o <= y })],
    ["b := o in {x, y}", ({ o, x, y }) => ({ b: o === x || o === y })],
    ["n := sum({o, x})", ({ o, x }) => ({ n: o === x ? x : x + (o ?? fail()) })],
    ["n := match o { none: 7, 1: 8, k: k }", ({ o }) => ({ n: o === 1 ? 8 : (o ?? 7) })],
    [
      "n := match (x > 1, o) { (true, 1): 1, (false, none): 2, _: 3 }",
      ({ o, x }) => ({ n: x > 1 && o === 1 ? 1 : x <= 1 && o === null ? 2 : 3 }),
    ],
    ["n := match (if x > 1 then {a: x, b: y} else none) { {b: k}: k, none: 9 }", ({ x, y }) => ({ n: x > 1 ? y : 9 })],
    ["let (2, k) = (x, y)  n := k", ({ x, y }) => (x === 2 ? { n: y } : "error")],
    ["f := [i in x..y: i]", ({ x, y }) => ({ f: mapping(between(x, y).map((i) => [i, i])) })],
    [
      "f := [x: 1, y: 2, 3: 3]",
      ({ x, y }) =>
        x * y === 2
          ? {
              f: mapping([
                [x, 1],
                [y, 2],
                [3, 3],
              ]),
            }
          : "error",
    ],
    [
      "f := [x: 3, _: 2]  n := f[1] + 4 * f[3]",
      ({ x }) => {
        const f = withEntry(mapping([1, 2, 3].map((i) => [i, 2])), x, 3);
        return { f, n: Number(valueAt(f, 1)) + 4 * Number(valueAt(f, 3)) };
      },
    ],
    [
      "m := [(x, 1): o, (y, 1): 2]",
      ({ x, y, o }) =>
        x === y
          ? "error"
          : {
              m: mapping([
                [tuple(x, 1), o],
                [tuple(y, 1), 2],
              ]),
            },
    ],
    [
      "m := [i in 1..x, j in 1..y: j]",
      ({ x, y }) => ({ m: mapping(pairs(between(1, x), between(1, y)).map(([i, j]) => [tuple(i, j), j])) }),
    ],
    ["n := [i in Three, j in 0..2: 3 * i + j][x, y]", ({ x, y }) => (x > 0 && y < 3 ? { n: 3 * x + y } : "error")],
    ["s := {same(x), same(y + 100)}", ({ x, y }) => ({ s: set([x, y + 100]) })],
    ["let k = shifted(1)  x := y  n := 9 * k + shifted(1)", ({ x, y }) => ({ x: y, n: 9 * (x + 1) + y + 1 })],
    ["b := rotated(w) == rotated(rotations(w, x))", ({ x }) => ({ b: x % 3 === 0 })],
    ["b := rotations(w, x) == rotations(w, y)", ({ x, y }) => ({ b: x % 3 === y % 3 })],
    ["n := mixed(x)", ({ x, y, w }) => ({ n: inverse(y) + sum(between(1, x).map((k) => item(rotated(w, k), 1))) })],
    ["b := isEven(x + y)", ({ x, y }) => ({ b: (x + y) % 2 === 0 })],
    ["let k = total(1)  x := y  n := 9 * k + total(1)", ({ x, y }) => ({ x: y, n: 9 * (x + 1) + y + 1 })],
    ["n := total(998 + x)", ({ x }) => (x < 3 ? { n: 998 + 2 * x } : "error")],
    ["s := below(x)", ({ x }) => ({ s: set([x, ...between(1, x).map((k) => 100 * k)]) })],
    ["s := {10 * size(u) + size(v) for u, t in sized(x), v in sized(y)}", ({ x, y }) => ({ s: set([10 * x + y]) })],
    ["n := 0  for u in {v in powerset(1..x): n == 0} { n += 1 }", ({ x }) => ({ n: 2 ** x })],
    ["s := if x == 2 then broken else squares", ({ x }) => (x === 2 ? "error" : { s: set([99, 396, 891]) })],
    ["n := size(above(x)) + sum(1 for _ in above(y))", ({ x, y }) => ({ n: 130 - x - y })],
    ["s := {size(t) for u, t in {v in sized(x): sized(y) != {}}}", ({ x }) => ({ s: set([x]) })],
    ["n := 0  for u in whileZero { n += 1 }", ({ x }) => ({ n: 2 ** x })],
    ["b := exists i in Many, j in 1..9: same(i) == 63 + x and j == y", ({ x, y }) => ({ b: x < 3 && y > 0 })],
    [`w := [${"w, ".repeat(22)}rotated(w)][20 + x]`, ({ w, x }) => ({ w: x === 3 ? rotated(w, 1) : w })],
    ["n := match (if x > 1 then none else none) { none: 1, k: k }", () => ({ n: 1 })],
    ["n := orZero(x) + orZero(none)", ({ x }) => ({ n: x })],
    ["n := if x > 1 then head([]) else y", ({ x, y }) => (x > 1 ? "error" : { n: y })],
    ["n := size({x} intersect {}) + size({} \\ {y})", () => ({ n: 0 })],
    ["f := [x: 1, y: 2]", () => "error"],
    ["n := sum({4503599627370496 + i for i in 1..2048 * x})", ({ x }) => (x > 0 ? "error" : { n: 0 })],
    ["n := len([[1, 2], [], [3]][x] ++ [])", ({ x }) => ({ n: nth([2, 0, 1], x - 1) })],
  ];
  const small = range(0, 3);
  const space = {
    variables: {
      x: small,
      y: small,
      o: optionOf(THREE),
      b: bool,
      n: NUMBER,
      s: setOf(int),
      w: named("W", tupleOf(int, int, int)),
      f: functionOf(THREE, THREE),
      m: functionOf(tupleOf(int, THREE), optionOf(THREE)),
    },
    imported: ["type Three = 1..3", "type Many = 1..65", "type Pair = (1..2, 1..2)"],
    declarations: DEFINITIONS,
    rows: ROWS,
    states: forPairs(between(0, 3), between(0, 3), (x, y, turn) => ({
      x,
      y,
      o: turn % 4 || null,
      w: tuple(-10, 200, 3000),
    })),
  };

  test("have their values, also if calls share functions", () => {
    const continuations = watchContinuations();
    const model = modelOfSweep(space);
    sweep(space, model);
    expect(continuations()).toBe(0);
    compileAsIfLarge();
    sweep(space, model);
    expect(continuations()).toBeGreaterThan(5);
  });
});

test.each([2, 32, 33])("a cached loop depends on each bit of two inputs, one of %i bits", (width) => {
  const spy = vi.spyOn(ModuleContext.prototype, "freshBindingNumber");
  onTestFinished(() => spy.mockRestore());
  type Inputs = { s: Value; x: number; y: number };
  const found = ({ s, x, y }: Inputs) => itemsOf(s).filter((each) => each === x || each === y);
  const rows: Row<Inputs>[] = [
    ["s := {e in s: e == x or e == y}", (state) => ({ s: set(found(state)) })],
    ["s := {e in s: e == r.b or e == r.a}", (state) => ({ s: set(found(state)) })],
    ["let k = x  n := size({e in s: isEither(e, k)})", (state) => ({ n: found(state).length })],
    ["n := the e in s: e == x", ({ s, x }) => (has(s, x) ? { n: x } : "error")],
    ["when exists u in powerset(s): u == {y}", ({ s, y }) => (has(s, y) ? {} : [])],
  ];
  const [x, y, element] = [named("X", bits(width)), bits(32), named("E", bits(Math.max(width, 32)))];
  const sets = [set([...x.samples, ...y.samples]), set([sampleOf(x, 0), sampleOf(y, 3)]), set([])];
  const states = sets.flatMap((s) =>
    forPairs(x.samples, y.samples, (a, b) => ({ s, x: Number(a), y: Number(b), r: record(a, b) })),
  );
  const variables = { s: setOf(element), x, y, r: recordOf(x, y), n: NUMBER };
  sweep({ variables, rows, states: [...states, ...states], declarations: "def isEither(e, k) = e == k or e == y" });
  expect(spy).toHaveBeenCalledTimes(rows.length);
});

test("cached results stay right if they collide, and while the cache is bypassed", () => {
  const counts = (s: Value, x: number) => between(0, 4999).map((k) => (has(s, k % x) ? 2 : 3) + Number(k % x < 9));
  const text =
    "n := sum(size(s union {k mod x}) + (let j = k mod x: size({e in s: e > j and e > 1})) for k in 0..4999)";
  const rows: Row<{ s: Value; x: number }>[] = [
    [text, ({ s, x }) => ({ n: sum(counts(s, x)) })],
    [
      "n := sum((the e in s union {10 + k mod x}: e > 9) for k in 0..4999)",
      ({ x }) => ({ n: sum(between(0, 4999).map((k) => 10 + (k % x))) }),
    ],
  ];
  const states = forPairs([set([1, 9]), set([0, 9])], [200, 5000, 10], (s, x) => ({ s, x }));
  sweep({ variables: { s: setOf(int), x: range(1, 5000), n: int }, rows, states });
});

test("a loop that frees each pass keeps the nodes that outlive it", () => {
  // No two rows or states build the same node, which would then be too old to be freed.
  const rows: Row<{ x: number }>[] = [
    ["pick k in 1..4 { q := [x, k]  when k != 2 }", ({ x }) => [1, 3, 4].map((k) => ({ q: seq([x, k]) }))],
    ["pick k in 1..4 { when k > 1  q := K  when k > 3 }", () => ({ q: seq([-7, -8]) })],
    ["pick k in 1..4 { when k > 1  s := {i * 99 for i in 1..2}  when k > 3 }", () => ({ s: set([99, 198]) })],
    ["pick k in 1..4 { q := append(append(q, -x), k mod 2)  when k > 3 }", ({ x }) => ({ q: seq([-x, 0]) })],
    ["q := fold r = q for k in 5..7: append(r, x + k)", ({ x }) => ({ q: seq(between(x + 5, x + 7)) })],
    ["s := the u in powerset(x + 10..x + 12): sum(u) == 2 * x + 22", ({ x }) => ({ s: set([x + 10, x + 12]) })],
    ["s := max({u in powerset(x + 20..x + 22): size(u) == 2})", ({ x }) => ({ s: set([x + 21, x + 22]) })],
    ["s := max({{x, x + k} for k in 30..33})", ({ x }) => ({ s: set([x, x + 33]) })],
    ["x := max({{a: x + k, b: x, c: x} for k in 40..43}).a", ({ x }) => ({ x: x + 43 })],
    ["pick u in powerset({x + 50, x + 51}) { s := u }", ({ x }) => subsets([x + 50, x + 51]).map((s) => ({ s }))],
    ["pick k in 1..2 { when size({{-x - k, i} for i in 1..x}) > 0  when k > 1 }", () => ({})],
  ];
  compileAsIfLarge();
  const spy = vi.spyOn(ModuleContext.prototype, "define");
  onTestFinished(() => spy.mockRestore());
  const variables = { x: int, q: seqOf(int), s: setOf(int) };
  sweep({ variables, rows, states: [{ x: 100 }, { x: 1000 }], imported: ["const K: seq of int = [-7, -8]"] });
  expect(spy.mock.calls.map(([name]) => name)).toContain("next pass");
});

test("a set has at most a million elements", () => {
  const sets = ["1..x", "{i in 0..x: i > 0}", "{i + 1 for i in 1..x}"];
  const rows = sets.map((text): Row<{ x: number }> => [`x := size(${text})`, ({ x }) => (x > 1e6 ? "error" : {})]);
  sweep({ variables: { x: bits(24) }, rows, states: [{ x: 1e6 }, { x: 1e6 + 1 }] });
});

test("a set keeps its elements if it is sorted while it is built", () => {
  const rows: Row<{ x: number }>[] = [
    ["s := {i div 65536 - x for i in 0..x}", ({ x }) => ({ s: set(between(-x, (x >> 16) - x)) })],
  ];
  sweep({ variables: { x: bits(40), s: setOf(int) }, rows, states: [{ x: 2 ** 17 - 1 }, { x: 2 ** 17 }] });
});

test.each([1, 2, 3, 4, 6, 7, 16, 17, 63])("each word of a state changes alone, with a row of %i words", (words) => {
  const key = named("D", range(1, words));
  const [f, g] = [functionOf(key, int), named("G", words % 2 === 0 ? seqOf(bool) : bits(31))];
  type Words = { f: Value; g: Value; b: boolean };
  const rows: Row<Words>[] = [
    ["pick k in D { f[k] := 5 }", (state) => between(1, words).map((k) => ({ f: withEntry(state.f, k, 5) }))],
    [
      "b := not b  f := [k in D: if b then k else -k]",
      ({ b }) => ({ b: !b, f: mapping(between(1, words).map((k) => [k, b ? -k : k])) }),
    ],
    ["g := K", () => ({ g: sampleOf(g, 2) })],
  ];
  const states = [0, 1].map((at) => ({
    f: sampleOf(f, at),
    g: sampleOf(g, at),
    b: at === 1,
    c: sampleOf(THREE, at),
  }));
  sweep({
    variables: { b: bool, f, c: THREE, g },
    rows,
    states,
    imported: [`const K: G = ${literalOf(sampleOf(g, 2))}`],
  });
});
