import { expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { HEAD, overflows } from "./overflow-traps.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const proofOf = (text: string, every?: string) =>
  prove({ text }, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true, every });

test.each(overflows)("an overflow of bounded operands fails a proof as it fails a check: %s", async (body) => {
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
