import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { folderWith } from "./specs.js";

const spec = join(root, "examples/04-peterson.steps");

describe("everystep step", () => {
  it("ends with status 0 when the commands end, or at `quit`", () => {
    const ended = everystep(["step", spec], { input: "1\nquit\n2\n" });
    expect([ended.status, ended.stderr]).toEqual([0, ""]);
    expect(ended.stdout).toMatch(/\n> 1\n\nState 1, after P\(0\): /);
    expect(ended.stdout).toMatch(/\n> quit\n$/);
    expect(everystep(["step", spec]).status).toBe(0);
  });

  it("goes on after a wrong command, and ends with status 2", () => {
    const { status, stdout } = everystep(["step", spec], { input: "7\nprint trun\n1" });
    expect(status).toBe(2);
    expect(stdout).toContain("there is no step 7 here");
    expect(stdout).toContain("did you mean `turn`?");
    expect(stdout).toContain("State 1");
  });

  it("saves a trace that `trace` shows and `--from` takes up, also in another model", () => {
    const cwd = folderWith({});
    everystep(["step", spec, "--model", "swapped"], { cwd, input: "1 1 1 1\nsave a.run\n" });
    expect(everystep(["trace", "a.run"], { cwd }).stdout).toMatch(/LastState is reached after 4 steps.*one walk/s);
    const again = everystep(["step", spec, "--model", "swapped", "--from", "a.run"], { cwd });
    expect(again.stdout).toContain("State 4, after P(0): wait → cs");
    const other = everystep(["step", spec, "--model", "right", "--from", "a.run"], { cwd });
    expect([other.status, other.stdout]).toEqual([0, expect.stringContaining("The states first differ in state 2")]);
    const foreign = everystep(["step", join(root, "specs/byzantine.steps"), "--from", "a.run"], { cwd });
    expect([foreign.status, foreign.stderr]).toEqual([2, expect.stringContaining("error E0724")]);
    expect(everystep(["step", spec], { cwd, input: "save no/folder.run\n" })).toMatchObject({ status: 2 });
  });

  it("prints the steps as a run, and says if it needs other constants", () => {
    const cwd = folderWith({ "a.steps": "spec A\nconst N = 1\nvar x: 0..9 = 0\naction Set(n in 1..N) { x := n }\n" });
    const { stdout } = everystep(["step", "a.steps", "--const", "N=2"], { cwd, input: "Set(_)\nuntil x == 2\nrun\n" });
    expect(stdout).toContain("// It needs a model with the values of `--const`.\nrun walk {\n  Set(2)\n}\n");
  });

  it("saves the first violation of each claim, and the whole walk", () => {
    const cwd = folderWith({
      "a.steps": `spec Count
var x: 0..9 = 0
action Up { when x < 9  x += 1 }
invariant NotOne: x != 1
invariant Low: x < 2
invariant Started: x > 0
step invariant Early: x' != 3
`,
    });
    everystep(["step", "a.steps"], { cwd, input: "1 1 1 1\nsave a.run\n" });
    const { stdout } = everystep(["trace", "a.run"], { cwd });
    expect(stdout.match(/^\w+ (fails|is reached) .*:$/gm)).toEqual([
      "Started fails in an initial state:",
      "NotOne fails after 1 step:",
      "Low fails after 2 steps:",
      "Early fails after 3 steps:",
      "LastState is reached after 4 steps:",
    ]);
    expect(JSON.parse(everystep(["trace", "a.run", "-f", "itf"], { cwd }).stdout).states).toHaveLength(5);
    expect(everystep(["step", "a.steps", "--from", "a.run"], { cwd }).stdout).toContain("State 4");
  });

  it("takes up the steps of a saved trace, also if others lead to the same states", () => {
    const cwd = folderWith({
      "twins.steps": "spec Twins\nvar x: 0..1 = 0\naction One { x := 1 }\naction Two { x := 1 }\ninvariant I: x < 2\n",
    });
    everystep(["step", "twins.steps"], { cwd, input: "Two\nsave a.run\n" });
    expect(everystep(["step", "twins.steps", "--from", "a.run"], { cwd }).stdout).toContain("State 1, after Two");
  });
});
