import { describe, expect, it } from "vitest";
import { checkProgram } from "../../../src/node/conformance/check-program.js";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { planPaths } from "../../../src/node/conformance/itf-paths.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { failureOf } from "./support.js";

const FAST = { timeout: Infinity, pairs: false };
const COUNTER = {
  command: ["python3", "test/node/conformance/programs/counter.py"],
  typed: [],
  timeout: 600,
  pairs: false,
};

/** Counts up to `most`. */
function counting(most = Infinity): Driver<{ n: number }> {
  return {
    start: () => ({ n: 0 }),
    actions: { Up: (system) => (system.n = Math.min(system.n + 1, most)) },
    observe: (system) => system,
  };
}

const ups = (count: number): string[] => Array(count).fill("Up");

describe("a finite model is tested beyond its bounds", () => {
  const spec = "spec S  var n: int = 0  action Up { when n < 6  n += 1 }  constraint Small: n < 5";
  const model = modelOf(`${spec}  model m { bounded numbers 2 }`);

  it("by `paths`", () => {
    expect(planPaths(model, {}).coverage).toEqual(planPaths(modelOf(spec), {}).coverage);
  });

  it("by `testProgram`", async () => {
    expect((await failureOf(testProgram(model, counting(4), FAST))).replay).toEqual(ups(5));
    expect(await testProgram(model, counting(), { ...FAST, replay: ups(5) })).toMatchObject({ steps: 5, length: 5 });
  });

  it("by `conform --program`", async () => {
    expect(await checkProgram(model, COUNTER)).toMatchObject({ status: "matches", coverage: { steps: 5 } });
    expect(await checkProgram(model, { ...COUNTER, replay: ups(5) })).toMatchObject({ status: "matches" });
  });
});

describe("an endless model", () => {
  const endless = (bound: number) =>
    modelOf(`spec S  var n: int = 0  var log: seq of bool = []
      action Up { n += 1  log := append(log, true) }  model m { bounded numbers ${bound} }`);

  it("is tested within its bounds, and the report says so", async () => {
    const report = expect.stringContaining("within the bounds numbers=2, because the whole model is too large");
    expect(await testProgram(endless(2), counting(), FAST)).toMatchObject({ steps: 3, isComplete: true, report });
    expect(planPaths(endless(2), {}).coverage).toMatchObject({ steps: 3, report });
  });

  it("also if only the number of its steps shows that, and if the test has a length", async () => {
    const model = modelOf(textOf("test/node/conformance/programs/counter.steps"));
    const { status, report } = await checkProgram(model, { ...COUNTER, maxSteps: 50 });
    expect([status, report]).toEqual(["matches", expect.stringMatching(/each step within the bounds.*all 3 steps/s)]);
  });

  it("also if a number overflows beyond them", () => {
    const model = modelOf("spec S  var n: int = 1  action Double { n := 2 * n }  model m { bounded numbers 2 }");
    expect(planPaths(model, {}).coverage.report).toContain("because the whole model has an error");
  });

  it("is tested in its nearest states with `maxStates`", async () => {
    expect(await testProgram(endless(2), counting(), { ...FAST, maxStates: 9 })).toMatchObject({ steps: 9 });
    expect(await checkProgram(endless(2), { ...COUNTER, maxStates: 9 })).toMatchObject({ coverage: { steps: 9 } });
  });

  it("replays a path beyond its bounds, and one within them that leaves the nearest states", async () => {
    expect(await checkProgram(endless(2), { ...COUNTER, replay: ups(9) })).toMatchObject({ status: "matches" });
    const replay = ups(1100);
    expect(await testProgram(endless(1100), counting(), { ...FAST, replay })).toMatchObject({ length: 1100 });
  });
});
