import { expect, test } from "vitest";
import { check } from "../../src/index.js";
import { Checker } from "../../src/prove/check/checker.js";
import { Problem } from "../../src/prove/problem.js";
import { prove } from "../../src/prove/prove.js";
import { modelOf } from "../support/spec.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

const solver = await testSolver();
const HEAD = `spec S  const N = 2  const K = 1103515245  type Word = 0..4294967295
  var x: Word = 4000000000  var n: int = 0  done when true\n`;
const proofOf = (text: string, every?: string) => prove({ text }, solver, { seconds: AMPLE_SECONDS, every });

test.each([
  "action A { x := (x * K + 12345) mod 4294967296 }",
  "action A { when x * x > 0 }",
  "action A { when 1 < 9007199254740000 + x }",
  "action A { let low = -9007199254740000 - x  x := low mod 2 }",
  "def times(a, b) = a * b  action A { x := times(x, K) mod 7 }",
  "def power(b, e) = if e == 0 then 1 else b * power(b, e - 1)  action A { x := power(x, 2) mod 7 }",
  "action A { x := (fold p = 1 for _ in 1..3: p * (x div 1000)) mod 7 }",
  "action A { x := sum({x * 2000000, x * 2000001}) mod 7 }",
  "action A { x := sum(x * 2000000 for _ in 1..2) mod 7 }",
  "action A(v in {x}) { x := (v div (1 + x mod 2) * K) mod 7 }",
  "action A { x := ((n - 1) mod 4294967296 * K) mod 7 }",
  "var r: {count: int, seed: Word} = {count: 0, seed: K}  action A { x := (r.seed * K) mod 7 }",
  "type M = No(i: int) | Is(w: Word)  channel c of M max 1  action A { send Is(x) to c  receive Is(w) from c  x := (w * K) mod 7 }",
  "process P(i in 1..2) { var own: Word = K  a: own := (own * K + i) mod 7 }",
  "init { x := (x * K) mod 7 }",
  "invariant I: x * K >= 0",
])("an overflow of bounded operands fails a proof as it fails a check: %s", async (body) => {
  const text = HEAD + body;
  expect((await check(modelOf(text))).faults[0]?.fault.kind).toBe("overflow");
  const { errors, claims } = await proofOf(text);
  expect((claims[0] ?? errors).fault?.fault.kind).toBe("overflow");
  // The obligation is open without a search for violations, too.
  const checker = new Checker(new Problem({ text }), solver);
  const { failures } = checker.attempt([...claims.keys()], { deadline: ample(), querySeconds: 600 });
  expect([...failures.keys()]).toContain(claims.length > 0 ? 0 : "errors");
});

test.each([
  ["action A { when x < 1000  x := (x * K) mod 7 }", undefined],
  ["var y: Word = 1  action A { y := (y * K) mod 1000 }  invariant Small: y < 1000", undefined],
  ["action A { n := 2 * n + x }  invariant Natural: n >= 0", undefined],
  ["var r: {count: int, seed: Word} = {count: 1, seed: 0}  action A { r.count := r.count * K }", undefined],
  ["var y: 0..N = 0  action A { when y + sum(y for _ in 1..2) < N  y := y + 1 }", "N"],
])("a guard, an invariant or an unbounded operand leaves the proof of %s", async (body, every) => {
  expect((await proofOf(HEAD + body, every)).status).toBe("proved");
});

test("a proof for every N finds an overflow at the size of the spec", async () => {
  const { errors } = await proofOf(`${HEAD}action A { x := (x * (K + N)) mod 7 }`, "N");
  expect(errors.fault?.fault.kind).toBe("overflow");
});

const comparison = (keys: string, own: string, size: number) => `spec S  const N = ${size}
  type Key = ${keys}  type Own = ${own}
  var seen: Key -> bool = [_: true]
  action Look { when seen != [i in Own: false] }
  invariant CanLook: enabled Look`;

test("a function with other keys is compared in the same way for every N and at each size", async () => {
  expect((await proofOf(comparison("(1..9)?", "1..N", 3), "N")).status).toBe("proved");
  for (const size of [9, 10, 11])
    expect((await check(modelOf(comparison("(1..9)?", "1..N", size)))).status).toBe("holds");
});

test.each([
  ["1..2", "(1..N)?"],
  ["((1..2)?, bool)", "(1..N, bool)"],
  ["(1..2, bool)?", "(1..N, bool)"],
  ["{a: (1..2)?}", "{a: 1..N}"],
  ["set of (1..2)?", "set of 1..N"],
  ["seq of bool max 2", "seq of bool max N"],
  ["bool -> (1..2)?", "bool -> 1..N"],
  ["1..2 -> bool", "1..N -> bool?"],
])("functions on %s and on %s can be compared at each size", async (keys, own) => {
  for (const size of [1, 2, 3]) {
    const model = modelOf(comparison(keys, own, size));
    for (const options of [{}, { engine: "reference" } as const])
      expect((await check(model, options)).status).toBe("holds");
  }
});
