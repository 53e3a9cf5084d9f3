import { describe, test } from "vitest";
import { forPairs, type Row, sweep, titled } from "./steps-sweep.js";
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
  variantsOf,
} from "./steps-types-oracle.js";
import {
  attempt,
  between,
  comparable,
  compare,
  entriesOf,
  fail,
  has,
  isCompound,
  isSame,
  item,
  itemsOf,
  literalOf,
  mapping,
  nth,
  record,
  seq,
  set,
  subsets,
  type Value,
  valueAt,
  variant,
  withEntry,
  withItem,
} from "./steps-values-oracle.js";

/* Each operation of each container, with elements in each representation. */

/** Two containers and an element. */
type Operands = { readonly s: Value; readonly t: Value; readonly x: Value };

const THREE = range(1, 3);
const WIDE = bits(65);
const NEAR_WORDS = [31, 32, 33, 63, 64, 65].map(bits);
const SMALL_VARIANTS = variantsOf("Small", [bool], [], [THREE, bool], [THREE]);
const WIDE_VARIANTS = variantsOf("Wide", [], [bits(33), bool, int], [setOf(THREE)]);

/** Types whose images are not in the order of their values. */
const UNORDERED = [
  setOf(THREE),
  seqOf(bits(33)),
  recordOf(bool, setOf(int), THREE),
  functionOf(int, optionOf(bool)),
  WIDE_VARIANTS,
];

/** The operations of any type. `K` is a constant. */
function rowsOfAny(constant: Value): Row<Operands>[] {
  return [
    ["let old = s  s := t  t := old", ({ s, t }) => ({ s: t, t: s })],
    ["b := s == t", ({ s, t }) => ({ b: isSame(s, t) })],
    ["b := s < t", ({ s, t }) => ({ b: compare(comparable(s), comparable(t)) < 0 })],
    ["s := if s != K then K else t", ({ s, t }) => ({ s: isSame(s, constant) ? t : constant })],
  ];
}

function sweepContainer<More extends Record<string, Value>>(
  container: Type,
  element: Type,
  rows: readonly Row<Operands & More>[],
  variables: Record<string, Type>,
  more: (turn: number) => More,
): void {
  const [whole, constant] = [named("C", container), sampleOf(container, 1)];
  sweep({
    variables: { s: whole, t: whole, x: element, b: bool, ...variables },
    imported: [`const K: C = ${literalOf(constant)}`],
    rows: [...rowsOfAny(constant), ...rows],
    states: forPairs(whole.samples, whole.samples, (s, t, turn) => ({
      s,
      t,
      x: sampleOf(element, turn),
      ...more(turn),
    })),
  });
}

