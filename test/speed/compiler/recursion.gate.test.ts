import { describe, expect, it } from "vitest";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { limits } from "../../../src/core/base/limits.js";
import { check } from "../../../src/features/assembly/check.js";
import { byCompiled, byReference, difference, outcomeOf } from "../../core/language/random/compare.js";
import { agree, compiled } from "../../support/compiled.js";
import { modelOf } from "../../support/spec.js";

const LIMIT = limits.recursion.value;

/** A spec whose invariant has to be true for `x` from 0 to 4. */
const claiming = (definitions: string, invariant: string): string =>
  `spec T
  ${definitions}
  var x: 0..4 = 0
  action A { x := (x + 1) mod 5 }
  invariant I: ${invariant}`;

const claim = (name: string, status: string): unknown => expect.objectContaining({ name, status });

const ROW = "type Row = 0..9 -> 0..999";
const DOWN = "def down(n: int): int = if n == 0 then 0 else 1 + down(n - 1)";

const CASES: readonly (readonly [title: string, definitions: string, invariant: string])[] = [
  ["Fibonacci", "def fib(n) = if n < 2 then n else fib(n - 1) + fib(n - 2)", "fib(x + 5) == [5, 8, 13, 21, 34][x + 1]"],
  [
    "Ackermann",
    "def ack(m, n) = if m == 0 then n + 1 else if n == 0 then ack(m - 1, 1) else ack(m - 1, ack(m, n - 1))",
    "ack(2, x) == 2 * x + 3",
  ],
  [
    "mutual recursion with different results",
    `def evens(n: int): set of int = if n < 0 then {} else {n} union {last(odds(n - 1))}
    def odds(n: int): seq of int = append([0], size(evens(n - 1)))`,
    "evens(x + 2) == {x + 2, if x == 0 then 1 else 2}",
  ],
  [
    "bounds that grow slowly",
    "def grow(n: 0..1, s: set of 0..1): set of 0..1 = if n > 70 + x then s else grow(n + 1, s union {n})",
    "grow(0, {}) == 0..70 + x",
  ],
  [
    "arguments that grow only inside a condition",
    "def climbs(n, s) = n == 90 or (exists k in {n + 1}: climbs(k, {k}) and s == {n})",
    "climbs(x, {x})",
  ],
  [
    "quicksort",
    `def part(s: seq of int, p: int, isLow: bool): seq of int =
      if s == [] then [] else (if (head(s) < p) == isLow then [head(s)] else []) ++ part(tail(s), p, isLow)
    def sort(s: seq of int): seq of int =
      if s == [] then [] else sort(part(tail(s), head(s), true)) ++ [head(s)] ++ sort(part(tail(s), head(s), false))`,
    "sort([7, x, 9, -1, 5, 7, 100]) == [-1, x, 5, 7, 7, 9, 100]",
  ],
  [
    "flattening a tree",
    `def children(n: int) = {c in {2 * n, 2 * n + 1}: c <= 7}
    def flat(n: int): seq of int = fold all = [n] for c in children(n): all ++ flat(c)`,
    "flat(1 + x * 0) == [1, 2, 4, 5, 3, 6, 7]",
  ],
  [
    "transitive closure",
    `def closure(r) = let more = r union {(a, c) for (a, b) in r, (== b, c) in r}: if more == r then r else closure(more)`,
    "closure({(a, a + 1) for a in 0..x}) == {(a, b) for a in 0..x, b in a + 1..x + 1}",
  ],
  [
    "sets that are unfinished during a call",
    "def subsets(s) = if s == {} then {{}} else {t union u for t in {{}, {min(s)}}, u in subsets(s \\ {min(s)})}",
    "subsets({100 * k for k in 0..x}) == powerset({100 * k for k in 0..x})",
  ],
  [
    "two wide results in one expression",
    `${ROW}
    def add(a: Row, b: Row): Row = [i in 0..9: a[i] + b[i]]
    def rows(n: int): Row = if n < 2 then [i in 0..9: i * n] else add(rows(n - 1), rows(n - 2))`,
    "rows(x + 2) == [i in 0..9: i * [1, 2, 3, 5, 8][x + 1]]",
  ],
  [
    "a wide call as its own argument, and an argument that is read afterwards",
    `${ROW}
    def twice(n: int, r: Row): Row =
      if n == 0 then [i in 0..9: r[i] + 1] else let deep = twice(n - 1, twice(n - 1, r)): deep with {[0]: r[0]}`,
    "twice(x + 1, [i in 0..9: i]) == [i in 0..9: if i == 0 then 0 else i + [2, 4, 8, 16, 32][x + 1]]",
  ],
  [
    "a function that is unfinished during a call",
    `${ROW}
    def table(n: int): Row = [i in 0..9: if n == 0 or i > 2 then i else table(n - 1)[i + 1] + 10]`,
    "table(x)[0] == 11 * min(x, 3) and table(x)[9] == 9",
  ],
  [
    "a record that is unfinished during a call",
    "def tally(n: int) = if n == 0 then {a: 0, b: 0, c: 0} else {a: n, b: tally(n - 1).a + tally(n - 1).b, c: -n}",
    "tally(x) == {a: x, b: x * (x - 1) div 2, c: -x}",
  ],
  [
    "a wide accumulator",
    `def count(n: int): (int, int) =
      fold t = (1, n) for k in 0..n - 1: let (a, b) = count(k): let (c, d) = t: (c + a, d + 0 * b)`,
    "count(x) == ([1, 2, 4, 8, 16][x + 1], x)",
  ],
  [
    "a wide value that is enumerated",
    `def pick2(n: int): bool = n == 0 or exists f in (0..69 -> bool): pick2(n - 1) and f[69] and f[68] == (n > 1)`,
    "pick2(min(x, 3))",
  ],
  [
    "maps with open keys",
    `def counts(s: seq of int): int -> int? =
      if s == [] then [] else let m = counts(tail(s)): m with {[head(s)]: match m[head(s)] { none: 1, k: k + 1 }}
    def fill(n: int, m: int -> int?): int -> int? = if n == 0 then m else fill(n - 1, m with {[1000 * n]: n})`,
    "counts([7, x, 7, 7]) == [7: 3, x: 1] and domain(fill(x, [])) == {1000 * k for k in 1..x}",
  ],
  [
    "lazy sets",
    `def thin(n: int, all) = {s in powerset(0..2): s in all and (n == 0 or s \\ {n} in thin(n - 1, all) and n not in s)}`,
    "forall s in thin(min(x, 2), powerset(0..2)): s intersect 1..x == {}",
  ],
  [
    "options and matches",
    `def find(s: seq of int, v: int): int? =
      if s == [] then none else if head(s) == v then 1 else match find(tail(s), v) { none: none, at: at + 1 }`,
    "find([3, 2, 1], x) == (if x in 1..3 then 4 - x else none)",
  ],
  [
    "a cycle that calls another, and a constant expression",
    `${DOWN}
    def outer(n: int): int = if n == 0 then size({k * k for k in -3..3}) else down(n) + down(2) + outer(n - 1)`,
    "outer(x) == 4 + 2 * x + x * (x + 1) div 2",
  ],
  [
    "oral messages",
    `def majority(v: 1..4 -> bool?) = 2 * size({g in 1..4: v[g] == true}) > size({g in 1..4: v[g] != none})
    def sent(from: int, to: int, v: bool) = if from == x then to mod 2 == 0 else v
    def om(m: int, c: int, ls: set of int, v: bool): 1..4 -> bool? =
      if m == 0 then [l in ls: sent(c, l, v)]
      else [l in ls: majority([j in 1..4:
        if j not in ls then none else if j == l then sent(c, l, v) else om(m - 1, j, ls \\ {j}, sent(c, j, v))[l]])]`,
    "let d = om(1, 1, 2..4, true): forall a, b in (2..4) \\ {x}: d[a] == d[b] and (x != 1 => d[a] == true)",
  ],
];

