import { describe, expect, test } from "vitest";
import { hasNoInitialState } from "../../src/check/report/simulation.js";
import { type SimulateOptions, simulate } from "../../src/check/simulation/simulate.js";
import { programOf } from "../../src/core/interpreter/semantics/program.js";
import { plain } from "../../src/core/report/style.js";
import { compileModel } from "../../src/speed/compiler/compile.js";
import { CompiledWalker } from "../../src/speed/search/walk/compiled-walker.js";
import { Walk } from "../../src/speed/search/walk/random-walk.js";
import { walkCode } from "../../src/speed/search/walk/walk-code.js";
import { formatSimulation } from "../support/reports.js";
import { modelOf } from "../support/spec.js";

const counter = "spec T\nvar x: 0..9 = 0\naction Up { x := (x + 1) mod 10 }\n";

describe.each(["reference", "generated"] as const)("the %s engine", (engine) => {
  const run = (text: string, options: SimulateOptions = { runs: 3 }) => simulate(modelOf(text), { engine, ...options });

  test.each([
    ["on the first step", "step invariant S: x' == x", 1],
    ["on the last step", "step invariant S: x' > x", 10],
    ["on a step that leaves a constraint", "step invariant S: x' != 4\nconstraint C: x < 4", 4],
    [
      "after other claims",
      "reachable R: x == 1\ninvariant I: x < 10\nstep invariant A: x' != x\nstep invariant S: x != 2",
      3,
    ],
  ])("finds a step invariant violated %s", async (_, claims, steps) => {
    const result = await run(counter + claims, { runs: 3, steps: 10 });
    expect(result).toMatchObject({ status: "fails", steps: 3 * steps, claims: [{ name: "S", status: "fails" }] });
    expect(result.claims[0]?.trace?.states).toHaveLength(steps + 1);
  });

  test("checks no step after the last one", async () => {
    const result = await run(`${counter}step invariant S: x' > x`, { runs: 3, steps: 9 });
    expect(result).toMatchObject({ status: "no violation found", steps: 27 });
  });

  test("checks the branch that it takes, among very many", async () => {
    const wide = "spec T\nvar x: 0..1999 = 0\naction A(y in 0..39, z in 0..49) { x := 50 * y + z }\n";
    const [ofStep, ofState] = [
      await run(`${wide}step invariant S: x' < 1700`),
      await run(`${wide}invariant S: x < 1700`),
    ];
    expect(ofStep).toMatchObject({
      status: "fails",
      steps: ofState.steps,
      claims: [{ trace: ofState.claims[0]?.trace }],
    });
  });

  test("reports an error of a step invariant with its step, beside a violation in the next state", async () => {
    const { faults, claims } = await run(`${counter}step invariant S: 6 div (2 - x') > 0\ninvariant I: x < 2`);
    const states = [0, 1, 2].map((x) => ({ values: [x] }));
    expect(faults).toMatchObject([{ during: "step invariant S", trace: { states } }]);
    expect(claims).toMatchObject([{ name: "I", trace: { states } }]);
  });

  test("lists the selected claims that it cannot check", async () => {
    const text = `${counter}invariant I: x < 10\nreachable R: x > 9\nproperty P: always x == 0
always possible H: x == 0`;
    expect(await run(text)).toMatchObject({
      checked: [{ name: "I" }, { name: "P" }],
      unchecked: [{ name: "R" }, { name: "H" }],
    });
    expect(await run(text, { claims: ["R"] })).toMatchObject({ checked: [], unchecked: [{ kind: "reachable" }] });
  });

  test("stops in the middle of a run at the time limit", async () => {
    const result = await run(`${counter}invariant I: x < 10`, { steps: 1e15, seconds: 0 });
    expect(result).toMatchObject({ stopped: "time", runs: 1, endings: { length: 0 } });
    expect(result.sample?.states).toHaveLength(result.steps + 1);
  });

  test("with a time limit and no number of runs, ends at the first violation", async () => {
    const result = await run(`${counter}invariant I: x < 5`, { seconds: 3600 });
    expect([result.status, result.runs, result.stopped]).toEqual(["fails", 1, undefined]);
  });
});

test("a long sample keeps its first steps, and a long counterexample its last", async () => {
  const model = modelOf("spec T\nvar x: int = 0\naction Up { x := x + 1 }\ninvariant I: x < 100007");
  const { claims, sample, sampleSteps } = await simulate(model, { runs: 1, steps: 1e9 });
  const { states = [], omitted } = claims[0]?.trace ?? {};
  expect([omitted, states[0]?.values, states.at(-1)?.values]).toEqual([7, [7], [100_007]]);
  expect([sampleSteps, sample?.states.at(-1)?.values]).toEqual([100_007, [10_000]]);
});

const walkerOf = (text: string) => new CompiledWalker(walkCode(compileModel(programOf(modelOf(text)), [0])));

test("the memory of a long walk is bounded", () => {
  const walker = walkerOf(`spec T
    var log: seq of 0..9 = []
    action Add(v in 0..9) { log := append(if len(log) < 100 then log else tail(log), v) }
    invariant Short: len(log) <= 100`);
  // Each step interns 4 kB.
  const walk = new Walk(walker, { seed: 1, length: 50_000 }, 0);
  walk.advance(Infinity);
  expect(walk.ending).toBe("length");
  expect(walker.bytes).toBeLessThan(100e6);
});

test.each([
  ["seq of int", "[n, 1]"],
  ["set of seq of int", "{[n], [9 - n, 2], []}"],
  ["(0..2, seq of int, bool)", "(n mod 3, [n], true)"],
  ["seq of (seq of int, bool)", "[([n], true), ([1, n], false)]"],
  ["seq of (int, set of int, int)", "[(n, {n, 70}, 1), (2, {n}, n)]"],
  ["Log?", "if n mod 3 == 0 then none else [n]"],
  ["Message", "if n mod 2 == 0 then Plain(n) else Listed([n], true)"],
  ["0..40 -> seq of int", "[k in 0..40: [k, n]]"],
])("a value of %s survives clearing the heap", (type, value) => {
  const walker = walkerOf(`spec T
    type Log = seq of int
    type Message = Plain(a: int) | Listed(b: Log, c: bool)
    def valueOf(n: int): ${type} = ${value}
    var x: 0..9 = 0
    var v: ${type} = valueOf(0)
    action Set(y in 0..9) { assert v == valueOf(x)  x := y  v := valueOf(y) }
    invariant Same: v == valueOf(x)`);
  const walk = new Walk(walker, { seed: 1, length: 20 }, 0);
  for (; walk.ending === undefined; walker.collectGarbage()) walk.advance(1);
  expect(walk.ending).toBe("length");
});

test("a simulation without an initial state is incomplete", async () => {
  const model = modelOf(`${counter}init { when false }\ninvariant I: x == 1`);
  const report = formatSimulation(await simulate(model), { style: plain, source: model.source });
  expect(report).toContain("Incomplete: there is no initial state");
  const stuck = modelOf("spec T\naction A { when false }\ndone when true\ninvariant I: true");
  expect(hasNoInitialState(await simulate(stuck))).toBe(false);
});
