import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { argumentOf } from "../../../../src/tools/prove/progress/rule/rule.js";
import { testSolver } from "../support.js";
import { failuresOfInduction, refutedBySearch } from "./support.js";

const solver = await testSolver();
const folder = new URL("wrong/", import.meta.url);
const textOf = (name: string) => readFileSync(new URL(`${name}.steps`, folder), "utf8");

const BROKEN = [
  ["changing_argument", "Served.1"],
  ["changing_helper", "Served.1"],
  ["changing_set", "Served.1"],
  ["crash_helps", "Served.end"],
  ["crash_loop", "Served.1"],
  ["crash_stop", "Served.end"],
  ["fair_when", "Served.1"],
  ["gives_up", "Served.wait"],
  ["lossy", "Served.1"],
  ["moving_range", "Served.1"],
  ["no_floor", "Served.1"],
  ["outcome", "Served.1"],
  ["starvation", "Served.1"],
  ["strong_moving", "Served.1"],
  ["stutter", "Served.end"],
] as const;

const NOT_FAIR = [
  ["any_argument", "Win(_)"],
  ["unfair", "P(k)"],
] as const;

const INFINITE = [
  ["infinite_int", "Z"],
  ["infinite_set", "Nat"],
] as const;

describe("a false property", () => {
  it.each(BROKEN)("in %s breaks %s, for induction alone and in a run", async (name, premise) => {
    const text = textOf(name);
    expect(failuresOfInduction(text, [premise], solver)).toMatchObject({ [premise]: "broken" });
    // A run shows that no further lemma could repair the induction.
    const { model } = new Problem({ text: `${text}done when true` }).withPremises(["Served"]);
    const options = { claims: [premise], continue: false, maxStates: 2000 };
    expect(await refutedBySearch(model, options)).toContain(premise);
  });

  it.each(NOT_FAIR)("in %s is refused, because %s is not fair", (name, step) => {
    const { model } = new Problem({ text: textOf(name) });
    const { premises, refusal } = argumentOf(model, "Served");
    expect([premises, refusal?.code, refusal?.span && model.source.slice(refusal.span)]).toEqual([[], "E1323", step]);
  });

  it.each(INFINITE)("in %s does not compile, because %s is infinite", (name, type) => {
    const { model, diagnostics } = new Problem({ text: textOf(name) }).compilation;
    expect(model).toBeUndefined();
    expect(diagnostics).toMatchObject([
      { code: "E0308", message: expect.stringContaining(`\`${type}\` is not finite`) },
    ]);
  });

  it("is listed for each file", () => {
    const listed = [...BROKEN, ...NOT_FAIR, ...INFINITE].map(([name]) => `${name}.steps`);
    expect(listed.sort()).toEqual(readdirSync(folder).sort());
  });
});

describe("an argument that is right only for the default constants", () => {
  const head = `spec Defaults  const N = 2  type Proc = 1..N  const Good: set of Proc = Proc
    var won: set of Proc = {}  action Win(p in Proc) { won := won union {p} }
    property Served: forall i in Proc: eventually i in won`;
  it.each([
    ["N", "(f in 1..3): Win(f)", "Win(i)"],
    ["N", "(f in Proc): Win(f) when N < 4", "Win(i)"],
    ["N", "(f in Proc): Win(f) when f in won' and N < 4", "Win(i)"],
    ["N", "(f in Proc): Win(f)", "Win(i) when N < 4"],
    ["Good", "(f in Good): Win(f)", "Win(i)"],
    ["Good", "(f in Proc): Win(f) when f in Good", "Win(i)"],
    ["Good", "(f in Proc): Win(f) when f in won' intersect Good", "Win(i)"],
    ["Good", "(f in Proc): Win(f)", "Win(i) when i in Good"],
  ])("is broken for every %s, with the fairness %s and the step %s", async (every, fairness, step) => {
    const text = `${head}\nfairness weak${fairness}\nprogress Served { helpful: ${step} }`;
    expect(await refutedBySearch(new Problem({ text }).withPremises(["Served"]).model)).toEqual([]);
    expect(failuresOfInduction(text, ["Served.end"], solver, [every])).toEqual({ "Served.end": "broken" });
  });
});
