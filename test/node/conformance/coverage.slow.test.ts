import { describe, expect, it } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { planPaths } from "../../../src/node/conformance/itf-paths.js";
import { modelOf } from "../../support/spec.js";
import { drawing, failureOf } from "./support.js";

const FAST = { timeout: Infinity };

const counter = modelOf(`spec Counter
  var n: 0..9 = 0
  action Add(by in 1..2) { when n + by <= 9  n := n + by }
  action Reset { n := 0 }`);

function counting(paths: string[][] = []): Driver<{ n: number }> {
  const log = (text: string) => paths.at(-1)?.push(text);
  return {
    start: () => {
      paths.push([]);
      return { n: 0 };
    },
    actions: {
      Add: (system, { by }: { by: number }) => log(`Add(${by})`) && Object.assign(system, { n: system.n + by }),
      Reset: async (system) => log("Reset") && Object.assign(system, { n: 0 }),
    },
    observe: async ({ n }) => ({ n }),
  };
}

describe("a test of a deterministic program", () => {
  it("covers every step and pair, first on the paths that are written as ITF", async () => {
    const paths: string[][] = [];
    const coverage = await testProgram(counter, counting(paths));
    expect(coverage).toMatchObject({ isComplete: true, steps: 27, covered: 27, uncovered: [], paths: paths.length });
    expect(coverage.pairs).toEqual({ total: 75, covered: 75 });
    expect(coverage.length).toBe(paths.flat().length);
    const written = planPaths(counter, {}).paths.map((path) => path.slice(1).map(({ call }) => call.text));
    expect(paths.slice(0, written.length)).toEqual(written);
  });

  it("stays within a budget of steps, and lists what is left", async () => {
    const paths: string[][] = [];
    const { reasons, covered, uncovered, isComplete, report } = await testProgram(counter, counting(paths), {
      maxSteps: 5,
    });
    expect(paths.flat()).toHaveLength(5);
    expect([isComplete, covered, reasons.budget, uncovered.length]).toEqual([false, 5, 22, 22]);
    expect(uncovered[0]).toEqual({ action: "Add", args: { by: 2 }, from: { n: 0 }, to: { n: 2 }, reason: "budget" });
    expect(report).toContain("Not covered, 22: the budget ended before them.\n  Add(2) from n = 0 to n = 2");
  });

  it("is incomplete if a budget cuts an endless model", async () => {
    const endless = modelOf("spec E  var n: int = 0  action Add(by in 1..2) { n := n + by }  action Reset { n := 0 }");
    const coverage = await testProgram(endless, counting(), { maxStates: 4, ...FAST });
    expect(coverage).toMatchObject({ isComplete: false, steps: 12, covered: 12, unexplored: 2 });
  });

  it("takes the steps out of a constraint, and none from there", async () => {
    const text = "spec E  var n: int = 0  action Add(by in 1..2) { n := n + by }  action Reset { n := 0 }";
    const { report } = await testProgram(modelOf(`${text}  constraint Small: n < 2`), counting(), FAST);
    expect(report).toMatch(/all 6 steps of E.*\nNo steps are taken from 2 states outside a constraint/);
  });

  it("finds with pairs what depends on the previous step", async () => {
    const model = modelOf("spec S  var n: 0..1 = 0  action A { skip }  action B { skip }");
    const step = (name: string) => (system: { n: number; last: string }) =>
      Object.assign(system, { n: Number(system.last + name === "BB"), last: name });
    const actions = { A: step("A"), B: step("B") };
    const driver = { start: () => ({ n: 0, last: "" }), actions, observe: ({ n }: { n: number }) => ({ n }) };
    expect((await testProgram(model, driver, { pairs: false })).isComplete).toBe(true);
    expect((await failureOf(testProgram(model, driver))).replay).toEqual(["B", "B"]);
  });
});

