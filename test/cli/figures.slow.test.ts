import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { folderWith, light, long, race } from "./specs.js";

describe("tables and pictures", () => {
  it.each([
    ["csv", ["--column", "P(2)", "--column", "count - 1"], "4,P(2): write → done,2 writes 1,done,0,Both fails"],
    ["svg", [], "Both is violated"],
  ])("are the same in %s for a check and its saved run", (format, columns, part) => {
    const cwd = folderWith({ "race.steps": race });
    const checked = everystep(["check", "race.steps", "-o", "race.run", "-f", format, ...columns], { cwd });
    expect(checked).toMatchObject({ status: 1, stdout: expect.stringContaining(part) });
    expect(checked.stderr).toContain("Fails, as expected: Both.");
    expect(everystep(["trace", "race.run", "-f", format, ...columns], { cwd })).toEqual({
      status: 0,
      stdout: checked.stdout,
      stderr: "",
    });
  });

  it("show the last run of a simulation", () => {
    const cwd = folderWith({ "light.steps": light });
    const { status, stdout, stderr } = everystep(["simulate", "light.steps", "--steps", "1", "-f", "csv"], { cwd });
    expect([status, stdout]).toEqual([0, "state,step,on[1],note\n0,initial state,false,\n1,Switch(1),true,\n"]);
    expect(stderr).toContain("No violation found");
  });

  it.each([
    [["-f", "csv", "--column", "w[1]"], "E0203"],
    [["--column", "w[1]"], "E0203"],
    [["-f", "mermaid", "--column", "v"], "needs '--format text' or '--format markdown' or '--format csv'"],
  ])("refuse %j before the search", (options, message) => {
    const cwd = folderWith({ "long.steps": long });
    expect(everystep(["check", "long.steps", ...options], { cwd })).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining(message),
    });
  });
});

describe("--format scene", () => {
  it("draws the last state of a check, and the same of its saved run", () => {
    const cwd = folderWith({});
    const check = ["check", join(root, "examples/byzantine.steps"), "-m", "three", "--workers", "1"];
    const { stdout } = everystep([...check, "--out", "a.run", "--format", "scene"], { cwd });
    expect(stdout).toMatch(/^<svg[^>]* width="960" height="540".*✗ Zoe.*Obedience is violated/s);
    expect(everystep(["trace", "a.run", "--format", "scene"], { cwd })).toMatchObject({ status: 0, stdout });
  });

  it("draws processes that share memory", () => {
    const { stdout } = everystep(["check", join(root, "examples/01-counter.steps"), "--format", "scene"]);
    expect(stdout).toContain('class="cell last-write');
    expect(stdout.match(/class="actor/g)).toHaveLength(2);
  });

  it("says why a trace has no scene", () => {
    expect(everystep(["check", join(root, "examples/06-boat.steps"), "--format", "scene"])).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining("This trace has no scene: it has neither messages nor several processes."),
    });
  });
});
