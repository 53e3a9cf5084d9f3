import { mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { everystep } from "../support/command.js";
import { usePatientSupervisor } from "../support/command-clock.js";
import { temporaryFolder } from "../support/files.js";

const LIBRARY = "spec Sizes\nconst N = 3\ntype Count = 0..N\ndef share(k) = 10 div (N - k)\n";
const SPEC = `spec Counter
import "lib/sizes.steps" as S
var k: S.Count = 0
action Up { when k < S.N  k := k + 1 }
done when true
invariant Small: k <= S.N
invariant Shared: S.share(k) >= 0
model small { holds Small }
`;

function project(spec = SPEC) {
  const cwd = temporaryFolder();
  const write = (path: string, text: string): void => writeFileSync(join(cwd, path), text);
  mkdirSync(join(cwd, "lib"));
  write("lib/sizes.steps", LIBRARY);
  write("main.steps", spec);
  return { cwd, write, run: (...args: string[]) => everystep(args, { cwd, input: "" }) };
}

test("a saved run holds all files and the values of --const", () => {
  const { cwd, write, run } = project();
  const checked = run("check", "main.steps", "--const", "S.N=2", "--claim", "Shared", "--out", "a.run", "-f", "json");
  expect(JSON.parse(checked.stdout).faults[0].at).toMatchObject({ file: "lib/sizes.steps", start: { line: 4 } });
  write("lib/sizes.steps", LIBRARY.replace("(N - k)", "2"));
  expect(run("step", "main.steps", "--from", "a.run").stdout).toContain("All steps replay.");
  expect(run("compare", "main.steps", "--from", "a.run").stdout).toContain("All steps replay.");
  rmSync(join(cwd, "lib"), { recursive: true });
  expect(run("trace", "a.run").stdout).toMatch(/lib\/sizes.steps:4:16\n.*\n.*10 div \(N - k\)/);
  expect(run("trace", "a.run", "-f", "csv", "--column", "S.N - k").stdout).toMatch(/initial state,2,/);
});

test("a checkpoint is refused if an imported file has changed", () => {
  usePatientSupervisor();
  const { write, run } = project();
  const options = ["--const", "S.N=900000000", "--checkpoint", "a.saved", "--time", "1ms", "--workers", "2"];
  expect(run("check", "main.steps", ...options).stdout).toContain("Incomplete");
  write("lib/sizes.steps", `${LIBRARY}// changed\n`);
  expect(run("check", "--resume", "a.saved").stderr).toContain("E0763: `lib/sizes.steps` has changed");
});

test("`test` skips a library only if a spec with models imports it", () => {
  const { write, run } = project();
  expect(run("test", ".")).toMatchObject({ status: 0, stdout: expect.stringContaining("1 passed") });
  write("lib/alone.steps", LIBRARY);
  expect(run("test", ".").stdout).toMatch(/E0741: `lib\/alone.steps`.*1 passed, 1 failed/s);
});

test("a link is the same file, and --root confines imports", () => {
  const { cwd, write, run } = project(`${SPEC}import "link.steps"\n`);
  symlinkSync("lib/sizes.steps", join(cwd, "link.steps"));
  expect(run("check", "main.steps").stderr).toContain("E0229");
  write("lib/inner.steps", 'spec Inner\nimport "../top.steps"\ndone when true\ninvariant I: N == 3\n');
  write("top.steps", LIBRARY);
  expect(run("check", "lib/inner.steps").stderr).toMatch(/E0227.*is outside the folder/);
  expect(run("check", "lib/inner.steps", "--root", ".").status).toBe(0);
});