describe("several outcomes", () => {
  const die = modelOf("spec Die  var n: 0..3 = 0  action Roll { pick face in 1..3 { n := face } }");
  const rolling = (roll: (choices: { face: number }) => number): Driver<{ n: number }> => ({
    start: () => ({ n: 0 }),
    actions: { Roll: (system, _, choices: { face: number }) => Object.assign(system, { n: roll(choices) }) },
    observe: (system) => system,
  });

  it("that the program never takes are not covered", async () => {
    const { covered, reasons } = await testProgram(
      die,
      rolling(() => 2),
      FAST,
    );
    expect([covered, reasons]).toEqual([2, { "not taken": 4, "not reached": 6, ambiguous: 0, budget: 0 }]);
  });

  it("are all covered by a random program, or by one that follows the choices", async () => {
    const draw = drawing(1);
    for (const roll of [() => 1 + draw(3), ({ face }: { face: number }) => face])
      expect((await testProgram(die, rolling(roll), FAST)).covered).toBe(12);
  });

  it("are binding once the driver has read them", async () => {
    const driver = rolling(({ face }) => Math.min(face, 2));
    const { replay } = await failureOf(testProgram(die, driver));
    expect(replay).toEqual(["Roll with face = 3"]);
    await failureOf(testProgram(die, driver, { replay }));
  });

  it("include the initial states, which bind only what start reads", async () => {
    const model = modelOf("spec S  var max: 1..2 = any  var n: 0..1 = any  action Fill { when n < max  n := 1 }");
    const driver = (bug: number): Driver<{ max: number; n: number }> => ({
      start: ({ max }: { max: number }) => ({ max, n: 0 }),
      actions: { Fill: (system) => Object.assign(system, { n: Number(system.max !== bug) }) },
      observe: ({ n }) => ({ n }),
    });
    expect((await testProgram(model, driver(0), FAST)).isComplete).toBe(true);
    const { replay, message } = await failureOf(testProgram(model, driver(2)));
    expect(replay).toEqual(["start with max = 2", "Fill"]);
    expect((await failureOf(testProgram(model, driver(2), { replay }))).message).toBe(message);
  });

  it("that cannot be observed lead to no call that may be disabled, until a step determines the state", async () => {
    const gate = (sure: string) =>
      modelOf(`spec Gate  var on: bool = false  var n: 0..1 = 0  action Sure { ${sure} }
        action Maybe { either { on := true } or { on := false } }  action Use { when on }`);
    const actions = { Maybe() {}, Sure() {}, Use: () => Promise.reject(new Error("used")) };
    const driver = { start() {}, actions, observe: () => ({ n: 0 }) };
    const never = "could never call `Use`, because the observed values do not determine `on`";
    await expect(testProgram(gate("skip"), driver, FAST)).rejects.toThrow(never);
    const { report } = await testProgram(gate("on := true"), { ...driver, actions: { ...actions, Use() {} } }, FAST);
    expect(report).toContain("the observed values do not determine `on`.");
    expect((await failureOf(testProgram(gate("on := true"), driver))).replay).toEqual(["Sure", "Use"]);
  });

  it("do not let a test pass that covers nothing, or reads an unknown choice", async () => {
    const model = modelOf("spec S  var up: bool = any  var n: 0..1 = 0  action Go { skip }");
    const test = testProgram(model, { start() {}, actions: { Go() {} }, observe: () => ({ n: 0 }) }, FAST);
    await expect(test).rejects.toThrow("no step is covered, because the observed values do not determine `up`");
    const misspelt = rolling((choices) => Reflect.get(choices, "fase"));
    await expect(testProgram(die, misspelt)).rejects.toThrow("Roll binds no `fase`; did you mean `face`?");
  });

  it("do not hide an exception that depends on an unobserved choice", async () => {
    const model = modelOf(`spec S  var item: 0..1 = any  var n: 0..1 = 0  action Get { let result = item }`);
    const actions: Driver["actions"] = { Get: (_, __, { result }) => expect(99).toBe(result) };
    const test = testProgram(model, { start() {}, actions, observe: () => ({ n: 0 }) });
    await expect(test).rejects.toThrow("Get has failed after it read `result`, which the observed values do not");
    const Get = (system: object, _: object, { result }: { result: number }) => Object.assign(system, { n: result + 1 });
    const wrong = testProgram(model, {
      start: () => ({ n: 0 }),
      actions: { Get },
      observe: (system: object) => system,
    });
    await expect(wrong).rejects.toThrow("Get has failed after it read `result`");
  });
});

describe("a driver", () => {
  const { start, actions, observe } = counting();

  it.each<[object, string]>([
    [{ actions: { Add: actions.Add } }, "have no function for `Reset`"],
    [{ actions: { ...actions, Rest() {} } }, "no action `Rest`; did you mean `Reset`?"],
    [{ start: undefined }, "`start` must be a function"],
    [{ observe: () => ({ count: 0 }) }, "`count`, which is no variable or definition"],
    [{ observe: () => ({ true: true }) }, "`true`, which is no variable or definition"],
    [{ observe: () => ({}) }, "never returned a variable"],
    [{ observe: () => new Map([["n", 0]]) }, "must return an object"],
    [{ observe() {} }, "must return an object"],
  ])("is refused with %o", async (change, message) => {
    const test = testProgram(counter, { start, actions, observe, ...change }, FAST);
    await expect(test).rejects.toThrow(message);
    await expect(test).rejects.toBeInstanceOf(TypeError);
  });

  it("needs a function for an action that is never enabled, or has the name of a method of all objects", async () => {
    const model = modelOf("spec S  var n: 0..1 = 0  action Never { when n == 1 }  action toString { skip }");
    await expect(testProgram(model, { start, actions: {}, observe })).rejects.toThrow("`Never` and `toString`");
  });

  it("has functions for labels, processes and losses", async () => {
    const model = modelOf(`spec S  channel road: 1..2 of bool, lossy
      process P(i in 1..1) { a: send true to road[2]  b: skip }`);
    const calls = new Set<string>();
    const noting = (name: string) => (_: unknown, args: object) => calls.add(name + JSON.stringify(args));
    const named = { "P.a": noting("a"), P: noting("P"), "lose road": noting("lose") };
    await testProgram(model, { start() {}, actions: named, observe: () => ({ "road[1]": [] }) }, FAST);
    expect([...calls].sort()).toEqual(['P{"i":1}', 'a{"i":1}', 'lose{"key":2,"message":true}']);
  });

  it("is not run with a wrong option or a broken model", async () => {
    const driver = counting();
    await expect(testProgram(counter, driver, { maxStep: 1 } as object)).rejects.toThrow("did you mean `maxSteps`?");
    await expect(testProgram(counter, driver, { timeout: 0 })).rejects.toThrow("`timeout` must be");
    await expect(testProgram(counter, driver, { model: "m" })).rejects.toThrow("`model` needs a file");
    await expect(testProgram(counter, driver, { skip: async () => false } as object)).rejects.toThrow("no promise");
    await expect(testProgram("missing.steps", driver)).rejects.toThrow("there is no file");
    const broken = modelOf("spec S  var n: 0..1 = 0  action Add { n := n + 1 }  action Reset { n := 0 }");
    await expect(testProgram(broken, driver)).rejects.toThrow(/error in Add: .* not in 0\.\.1; `everystep check`/);
  });
});
