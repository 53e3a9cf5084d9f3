import { describe, expect, test } from "vitest";
import { resetDeadLocals } from "../../../../src/features/reduce/reset-locals.js";
import { check } from "../../../../src/index.js";
import { stateLayout } from "../../../../src/speed/describe-layout.js";
import { modelOf } from "../../../support/spec.js";

const specWith = (step: string) => `spec S
  const Big = 100000000
  type Node = symmetric 2
  var x: 0..40 = 0
  var up: Node -> bool = [_: false]
  process P(i in Node) { a: up[i] := true  b: ${step} }
  invariant I: x < 40 or enabled P(_)`;

const CHOICES = "either { n := n + 1 } or { skip }  ".repeat(6);

describe.each([
  ["var n = x  either { n := n + 1 } or { n := n + 2 }  x := n", "either { x := x + 1 } or { x := x + 2 }"],
  [`var n = x  ${CHOICES}  x := n`, CHOICES.replaceAll("n", "x")],
  [
    "var n = x  for k in 1..3 { var m = k  either { m := 0 } or { skip }  n := n + m }  x := n",
    "for k in 1..3 { either { skip } or { x := x + k } }",
  ],
  [
    "for q in Node { if q == i { continue }  var v = up[q]  v := not v  up[q] := v }",
    "up := [q in Node: up[q] == (q == i)]",
  ],
  ["for k in Big - 1..Big, l in {Big, -Big} { var n = k + l  if n < 0 { continue }  x := x + 1 }", "x := x + 3"],
  ["var s = [x]  pick k in 1..2 { s := append(s, k) }  x := s[1] + s[2]", "pick k in 1..2 { x := x + k }"],
  ["var q = i  pick r in Node { if not up[r] { q := r } }  up[q] := true", "pick r in Node { up[r] := true }"],
  ["var f = [k in 1..3: k]  f[2] := x  x := f[2] + f[3]", "x := x + 3"],
  ["var f = [k in {2, 5}: k]  f[2] := x  x := f[2] + f[5]", "x := x + 5"],
  ["var f = [k in 1..x + 2: k]  f[1] := x  x := f[1] + f[2]", "x := x + 2"],
  ["var r = {a: x, b: (Big * 100, i)}  r.a := r.a + 1  x := r.a", "x := x + 1"],
])("%s", (step, plain) => {
  const engines = ["generated", "reference"] as const;

  test.each(engines)("has the states of the step without temporaries, in the %s engine", async (engine) => {
    const [own, other] = [modelOf(specWith(step)), modelOf(specWith(plain))];
    const [found, expected] = [await check(own, { engine }), await check(other, { engine: "reference" })];
    expect(found.faults.map(({ fault }) => fault.message)).toEqual([]);
    expect(found.counts).toMatchObject({ states: expected.counts.states, steps: expected.counts.steps });
    expect(stateLayout(own)).toEqual(stateLayout(other));
  });
});

test("`--reduce` has no temporary to reset", () => {
  expect(resetDeadLocals(modelOf(specWith("for k in 1..2 { var f = [q in Node: k]  x := f[i] }")), [])).toBeUndefined();
});
