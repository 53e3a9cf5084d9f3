import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "../../cli/specs.js";
import { everystep } from "../../support/command.js";

const SPEC = `spec Lock
const CAREFUL = true
var holders: set of 1..2 = {}
action Take(i in 1..2) { when not CAREFUL or holders == {}  holders := holders union {i} }
done when true
invariant One: size(holders) <= 1
`;
const MODELS = "model careful { holds One }\nmodel hasty with CAREFUL = false { fails One }\n";
const RUNS = `/// The second comes too late.
run late { Take(1)  refused Take(2) }
run both in model hasty { Take(1)  Take(2)  fails One }
`;
const STALE = "run stale {\n  Take(1)\n  Take(2)\n}\n";

function commandIn(files: Record<string, string>) {
  const cwd = folderWith(files);
  return Object.assign((line: string) => everystep(line.split(" "), { cwd }), { cwd });
}

it("`test` lists each run in text, JSON and JUnit, and fails for one that does not fit", () => {
  const run = commandIn({ "a.steps": SPEC + MODELS + RUNS + STALE });
  const { status, stdout, stderr } = run("test a.steps --workers 1 -f json --junit out.xml");
  expect(status).toBe(1);
  expect(JSON.parse(stdout).tests).toMatchObject([
    { model: "careful", status: "passed" },
    { model: "hasty", status: "passed" },
    { model: "careful", run: "late", status: "passed", steps: 1 },
    { model: "hasty", run: "both", status: "passed", steps: 2 },
    { run: "stale", status: "failed", line: 14 },
  ]);
  expect(stderr).toMatch(
    /line 14, `Take\(2\)`: this step is not enabled\n.*when not CAREFUL.*\n.*so far:\n +1 +Take\(1\)/,
  );
  expect(stderr).toContain("See: everystep check a.steps --run stale");
  expect(readFileSync(join(run.cwd, "out.xml"), "utf8")).toMatch(/name="run stale".*\n *<failure/);
});

it("`test` takes the runs of a spec without models and of its parts, and not those of an import", () => {
  const run = commandIn({
    "a.steps": `${SPEC}import "lib.steps"\ninclude "runs.steps"\n`,
    "runs.steps": `part of "a.steps"\n${STALE}run wrong { refused Tkae }`,
    "lib.steps": "spec Lib\ndef two = 2\nrun ofLibrary { Nothing }",
  });
  const { status, stdout } = run("test a.steps");
  expect([status, stdout.match(/run \w+/g)?.includes("run ofLibrary")]).toEqual([2, false]);
  expect(stdout).toContain("line 4 of runs.steps, `Take(2)`");
  expect(stdout).toContain("runs.steps:6:21");
  expect(run("check a.steps --run stale").status).toBe(1);
});

it("`check --run` shows a run in its model, and saves it", () => {
  const run = commandIn({ "a.steps": SPEC + MODELS + RUNS + STALE });
  const shown = run("check a.steps --run late -o late.run");
  expect(shown).toMatchObject({ status: 0, stdout: expect.stringContaining("The second comes too late.") });
  expect(run("trace late.run").stdout).toBe(shown.stdout);
  const both = run("check a.steps --run both -f json");
  expect([both.status, JSON.parse(both.stdout)]).toMatchObject([0, { model: "hasty", run: { name: "both" } }]);
  const stale = run("check a.steps --run stale -f csv");
  expect(stale).toMatchObject({ status: 1, stdout: expect.stringContaining("Take(1)") });
  expect(stale.stderr).toContain("does not fit");
  for (const wrong of ["--run lat", "--run both -m careful", "--run late --claim One"])
    expect(run(`check a.steps ${wrong}`).status).toBe(2);
});

it("a run that is cut off names its line, and fails a test", () => {
  const run = commandIn({ "a.steps": "spec Far\nvar n: int = 0\naction Up { n += 1 }\nrun far {\n  until n < 0\n}" });
  const checked = run("check a.steps --run far --max-states 10");
  expect(checked.status).toBe(1);
  expect(checked.stdout).toContain("Fails: the run far exceeds a limit.\nline 5, `until n < 0`");
  const stopped = run("check a.steps --run far --time 0.001s");
  expect([stopped.status, stopped.stdout]).toEqual([3, expect.stringContaining("Incomplete: the run far is not")]);
  const tested = run("test a.steps --time 0.001s");
  expect([tested.status, tested.stdout]).toEqual([1, expect.stringContaining("0 passed, 1 failed")]);
});

it("a run changes nothing in a check", () => {
  const text = `${SPEC}type Node = symmetric 2\nvar boss: Node = any\ninvariant B: boss in Node\n`;
  const runs = "run a { until boss == Node#1  Take(1)  expect 7 < 9 }\nrun b { Nothing }";
  const [without, withRuns] = [text, text + runs].map((spec) => {
    const { stdout } = commandIn({ "a.steps": spec })("check a.steps --workers 1 -f json");
    return { ...JSON.parse(stdout), seconds: 0 };
  });
  expect(withRuns).toEqual(without);
  expect(without.status).toBe("holds");
});
