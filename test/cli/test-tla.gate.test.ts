import { expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

const module = (name: string, body: string) => `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`;
const files = {
  "a.steps": "spec A\nvar n: 0..1 = 0\ndone when true\nmodel all { }\n",
  "M.tla": module("M", "VARIABLE x\nSpec == x = 0 /\\ [][x' = 1 - x]_x\nZero == x = 0"),
  "M.cfg": "\\* fails Zero\nSPECIFICATION Spec INVARIANT Zero",
  "Stray.tla": "no module",
  "setup.cfg": "[metadata]",
};
const test = (line: string, more = {}) =>
  everystep(["test", "--workers", "1", ...line.split(" ")], { cwd: folderWith({ ...files, ...more }) });

it("passes the examples", () => {
  expect(everystep(["test", "examples/tla"])).toMatchObject({ status: 0, stdout: expect.stringContaining("3 passed") });
});

it("skips a configuration without expectations, unless it is named", () => {
  const { status, stdout } = test(".");
  expect([status, stdout.match(/\S+: skipped/g)]).toEqual([0, ["M.cfg: skipped"]]);
  expect(test("M.tla")).toMatchObject({ status: 1, stdout: expect.stringContaining("check M.cfg --continue") });
});

it("writes the configurations of a shard to JUnit, with their lines", () => {
  const more = { "in/Wrong.cfg": "SPECIFICATION Spec\n\\* @everystep module ../M; holds Zero" };
  const { status, stdout } = test(". --shard 2/2 --junit /dev/stdout", more);
  expect(status).toBe(1);
  expect(stdout.match(/<testcase.*/g)).toEqual([expect.stringMatching(/name="M" .*Wrong.cfg" line="2"/)]);
});

it("fails an assumption that exceeds the time, and goes on", () => {
  const { stdout } = test("A.cfg B.cfg --time 1ms", {
    "A.tla": module("A", "ASSUME \\A a, b, c \\in 1..99999 : a + b + c > 0"),
    "A.cfg": "",
    "B.cfg": "\\* @everystep hold",
  });
  expect(stdout).toMatch(/not decided within.*E0772.*2 failed/s);
});

it("tests an algorithm that differs from its translation", () => {
  const algorithm = "(* --algorithm M { variable x = 0; { a: x := 1 } } *)";
  const translation = "VARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x";
  const body = `${algorithm}\n\\* BEGIN TRANSLATION\n${translation}\n\\* END TRANSLATION\nZero == x = 0`;
  const { status, stdout } = test("M.cfg", { "M.tla": module("M", body) });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/in the algorithm.*`holds Zero`/)]);
});

it("checks a postcondition that `--claim` names after the search, and reports it", () => {
  const cwd = folderWith({
    "M.tla": module("M", `INSTANCE TLC VARIABLE x Spec == x = 0 /\\ [][x' = 1 - x]_x Deep == TLCGet("diameter") = 2`),
    "M.cfg": "SPECIFICATION Spec POSTCONDITION Deep",
  });
  const { status, stdout } = everystep(["check", "M.tla", "--claim", "Deep"], { cwd });
  expect([status, stdout]).toEqual([0, expect.stringMatching(/visited\.\n.*\nTrue after the search: Deep\.\n$/)]);
});

it("lists what stays undecided if only a proof is expected", () => {
  const { stdout } = test("M.cfg", {
    "M.tla": module("M", "VARIABLE x Spec == x = 0 /\\ [][x = 0 /\\ x' = 1]_x Small == x < 2 Post == FALSE"),
    "M.cfg": "\\* @everystep proved Small\nSPECIFICATION Spec POSTCONDITION Post",
  });
  expect(stdout).toContain("Not decided: deadlock and Post.");
});

it("lists in JUnit all that was skipped or not decided", () => {
  const claims = "invariant Low: n < 2\ninvariant One: n == 1";
  const { status, stdout } = test(". --no-symmetry --junit /dev/stdout", {
    "b.STEPS": `spec B\nvar n: 0..1 = 0\naction A { n := 0 }\n${claims}\nmodel m { proved Low }`,
    "c.steps": "spec C\ntype P = symmetric 2\nvar p: P = any\ndone when true\nmodel m { states 1 }",
    "c.steps.txt": "spec C",
    "N.TLA": module("N", "INSTANCE TLC VARIABLE x INSTANCE M Two == x < 2 Post == FALSE One == x = 1"),
    "N.CFG": "\\* @everystep proved Two\nSPECIFICATION Spec INVARIANT Zero CHECK_DEADLOCK FALSE",
    "stop.Cfg": "\\* @everystep module N; fails Zero\nSPECIFICATION Spec POSTCONDITION Post _POSSIBLE One",
    "M.cfg.txt": "\\* @everystep holds Zero\nSPECIFICATION Spec",
    "O.tla": module("O", "\\* @everystep deadlock"),
  });
  const skipped = [...stdout.matchAll(/name="([^"]*)" classname.*\n *<skipped/g)].map(([, name]) => name);
  expect(skipped).toEqual([
    ...["m: deadlock", "m: One", "claim One", "m: states 1"],
    ...["N: Zero", "N: deadlock", "N: Post", "N: One"],
    ...["M.cfg", "M.cfg.txt", "O.tla", "c.steps.txt"],
  ]);
  expect(stdout).toContain('tests="17" failures="0" errors="0" skipped="12"');
  expect(status).toBe(0);
});

it("lets `pcal` keep the claims of a configuration whose ending has capitals", () => {
  const cwd = folderWith({
    "M.TLA": module("M", "(* --algorithm M { variable x = 0; { a: x := 1 } } *)\nZero == x = 0"),
    "M.CFG": "INVARIANT Zero",
  });
  const statuses = ["pcal", "check", "tlc"].map((command) => everystep([command, "M.TLA"], { cwd }).status);
  expect(statuses).toEqual([0, 1, 12]);
});

it("passes an expected deadlock, and `tlc` ends there, although `check` finds a failure behind it", () => {
  const next = "(x = 0 /\\ x' = 99) \\/ (x < 9 /\\ x' = x + 1)";
  const cwd = folderWith({
    "M.tla": module("M", `VARIABLE x\nInit == x = 0\nNext == ${next}\nSmall == x # 9`),
    "M.cfg": "\\* @everystep deadlock\nINIT Init NEXT Next INVARIANT Small",
  });
  expect(everystep(["test", "M.cfg"], { cwd }).status).toBe(0);
  expect(everystep(["tlc", "M.tla"], { cwd })).toMatchObject({
    status: 11,
    stdout: expect.not.stringContaining("Small"),
  });
  expect(everystep(["check", "M.tla"], { cwd }).stdout).toContain("Fails: Small and deadlock.");
});
