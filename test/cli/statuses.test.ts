import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { createProgram } from "../../src/cli/commands-and-options.js";
import { parseDuration } from "../../src/cli/option-values.js";
import { temporaryFolder } from "../support/files.js";

/* The commands run in this process, which takes milliseconds. The other files here start the built command. */

async function everystep(command: string, spec: string, flags = "") {
  const path = join(temporaryFolder(), "counter.steps");
  writeFileSync(path, spec);
  let stdout = "";
  using _out = vi.spyOn(process.stdout, "write").mockImplementation((text) => {
    stdout += text;
    return true;
  });
  using _error = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const engine = command === "induct" ? [] : ["--engine", "reference"];
  await createProgram(command).parseAsync([command, path, ...engine, ...(flags.match(/\S+/g) ?? [])], { from: "user" });
  const status = process.exitCode;
  process.exitCode = undefined;
  return { status, stdout };
}

const counter = (rest: string) => `spec Counter
const N = 3
const Most = 9
var n: 0..9 = 0
action Up { n := (n + 1) mod N }
${rest}`;

const SMALL = "invariant Small: n <= Most\n";
const ZERO = "invariant Zero: n == 0\n";
const RETURNS = "always possible Returns: n == 0\n";
const VACUOUS = `${SMALL}invariant Vacuous: n > 5 => n == 7\n`;
/** Has the warning W0104, and no finding. */
const WARNED = `${SMALL}def stays(c) = always (c => n < 5)\nproperty Stays: stays(n == 0)\n`;

describe("the exit status", () => {
  it.each([
    ["of a claim that holds", "check", SMALL, "--strict", 0],
    ["of a claim that fails", "check", SMALL + ZERO, "", 1],
    ["of a claim that fails, but is not named", "check", SMALL + ZERO, "--claim Small", 0],
    ["of a search that is cut off", "check", SMALL, "--max-states 2", 3],
    ["of a finding", "check", VACUOUS, "", 0],
    ["of a finding", "check", VACUOUS, "--strict", 1],
    ["of a doubtful warning", "check", WARNED, "", 0],
    ["of a doubtful warning", "check", WARNED, "--strict", 1],
    ["of several values", "check", SMALL, "--each N=2,3", 0],
    ["of several values beside a constant", "check", SMALL, "--each N=2,3 --const Most=1", 1],
    ["of several values with a finding", "check", VACUOUS, "--each N=2,3 --strict", 1],
    ["of several values with an error", "check", `const Part = 6 div (3 - N)\n${SMALL}`, "--each N=2,3", 2],
    ["of models that pass", "test", `${SMALL}model a { holds Small }  model b with Most = 1 { fails Small }`, "", 0],
    ["of a failure before a pass", "test", `${SMALL}model a { fails Small }  model b { holds Small }`, "", 1],
    ["of an undecided model", "test", "step invariant Grows: let c = n: c' >= c\nmodel a { holds Grows }", "", 3],
    ["of an unchecked claim that is not named", "simulate", SMALL + RETURNS, "--seed 1 --runs 1", 0],
    [
      "of an unchecked claim that is named",
      "simulate",
      SMALL + RETURNS,
      "--seed 1 --runs 1 --claim Small --claim Returns",
      3,
    ],
    ["of a failure beside it", "simulate", ZERO + RETURNS, "--seed 1 --runs 1 --claim Zero --claim Returns", 1],
    ["of runs that reach a failure", "simulate", SMALL, "--seed 1 --runs 1 --const Most=1 --steps 2", 1],
    ["of runs that end before it", "simulate", SMALL, "--seed 1 --runs 1 --const Most=1 --steps 1", 0],
    ["of an inductive invariant", "induct", SMALL, "--claim Small --workers 1", 0],
    ["of an error in a step", "induct", `action Test { assert n != 7 }\n${SMALL}`, "--claim Small --workers 1", 1],
    ["of an error in the invariant", "induct", "invariant I: 6 div (9 - n) >= 0", "--claim I --workers 1", 1],
  ])("%s: %s, case %$", async (_, command, rest, flags, status) => {
    const outcome = await everystep(command, counter(rest), flags);
    expect(outcome.status, outcome.stdout).toBe(status);
  });
});

it("a duration is in seconds", () => {
  expect(["700ms", "2", "30s", "2m", "2min", "1.5h"].map(parseDuration)).toEqual([0.7, 2, 30, 120, 120, 5400]);
});
