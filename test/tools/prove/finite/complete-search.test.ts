import { describe, expect, it } from "vitest";
import { unboundedSpec } from "../../../../src/tools/prove/finite/unbounded-spec.js";
import { Problem, type ProofInput } from "../../../../src/tools/prove/problem.js";
import { outcomeOf, searchOf } from "./searches.js";

describe("a complete search of a spec", () => {
  const search = (body: string, input: Partial<ProofInput> = {}) =>
    searchOf(unboundedSpec(new Problem({ text: `spec S\n${body}`, ...input }).model, [0]));
  const UP = "var x: int = 0\naction Up { when x < 9  x := x + 1 }";

  it.each([
    ["a deadlock", `${UP}\ninvariant Inv: x < 10`, 10],
    ["a constraint", `${UP}\nconstraint C: x < 3\ninvariant Inv: x < 9`, "fails"],
    ["a true step invariant", `${UP}\nconstraint C: x < 3\nstep invariant Inv: x' >= x`, 10],
    ["a step to a known state", `${UP}\naction Back { when x == 9  x := 0 }\nstep invariant Inv: x' >= x`, "fails"],
    ["an error in a step", `${UP}\naction Test { assert x < 9 }\ninvariant Inv: x < 10`, "error"],
    ["an error in a claim", `${UP}\ninvariant Inv: 1 div (9 - x) >= 0`, "fails"],
    ["an overflow", "var x: int = 1\naction Up { x := 1024 * x }\ninvariant Inv: x > 0", "open"],
    ["more than 32 bits", "var x: int = 1\naction Up { when x < 2000000000  x := 1024 * x }\ninvariant Inv: x > 0", 5],
    ["infinitely many states", "var x: int = 0\naction Up { x := x + 1 }\ninvariant Inv: x < 999999", "open"],
    ["no initial state", `${UP}\ninit { when x > 0 }\ninvariant Inv: false`, "open"],
    [
      "a bound on crashes",
      `var n: int = 0\nprocess P { a: goto a  on crash { n := n + 1  goto a } }
       constraint C: n < 2\ninvariant Inv: n < 9`,
      "fails",
    ],
    [
      "a bound on a mailbox",
      "channel c of bool\naction Put { send true to c }\nconstraint C: len(c) < 2\ninvariant Inv: len(c) < 70",
      "fails",
    ],
    [
      "symmetry",
      "type T = symmetric 3\nvar s: set of T = {}\naction Add(t in T) { s := {t} }\ninvariant Inv: size(s) < 2",
      4,
    ],
  ])("with %s", async (_, body, expected) => {
    expect(outcomeOf(await search(body))).toBe(expected);
  });

  it("leaves out the reduction of a model", async () => {
    const body = `process P { var dead: 0..4 = any  a: goto a }\ninvariant Inv: true\nmodel m { reduced  holds Inv }`;
    expect(outcomeOf(await search(body, { model: "m" }))).toBe(5);
  });

  it.each([
    [9, 10],
    [8, "fails"],
  ])("decides the refinement of a spec with a constraint that counts to %i", async (most, expected) => {
    const text = `spec A\nvar y: int = 0\naction Up { when y < ${most}  y := y + 1 }\nconstraint C: y < 2`;
    const files = [{ path: "a.steps", text }];
    const body = `${UP}\nstep refines Inv from "a.steps" with { y = x }`;
    expect(outcomeOf(await search(body, { files }))).toBe(expected);
  });

  it.each([
    ["overflows", ""],
    ["overflows behind another error", "fairness weak: A when on' != on and 1 div (big - big) > 0"],
  ])("proves no premise that holds only because a condition of fairness %s", async (_, earlier) => {
    const steps = "A when on' != on and (big * 100000000 > 0 or big <= 0)";
    const text = `spec S  var big: int = 1000000000  var on: bool = false  action A { on := not on }
      ${earlier}  fairness weak: ${steps}  property Live: eventually big == 0  progress Live { helpful: ${steps} }`;
    const { model } = new Problem({ text }).withPremises(["Live"]);
    const found = await searchOf(unboundedSpec(model, []), ["Live.1", "Live.fairness"]);
    expect([outcomeOf(found, "Live.1"), outcomeOf(found, "Live.fairness")]).toEqual([
      "open",
      earlier ? "fails" : "open",
    ]);
  });

  it("refutes a claim with a costly `enabled`, if no step has an error", async () => {
    const claim = "invariant Inv: (forall i in 1..600: forall k in 1..600: i + k + x > 0) and enabled Up";
    const { model } = new Problem({ text: `spec S\n${UP}\n${claim}` });
    expect(outcomeOf(await searchOf(unboundedSpec(model, [])))).toBe("fails");
  });

  it("proves a premise beside an invariant that overflows", async () => {
    const text = `spec S  var big: int = 1000000000  var on: bool = false  action A { on := true }  fairness weak: A
      invariant Inv: big * 100000000 > 0  property Live: eventually on  progress Live { helpful: A }`;
    const { model } = new Problem({ text }).withPremises(["Live"]);
    const found = await searchOf(unboundedSpec(model, []), ["Inv", "Live.1", "Live.end"]);
    expect([outcomeOf(found), outcomeOf(found, "Live.1")]).toEqual(["open", 2]);
  });
});
