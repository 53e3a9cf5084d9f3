import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../cli/specs.js";
import { everystep } from "../support/command.js";
import { usePatientSupervisor } from "../support/command-clock.js";

const FILES = {
  "main.steps": 'spec Counter\nconst N = 3\ninclude "steps.steps"\ninclude "models.steps"\n',
  "steps.steps": 'part of "main.steps"\nvar k: 0..N = 0\naction Up { when k < N  k += 1 }\n',
  "models.steps": `part of "main.steps"
invariant Small: k <= N
model ends { holds Small  deadlock }
model short like ends with N = 1 { deadlock }
`,
};

function project(more: Readonly<Record<string, string>> = {}) {
  const cwd = folderWith({ ...FILES, ...more });
  const write = (path: string, text: string): void => writeFileSync(join(cwd, path), text);
  return { cwd, write, run: (...args: string[]) => everystep(args, { cwd }) };
}

test("`test` takes the models of a part, and fails for a part that no spec includes", () => {
  const { write, run } = project();
  expect(run("test", ".")).toMatchObject({ status: 0, stdout: expect.stringContaining("2 passed") });
  expect(run("test", ".", "--shard", "2/2").stdout).toMatch(/short.*1 passed/s);
  write("forgotten.steps", 'part of "main.steps"\nmodel other {}\n');
  expect(run("test", ".").stdout).toMatch(/forgotten.steps\s+error E0243.*2 passed, 1 failed/s);
});

test("`test` takes a run of a part", () => {
  const { run } = project({ "models.steps": `${FILES["models.steps"]}run far in model short { Up  Up }\n` });
  expect(run("test", ".")).toMatchObject({ status: 1, stdout: expect.stringContaining("line 5 of models.steps") });
});

test("a saved run has all parts", () => {
  const { cwd, run } = project();
  run("check", "main.steps", "--const", "N=2", "--out", "a.run");
  for (const name of Object.keys(FILES)) rmSync(join(cwd, name));
  expect(run("trace", "a.run").stdout).toContain("line 3 of steps.steps: when k < N");
  expect(run("trace", "a.run", "--format", "csv", "--column", "k + N").stdout).toContain("2,Up,4,deadlock");
});

test("a checkpoint is refused if a part has changed", () => {
  usePatientSupervisor();
  const { write, run } = project();
  const options = ["--const", "N=900000000", "--checkpoint", "a.saved", "--time", "1ms", "--workers", "2"];
  expect(run("check", "main.steps", ...options).stdout).toContain("Incomplete");
  write("steps.steps", FILES["steps.steps"].replace("+= 1", "+= 2"));
  expect(run("check", "--resume", "a.saved").stderr).toContain("E0763: `steps.steps` has changed");
});

test("`mutate` names the part of a change", () => {
  const { mutants } = JSON.parse(project().run("mutate", "main.steps", "--no-deadlock", "--format", "json").stdout);
  expect(mutants).toContainEqual(expect.objectContaining({ file: "steps.steps", line: 3, description: "`<` to `<=`" }));
});

test("`fmt` lists the parts that it skips", () => {
  const { run } = project({
    "steps.steps": `${FILES["steps.steps"]}include "more.steps"\ninclude "missing.steps"\ninclude ".env"\n`,
    ".env": "KEY=1\n",
    "more.steps": 'part of "main.steps"\nconst   M=1\n',
  });
  for (const options of [["--check"], []]) {
    const { status, stdout } = run("fmt", ...options, "main.steps", "./models.steps");
    expect([status, stdout.split("their folder too:\n")[1]]).toEqual([0, "  steps.steps\n  more.steps\n"]);
  }
  const { status, stdout } = run("fmt", "--check", ".");
  expect([status, stdout]).toEqual([1, "not formatted: more.steps\n4 files, 1 not formatted\n"]);
});

test("--root confines parts", () => {
  const { run } = project({
    "other/spec.steps": 'spec Other\nconst N = 1\ninclude "../steps.steps"\ndone when true\n',
  });
  expect(run("check", "other/spec.steps").stderr).toMatch(/E0240.*is outside the folder/);
  expect(run("check", "other/spec.steps", "--root", ".").status).toBe(0);
});
