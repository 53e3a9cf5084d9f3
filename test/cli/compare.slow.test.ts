import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { folderWith } from "./specs.js";

const peterson = join(root, "examples/04-peterson.steps");
const swapped = ["compare", peterson, "--model", "swapped"];

describe("everystep compare", () => {
  it("ends with status 1 only if the replay still fails", () => {
    const blocked = everystep([...swapped, "--with", "right"]);
    expect([blocked.status, blocked.stdout]).toEqual([0, expect.stringContaining("`P(1): wait → cs`, is blocked")]);
    expect(everystep([...swapped, "--with", "swapped"]).status).toBe(1);
  });

  it("draws the comparison that the model declares, unless options name another one", () => {
    const generals = ["compare", join(root, "specs/byzantine.steps")];
    const { status, stdout } = everystep([...generals, "--format", "svg"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^<svg.*<title>What Zoe cannot tell apart<.*Found.*model three_false_commander/s);
    expect(everystep([...generals, "--with", "four"]).stdout).toMatch(
      /Step 3, `Obey\(Michael\)`.*\n.*\nEnabled instead: .*retreat\S* to Zoe, sends .*attack\S* to John\./,
    );
  });

  it("has a status for found, none and undecided", () => {
    const cwd = folderWith({});
    everystep(["step", peterson, "--const", "Swapped=true"], { cwd, input: "1 P(0)\nsave a.run\n" });
    const ask = (...more: string[]) =>
      everystep(["compare", peterson, "--from", "a.run", "--view", "turn", "--ends", ...more], { cwd });
    // Without a model in the command, the search has the constants of the run.
    expect(ask("Swapped")).toMatchObject({ status: 0, stdout: expect.stringContaining("another run") });
    expect(ask("flag[0]", "--with", "right").stdout).toMatch(/with Swapped = false.*Found/s);
    expect(ask("turn == 0")).toMatchObject({ status: 1, stdout: expect.stringContaining("knows that it is false") });
    expect(ask("turn == 0", "--max-states", "3")).toMatchObject({
      status: 3,
      stdout: expect.stringContaining("Undecided"),
    });
  });

  it("finds the trace of a claim that lies beyond a deadlock", () => {
    const steps = "action Up { when x < 3  x := x + 1 }\naction Stop { when x == 0  x := 4 }";
    const cwd = folderWith({ "a.steps": `spec A\nvar x: 0..4 = 0\n${steps}\nreachable Three: x == 3\n` });
    const found = everystep(["compare", "a.steps", "--claim", "Three", "--view", "x", "--ends", "true"], { cwd });
    expect(found).toMatchObject({ status: 0, stdout: expect.stringContaining("x: 2 → 3") });
  });

  it.each([
    [["--view", "turn"], "`--view` and `--ends` need each other"],
    [["--view", "trun", "--ends", "true"], "did you mean `turn`?"],
    [["--view", "1 div turn", "--ends", "true"], "the view has no value in state 0"],
    [["--model", "right", "--with", "swapped", "--claim", "MutualExclusion"], "has no trace of `MutualExclusion`"],
  ])("refuses %j", (options, message) => {
    expect(everystep([...swapped, ...options])).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining(message),
    });
  });
});
