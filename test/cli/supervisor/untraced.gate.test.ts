import { describe, expect, it } from "vitest";
import { endedBy, run, STOPPED } from "./untraced.js";

describe.each([
  ["time", " --time 1h"],
  ["signal", ""],
] as const)("if %s ends the description of a trace", (end, limit) => {
  const stopped = (line: string) => run(`${line} --workers 1${limit}`, endedBy(end));

  it("JSON has the claim and the reason", () => {
    const { status, stdout } = stopped("check invariant.steps --format json");
    const failed = { name: "I", status: "fails", reason: STOPPED };
    expect([status, JSON.parse(stdout)]).toMatchObject([1, { status: "fails", claims: [{}, failed] }]);
  });

  it("`test` fails", () => {
    const { status, stdout } = stopped("test invariant.steps");
    expect([status, stdout]).toEqual([1, expect.stringContaining("found so far: a violation of I")]);
  });
});

it.each(["", " -simulate"])("`tlc%s` has the status of the violation after a signal", (flag) => {
  const { status, stdout } = run(`tlc -config Only.cfg${flag} M.tla`, endedBy("signal"));
  expect([status, stdout]).toEqual([12, expect.stringContaining("Invariant Young is violated.")]);
});