describe("sets", () => {
  const union = (s: Value, t: Value) => set([...itemsOf(s), ...itemsOf(t)]);
  const without = (s: Value, t: Value) => set(itemsOf(s).filter((each) => !has(t, each)));
  const common = (s: Value, t: Value) => itemsOf(s).filter((each) => has(t, each));
  const isSubset = (s: Value, t: Value) => without(s, t).items.length === 0;
  const BASIC: Row<Operands>[] = [
    ["s := s union t", ({ s, t }) => ({ s: union(s, t) })],
    ["s := s \\ t  n := size(s)", ({ s, t }) => ({ s: without(s, t), n: without(s, t).items.length })],
    ["s := s union {x}  t := t \\ {x}", ({ s, t, x }) => ({ s: union(s, set([x])), t: without(t, set([x])) })],
    ["b := x in s", ({ s, x }) => ({ b: has(s, x) })],
    ["x := max(s)", ({ s }) => ({ x: nth(itemsOf(s).map(comparable).reverse(), 0) })],
    ["s := {e in s: e != x}", ({ s, x }) => ({ s: without(s, set([x])) })],
    [
      "s := {if e in t then x else e for e in s}",
      ({ s, t, x }) => ({ s: set(itemsOf(s).map((each) => (has(t, each) ? x : each))) }),
    ],
  ];
  const ALL: Row<Operands>[] = [
    ...BASIC,
    [
      "s := s intersect t  t := t intersect {x}",
      ({ s, t, x }) => ({ s: set(common(s, t)), t: set(common(t, set([x]))) }),
    ],
    ["b := s subset of t", ({ s, t }) => ({ b: isSubset(s, t) })],
    ["b := s not in powerset(t)", ({ s, t }) => ({ b: !isSubset(s, t) })],
    ["b := s in {u in powerset(t): x in u}", ({ s, t, x }) => ({ b: isSubset(s, t) && has(s, x) })],
    ["s := {x, min(s), x}", ({ s, x }) => ({ s: set([x, nth(itemsOf(s).map(comparable), 0)]) })],
    ["n := size({e in s: e in t})", ({ s, t }) => ({ n: common(s, t).length })],
    ["b := forall e in s: exists d in t: d == e", ({ s, t }) => ({ b: isSubset(s, t) })],
    ["x := the e in s: e in t", ({ s, t }) => (common(s, t).length === 1 ? { x: nth(common(s, t), 0) } : "error")],
    ["s := fold u = t for e in s: u \\ {e}", ({ s, t }) => ({ s: without(t, s) })],
    ["pick e in s { x := e }", ({ s }) => itemsOf(s).map((x) => ({ x }))],
    [
      "when s == t  pick u in powerset(s) { t := u }",
      ({ s, t }) => (isSame(s, t) ? subsets(itemsOf(s)).map((u) => ({ t: u })) : []),
    ],
    ["s := the u in powerset(s): u == s \\ t", ({ s, t }) => ({ s: without(s, t) })],
    ["s := union({u in powerset(s): x not in u})", ({ s, x }) => ({ s: without(s, set([x])) })],
    ["let all = powerset(s)  n := size(all)", ({ s }) => ({ n: 2 ** itemsOf(s).length })],
  ];
  const sweepSets = (rows: readonly Row<Operands>[]) => (_: string, type: Type) => {
    const element = named("E", type);
    sweepContainer(setOf(element), element, rows, { n: range(0, 32) }, () => ({}));
  };
  const masks = [bool, range(7, 7), range(1, 32), range(1, 33), tupleOf(THREE, optionOf(bool)), SMALL_VARIANTS];
  const nodes = [range(1, 65), bits(33), bits(63), optionOf(bits(64)), seqOf(setOf(int), 3), ...UNORDERED];
  test.each(titled([...masks, ...nodes].map((type): [Type] => [type])))("of %s", sweepSets(BASIC));
  test.each(titled<[Type]>([[bits(6)], [int], [bits(64)], [WIDE]]))("of %s, with loops", sweepSets(ALL));
});

describe("sequences", () => {
  const slice = (s: Value, low: number, high: number) => seq(between(low, high).map((at) => item(s, at - 1)));
  const lengthOf = (s: Value) => itemsOf(s).length;
  const ROWS: Row<Operands & { n: number }>[] = [
    ["s := s ++ t", ({ s, t }) => ({ s: seq([...itemsOf(s), ...itemsOf(t)]) })],
    ["s := append(s, x)", ({ s, x }) => ({ s: seq([...itemsOf(s), x]) })],
    ["s := tail(s)", ({ s }) => (lengthOf(s) === 0 ? "error" : { s: slice(s, 2, lengthOf(s)) })],
    ["s := [last(s), head(t)]", ({ s, t }) => ({ s: seq([item(s, lengthOf(s) - 1), item(t, 0)]) })],
    ["x := s[n]", ({ s, n }) => ({ x: item(s, n - 1) })],
    ["s[n] := x", ({ s, n, x }) => ({ s: withItem(s, n - 1, x) })],
    ["t := s with {[len(t)]: x}", ({ s, t, x }) => ({ t: withItem(s, lengthOf(t) - 1, x) })],
    ["s := s[n..len(t)]", ({ s, t, n }) => ({ s: slice(s, n, lengthOf(t)) })],
    ["r := range(s)  b := n in domain(s)", ({ s, n }) => ({ r: set(itemsOf(s)), b: n >= 1 && n <= lengthOf(s) })],
  ];
  const unbounded = [bool, int, bits(33), bits(64), WIDE, setOf(int)];
  const cases: (readonly [type: Type, max?: number])[] = [
    ...unbounded.map((type) => [type] as const),
    // The whole has 32, 33, 64 and 65 bits.
    [bits(10), 3],
    [int, 1],
    [bits(31), 2],
    [bits(21), 3],
    // The elements are 0, 1, 4, 16, 64 and 96 bits apart.
    [bits(0), 4],
    [bool, 65],
    [bits(3), 21],
    [bits(9), 7],
    [bits(33), 3],
    [WIDE, 5],
    [setOf(THREE), 4],
    // The longest flat sequence, and the shortest interned one.
    [bits(64), 31],
    [bits(64), 32],
  ];
  test.each(cases.map(([type, max]) => [seqOf(type, max).text, type, max] as const))("%s", (_, type, max) => {
    const element = named("E", type);
    sweepContainer(seqOf(element, max), element, ROWS, { n: range(0, 4), r: setOf(element) }, (turn) => ({
      n: turn % 5,
    }));
  });
});

