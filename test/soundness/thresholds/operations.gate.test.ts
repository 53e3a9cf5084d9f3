import { describe, expect, test } from "vitest";
import { calculatorOf, type Operand, type Plain } from "./computed.js";

/* TLA+ operators on both sides of the real thresholds. The expected values share no code with src/. */

type Numbers = readonly number[];
type Table<T> = readonly (readonly [text: string, expected: (x: T, y: T) => Plain])[];

const tla = String.raw;
const around = (...limits: Numbers) => limits.flatMap((limit) => [limit - 1, limit, limit + 1]);
const range = (low: number, high: number) => Array.from({ length: high - low + 1 }, (_, at) => low + at);
const sorted = (items: Numbers) => [...items].sort((a, b) => a - b);
const set = (items: Numbers) => sorted([...new Set(items)]);
const isIn = (items: Numbers) => Set.prototype.has.bind(new Set(items));
const both = (a: Numbers, b: Numbers) => set(a).filter(isIn(b));
const without = (a: Numbers, b: Numbers) => set(a).filter((item) => !b.includes(item));
const mod = (a: number, b: number) => ((a % b) + b) % b;
const json = JSON.stringify;

function compute<T extends Operand>(name: string, pairs: readonly (readonly [T, T])[], table: Table<T>): void {
  describe(name, () => {
    const calculator = calculatorOf(table.map(([text]) => text));
    test.each(table)("%s", (text, expected) => {
      const actual = calculator.evaluated(text);
      for (const [at, [x, y]] of pairs.entries()) expect(json(actual(x, y)), `pair ${at}`).toBe(json(expected(x, y)));
    });
  });
}

/** Distinct numbers out of order. Some are stored in their ids, and some are too large for that. */
function scattered(size: number, first: number): number[] {
  const centres = [0, 2 ** 30, 0, -(2 ** 30), 0];
  return range(first, first + size - 1).map((at) => (centres[at % 5] as number) + ((at * 389) % 1031) - 515);
}

function operandsOf(size: number): [Numbers, Numbers][] {
  const [x, y] = [scattered(size, 0), scattered(size, size >> 1)];
  return [
    [x, y],
    [[...x.slice(2, 6), ...x], x.slice(-1)],
    [range(1, size).reverse(), [size + 2, ...range(2, size)]],
  ];
}

// The merges of UNION, MAX_SCANNED and its double, MAX_INSERTION_SORT.
compute<Numbers>("listed sets and functions", [8, 9, 48, 49, 97, 128, 129].flatMap(operandsOf), [
  [tla`<<X \cup Y, Y \cup X>>`, (x, y) => [set([...x, ...y]), set([...x, ...y])]],
  [tla`<<X \cap Y, X \ Y, Y \ X>>`, (x, y) => [both(x, y), without(x, y), without(y, x)]],
  [tla`<<Y \subseteq X, X = Range(Reverse(x))>>`, (x, y) => [y.every(isIn(x)), true]],
  [tla`[i \in DOMAIN x |-> x[i] + 1 \in X]`, (x) => x.map((e) => x.includes(e + 1))],
  [tla`CHOOSE e \in X : e \in Y`, (x, y) => Math.min(...both(x, y))],
  ["<<Min(X), Max(X), Cardinality(X)>>", (x) => [Math.min(...x), Math.max(...x), set(x).length]],
  [tla`UNION {{e, e + 1, e % 7} : e \in X}`, (x) => set(x.flatMap((e) => [e, e + 1, mod(e, 7)]))],
  [tla`UNION Range([e \in X |-> {e, e + 1, 0}])`, (x) => set(x.flatMap((e) => [e, e + 1, 0]))],
  [
    tla`{<<-e, {e}>> : e \in X} \ {<<-e, {e}>> : e \in Y}`,
    (x, y) =>
      without(x, y)
        .reverse()
        .map((e) => [-e, [e]]),
  ],
  [
    tla`FoldLeft(LAMBDA f, e : [f EXCEPT ![e] = @ + 1], [e \in X |-> 0], x)`,
    (x) => set(x).map((e) => x.filter((d) => d === e).length),
  ],
  [tla`\A f \in {[e \in X \X {0} |-> -e[1]]} : \A e \in X : f[e, 0] = -e`, () => true],
  [tla`[e \in X |-> e] @@ [e \in Y |-> -e]`, (x, y) => set([...x, ...y]).map((e) => (x.includes(e) ? e : -e))],
  [
    "SetToBag(X) (+) SetToBag(Y)",
    (x, y) => set([...x, ...y]).map((e) => Number(x.includes(e)) + Number(y.includes(e))),
  ],
  ["DOMAIN (SetToBag(X) (-) SetToBag(Y))", without],
  ["<<SortSeq(x, <), SetToSeq(X)>>", (x) => [sorted(x), set(x)]],
]);

