import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { ProgramOptions } from "../../../src/node/conformance/check-program.js";
import { Child } from "../../../src/node/conformance/child.js";
import { notStarted } from "../../../src/node/conformance/errors.js";
import { temporaryFolder } from "../../support/files.js";
import { modelOf } from "../../support/spec.js";
import { dial, FOLDER, inFolder, test } from "./program-reports.js";
import { moduleOf, reportOn } from "./support.js";

describe("a late bug is found and shortened", () => {
  it("in a counter", async () => {
    expect((await test("bulb")).failure?.replay).toEqual(Array(8).fill("Flip"));
  });
});

describe("the budget", () => {
  const command = ["bash", `${FOLDER}/dial.sh`];

  it.each<[Partial<ProgramOptions>, RegExp]>([
    [{ maxSteps: 2 }, /^undecided\n.*before it had tried every step/],
    [{ time: 1e-9 }, /^undecided\n/],
    [{ maxSteps: 2500, seed: 7 }, /^matches\n.*with 2,500 steps cover all 4 steps.*with the seed 7/s],
    [{ pairs: false }, /^matches\n.*with 4 steps covers all 4 steps[^\n]*\n$/s],
  ])("%j", async (options, report) => {
    expect(await reportOn(dial, [], { command, ...options })).toMatch(report);
  });
});

it("a crash that keeps the next process from starting is reported as it was", async () => {
  const command = inFolder("python3", join(process.cwd(), FOLDER, "locked.py"), "crash");
  const report = await reportOn(dial, [], { command });
  expect(report).toMatch(/after 3 steps.*could not start.*the real bug.*--replay Up --replay Up --replay Down/s);
  expect(report).not.toContain("FileExistsError");
});

it("an action that no state enables makes the test undecided", async () => {
  const { status, report, coverage } = await test("shelf", { pairs: false });
  expect([status, report]).toEqual(["undecided", expect.stringContaining("never called `Evict`")]);
  expect(coverage?.actions).toContainEqual({ name: "Evict", steps: 0, covered: 0 });
});

it.each([
  ["Never", /^undecided\n.*never called `Never`/],
  ["Terminating", /^matches\n/],
])("in TLA+, so does any disabled action but the stuttering at the end of PlusCal: %s", async (name, report) => {
  const model = moduleOf(`VARIABLE isOn\nInit == isOn = FALSE\nFlip == isOn' = ~isOn
${name} == isOn \\notin BOOLEAN /\\ UNCHANGED isOn\nNext == Flip \\/ ${name}`);
  expect(await reportOn(model, [], { command: ["python3", `${FOLDER}/bulb.py`], pairs: false })).toMatch(report);
});

describe("only an action that is idle on purpose need not be called", () => {
  const options = { command: ["python3", `${FOLDER}/bulb.py`], pairs: false };
  const [passes, isOpen] = [/^matches\n.*Idle on purpose, and never called: `/s, /^undecided\n.*never called `Bad`/];

  it.each([
    ["action Bad { when Buggy  isOn := false }", passes],
    ["action Arm { when Buggy  isArmed := true }  action Bad { when isArmed  isOn := false }", passes],
    ["process P { a: when Buggy  b: isOn := false  on crash { when Buggy  goto a } }", passes],
    ["action Bad { when N > 2  isOn := false }", isOpen],
    ["action Bad { when isOn and not isOn  isOn := false }", isOpen],
    ["action Bad { when isArmed  isOn := false }", isOpen],
  ])("%s", async (steps, report) => {
    const model = modelOf(`spec S  const Buggy = false  const N = 2  var isOn: bool = false  var isArmed: bool = false
      action Flip { isOn := not isOn  if N > 2 { isArmed := ${!steps.includes("Arm ")} } }  ${steps}`);
    expect(await reportOn(model, [], options)).toMatch(report);
  });

  it.each([
    ["Buggy", "Flip \\/ Bad", passes],
    ["Buggy", "isOn \\in BOOLEAN /\\ (Flip \\/ Bad)", passes],
    ["N > 2", "Flip \\/ Bad", isOpen],
    ["N > 2", "isOn \\in BOOLEAN /\\ (Flip \\/ Bad)", isOpen],
  ])("in TLA+: %s, %s", async (guard, next, report) => {
    const model = moduleOf(
      `CONSTANTS Buggy, N\nVARIABLE isOn\nInit == isOn = FALSE\nFlip == isOn' = ~isOn
Bad == ${guard} /\\ isOn' = FALSE\nNext == ${next}`,
      "INIT Init NEXT Next CONSTANTS Buggy = FALSE N = 2",
    );
    expect(await reportOn(model, [], options)).toMatch(report);
  });
});

it("an interrupt does not hide the wrong answer that arrives with it", async () => {
  let stop = (): void => {};
  const { ask } = Child.prototype;
  const spy = vi.spyOn(Child.prototype, "ask").mockImplementation(async function (this: Child, members) {
    const answer = await ask.call(this, members);
    if (members.includes("Up")) stop();
    return answer;
  });
  onTestFinished(() => spy.mockRestore());
  const script = `read line; echo '{"id":1,"state":{"n":0}}'; read line; echo '{"id":2,"state":{"n":0}}'; read line; :`;
  const report = await reportOn(dial, [], { command: ["sh", "-c", script], onBegin: (given) => (stop = given) });
  expect(report).toMatch(/^fails\n.*after 1 step.*interrupted, so the path was not shortened/s);
});

it("a program can open its streams by name", async () => {
  const command = ["bash", "-c", `exec bash ${FOLDER}/dial.sh < /dev/stdin > /dev/stdout`];
  expect(await reportOn(dial, [], { command, pairs: false })).toMatch(
    /^matches\n.*on the tested paths, which took each step at least once/,
  );
});

it("a crash after a choice that the true state may not allow is undecided", async () => {
  const { status, report } = await test("box");
  expect([status, report]).toEqual(["undecided", expect.stringMatching(/may have used `m`.*KeyError: 1/s)]);
});

it.each([
  ['"state":{"n":9007199254740993}', /^fails\n.*n +0 +9007199254740993 +←/s],
  ['"state":{"n":"9007199254740993"}', /^fails\n.*n +0 +"9007199254740993" +←/s],
  ['"state":{"n":0.12345678901234567890}', /^fails\n.*n +0 +0\.1234567890123456\d +←/s],
  ['"state":{"n":0},"error":""', /^fails\n.*an error without a text.*write `null`/s],
])("shows what is wrong with the answer %s", async (members, report) => {
  const command = ["sh", "-c", 'read line; echo "$0"; read line', `{"id":1,${members}}`];
  expect(await reportOn(dial, [], { command, replay: [] })).toMatch(report);
});

it.each([
  ["#!/bin/sh\r\n", /interpreter of its first line.*is missing\nhint: the script has CRLF/],
  ["#!/no/such/shell\n", /interpreter of its first line, `#!\/no\/such\/shell`, is missing/],
])("names the missing interpreter of the script %j", async (text, report) => {
  const file = join(temporaryFolder(), "driver.sh");
  writeFileSync(file, text, { mode: 0o755 });
  expect(await reportOn(dial, [], { command: [file] })).toMatch(report);
});

it.each(["ENOENT", "EINVAL"])("advises `cmd /c` on Windows after %s", (code) => {
  expect(notStarted("npx", code, "win32").diagnostic.hint).toContain("`cmd /c`");
});