describe("recursive definitions in compiled code", () => {
  it.each(CASES)("%s", async (_, definitions, invariant) => {
    const model = modelOf(claiming(definitions, invariant));
    expect(agree(model, 10)).toBe(5);
    expect((await check(model, { engine: "reference" })).claims).toContainEqual(claim("I", "holds"));
  });

  it("read the state of each branch, and the state after a step", () => {
    const model = modelOf(`spec T
      var v: 1..3 -> 0..2 = [i in 1..3: 0]
      var t: 0..6 = 0
      def total(n: int): int = if n == 0 then 0 else v[n] + total(n - 1)
      action A(i in 1..3) { when total(3) < 5  pick k in 0..2 { v[i] := k  t := total(3) } }
      invariant Sum: t == total(3)
      invariant Enabled: enabled A(1) == (total(3) < 5)
      step invariant Grows: total(3)' >= total(3)`);
    expect(agree(model, 100)).toBe(27);
  });

  it("keep sets of small values as masks", () => {
    const closure = CASES.find(([title]) => title === "transitive closure")?.[1];
    const text = `spec T ${closure} var g: set of (1..4, 1..4) = {} action A { g := closure(g) } invariant I: true`;
    expect(compiled(modelOf(text), [0], 1024).heap).toBeUndefined();
  });

  it("list a read that only a deeper call makes in the footprint", async () => {
    const model = modelOf(`spec T
      var seen: 1..2 -> 0..2 = [p in 1..2: 0]
      var other: 0..3 = 0
      def read(p: int, n: int): int = if n == 0 then seen[p] else next(p, n)
      def next(p: int, n: int): int = read(3 - p, n - 1)
      process P(p in 1..2) { a: seen[p] := read(p, 1) + 1  b: skip }
      action Tick { other := (other + 1) mod 4 }
      invariant I: read(1, 1) < 2`);
    const reference = await byReference(model, true, 1000);
    expect(difference(reference, await byCompiled(model, true, { maxStates: 1000 }))).toBeUndefined();
    expect(reference).toMatchObject({ result: { claims: expect.arrayContaining([claim("I", "fails")]) } });
  });
});