// Heap.tupleDomains
compute<Numbers>(
  "sequences",
  around(1024).map((size) => [scattered(size, 0), [7, -7]]),
  [
    [tla`<<y \o x, Tail(x), Append(x, 5)>>`, (x, y) => [[...y, ...x], x.slice(1), [...x, 5]]],
    [tla`<<DOMAIN x, x = [i \in 1..Len(x) |-> x[i]]>>`, (x) => [range(1, x.length), true]],
    ["SubSeq([x EXCEPT ![Len(x)] = 5], 2, Len(x))", (x) => [...x.slice(1, -1), 5]],
  ],
);

// MAX_EAGER_INTERVAL
compute<number>(
  "intervals",
  around(1024).flatMap((size) => [-500, 2 ** 30 - 500].map((low) => [low, low + size - 1] as const)),
  [
    [tla`(x..y) \cup {y + 2, y, x, x - 2}`, (x, y) => [x - 2, ...range(x, y), y + 2]],
    [tla`((x + 9)..(y + 9)) \cup (x..y)`, (x, y) => range(x, y + 9)],
    [tla`(x..y) \ ((x + 2)..(y + 2))`, (x) => [x, x + 1]],
    [tla`(x..y) \cap {y + 1, y, x, x - 1}`, (x, y) => [x, y]],
    [tla`(Nat \ {y}) \cap (x..y)`, (x, y) => range(Math.max(x, 0), y - 1)],
    [tla`Cardinality((x..y) \cup {x, y + 1})`, (x, y) => y - x + 2],
    [tla`Cardinality((x..y) \ {x, y + 1})`, (x, y) => y - x],
    [tla`CHOOSE e \in {y + 1, x + 1} \cup (x..y) : TRUE`, (x) => x],
    [tla`[S \in {(x..y) \ {x}} |-> 7][(x + 1)..y]`, () => 7],
    [tla`{x - 1, x, x + 1, y, y + 1} \cap ((x..y) \ {x})`, (x, y) => [x + 1, y]],
    [tla`{x, y - 1, y, y + 1} \ ((x..y) \cap (Int \ {y}))`, (_, y) => [y, y + 1]],
  ],
);

// MAX_UNION_DEPTH
compute<number>(
  "nested unions",
  [[2000, 1500]],
  around(17).map((parts) => {
    const union = range(1, parts)
      .map((at) => `((${at} * x)..(${at} * x + y))`)
      .join(tla` \cup `);
    return [tla`{i * x : i \in 0..20} \cap (${union})`, (x) => range(1, parts).map((at) => at * x)];
  }),
);

// MAX_BUILT
compute<number>(
  "described sets",
  [
    [-3, 252],
    [-3, 253],
  ],
  [
    [tla`CHOOSE f \in [1..2 -> x..y] : f[1] + f[2] > x + y`, (x, y) => [x + 1, y]],
    [tla`CHOOSE f \in [1..2 -> x..y] \ {<<x, x>>} : TRUE`, (x) => [x, x + 1]],
    [tla`CHOOSE f \in [1..2 -> x..y] \cup [1..1 -> x..y] : f[1] > x`, (x) => [x + 1]],
    [tla`CHOOSE S \in SUBSET (x..(y - 240)) : Cardinality(S) > 1 /\ 5 \in S`, (x) => [x, 5]],
  ],
);

// MANY_ITEMS, with the first and the last items unique.
compute<number>(
  "long images",
  [
    [2 ** 17 - 1, 3],
    [2 ** 17 + 9, 3],
  ],
  [
    [
      tla`{IF i < y \/ i > x - y \/ i = 131072 THEN -i ELSE 0 : i \in 1..x}`,
      (x) => set([0, -1, -2, 2 - x, 1 - x, -x, -Math.min(x, 2 ** 17)]),
    ],
  ],
);

