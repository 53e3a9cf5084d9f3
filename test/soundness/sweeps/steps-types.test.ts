import { describe, test } from "vitest";
import { compileAsIfLarge, forPairs, type Row, sweep, titled } from "./steps-sweep.js";
import {
  bits,
  bool,
  functionOf,
  MAX_KEYS,
  named,
  optionOf,
  range,
  recordOf,
  seqOf,
  setOf,
  type Type,
  tupleOf,
  variantsOf,
} from "./steps-types-oracle.js";
import { comparable, compare, isSame, mapping, type State, set, type Value } from "./steps-values-oracle.js";

/* A type as the set of its values: their order, their ranks, and which values of another type are among them. */

const THREE = range(1, 3);

function sweepFirst(type: Type, limit: number): void {
  const rows: Row<State>[] = [["pick e in E { x := e }", () => type.first(limit).map((x) => ({ x }))]];
  sweep({ variables: { x: named("E", type) }, rows, states: [{}], limit });
}

describe("each constructor of types in each", () => {
  const constructors: ((type: Type, name: string) => Type)[] = [
    (type) => tupleOf(type, bool),
    (type) => recordOf(THREE, type),
    (type, name) => variantsOf(name, [type], [], [range(4, 4), type]),
    (type) => optionOf(type.has(null) ? recordOf(type) : type),
    (type) => setOf(type),
    (type) => seqOf(type, 2),
    (type) => functionOf(bool, type),
  ];
  const types = forPairs(constructors, constructors, (outer, inner): [Type] => [
    outer(inner(range(-1, 0), "In"), "Out"),
  ]);

  test.each(titled(types))("%s has its values and their ranks", (_, type) => {
    const [element, values] = [named("E", type), type.first(MAX_KEYS)];
    // This type is too large for a table, so each value is computed from the one before it.
    const large = named("L", tupleOf(range(0, 4100), element));
    const ranks = mapping(values.map((value, rank) => [value, rank]));
    const limit = values.length + 2;
    sweep({
      variables: { x: element, y: large, n: range(0, 255), f: functionOf(element, range(0, 255)) },
      rows: [
        ["pick e in E { x := e  n := f[e] }", () => values.map((x, n) => ({ x, n }))],
        ["pick e in L { y := e }", () => large.first(limit).map((y) => ({ y }))],
      ],
      states: [{ f: ranks }],
      limit: values.length + limit,
    });
  });
});

describe("the first values of a large type", () => {
  const padded = (type: Type) => tupleOf(bits(65), type);
  const interned = titled<[Type]>([
    [setOf(range(1, 65))],
    [seqOf(THREE, 2000)],
    [seqOf(bits(33), 40)],
    [seqOf(padded(THREE), 40)],
    [functionOf(range(1, 257), optionOf(bool))],
  ]);
  const flat = titled<[Type]>([
    [setOf(range(1, 64))],
    [seqOf(THREE, 40)],
    [functionOf(range(1, 40), THREE)],
    [padded(seqOf(bool, 2))],
    [variantsOf("Of40Bits", [THREE], [], [bits(38)])],
    [variantsOf("Wide", [THREE], [], [padded(bool)])],
  ]);
  const limitOf = (title: string) => (title.includes("set") ? 140 : 20);
  test.each([...flat, ...interned])("%s", (title, type) => sweepFirst(type, limitOf(title)));

  test.each(interned)("%s, if each pass is freed", (_, type) => {
    compileAsIfLarge();
    const element = named("E", type);
    const rows: Row<{ x: Value }>[] = [
      [
        "pick e in E { when e > x  x := e }",
        () =>
          type
            .first(9)
            .slice(6)
            .map((x) => ({ x })),
      ],
    ];
    sweep({
      variables: { x: element },
      rows,
      states: type
        .first(6)
        .slice(5)
        .map((x) => ({ x })),
      limit: 3,
    });
  });
});

describe("conversions", () => {
  type Pair = { x: Value; y: Value };
  const STORING: Row<Pair>[] = [
    ["x := y", ({ y }) => ({ x: y })],
    ["y := x", ({ x }) => ({ y: x })],
  ];
  const joining = (right: Type): Row<Pair>[] => [
    ["b := x == y", ({ x, y }) => ({ b: isSame(x, y) })],
    ["b := x > y", ({ x, y }) => ({ b: compare(comparable(x), comparable(y)) > 0 })],
    ["s := {e for e in {x, y} when e in R}", ({ x, y }) => ({ s: set([x, y].filter(right.has)) })],
  ];

  function sweepPair(left: Type, right: Type, rows: readonly Row<Pair>[]): void {
    const samples = set([...left.samples, ...right.samples]).items;
    const [x, y] = [named("L", left), named("R", right)];
    const states = forPairs(samples.filter(left.has), samples.filter(right.has), (x, y) => ({ x, y }));
    sweep({ variables: { x, y, b: bool, s: setOf(y) }, rows, states });
  }

  /** The samples of these ranges are in the other one, or just outside it. */
  const [LOW, HIGH] = [
    { ...range(-1, 2), samples: [0, 2, 1, -1] },
    { ...range(0, 3), samples: [0, 2, 1, 3] },
  ];
  const LARGE = { ...bits(40), samples: [0, 2, 1, 2 ** 32] };
  const containers: ((type: Type) => Type)[] = [
    optionOf,
    setOf,
    (type) => seqOf(type, 2000),
    (type) => seqOf(type, 2),
    (type) => setOf(tupleOf(type, type)),
    (type) => recordOf(optionOf(type), setOf(type), seqOf(type, 2000)),
    (type) => functionOf(bool, type),
    (type) => functionOf(bits(20), optionOf(type)),
  ];
  const pairs: [Type, Type][] = [
    ...forPairs(containers, [HIGH, LARGE], (of, other): [Type, Type] => [of(LOW), of(other)]),
    [optionOf(LOW), HIGH],
    [tupleOf(bool, optionOf(LOW)), tupleOf(optionOf(bool), LARGE)],
    ...[range(1, 64), range(63, 70), range(64, 70)].map((other): [Type, Type] => [setOf(range(0, 63)), setOf(other)]),
    [seqOf(LOW, 2), seqOf(LOW, 3)],
    [seqOf(LOW, 4), seqOf(HIGH, 1)],
    [seqOf(LOW), seqOf(HIGH, 2)],
    [seqOf(LARGE, 33), seqOf(LARGE, 32)],
    [functionOf(bool, optionOf(LOW)), functionOf(bool, HIGH)],
  ];
  test.each(titled(pairs))("between %s", (_, left, right) => sweepPair(left, right, [...STORING, ...joining(right)]));

  const map = (key: Type, value: Type = LOW) => functionOf(key, optionOf(value));
  const withOtherKeys: [Type, Type][] = [
    [map(LOW), map(HIGH, HIGH)],
    [map(LOW), map(LARGE, LARGE)],
    [map(range(0, 300)), map(LARGE)],
    [functionOf(THREE, LOW), map(HIGH)],
    [functionOf(THREE, LOW), map(LARGE)],
    [map(tupleOf(THREE, THREE)), map(tupleOf(HIGH, LARGE))],
    [recordOf(bool, map(LOW)), recordOf(bool, map(HIGH))],
  ];
  test.each(titled(withOtherKeys))("between %s", (_, left, right) =>
    sweepPair(left, right, [...STORING, ...joining(right).slice(0, 1)]),
  );
});
