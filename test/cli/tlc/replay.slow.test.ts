import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { everystep } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { replay, writeModel } from "./replay.js";

/* `--format tlc` for each kind of failure. The statuses are those of TLC. */

const RING = String.raw`VARIABLE x
Init == x \in 0..1
Up(k) == x < 3 /\ x' = x + k
Bad(k) == x = 1 /\ x' = k \div 0
Next == Up(1) \/ (x = 3 /\ x' = 2)
Ending == Up(1)
Worse == Up(1) \/ \E k \in 1..2 : Bad(k)
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Lazy == Init /\ [][Next]_x
Rests == <>[](x = 0)
Ends == <>(x = 3)
Rises == [][x' > x]_x
Stays == [](x = 3 => [](x = 3))
Small == x < 3
Sick == 6 \div (3 - x) > 0`;

test.each([
  ["INIT Init NEXT Ending", 11, /^Error: Deadlock/m],
  ["INIT Init NEXT Worse", 255, /^Error: Evaluating Bad\(1\) failed/m],
  ["SPECIFICATION Spec INVARIANT Sick", 76, /^Error: Evaluating invariant Sick failed/m],
  ["SPECIFICATION Spec PROPERTY Rises", 13, /^Error: Action property Rises is violated/m],
  ["SPECIFICATION Spec PROPERTY Rests", 13, /Rests was violated.*Back to state 2.* 3 distinct/s],
  ["SPECIFICATION Lazy PROPERTY Ends", 13, /Ends was violated.*Stuttering.* 1 distinct/s],
  ["SPECIFICATION Spec PROPERTY Stays", 13, /Stays was violated/],
])("replays the failure of %s", (config, status, text) => {
  const { replayed } = replay(writeModel(RING, config), "check M.tla");
  expect(replayed.stdout).toMatch(text);
  expect(replayed.status).toBe(status);
});

test("turns off an action whose error would hide the violation", () => {
  const folder = writeModel(RING, "INIT Init NEXT Worse INVARIANT Small CHECK_DEADLOCK FALSE");
  expect(replay(folder, "check M.tla --continue").replayed.stdout).toContain("Invariant Small is violated");
});

test.each([
  ["contains a step of the trace", "Next", String.raw`Next == Inc \/ x' = 0 * (1 \div (7 - x))`],
  ["is a part of one", "Odd", String.raw`Next == Odd \/ Both`],
])("keeps a faulty action that %s, and says so", (_, name, next) => {
  const body = String.raw`VARIABLE x Init == x = 0 Small == x # 3
Inc == x < 7 /\ x' = x + 1
Odd == x' = x + 0 * (1 \div (7 - x))
Both == x < 7 /\ x' = x + 1 /\ ENABLED Odd
${next}`;
  const folder = writeModel(body, "INIT Init NEXT Next INVARIANT Small CHECK_DEADLOCK FALSE");
  const { written, replayed } = replay(folder, "check M.tla --continue");
  expect(written.stderr).toContain(`TLC stops earlier if it meets an error in ${name}`);
  expect(replayed.stdout).toContain("Invariant Small is violated");
});

test("closes a loop that returns only to the same VIEW", () => {
  const body = String.raw`VARIABLES x, age
Next == x' = 1 - x /\ age' = age + 1
Spec == x = 0 /\ age = 0 /\ [][Next]_<<x, age>> /\ WF_x(Next)
Rests == <>[](x = 0)
View == x`;
  const { replayed } = replay(writeModel(body, "SPECIFICATION Spec PROPERTY Rests VIEW View"), "check M.tla");
  expect(replayed.status).toBe(13);
});

test("replays a saved run, and the first failure of --each, with their constants", () => {
  const folder = writeModel(`CONSTANT N\n${RING}\nBelow == x < 6 - N`, "SPECIFICATION Spec INVARIANT Below");
  everystep(["check", "M.tla", "--const", "N=3", "--out", "M.run"], { cwd: folder });
  for (const command of ["trace M.run", "check M.tla --each N=1..4"]) {
    expect(replay(folder, command).replayed.stdout).toMatch(/Below is violated.* 3 distinct/s);
    expect(readFileSync(join(folder, "Find.tla"), "utf8")).toContain("Replay_Const_N == 3");
  }
});

test("the call first translates an algorithm that has no translation", () => {
  const config = "SPECIFICATION Spec PROPERTY Termination";
  const folder = writeModel("(* --algorithm A { variable x = 0; { a: x := 1 } } *)", config);
  const { stderr } = everystep(["check", "M.tla", "-f", "tlc"], { cwd: folder });
  expect(stderr).toContain("save the output as MReplay.tla, and run:\n  everystep pcal -nocfg M.tla\n  java ");
});

test("writes nothing if nothing fails", () => {
  const cwd = writeModel(RING, "SPECIFICATION Spec");
  const checked = everystep(["check", "M.tla", "-f", "tlc", "--out", "M.run"], { cwd });
  expect([checked.status, checked.stdout]).toEqual([0, ""]);
  expect(everystep(["trace", "M.run", "-f", "tlc"], { cwd }).stderr).toContain("E0723");
});

test("refuses a .steps spec", () => {
  const run = join(temporaryFolder(), "spec.run");
  const check = ["check", "examples/04-peterson.steps"];
  everystep([...check, "--out", run]);
  for (const args of [check, [...check, "--run", "Any"], ["trace", run]]) {
    const { status, stdout, stderr } = everystep([...args, "-f", "tlc"]);
    expect([status, stdout]).toEqual([2, ""]);
    expect(stderr).toContain("E0770: `--format tlc` is for TLA+ modules");
  }
});
