import { describe, expect, it } from "vitest";
import type { EachDocument } from "../../../src/check/report/formats/each-json.js";
import { everystep, preloading } from "../../support/command.js";
import { COUNTING_CLOCK, IMPATIENT_SUPERVISOR, PATIENT_SUPERVISOR, together } from "../../support/command-clock.js";
import { violations } from "../../support/schema.js";
import { folderWith } from "../specs.js";
import { files } from "./specs.js";

const run = (line: string, { cwd = folderWith(files), env = {} } = {}) =>
  everystep([...line.split(" "), ...(/^(check|test)/.test(line) ? ["--workers", "1"] : [])], { cwd, env });

const statusesIn = (json: string): string[] =>
  (JSON.parse(json) as EachDocument).combinations.map((each) => each.status);

describe.each([
  ["room.steps", "steps", "`assume N >= 1`"],
  ["Room.tla", "cfg", "`N >= 1`"],
])("several values in %s", (spec, ending, assumption) => {
  const table = `N = 0   – skipped: ${assumption} is false
N = 1   ✓ holds            2 states
N = 2   ✓ holds            4 states
N = 3   ✗ AtMostTwo fails after 3 steps
N = 4   – not checked
`;

  it("--each ends at the first failure, with its trace, its saved run and its command", () => {
    const cwd = folderWith(files);
    const { status, stdout } = run(`check ${spec} --each N=4,0,1,2,3 --out found.run`, { cwd });
    expect([status, stdout.slice(0, table.length)]).toEqual([1, table]);
    expect(stdout).toContain("Fails: AtMostTwo.");
    expect(stdout).toContain(`To repeat it: everystep check ${spec} --const N=3 --workers 1\n`);
    expect(run("trace found.run", { cwd }).stdout).toContain("N = 3");
  });

  it("a model does the same, and --continue checks all, in one document", () => {
    const { status, stdout } = run(`check sizes.${ending} --continue --format json`);
    expect([status, statusesIn(stdout)]).toEqual([1, ["skipped", "holds", "holds", "fails", "fails"]]);
    expect(violations("each", JSON.parse(stdout))).toEqual([]);
  });

  it("the status is 0 only if each of the others holds, and 2 if there is no other", () => {
    const statuses = ["N=0..2", "N=0..2 --max-states 3", "N={0}"].map((rest) => run(`check ${spec} --each ${rest}`));
    expect(statuses.map(({ status }) => status)).toEqual([0, 3, 2]);
  });

  it("a hunt finds the least failure, and its command has the seed", () => {
    const { status, stdout } = run(`check ${spec} --each N=2..4 --hunt --seed 5`);
    expect(stdout).toMatch(/^N = 2 +\? no find.*\nN = 3 +✗.*\nN = 4 +– not checked\n/);
    expect([status, stdout]).toEqual([1, expect.stringContaining("--const N=3 --hunt --seed 5")]);
  });

  it("`test` runs each, and --model chooses", () => {
    const { status, stdout } = run(`test sizes.${ending} none.${ending} --format json`);
    const { tests, skipped } = JSON.parse(stdout);
    const own = tests.filter(({ model, file }: Record<string, string>) => file?.startsWith("sizes") && model !== "few");
    const verdicts = own.map((each: { constants: { N: string }; status: string }) => each.constants.N + each.status);
    expect(verdicts).toEqual(["1passed", "2passed", "3failed", "4failed"]);
    expect(skipped[0]).toMatchObject({ constants: { N: "0" }, reason: `${assumption} is false` });
    expect([status, tests.at(-1).failures]).toEqual([2, [expect.stringContaining("exclude every combination")]]);
  });

  it("--const with a set for a number hints at --each", () => {
    expect(run(`check ${spec} --const N=1..4`).stderr).toMatch(/--each '?N=1\.\.4/);
  });

  it("the editor gives no verdict on one of the values", () => {
    const args = ["editor-check", `sizes.${ending}`, "--uri", "file:///a", "--root", ".", "--workers", "1"];
    if (ending === "cfg") args.push("--model", spec);
    const report = JSON.parse(everystep(args, { cwd: folderWith(files), input: "{}" }).stdout);
    expect(report).toEqual({ kind: "invalid", message: expect.stringContaining("several values") });
  });
});

it("`test --model` takes a model or a configuration, and refuses an unknown name", () => {
  expect(run("test . --model few")).toMatchObject({ status: 0, stdout: expect.stringContaining("\n4 passed") });
  expect(run("test . --model fev")).toMatchObject({ status: 2, stderr: expect.stringContaining("`few`") });
});

it("a verdict in doubt has its reason, and a hunt names an action that it never took", () => {
  const cwd = folderWith({
    "idle.steps": `${files["room.steps"]}action Leave { when size(inside) > 5  inside := {} }\nconst M = 1`,
  });
  expect(run("check idle.steps --each N=1..2", { cwd }).stdout).toMatch(
    /in doubt.*! no claim depends on the constant M/s,
  );
  expect(run("check idle.steps --each N=1..2 --hunt", { cwd }).stdout).toMatch(
    /Leave was never taken.*size\(inside\) > 5/s,
  );
});

it.each([
  [
    "up.steps",
    "spec Up  const N = 1  var n: 0.. = 0  action Up { when N == 1 or n < 2  n += 1 }  invariant Small: n < 3",
  ],
  [
    "Up.tla",
    "---- MODULE Up ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE n\nInit == n = 0\nSmall == n < 3\nNext == (N = 1 \\/ n < 2) /\\ n' = n + 1\n====",
  ],
])("--continue gets past a failing value of %s that has infinitely many states", (name, text) => {
  const cwd = folderWith({ [name]: text, "Up.cfg": "INIT Init NEXT Next CONSTANT N = 1 INVARIANT Small" });
  const { status, stdout } = run(`check ${name} --each N=1..2 --continue --no-deadlock --format json`, { cwd });
  expect([status, statusesIn(stdout)]).toEqual([1, ["fails", "holds"]]);
});

it("a hunt with --continue goes on in a combination that has failed, and keeps each find once", () => {
  const spec = `spec Up  const N = 1  var n: 0.. = 0
    action Up(by in 1..N) { n := n + by }  action Wrong { when n == 1  n := n - 5 }  invariant Small: n < 3`;
  const [cwd, env] = [folderWith({ "up.steps": spec }), together(COUNTING_CLOCK, PATIENT_SUPERVISOR)];
  const line = "check up.steps --each N=1..2 --hunt --continue --seed 1 --time 10s --format json";
  const { stdout, stderr } = run(line, { cwd, env });
  for (const { seconds, check } of (JSON.parse(stdout) as EachDocument).combinations) {
    expect(seconds).toBeGreaterThan(2);
    expect([check?.faults.length, check?.claims.filter(({ status }) => status === "fails").length]).toEqual([1, 1]);
  }
  expect(stderr.match(/^With N = .*/gm)).toHaveLength(2);
});

it("the loop goes on after a check that had to be terminated", () => {
  // The second check never answers. A thread that only reports begins none before the row is done.
  const stuck = preloading(
    "command",
    `const { parentPort, workerData } = require("node:worker_threads");
    const post = parentPort.postMessage.bind(parentPort);
    parentPort.postMessage = (message) => {
      post(message);
      if (message.kind !== "row" || message.at !== 1 || !message.row.isSearching) return;
      if (workerData.termination !== undefined) return;
      post({ kind: "begun", seconds: 0, isResumed: false });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    };`,
  );
  const env = together(stuck, IMPATIENT_SUPERVISOR);
  const { status, stdout } = run("check room.steps --each N=1..3 --time 1h --format json", { env });
  expect([status, statusesIn(stdout)]).toEqual([1, ["holds", "incomplete", "fails"]]);
});

it.each([
  ["check room.steps --each N=1..2 --checkpoint a", "`--checkpoint` is for one search"],
  ["check room.steps --each N=1..2 --resume a", "cannot be used with option '--resume"],
  ["check sizes.steps --checkpoint a", "`--checkpoint` is for one search"],
  ["check room.steps --each N=1..2 --const N=1", "sets `N` twice"],
  ["check Room.tla --each N=3", "are no finite set"],
  ["simulate sizes.steps", "choose one, as in `--const N=1`"],
])("`%s` is refused", (line, message) => {
  expect(run(line)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
});