describe("the limit on the depth", () => {
  /** Exceeds the limit for `x` above 2. */
  const deep = `down(${LIMIT - 2} + x)`;

  it.each([
    ["a step", `action B { x := ${deep} mod 2 } invariant J: true`],
    ["an initial state", `var y: int in {down(${LIMIT}), down(${LIMIT + 1})}`],
    ["an invariant", `invariant J: ${deep} > 0`],
    ["a step invariant", `step invariant J: ${deep}' > 0`],
    ["a constraint", `constraint C: ${deep} > 0`],
    ["a property", `property J: always eventually ${deep} < 0`],
    ["a failing branch of `enabled`", `action B { when ${deep} > 0 } invariant J: enabled B or down(${LIMIT}) < 0`],
    ["an unfinished set", `invariant J: size({k * ${deep} for k in 0..1}) == 2`],
    ["two cycles", `def up(n: int): int = if n == 0 then down(${LIMIT - 2}) else up(n - 1) invariant J: up(x) > 0`],
  ])("is reached at the same call in %s", async (_, more) => {
    const model = modelOf(`${claiming(DOWN, "true")}\n${more}`);
    agree(model, 10);
    const [reference, generated] = [await byReference(model, true), await byCompiled(model, true)];
    expect(generated).toMatchObject({ result: { engine: { name: "generated" } } });
    expect(difference(reference, generated)).toBeUndefined();
    expect(JSON.stringify(reference)).toContain("calls deep");
  });

  it("is reached at the same call in a simulation", async () => {
    const model = modelOf(claiming(DOWN, `${deep} > 0`));
    const run = (engine: "reference" | "generated") => simulate(model, { seed: 1, engine, runs: 1, steps: 9 });
    const [reference, generated] = [await run("reference"), await run("generated")];
    expect(JSON.stringify(generated)).toContain("calls deep");
    expect({ ...generated, seconds: 0, engine: undefined }).toEqual({ ...reference, seconds: 0, engine: undefined });
  });

  const wide = (keys: number): string =>
    claiming(
      `def keep(n: int): int = let row = [i in 1..${keys}: n]: if n == 0 then 0 else keep(n - 1) + row[${keys}]`,
      `x > 0 or keep(${LIMIT} + x) == ${(LIMIT * (LIMIT + 1)) / 2}`,
    );

  it("is reached with large frames", async () => {
    const { claims } = await check(modelOf(wide(2000)), { engine: "generated" });
    expect(claims).toContainEqual(claim("I", "holds"));
  });

  it("is reached before the thread's stack ends, or the compiler refuses", async () => {
    const outcomes = new Set<string>();
    for (const count of [10, 20, 30, 40, 200]) {
      const names = Array.from({ length: count }, (_, at) => `a${at}`);
      const again = `turn(n - 1, ${[...names.slice(1), "a0"]})`;
      const turn = `def turn(n, ${names.map((name) => `${name}: int`)}) = if n == 0 then a0 else ${again} + 1`;
      const model = modelOf(claiming(turn, `x > 0 or turn(${LIMIT}, ${names.map(() => "x")}) == ${LIMIT}`));
      const outcome = await outcomeOf(() => check(model, { engine: "generated", workers: 1 }));
      outcomes.add("result" in outcome ? outcome.result.status : JSON.stringify(outcome));
    }
    expect([...outcomes]).toEqual(["holds", expect.stringContaining("on this thread's stack")]);
  });

  it("leaves frames that are too large to the interpreter", () => {
    expect(() => compiled(modelOf(wide(20_000)), [0], 1024)).toThrow("a recursive definition with values of this size");
  });
});
