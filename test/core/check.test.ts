import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { type CoreOptions, checkText } from "../../src/core/check.js";
import { AbsentStage } from "../../src/core/language/stages.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { readerFor, textOf } from "../support/models.js";

describe("the core alone agrees with a whole check", () => {
  // The bakery and the clocks of examples/ have no end, and need renumbering. Those of specs/ are bounded.
  const cases: [file: string, options: CoreOptions, status: string][] = [
    ["examples/dijkstra", { model: "whole", constants: { N: "2" }, claims: ["MutualExclusion"] }, "holds"],
    [
      "examples/dijkstra",
      { model: "whole", constants: { N: "2", Hasty: "true" }, claims: ["MutualExclusion"] },
      "fails",
    ],
    ["specs/bakery_bounded", { model: "two", claims: ["MutualExclusion"] }, "holds"],
    ["specs/broken/bakery_no_choosing", { model: "two", claims: ["MutualExclusion"] }, "fails"],
    ["specs/clocks", { model: "two", constants: { Events: "1" }, claims: ["ClockCondition"] }, "holds"],
    ["examples/clocks", { model: "lazy" }, "fails"],
    ["examples/byzantine", { model: "paper" }, "holds"],
    ["examples/byzantine", { model: "three" }, "fails"],
  ];
  it.each(cases)("on %s.steps with %j", async (name, choice, status) => {
    const text = textOf(`${name}.steps`);
    const options = { ...choice, read: readerFor(`${name}.steps`) };
    const alone = checkText(text, options);
    const whole = await check(present(compile(text, options).model), { claims: options.claims, symmetry: false });
    expect([alone.status, whole.status]).toEqual([status, status]);
    const trace = whole.claims.find((claim) => claim.status === "fails")?.trace;
    if (trace === undefined) expect(alone.states).toBe(whole.counts.states);
    else expect(alone.report.match(/^ {2}\d+ /gm)?.length).toBeGreaterThanOrEqual(trace.states.length);
  });
});

const COUNTER = "spec Counter  var n: 0..3 = 0  action Add { when n < 3  n := n + 1 }  done when n == 3";

it("prints a shortest trace", () => {
  expect(checkText(`${COUNTER}  invariant Low: n < 2`)).toEqual({
    status: "fails",
    states: 3,
    report: [
      "deadlock: undecided: the search stopped at the first violation",
      "Low: fails",
      "  0  n = 0",
      "  1  Add  n: 0 → 1",
      "  2  Add  n: 1 → 2\n",
    ].join("\n"),
  });
});

it("reports an error of a step, an error of the text, and a constraint that cuts the search", () => {
  const overflow = checkText("spec Counter  var n: 0..1 = 0  action Add { n := n + 1 }");
  expect(overflow).toMatchObject({ status: "fails", report: expect.stringContaining("error in Add") });
  expect(checkText(`${COUNTER}  invariant Low: m < 2`)).toMatchObject({
    status: "invalid",
    report: expect.stringContaining("E0203"),
  });
  const cut = checkText(`${COUNTER}  constraint Few: n < 1  invariant Low: n < 3`);
  expect(cut.report).toContain("Low: holds within Few");
});

it.each<[stage: string, text: string, options?: CoreOptions]>([
  ["memory", textOf("examples/bakery.steps"), { model: "paper", claims: ["MutualExclusion"] }],
  ["time", "spec T  var at: time = now  action Renew { when now - at >= 2  at := now }  invariant Fresh: now - at < 9"],
  ["property", `${COUNTER}  property Ends: eventually n == 3`],
  ["inductive invariant", `${COUNTER}  inductive invariant Low: n < 4`],
  ["linearizable", textOf("specs/applied_twice.steps"), { claims: ["Counter"] }],
  ["bounded", "spec B  var n: int = 0  action Add { n := n + 1 }  model few { bounded numbers 2 }"],
  ["several values", `${COUNTER}  const K = 9  invariant Low: n < K  model all with K in {9, 1} { }`],
])("refuses a spec that needs the stage for %s", (stage, text, options) => {
  expect(() => checkText(text, options)).toThrow(new AbsentStage(stage));
});
