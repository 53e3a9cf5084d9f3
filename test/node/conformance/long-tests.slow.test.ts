import { MessageChannel } from "node:worker_threads";
import { describe, expect, it, vi } from "vitest";
import { formatDriverTypes } from "../../../src/node/conformance/driver-types.js";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { failureOf } from "./support.js";

const model = modelOf(`spec Dials  var count: 1..3 -> 0..5 = [_: 0]
  action Up(i in 1..3) { when count[i] < 5  count[i] += 1 }
  action Reset(i in 1..3) { count[i] := 0 }`);
type System = { count: number[] };

/** From the 2,500th call on, `late` gets each increment to run. By then, the calls of a path share one time limit. */
function driverOf(late: (increment: () => void) => unknown): Driver<System> {
  let calls = 0;
  return {
    start: () => ({ count: [0, 0, 0] }),
    actions: {
      Up({ count }, { i }) {
        const increment = () => void count.splice(Number(i) - 1, 1, (count[Number(i) - 1] ?? 0) + 1);
        return ++calls < 2500 ? increment() : late(increment);
      },
      Reset: ({ count }, { i }) => {
        calls += 1;
        count[Number(i) - 1] = 0;
      },
    },
    observe: (system) => system,
  };
}

describe("a long test", () => {
  it("takes synchronous calls without a turn of the event loop between them", async () => {
    let [turns, calls] = [0, 0];
    const count = () => {
      turns += 1;
      timer = setImmediate(count);
    };
    let timer = setImmediate(count);
    let first: number | undefined;
    const driver = driverOf((increment) => {
      first ??= turns;
      calls += 1;
      increment();
    });
    expect((await testProgram(model, driver, { timeout: 60_000 })).isComplete).toBe(true);
    clearImmediate(timer);
    expect(turns - (first ?? 0)).toBeLessThan(calls / 2);
  });

  it.each<[string, (run: () => void) => unknown]>([
    ["a promise", (run) => Promise.resolve().then(run)],
    ["a promise that is not returned", (run) => void Promise.resolve().then(run)],
    ["a microtask", (run) => queueMicrotask(run)],
    ["a tick", (run) => process.nextTick(run)],
    ["an immediate", (run) => void setImmediate(run)],
  ])("waits for %s", async (_, late) => {
    expect((await testProgram(model, driverOf(late), { timeout: Infinity })).isComplete).toBe(true);
  });

  it("waits for a message to a port that was open before", async () => {
    const { port1, port2 } = new MessageChannel();
    const due: (() => void)[] = [];
    port2.on("message", () => due.shift()?.());
    const driver = driverOf((increment) => port1.postMessage(due.push(increment)));
    const coverage = await testProgram(model, driver, { timeout: Infinity }).finally(() => port1.close());
    expect(coverage.isComplete).toBe(true);
  });

  it.each<[string, () => unknown]>([
    ["mismatch", () => {}],
    ["error", () => expect.unreachable()],
    ["timeout", () => new Promise(() => {})],
    [
      "timeout",
      () => {
        for (;;);
      },
    ],
  ])("finds a late %s", async (kind, late) => {
    const timeout = kind === "timeout" ? 300 : 60_000;
    expect(await failureOf(testProgram(model, driverOf(late), { timeout }))).toMatchObject({ kind });
  });

  it("prints its progress only on a terminal", async () => {
    const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const slow = () => {
      const driver = driverOf((increment) => increment());
      let isFirst = true;
      const stop = () =>
        new Promise((resolve) => setTimeout(resolve, isFirst ? 2100 : 0)).then(() => (isFirst = false));
      return testProgram(model, { ...driver, stop }, { timeout: Infinity, maxSteps: 100 });
    };
    vi.stubEnv("FORCE_TTY", "");
    await slow();
    const silent = write.mock.calls.length;
    vi.stubEnv("FORCE_TTY", "true");
    await slow();
    const lines = write.mock.calls.map(([text]) => text);
    write.mockRestore();
    vi.unstubAllEnvs();
    expect(lines[0]).toMatch(/^everystep: \d+ of 1,188 steps of Dials are covered after \d+ s\n$/);
    expect(silent).toBe(0);
  });
});

it("the types of a driver have the names of the spec, unless the module needs them", () => {
  const types = formatDriverTypes(
    modelOf(`spec S  type Receipt = {job: 1..2, late: bool}  type Job = idle | held(by: Receipt)  type State = on | off
      var job: bool -> Job = [_: idle]  var state: State = on  action Hold(r in Receipt) { job[true] := held(r) }`),
  );
  expect(types).toContain("export type Receipt = { job: number; late: boolean };");
  expect(types).toContain('export type Job = "idle" | { tag: "held"; value: { by: Receipt } };');
  expect(types).toContain("  job: Map<boolean, Job>;\n  state: StateValue;");
  expect(types).toContain("job?: Iterable<readonly [boolean, ObservedJob]>");
  expect(types).toContain("args: { r: Receipt }");
});
