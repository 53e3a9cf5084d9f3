import { describe, expect, it } from "vitest";
import { check, createStepper, type Stepper, type StepperState, stateGraph } from "../../../src/index.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { peterson } from "./peterson.js";

const stepperOf = (file: string, model: string): Stepper => createStepper(modelOf(textOf(file), model));

function only<T>(items: readonly T[]): T {
  const [first] = items;
  if (items.length !== 1 || first === undefined) throw new Error(`${items.length} instead of one`);
  return first;
}

/** Takes the steps with these descriptions, one after another. */
function walk(stepper: Stepper, ...descriptions: readonly string[]): StepperState {
  return descriptions.reduce((state, description) => {
    const next = only(stepper.steps(state).filter((step) => step.description === description)).state;
    if (next === undefined) throw new Error(`${description} ends in an error`);
    return next;
  }, only(stepper.initialStates()));
}

const almost = ["P(0): ncs → ask", "P(0): ask → give", "P(1): ncs → ask", "P(1): ask → give", "P(1): give → wait"];

describe("a stepper", () => {
  it("lists initial states up to a limit", () => {
    const stepper = stepperOf("specs/dijkstra.steps", "two");
    expect([0, 1, 3].map((limit) => stepper.initialStates(limit).length)).toEqual([0, 1, 2]);
  });

  it("offers every step with what it changes, and what it violates", () => {
    const stepper = peterson("swapped");
    const inside = walk(stepper, ...almost, "P(1): wait → cs", "P(0): give → wait");
    expect(
      stepper.steps(inside).map(({ description, actor, changes, breaks }) => [description, actor, changes, breaks]),
    ).toEqual([
      ["P(0): wait → cs", "P(0)", [], ["MutualExclusion"]],
      ["P(1): cs → exit", "P(1)", [], []],
    ]);
    expect(stepper.steps(walk(stepper, ...almost)).map(({ changes }) => changes)).toEqual([
      ["flag[0]: false → true"],
      [],
    ]);
  });

  it("says what a process waits for", () => {
    const stepper = peterson("right");
    const state = walk(stepper, ...almost.slice(0, 2), "P(0): give → wait", ...almost.slice(2, 4));
    expect(stepper.blocked(state).map(({ description }) => description)).toEqual([
      "P(0) at wait, line 10: when not flag[1 - i] or turn == i — flag[1 - i] is true, turn == i is false, turn is 1",
    ]);
    expect(stepper.describe(state).map(({ text }) => text)).toEqual([
      "flag = [0: true, 1: true]",
      "turn = 1",
      "P(0) at wait",
      "P(1) at give",
    ]);
  });

  it.each([
    ["specs/conformance/peterson.steps", "both"],
    ["specs/conformance/twophase.steps", "three"],
    ["specs/one_machine.steps", "two"],
    ["specs/two_generals.steps", "eight"],
    ["specs/conformance/dijkstra.steps", "two"],
  ])("reaches the states of %s that a check visits", async (file, name) => {
    const stepper = stepperOf(file, name);
    const found = new Map(stepper.initialStates().map((state) => [JSON.stringify(state.values), state]));
    for (const state of found.values()) {
      for (const step of stepper.steps(state)) {
        const key = JSON.stringify(step.state?.values);
        if (step.state !== undefined && !found.has(key)) found.set(key, step.state);
      }
    }
    const { counts } = await check(stepper.model, { continue: true, symmetry: false });
    expect(found.size).toBe(counts.states);
  });

  it("takes a state again that was stored as JSON, and refuses another one", () => {
    const stepper = peterson("swapped");
    const state = walk(stepper, ...almost);
    const stored = JSON.parse(JSON.stringify(state));
    expect(stepper.steps(stored)).toEqual(stepper.steps(state));
    expect(() => stepper.steps({ values: [], shows: [] })).toThrow("a state of Peterson has 3 values");
    expect(() => stepper.steps({ ...stored, values: stored.values.with(1, 7) })).toThrow("the value of turn is not");
  });

  it("distinguishes a deadlock, an end and a constraint", () => {
    const text = `spec Ends
      var x: 0..3 = 0
      action One when x == 0 { x := 1 }
      action Two when x == 0 { x := 2 }
      action Three when x == 0 { x := 3 }
      done when x == 1
      constraint Small: x < 3
      invariant I: x < 2`.replaceAll(/action (\w+) when (.*?) \{/g, "action $1 { when $2\n");
    const stepper = createStepper(modelOf(text));
    const start = only(stepper.initialStates());
    const after = stepper.steps(start).flatMap(({ state }) => (state === undefined ? [] : [state]));
    expect([start, ...after].map((state) => stepper.ending(state))).toEqual([
      undefined,
      "done",
      "deadlock",
      { outside: "Small" },
    ]);
  });

  it("says neither deadlock nor end if `done when` ends in an error", async () => {
    const text = "spec D\nvar x: 0..1 = 0\naction A { when x == 1 }\ndone when 1 div x == 1\ninvariant I: x < 2";
    const model = modelOf(text);
    const stepper = createStepper(model);
    expect(stepper.ending(only(stepper.initialStates()))).toMatchObject({ fault: { kind: "division" } });
    expect((await stateGraph(model)).graph?.nodes).toMatchObject([{ isEnd: false, isDeadlock: false }]);
  });

  it("shows a step that ends in an error", () => {
    const stepper = createStepper(modelOf("spec E\nvar x: 0..1 = 1\naction Up { x := x + 1 }\ninvariant I: x > 0"));
    const step = only(stepper.steps(only(stepper.initialStates())));
    expect([step.description, step.state, step.fault?.message]).toEqual([
      "Up",
      undefined,
      "`x + 1` is 2, which is not in 0..1",
    ]);
  });
});

describe("an expression about a state", () => {
  const stepper = peterson("swapped");
  const state = walk(stepper, ...almost);
  const printedFor = (expression: string) => {
    const result = stepper.evaluate(state, expression);
    if (result.kind === "value") return result.text;
    return result.kind === "fault"
      ? result.fault.message
      : result.diagnostics.map(({ code, span }) => [code, span?.start]);
  };

  it.each([
    ["turn", "0"],
    ["{i in Proc: flag[i]}", "{1}"],
    ["forall i in Proc: P(i) at {give, wait}", "true"],
    ["MutualExclusion and not BothWait", "true"],
    ["enabled P(1)", "true"],
    ["flag[7]", "7 is not a key of `flag`"],
    ["trun", [["E0203", 0]]],
    ["turn + flag", [["E0301", 7]]],
    ["turn'", [["E0606", 0]]],
    ["always turn == 0", [["E0607", 0]]],
  ])("%s is %j", (expression, expected) => {
    expect(printedFor(expression)).toEqual(expected);
  });

  it("can name a `show`, and uses the constants of the model", () => {
    const text =
      "spec S\nconst N = 2\nvar x: 0..9 = 3\naction A { x := x }\nshow double = x * N\ninvariant I: x > 0\nmodel m with N = 5 { holds I }";
    const shown = createStepper(modelOf(text, "m"));
    const start = only(shown.initialStates());
    expect(shown.evaluate(start, "double")).toMatchObject({ text: "15" });
    expect(shown.evaluate(start, "x - N")).toMatchObject({ text: "-2" });
  });

  it("can use a `show` as a part, unless the name means something else there", async () => {
    const shown = createStepper(
      modelOf(`spec S
        var x: 0..3 = 0
        action A { pick twice in 0..3 { x := twice } }
        show twice = 2 * x
        show share = 6 div x
        show all = [i in 1..2: i + x]
        show x = 7`),
    );
    const start = only(shown.initialStates());
    const texts = ["twice + 1", "x > 0 and share == 2", "all[2]", "let twice = 5: twice", "x + 1", "twice or true"];
    expect(texts.map((text) => shown.evaluate(start, text))).toMatchObject([
      ...["1", "false", "2", "5", "1"].map((text) => ({ text })),
      { diagnostics: [{ code: "E0301", message: expect.not.stringContaining("twice `") }] },
    ]);
    expect(await shown.find(start, "twice == 4")).toMatchObject({ steps: [{ state: { values: [2] } }] });
    const { graph } = await stateGraph(shown.model, { by: ["twice", "twice > 2"] });
    expect(graph?.nodes).toHaveLength(4);
  });

  it("finds a nearest state where it is true", async () => {
    const found = await stepper.find(state, "not MutualExclusion");
    expect(found.kind === "found" && found.steps.map(({ description }) => description)).toEqual([
      "P(1): wait → cs",
      "P(0): give → wait",
      "P(0): wait → cs",
    ]);
    expect(await stepper.find(state, "turn == 0")).toEqual({ kind: "found", steps: [] });
    expect(await stepper.find(state, "turn == 2")).toMatchObject({ kind: "nowhere" });
    expect(await stepper.find(state, "turn == 2", { maxStates: 5 })).toMatchObject({ kind: "unknown" });
    expect(await stepper.find(state, "turn")).toMatchObject({ kind: "invalid", diagnostics: [{ code: "E0301" }] });
  });
});

describe("a violation", () => {
  it("can be avoided up to the point of no return", async () => {
    const stepper = stepperOf("specs/philosophers.steps", "three");
    const start = only(stepper.initialStates());
    const found = await stepper.find(start, "forall p in Phil: P(p) at one");
    const { pointOfNoReturn } =
      (await check(stepper.model, { why: true, claims: ["deadlock"] })).claims[0]?.choices ?? {};
    if (found.kind !== "found" || pointOfNoReturn === undefined) throw new Error("there is a deadlock");
    const states = [start, ...found.steps.flatMap(({ state }) => (state === undefined ? [] : [state]))];
    const last = states.at(-1) ?? start;
    expect(await stepper.avoidable(start, "deadlock")).toBe("yes");
    expect(await stepper.avoidable(last, "deadlock")).toBe("no");
    await expect(stepper.avoidable(start, "Deadlock")).rejects.toThrow("no invariant named Deadlock");
  });
});