describe("functions", () => {
  const keysOf = (s: Value) => entriesOf(s).map(([key]) => key);
  const ROWS: Row<Operands & { k: Value }>[] = [
    ["s[k] := x  x := t[k]", ({ s, t, k, x }) => ({ s: withEntry(s, k, x), x: valueAt(t, k) })],
    ["t := s with {[k]: x}", ({ s, k, x }) => ({ t: withEntry(s, k, x) })],
    ["s := [e in domain(s): t[e]]", ({ s, t }) => ({ s: mapping(keysOf(s).map((key) => [key, valueAt(t, key)])) })],
    ["d := domain(s)  r := range(s)", ({ s }) => ({ d: set(keysOf(s)), r: set(entriesOf(s).map(([, held]) => held)) })],
  ];
  const cases: [key: Type, value: Type][] = [
    [range(5, 5), bits(64)],
    [THREE, bits(0)],
    [bool, bits(16)],
    [THREE, bits(11)],
    [bool, int],
    [range(1, 5), bits(13)],
    [range(0, 32), bits(2)],
    [THREE, bits(31)],
    [THREE, bits(33)],
    [bool, WIDE_VARIANTS],
    [SMALL_VARIANTS, setOf(THREE)],
    [setOf(bool), seqOf(bool)],
    [THREE, optionOf(THREE)],
    [THREE, optionOf(bits(64))],
    [range(1, 256), optionOf(bool)],
    // Sparse maps. The first four have entries of 32, 33, 64 and 65 bits.
    [range(1, 257), optionOf(bits(23))],
    [int, optionOf(bool)],
    [bits(64), optionOf(bits(0))],
    [bits(33), optionOf(int)],
    [WIDE, optionOf(WIDE)],
    [seqOf(THREE), optionOf(setOf(int))],
  ];
  test.each(titled(cases))("of %s", (_, keys, values) => {
    const [key, value] = [named("D", keys), named("E", values)];
    const variables = { k: key, d: setOf(key), r: setOf(value) };
    sweepContainer(functionOf(key, value), value, ROWS, variables, (turn) => ({
      k: sampleOf(key, turn + (turn >> 2)),
    }));
  });
});

