import { describe, expect, it } from "vitest";
import { endedBy, run, STOPPED } from "./untraced.js";

describe.each([
  ["time", " --time 1h"],
  ["signal", ""],
] as const)("if %s ends the description of a trace", (end, limit) => {
  const stopped = (line: string) => run(`${line} --workers 1${limit}`, endedBy(end));

  it.each([
    ["invariant.steps", "Fails: I."],
    ["deadlock.steps", "Fails: deadlock."],
    ["assert.steps", "Fails: an assertion in a step."],
    ["property.steps", "Fails: P."],
    ["possible.steps", "Fails: P."],
    ["invariant.steps --hunt --seed 0", "Fails: I."],
    ["M.tla --max-states 101000", "Fails: Young."],
    ["double.steps --hunt --seed 0", "Fails: Young."],
  ])("`check %s` fails", (line, verdict) => {
    const { status, stdout } = stopped(`check ${line}`);
    expect([status, stdout]).toEqual([1, expect.stringContaining(verdict)]);
    expect(stdout).toContain(STOPPED);
  });

  it("`simulate` fails, and names its seed", () => {
    const { status, stdout } = stopped("simulate invariant.steps --seed 7");
    expect([status, stdout]).toEqual([1, expect.stringMatching(/described the trace.*Fails: I\..*--seed 7/s)]);
  });
});

it("a random run fails in a state that is too large for the memory", () => {
  const { status, stdout } = run("check M.tla --max-states 101000 --memory 300m --workers 1");
  expect([status, stdout]).toEqual([1, expect.stringContaining("Fails: Young.")]);
});
