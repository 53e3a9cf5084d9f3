import { describe, expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { folderWith } from "./specs.js";
import { module, test } from "./test-tla.js";

it("fails an assumption that exceeds the time, and goes on", () => {
  const { stdout } = test("A.cfg B.cfg --time 1ms", {
    "A.tla": module("A", "ASSUME \\A a, b, c \\in 1..99999 : a + b + c > 0"),
    "A.cfg": "",
    "B.cfg": "\\* @everystep hold",
  });
  expect(stdout).toMatch(/not decided within.*E0772.*2 failed/s);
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
    ...["N: Zero", "N: Post", "N: One"],
    ...["M.cfg", "M.cfg.txt", "O.tla", "c.steps.txt"],
  ]);
  expect(stdout).toContain('tests="16" failures="0" errors="0" skipped="11"');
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

it("finds a failure behind an expected deadlock, as `check` does, while `tlc` ends there", () => {
  const next = "(x = 0 /\\ x' = 99) \\/ (x < 9 /\\ x' = x + 1)";
  const cwd = folderWith({
    "M.tla": module("M", `VARIABLE x\nInit == x = 0\nNext == ${next}\nSmall == x # 9`),
    "M.cfg": "\\* @everystep deadlock\nINIT Init NEXT Next INVARIANT Small",
  });
  expect(everystep(["test", "M.cfg"], { cwd })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("expected `holds Small`, but it fails in 9 steps"),
  });
  expect(everystep(["tlc", "M.tla"], { cwd })).toMatchObject({
    status: 11,
    stdout: expect.not.stringContaining("Small"),
  });
  expect(everystep(["check", "M.tla"], { cwd }).stdout).toContain("Fails: Small and deadlock.");
});

describe("a configuration with one expected failure", () => {
  const testOf = (next: string, config: string, init = "x = 0") => {
    const claims = `Known == x < 2\nSafe == x < 3\nFar == x < 90000\nBeyond == x < 110000\nTyped == x \\in Nat
Short == Len(x) < 2\nListed == Len(x) >= 0\nLive == <>(x = 7)\nRises == [][x < 3]_x`;
    const body = `INSTANCE TLC\nINSTANCE Sequences\nVARIABLE x\nSpec == ${init} /\\ [][${next}]_x /\\ WF_x(${next})\n${claims}`;
    const { status, stdout } = test("M.cfg", {
      "M.tla": module("M", body),
      "M.cfg": `\\* @everystep ${config.replace(":", "\nSPECIFICATION Spec")}`,
    });
    return `${status} ${stdout}`;
  };
  const [ring, counter] = ["x' = (x + 1) % 5", "x' = x + 1"];

  it.each([
    [
      ring,
      "fails Known: INVARIANT Safe",
      /^1 .*`holds Safe`, but it fails in 3 steps.*check M.cfg --claim .* --continue/s,
    ],
    [ring, "fails Known: PROPERTY Rises", /^1 .*`holds Rises`/s],
    [ring, "fails Known: PROPERTY Live", /^1 .*`holds Live`/s],
    [`x < 4 /\\ ${counter}`, "fails Known:", /^1 .*`no deadlock`/s],
    [`${ring} /\\ Assert(x < 3, "late")`, "fails Known:", /^1 .*every assertion holds/s],
    [`${ring} /\\ TLCSet(1, x)`, "fails Known: INVARIANT Safe", /^1 .*`holds Safe`/s],
    [counter, "fails Known: INVARIANT Far", /^1 .*`holds Far`.*--max-states 100003/s],
  ])("goes on with %s and `%s`, and fails", (next, config, expected) => {
    expect(testOf(next, config)).toMatch(expected);
  });

  it("passes and leaves nothing undecided if that search ends", () => {
    expect(testOf(ring, "fails Known: INVARIANT Typed")).toMatch(/^0 .* 5 states, [^\n]*\n\n1 passed/);
    expect(testOf(ring, "fails Live: INVARIANT Typed")).toMatch(/^0 .* 5 states, [^\n]*\n\n1 passed/);
    expect(testOf(ring, "fails Known: INVARIANT Safe CONSTRAINT Known")).toMatch(/^0 /);
  });

  it("names what lies beyond 100,000 further states", () => {
    expect(testOf(counter, "fails Known: INVARIANT Beyond")).toMatch(/^0 .*100,003 states.*\n.*deadlock and Beyond/);
  });

  it("passes although a number overflows, or a list grows for ever", () => {
    expect(testOf("x' = 2 * x + 1", "fails Known: INVARIANT Typed")).toMatch(/^0 .*Not decided: deadlock and Typed/s);
    const grown = testOf("x' = Append(x, 0)", "fails Short: INVARIANT Listed", "x = <<>>");
    expect(grown).toMatch(/^0 .*5,003 states.*Not decided: deadlock and Listed/s);
  });
});
