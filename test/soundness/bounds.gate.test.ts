import { describe, expect, test } from "vitest";
import { widthOf } from "../../src/speed/compiler/layout/value-encoding.js";
import { expectOutcome, outcomeOf } from "../support/outcome.js";

describe("the greatest number of a range has a bit", () => {
  test("for each power of two", () => {
    for (let bits = 1; bits < 53; bits++) {
      const widths = [-1, 0].map((more) => widthOf({ kind: "range", low: 0, high: 2 ** bits + more }));
      expect(widths).toEqual([bits, bits + 1]);
    }
  });

  test.each([
    [0, 2 ** 49],
    [-1, 2 ** 53 - 1],
    [1 - 2 ** 53, 2 ** 53 - 1],
  ])("in a variable of %i..%i", (low, high) =>
    expectOutcome(`var x: ${low}..${high} = ${low}  action A { x := ${high} }  invariant I: x != ${high}`, "fails"),
  );

  test.each([`(x * ${2 ** 50}, 0) > (0, 1)`, `[x * ${2 ** 50}] != [0]`])("in an inferred range: %s", (predicate) =>
    expectOutcome(`var x: 0..1 = 1  invariant I: ${predicate}`, "holds"),
  );
});

describe.each([2 ** 32, 2 ** 32 + 1, 2 ** 53 - 1])("`max %i` does not wrap around", (max) => {
  test.each([
    `channel s of bool max ${max}  action A { when len(s) < 2  send true to s }  invariant I: len(s) < 2`,
    `var s: seq of bool max ${max} = []  action A { when len(s) < 2  s := append(s, true) }  invariant I: len(s) < 2`,
    `var s: seq of 1..1 max ${max} = []  action A { when len(s) < 2  s := append(s, 1) }  invariant I: len(s) < 2`,
    `type S = seq of bool max ${max}  var n: 0..2 = 2  invariant I: forall s in S: len(s) < n`,
  ])("%s", (text) => expectOutcome(text, "fails"));
});

test.each([
  ["type K = set of 1..40  var f: K -> bool = any", "limit error"],
  ["type K = set of 1..40  channel f: K of bool", "limit error"],
  ["var f: (1..4294967297 -> bool)? = none", "holds"],
  ["type K = set of 1..2000  var f: (K -> 0..0)? = none", "holds"],
])("the interpreter takes over if a variable is too wide: %s", async (text, expected) => {
  expect(await outcomeOf(`${text}  invariant I: true`)).toBe(expected);
});

describe("inferred bounds contain every value", () => {
  test.each([
    ["(fold t = 0 for i in 1..100: t + x) == 100", "holds"],
    ["len(fold t = [] for i in 1..100: append(t, x)) == 100", "holds"],
    ["len(fold t = [x] for i in 1..8: t ++ t) == 256", "holds"],
    ["size(fold t = {} for i in 1..100: t union {size(t) + x}) == 100", "holds"],
    ["(fold t = (0, 0) for i in 1..3: let (a, b) = t: (b + x, a + 5)) == (7, 11)", "holds"],
    ["{(x - 8) div 2, (x - 8) mod 5} == {-4, 3}", "holds"],
    ["x * 4294967296 in {n for n in 0..x}", "fails"],
    ["[n in 0..1: true][x * 4294967296]", "key error"],
    ["[true][x + 4294967296]", "key error"],
  ])("%s: %s", (predicate, expected) => expectOutcome(`var x: 0..1 = 1  invariant I: ${predicate}`, expected));
});
