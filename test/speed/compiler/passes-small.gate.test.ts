import { afterEach, expect, test, vi } from "vitest";
import { action } from "../../support/action.js";
import { agree } from "../../support/compiled.js";
import { modelOf } from "../../support/spec.js";

afterEach(() => vi.unstubAllEnvs());

const VARIABLES = "var s: seq of int = [1]\nvar t: set of int = {1, 200, 300, 400}\nvar u: set of seq of int = {}";
/** Not constant, so that no loop over it is unrolled. */
const RANGE = "0..len(s) + 4";

test.each([
  ["a successor", `pick a in ${RANGE}, b in ${RANGE} { s := [a, b] when (a + b) mod 3 == 0 }`],
  ["a constant", `pick a in ${RANGE} { s := [a] when a > 1 s := s ++ [7, 8] when a > 3 }`],
  ["a value that is evaluated once", `pick a in ${RANGE} { when a > 1 t := {k * 99 for k in 1..4} when a > 3 }`],
  ["a cached change", `pick a in ${RANGE} { s := append(append(s, a mod 2), 5) when a > 3 }`],
  ["a cached loop", `pick a in ${RANGE} { t := {a, 999} when exists k in t: k == 3 }`],
  ["the next subset", "pick v in powerset(t) { s := [size(v)] when size(v) == 2 t := v }"],
  ["a filter", "u := {[min(w), max(w)] for w in {v in powerset(t): size(v) == 2}}"],
  ["a set of subsets", "let all = {v in powerset(t): size(v) == 2} pick v in all { t := v }"],
  ["the result of `the`", "t := the v in powerset(t): size(v) == 2 and max(v) == 200"],
  ["an accumulator", `s := fold r = s for a in ${RANGE}: [a, head(r)]`],
  ["a wide element", `pick w in {{a: k * head(s), b: head(s), c: 1} for k in ${RANGE}} { s := [w.a + 1] }`],
  ["an assignment in `for`", "for v in powerset(t) { s := [size(v), head(s)] }"],
  ["a choice in `for`", "for k in 1..3 { pick a in 0..2 { s := [a, head(s)] when a != k } }"],
  ["a branch after an error", `pick a in ${RANGE} { s := [a, [a, 2][a mod 3]] }`],
  [
    "a larger hash table",
    "when s == [1] pick a in 1..2 { when size({[a, k] ++ s for k in 1..5000}) > 0 and a > 1 s := [a] }",
  ],
])("freeing every pass leaves %s intact", (_, body) => {
  vi.stubEnv("EVERYSTEP_FORCE", "passes");
  expect(agree(modelOf(action(VARIABLES, body)), 3)).toBeGreaterThan(1);
});
