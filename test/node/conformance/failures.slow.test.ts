import { Mutex as Broken } from "async-mutex";
import { Mutex as Fixed } from "async-mutex-fixed";
import { afterEach, describe, expect, it, vi } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { failureOf } from "./support.js";

describe("async-mutex", () => {
  const spec = new URL("../../../examples/lock.steps", import.meta.url);
  const driver = (Mutex: typeof Broken | typeof Fixed): Driver<{ mutex: Broken | Fixed; holder: number | null }> => ({
    start: () => ({ mutex: new Mutex(), holder: null }),
    actions: {
      Acquire: (system, { c }) => void system.mutex.acquire().then(() => Object.assign(system, { holder: c })),
      Release: (system) => Object.assign(system, { holder: null }).mutex.release(),
    },
    observe: ({ mutex, holder }) => ({ holder, locked: mutex.isLocked() }),
  });

  it("0.2.4 fails after the fewest steps, and so does the replay", async () => {
    const error = await failureOf(testProgram(spec, driver(Broken)));
    const replay = ["Acquire(2)", "Acquire(3)", "Release", "Release"];
    expect(error).toMatchObject({ kind: "mismatch", replay, expected: { locked: false }, actual: { locked: true } });
    expect(error.trace.states).toHaveLength(4);
    expect((await failureOf(testProgram(spec, driver(Broken), { replay }))).message).toBe(error.message);
    expect(await testProgram(spec, driver(Fixed), { replay })).toMatchObject({ covered: 4, isComplete: false });
  });

  it("0.2.4 passes if the handover is skipped, which the result says", async () => {
    const skip = ({ action, from }: { action: string; from: Record<string, unknown> }) =>
      action === "Release" && String(from.queue) !== "";
    const coverage = await testProgram(spec, driver(Broken), { skip });
    expect(coverage).toMatchObject({ steps: 18, covered: 18, skipped: 12, isComplete: false });
  });

  it("0.2.6 passes", async () => {
    expect(await testProgram(spec, driver(Fixed))).toMatchObject({ covered: 30, isComplete: true });
  });

  it("refuses a replay that the spec does not allow", async () => {
    const test = testProgram(spec, driver(Fixed), { replay: ["Acquire(1)", "Acquire(1)"] });
    await expect(test).rejects.toThrow("`Acquire(1)`, call 2 of `replay`, is not enabled");
    await expect(testProgram(spec, driver(Fixed), { replay: ["Relase"] })).rejects.toThrow("did you mean `Release`?");
  });
});

describe("a failure", () => {
  const model = modelOf("spec S  var n: 0..3 = 0  action Up { when n < 3  n := n + 1 }  action Reset { n := 0 }");
  type System = { n: number };
  const counts = { started: 0, stopped: 0 };
  /** Calls `fail` in one of the functions, if the counter is 2. */
  const failing = (where: string, fail: () => unknown): Driver<System> => {
    const at = (name: string, { n }: System) => (name === where && n === 2 ? fail() : undefined);
    return {
      start: () => ({ n: 0 * counts.started++ }),
      stop: (system) => ++counts.stopped && at("stop", system),
      actions: { Up: (system) => ++system.n && at("Up", system), Reset: (system) => Object.assign(system, { n: 0 }) },
      observe: (system) => at("observe", system) ?? system,
    };
  };
  const spin = (): never => {
    for (;;);
  };
  afterEach(() => {
    vi.useRealTimers();
    expect(counts.stopped).toBe(counts.started);
  });

  it.each([
    ["Up", "Up did not return within 300 ms, the option `timeout`. Its promise", () => new Promise(() => {})],
    ["Up", "Up did not return within 300 ms, the option `timeout`. It was still computing", spin],
    ["observe", "After Up, `observe` did not return", spin],
    ["observe", "After Up, `observe` did not return", () => new Promise(() => {})],
  ])("is a call of %s that never returns, also with fake timers: %s", async (where, message, fail) => {
    vi.useFakeTimers();
    const error = await failureOf(testProgram(model, failing(where, fail), { timeout: 300 }));
    expect(error).toMatchObject({ kind: "timeout", replay: ["Up", "Up"], message: expect.stringContaining(message) });
  });

  it.each(["Up", "observe", "stop"])("is an exception of %s, which is its cause", async (where) => {
    const cause = new Error("broken \u001b[2J");
    const driver = failing(where, () => Promise.reject(cause));
    const error = await failureOf(testProgram(model, driver, { replay: ["Up", "Up"] }));
    expect([error.kind, error.cause]).toEqual(["error", cause]);
    expect(error.message).toContain("threw Error: broken");
    expect(error.message).not.toContain("\u001b");
  });

  it("is a value that is undefined, cyclic or not awaited", async () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    const messages = [];
    for (const n of [undefined, Number.NaN, "2", new Date(), cycle, Promise.resolve(2)]) {
      const driver = failing("observe", () => ({ n }));
      messages.push((await failureOf(testProgram(model, driver))).message.split("\n").at(-3));
    }
    expect(messages).toEqual([
      "  n  2         null      ←",
      "  n  2         NaN       ←",
      '  n  2         "2"       ←',
      "  n  2         Symbol(Date)  ←",
      "After Up, `observe` threw TypeError: the value contains itself",
      "After Up, `observe` threw TypeError: a part of the value is a promise",
    ]);
  });

  it("says if it cannot be repeated", async () => {
    let left = 1;
    const driver = failing("observe", () => (left-- > 0 ? { n: 0 } : undefined));
    expect((await failureOf(testProgram(model, driver))).message).toContain("passed when they were repeated");
  });

  it("at the start has no steps", async () => {
    const driver = { ...failing("", spin), observe: () => ({ n: 1 }) };
    const { message, replay } = await failureOf(testProgram(model, driver));
    expect([message.split("\n")[0], replay]).toEqual(["The program differs from S at its start:", []]);
    await failureOf(testProgram(model, driver, { replay }));
  });
});

it("a replay repeats an outcome that binds no name", async () => {
  const model = modelOf("spec S  var x: 0..2 = 0  action Poll { either { pick m in 1..2 { x := m } } or { x := 0 } }");
  const actions: Driver<object>["actions"] = { Poll: (system, _, { m }) => Object.assign(system, { x: m ?? 2 }) };
  const driver = { start: () => ({ x: 0 }), actions, observe: (system: object) => system };
  const { replay } = await failureOf(testProgram(model, driver));
  expect(replay).toEqual(["Poll with no m"]);
  await failureOf(testProgram(model, driver, { replay }));
});

it("a test is incomplete if the time cuts an endless model", async () => {
  const endless = modelOf("spec E  var n: int = 0  action Add(by in 1..2) { n := n + by }  action Reset { n := 0 }");
  const driver: Driver<{ n: number }> = {
    start: () => ({ n: 0 }),
    actions: {
      Add: (system, { by }: { by: number }) => Object.assign(system, { n: system.n + by }),
      Reset: async (system) => Object.assign(system, { n: 0 }),
    },
    observe: async ({ n }) => ({ n }),
  };
  expect((await testProgram(endless, driver, { seconds: 0.05, timeout: Infinity })).isComplete).toBe(false);
});