// MAX_COUNT, and the integers that are their own ids.
const LARGE = around(2 ** 28, 2 ** 29, 2 ** 30);
compute<number>(
  "numbers",
  LARGE.flatMap(
    (n) =>
      [
        [n, 1],
        [-n, 1],
        [n, 2 ** 29],
        [-n, 7],
      ] as const,
  ),
  [
    [tla`<<x + y, x - y, -x, x \div y, x % y>>`, (x, y) => [x + y, x - y, -x, Math.floor(x / y), mod(x, y)]],
    [tla`<<x < x + 1, x <= x - 1, x > y, x >= y, x \in Nat>>`, (x, y) => [true, false, x > y, x >= y, x >= 0]],
    [tla`{x + 1, (x - y) + y, 2 * (x \div 2), x} \cup ((x - 1)..x)`, (x) => around(x)],
  ],
);
compute<number>(
  "counts of bags",
  LARGE.flatMap(
    (n) =>
      [
        [n, 1],
        [n, Math.min(n - 1, 2 ** 29)],
      ] as const,
  ),
  [
    ["<<x, y>> (+) <<y, x, 1>>", (x, y) => [x + y, x + y, 1]],
    ["<<x, y>> (-) <<y, x>>", (x, y) => [x - y]],
    ["<<BagAdd(<<x>>, 1), BagRemove(<<x>>, 1), BagCardinality(<<x, y>>)>>", (x, y) => [[x + 1], [x - 1], x + y]],
  ],
);

// MAX_CACHED_LENGTH, CHUNK_LENGTH
const letters = (length: number) => String.fromCharCode(...range(1, length).map((at) => 97 + (at % 23)));
compute<string>(
  "strings",
  around(256, 4096).map((length) => [letters(length), `${letters(length - 1)}€`]),
  [
    [tla`<<x \o y, Len(y), x = y, SubSeq(y, 2, Len(y))>>`, (x, y) => [x + y, y.length, false, y.slice(1)]],
    [tla`{y, x, SubSeq(x \o y, 1, Len(x))}`, (x, y) => [x, y]],
  ],
);

describe("lowered code", () => {
  const ITEMS = tla`{x + ((i * 5) % (y - 2)) - (IF i = y THEN 20 ELSE 0) : i \in 1..y}`;
  const items = (x: number, y: number) => set(range(1, y).map((i) => x + ((i * 5) % (y - 2)) - (i === y ? 20 : 0)));
  const ofManyItems: Table<number> = [
    [`Cardinality(${ITEMS})`, (x, y) => items(x, y).length],
    [tla`CHOOSE e \in ${ITEMS} : e % 2 = 0`, (x, y) => Math.min(...items(x, y).filter((e) => e % 2 === 0))],
  ];
  const ofWideNumber: Table<number> = [
    [tla`<<x \div 7, x % 7, x * x, -x>>`, (x) => [Math.floor(x / 7), mod(x, 7), x * x, -x]],
    [
      tla`<<x < y, x = y, x > -20 /\ x # 0, x \in {-20, 1, y}>>`,
      (x, y) => [x < y, x === y, x > -20 && x !== 0, [-20, 1, y].includes(x)],
    ],
    [tla`[n \in Int |-> 3 * n - y][x]`, (x, y) => 3 * x - y],
    [tla`{x, 1} \cup {-x}`, (x) => set([x, 1, -x])],
    [tla`<<{x, -x} \ {1, y}, {x, 1} \cap {-x, y}>>`, (x, y) => [without([x, -x], [1, y]), both([x, 1], [-x, y])]],
    [tla`<<{x, 1} = {1}, {1} = {x, 1}, {x, 1} \subseteq 0..y>>`, (x) => [x === 1, x === 1, x >= 0]],
    [tla`CHOOSE e \in {<<x, 2>>, <<-x, 1>>} : TRUE`, (x) => (x < 0 ? [x, 2] : [-x, 1])],
  ];
  const calculator = calculatorOf([...ofManyItems, ...ofWideNumber].map(([text]) => text));
  const compare = ([text, expected]: Table<number>[number], high: number, y: number): void => {
    const actual = calculator.lowered(text, range(-20, high), y);
    for (const x of [-20, -19, -1, 0, 1, high - 1, high])
      expect(json(actual(x)), `x = ${x}, y = ${y}`).toBe(json(expected(x, y)));
  };
  // MAX_PAIRED
  test.each(ofManyItems)("%s", (...row) => {
    for (const count of [16, 17]) compare(row, 20, count);
  });
  // MAX_SPLIT, MANY_CASES, MAX_MASKED
  test.each(ofWideNumber)("%s", (...row) => {
    for (const count of [64, 65, 128, 129, 256, 257]) compare(row, count - 21, count - 21);
  });
});
