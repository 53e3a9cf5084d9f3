import { describe, expect, test, vi } from "vitest";
import type { InternalOptions } from "../../src/check/options.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { check } from "../../src/features/assembly/check.js";
import { compile, formatReport, type Progress } from "../../src/index.js";
import { useCountingClock } from "../support/clock.js";
import { byGroup } from "../support/remarks.js";

const modelOf = (text: string): Outline => present(compile(text).model);

async function reportsOf(model: Outline, more: InternalOptions = {}): Promise<Progress[]> {
  const reports: Progress[] = [];
  const options: InternalOptions = { ...more, isSupervised: true, onProgress: (now) => void reports.push(now) };
  await check(model, options);
  return reports;
}

describe("an activity", () => {
  const counter = (max: number, claim: string): Outline =>
    modelOf(`spec Up
var x: 0..${max} = 0
fair action Up { when x < ${max}  x += 1 }
done when x == ${max}
${claim}`);

  test("is reported for a pause of the search, and for the last check of liveness", async () => {
    const reports = await reportsOf(counter(70_000, "property Ends: eventually x == 70000"));
    const counts = reports.filter(({ activity }) => activity === "checking liveness").map(({ states }) => states);
    expect([...new Set(counts)]).toEqual([65_537, 70_001]);
    expect(reports[0]).toMatchObject({ states: 0, isAmongInitial: true });
    expect(reports.find(({ isAmongInitial }) => !isAmongInitial)).toEqual({
      states: 1,
      steps: 0,
      depth: 1,
      queue: 1,
      seconds: expect.any(Number),
    });
  });

  test.each([
    ["checking an inductive step", "inductive invariant I: x >= 0", {}],
    ["finding the point of no return", "invariant I: x < 20", { why: true }],
    ["saving a checkpoint", "", { keeper: { due: () => true, keep: vi.fn() } }],
    ["preparing the report", "", {}],
  ])("is %s", async (expected, claim, options) => {
    useCountingClock(20);
    const reports = await reportsOf(counter(30, claim), options);
    expect(reports.map(({ activity }) => activity)).toContain(expected);
  });
});

describe("a wide step", () => {
  const late = (choices: number): Outline =>
    modelOf(`spec Late
var x: 0..20 = 0
action Up { x := (x + 1) mod 21 }
action Wide { when x == 20  pick a in 1..1000 { pick b in 1..${choices} { x := (a + b) mod 7 } } }
action Reset { x := 0 }`);

  test.each(["generated", "reference"] as const)("is named with its own branches: %s", async (engine) => {
    const model = late(1000);
    const result = await check(model, { engine });
    expect(result).toMatchObject({ status: "holds", counts: { states: 21, steps: 1_000_042 } });
    expect(formatReport(result)).toContain("Wide has 1,000,000 branches in one state");
    expect(byGroup(result).notes.map(({ span }) => model.source.lineOf(span.start))).toEqual([4]);
  });

  test("has at least a million branches", async () => {
    expect(byGroup(await check(late(999))).notes).toEqual([]);
  });

  test("is named while it runs, and can be interrupted", async () => {
    useCountingClock(40);
    const controller = new AbortController();
    const options: InternalOptions = { signal: controller.signal, onSlowdown: () => controller.abort() };
    const onProgress = vi.fn();
    const result = await check(late(100_000), { ...options, onProgress });
    expect(onProgress.mock.lastCall?.[0].activity).toMatch(/^taking the branches of Wide, [\d,]+ so far$/);
    expect(result).toMatchObject({ status: "incomplete", counts: { states: 21 } });
    expect(formatReport(result)).toContain("Wide has at least");
  });
});