describe("records, tuples, variants and options", () => {
  const isCase = (v: Value, name: string) => isCompound(v) && v.name === name;
  const ROWS: Row<Operands & { v: Value; o: Value }>[] = [
    ["s.b := x  x := t.b", ({ s, t, x }) => ({ s: withItem(s, 1, x), x: item(t, 1) })],
    ["t := s with {b: x}", ({ s, x }) => ({ t: withItem(s, 1, x) })],
    ["let (p, q) = (t.c, x)  s := {a: s.c, b: q, c: p}", ({ s, t, x }) => ({ s: record(item(s, 2), x, item(t, 2)) })],
    [
      "match v { V0: { v := V1(x) }, V1(e): { v := V2(s.a, e) }, V2(_, e): { v := V0  x := e } }",
      ({ v, s, x }) => {
        if (isCase(v, "V2")) return { v: variant("V0"), x: item(v, 1) };
        return { v: isCase(v, "V0") ? variant("V1", x) : variant("V2", item(s, 0), item(v, 0)) };
      },
    ],
    ["b := v >= V1(t.b)", ({ v, t }) => ({ b: compare(v, variant("V1", item(t, 1))) >= 0 })],
    ["x := o  o := none", ({ o }) => ({ x: o ?? fail(), o: null })],
    ["b := {a: o} <= {a: t.b}  o := x", ({ o, t, x }) => ({ b: compare(o, item(t, 1)) <= 0, o: x })],
  ];
  const elements = [bits(0), bits(30), bits(62), ...NEAR_WORDS, setOf(bits(6)), ...UNORDERED];
  const cases: [neighbour: Type, element: Type][] = [
    ...elements.map((type): [Type, Type] => [bool, type]),
    [bits(31), bits(2)],
    [bits(30), bits(5)],
    [bits(33), bits(31)],
    [bits(33), int],
    [WIDE, bool],
  ];
  test.each(titled(cases))("of %s", (_, neighbours, type) => {
    const [neighbour, element] = [named("N", neighbours), named("E", type)];
    const [v, o] = [variantsOf("V", [], [element], [neighbour, element]), optionOf(element)];
    sweepContainer(recordOf(neighbour, element, neighbour), element, ROWS, { v, o }, (turn) => ({
      v: sampleOf(v, turn),
      o: sampleOf(o, turn),
    }));
  });
});

describe("a path through two containers", () => {
  const TWO = range(1, 2);
  /** A container, the text of an access with a position, and that access. */
  interface Level {
    readonly of: (type: Type) => Type;
    readonly path: (position: string) => string;
    readonly read: (whole: Value, at: number) => Value;
    readonly write: (whole: Value, at: number, part: Value) => Value;
  }
  const keyed = (keys: Type, value: (type: Type) => Type): Level => ({
    of: (type) => functionOf(keys, value(type)),
    path: (position) => `[${position}]`,
    read: (whole, at) => (keys.has(at) ? valueAt(whole, at) : fail()),
    write: withEntry,
  });
  const indexed = (max?: number): Level => ({
    of: (type) => seqOf(type, max),
    path: (position) => `[${position}]`,
    read: (whole, at) => item(whole, at - 1),
    write: (whole, at, part) => withItem(whole, at - 1, part),
  });
  const field: Level = {
    of: (type) => recordOf(bool, type, THREE),
    path: () => ".b",
    read: (whole) => item(whole, 1),
    write: (whole, _, part) => withItem(whole, 1, part),
  };
  const levels = [keyed(TWO, (type) => type), keyed(range(1, 300), optionOf), indexed(3), indexed(), field];

  test.each([2, 7, 33])("to an element of %i bits", (width) => {
    const x = named("E", bits(width));
    for (const outer of levels) {
      const types = levels.map((inner) => outer.of(inner.of(x)));
      const rows = levels.map((inner, at): Row<Record<string, Value> & { i: number; j: number; x: Value }> => {
        const [name, path] = [`v${at}`, outer.path("i") + inner.path("j")];
        return [
          `either { ${name}${path} := x } or { x := ${name}${path} }`,
          ({ i, j, x: value, [name]: whole = null }) => [
            attempt(() => ({ [name]: outer.write(whole, i, inner.write(outer.read(whole, i), j, value)) })),
            attempt(() => ({ x: inner.read(outer.read(whole, i), j) })),
          ],
        ];
      });
      const byName = <T>(of: (type: Type) => T) => Object.fromEntries(types.map((type, at) => [`v${at}`, of(type)]));
      const states = [1, 2].flatMap((sample) =>
        forPairs([1, 2, 3], [0, 1, 2], (i, j, turn) => ({
          ...byName((type) => sampleOf(type, sample)),
          i,
          j,
          x: sampleOf(x, turn),
        })),
      );
      sweep({ variables: { ...byName((type) => type), i: range(0, 3), j: range(0, 3), x }, rows, states });
    }
  });
});
