import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { present } from "../../../../src/core/base/present.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { draftOf } from "../../../../src/tools/prove/progress/draft.js";
import { explainFlaw } from "../../../../src/tools/prove/progress/explain.js";
import { argumentOf } from "../../../../src/tools/prove/progress/rule/rule.js";
import { arguedClaims } from "../../../../src/tools/prove/progress/select.js";

const SPEC = `spec S
var x: 0..3 = 0
var turn: 1..2 = 1
fair action Up { when x < 3  x := x + 1 }
action Pass { turn := 3 - turn }
fair action Win(p in 1..2) { when turn == p  x := 3 }
`;

async function flawOf(lines: string, premise: string, property = "eventually x == 3"): Promise<string | undefined> {
  const text = `${SPEC}property L: ${property}\nprogress L { ${lines} }`;
  const { model } = new Problem({ text }).withPremises(["L"]);
  const name = `L.${premise}`;
  const { claims, faults } = await checkClaims(model, { claims: [name], engine: "reference" });
  const trace = faults[0]?.trace ?? claims.find((each) => each.name === name)?.trace;
  return explainFlaw(model, name, present(trace))?.flaw;
}

describe("a broken line", () => {
  it.each([
    ["decreases: x", "1", "`Up` raises this measure from 0 to 1"],
    ["decreases(k in 1..2): x >= k", "1", "`Up` raises this measure from false to true, for k = 1"],
    ["decreases: 1 - x", "1", "`Up` lowers this measure from 0 to -1, which is below 0"],
    ["decreases: {x}", "1", "`Up` adds to this set: it goes from {0} to {1}"],
    ["decreases(k in {turn}): k", "1", "`Pass` changes the set `{turn}` from {1} to {2}"],
    ["helpful: Up", "1", "`Up` is helpful, but it lowers no measure above this line"],
    ["helpful: Win(turn)", "1", "`Pass` changes the argument `turn` from 1 to 2"],
    ["helpful: Win(1)", "1", "`Pass` disables the helpful step before it is taken"],
    ["helpful: Win(1) when x == 0", "1", "`Up` makes `x == 0` false before the helpful step is taken"],
    ["while x > 0", "start", "the wait can begin where `x > 0` is false"],
    ["while x == 0", "wait", "`Up` makes `x == 0` false before the goal is reached"],
    ["decreases: 3 - x", "end", "`x == 3` is false, and no helpful step can change the state"],
  ])("is explained in the terms of the spec: %s", async (lines, premise, flaw) => {
    expect(await flawOf(lines, premise)).toBe(flaw);
  });

  it("has the names of the property", async () => {
    expect(await flawOf("decreases: x * i", "1", "forall i in 0..1: eventually x == 3")).toMatch(/, for i = 1$/);
  });

  it.each([
    ["fairness weak: Pass when 1 div (turn' - 1) == 1", "fairness"],
    ["action Idle { skip }  fairness weak: Idle when 1 div x == 1", "end"],
    ["fairness weak(k in 0..1): Win(1 div k)", "end"],
  ])("reports an error in fairness that no line names: %s", async (declaration, premise) => {
    const flaw = await flawOf("decreases: 3 - x  helpful: Up", premise, `eventually x == 3\n${declaration}`);
    expect(flaw).toMatch(/cannot be evaluated: /);
  });

  it("is about the group whose condition it repeats", async () => {
    const property = "eventually x == 3\nfairness weak(t in 1..2): Pass when turn' == t";
    expect(await flawOf("helpful(k in {1}): Pass when turn' == k", "1", property)).toMatch(/for k = 1, t = 1$/);
  });

  it("reports an error of its measure", async () => {
    expect(await flawOf("decreases: 6 div x", "1")).toMatch(/cannot be evaluated: /);
  });
});

describe("the block to start from", () => {
  const text = `${SPEC}procedure pause() { nap: skip }
fair process P(i in 1..2) { a: pause()  b: either stay { goto a } or leave { skip } }
process Q { only: skip }
fair action Pair((a, b) in {(1, 2)}, c in a..b) { turn := c }
fairness strong(i in 1..2): P(i).leave or Win(_) when turn' == i
property L: forall i, p in 1..2: P(i) at a ~> P(p) at done
`;

  it.each([
    ["P(i) at a ~> P(i) at b", "while P(i) at {a, pause.nap}"],
    ["eventually P(i) at done", "while P(i) at {a, pause.nap, b}"],
    ["P(i) at a ~> P(i) at pause.nap", undefined],
    ["P(1) at a ~> P(i) at b", undefined],
  ])("lists the labels on the way: %s", (formula, line) => {
    const { model } = new Problem({ text: `${text}property M: forall i in 1..2: ${formula}` });
    expect(/while .*/.exec(draftOf(model, "M"))?.[0]).toBe(line);
  });

  it("compiles, and names each fair group", () => {
    const draft = draftOf(new Problem({ text }).model, "L");
    expect(draft).toContain("decreases(k in 1..2): P(k) at a > pause.nap > b\n");
    expect(argumentOf(new Problem({ text: text + draft }).model, "L").fairness).toEqual([
      "weak fairness of `Up`",
      "weak fairness of each `Win(p)`",
      "weak fairness of each `Pair((a, b), c)`",
      "weak fairness of each `P(i)`",
      "strong fairness of each `P(i).leave or Win(_) when turn' == i`",
    ]);
  });
});

describe("a check of a model that expects a proof of a property", () => {
  it.each([
    ["x < 4", "x == 3", { status: "holds" }],
    ["x < 4", "x == 2", { status: "fails" }],
    ["x < 2", "x == 3", { status: "undecided", reason: expect.stringMatching(/use `prove`$/) }],
  ])("still covers it within %s: eventually %s", async (bound, goal, verdict) => {
    const text = `${SPEC}constraint Few: ${bound}\nproperty L: eventually ${goal}\nmodel m { proved L }`;
    const { claims } = await checkClaims(new Problem({ text }).model, { engine: "reference" });
    expect(claims.find(({ name }) => name === "L")).toMatchObject(verdict);
  });
});

describe("the claims that a proof argues", () => {
  const text = `${SPEC}property A: eventually x == 3\nproperty B: eventually x > 0\nprogress A {}\n`;

  it.each<[string, string[], string[]]>([
    ["", [], ["A"]],
    ["", ["deadlock", "B"], ["B", "deadlock"]],
    ["progress deadlock {}", [], ["A", "deadlock"]],
    ["model m { holds B }", [], []],
    ["model m { proved B, no deadlock }", [], ["B", "deadlock"]],
    ["invariant deadlock: x < 4", ["deadlock"], []],
  ])("have a block or are requested: %s %j", (more, names, argued) => {
    expect(arguedClaims(new Problem({ text: text + more }).model, names)).toEqual(argued);
  });
});
