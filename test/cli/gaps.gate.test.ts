import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("command");

function folderWith(files: Record<string, string>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const CLOCK = `spec Clock
var clock: 0..3 = 2
action Back { when clock > 0  clock -= 1 }
done when clock == 0
step invariant Forward: let c = clock: c' >= c
model m { holds Forward }`;

it("a prime without effect passes no command, and its repair shows the bug", () => {
  const cwd = folderWith({ "clock.steps": CLOCK, "mended.steps": CLOCK.replace("c' >=", "clock' >=") });
  const checked = everystep(["check", "clock.steps", "--out", "clock.run"], { cwd });
  expect([checked.status, checked.stdout]).toEqual([3, expect.stringMatching(/^Next: .*write `clock` in place of/m)]);
  expect(everystep(["trace", "clock.run"], { cwd }).stdout).toContain("Forward is undecided, because");
  expect(everystep(["prove", "clock.steps"], { cwd }).status).toBe(3);
  const tested = everystep(["test", "clock.steps"], { cwd });
  expect([tested.status, tested.stdout]).toEqual([3, expect.stringMatching(/Mend the warning.*1 not decided/s)]);
  expect(everystep(["check", "mended.steps"], { cwd }).status).toBe(1);
});

it.each(["", "bounded numbers 2", "bounded events 3, late 0"])("a swallowed line passes no model with %j", (bounds) => {
  const spec = `spec Post
var sent: int = 0
channel net of bool max 1
action Send { when sent < 9  sent += 1  send true to net }
action Get { receive _ from net }
done when true
invariant Natural: sent >= 0 // and\vinvariant Few: sent < 2
model m { ${bounds}  holds Natural }`;
  const { status, stdout } = everystep(["test", "post.steps"], { cwd: folderWith({ "post.steps": spec }) });
  expect([status, stdout]).toEqual([3, expect.stringContaining("a comment has swallowed a line")]);
});

it("a test whose only claim is swallowed is undecided", () => {
  const module = "---- MODULE Lamp ----\nVARIABLE on\nInit == on = TRUE\nNext == on' = ~on\nOn == on\n====";
  const config = "INIT Init NEXT Next CHECK_DEADLOCK FALSE \\* claims\vINVARIANT On";
  expect(everystep(["test", "Lamp.cfg"], { cwd: folderWith({ "Lamp.tla": module, "Lamp.cfg": config }) }).status).toBe(
    3,
  );
});

it("a misspelt variable of `--env` has no verdict, and an unrelated one is harmless", () => {
  const module = `---- MODULE Data ----
EXTENDS IOUtils
ASSUME "DATA_MODE" \\in DOMAIN IOEnv => IOEnv.DATA_MODE = "safe"
====`;
  const cwd = folderWith({ "Data.tla": module, "Data.cfg": "" });
  const statusWith = (entry: string) => everystep(["check", "Data.tla", "--env", entry], { cwd }).status;
  expect(["DATA_MOOD=fast", "COLOUR=red", "DATA_MODE=safe"].map(statusWith)).toEqual([3, 0, 0]);
});

it("`tlc` keeps the status of TLC", () => {
  const module = `---- MODULE Draw ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = RandomElement(1..9)
Next == UNCHANGED x
====`;
  const cwd = folderWith({ "Draw.tla": module, "Draw.cfg": "INIT Init NEXT Next" });
  expect(["check", "tlc"].map((command) => everystep([command, "Draw.tla"], { cwd }).status)).toEqual([3, 0]);
});

it("`check --strict` and `test --strict` obey the same `@accept`", () => {
  const spec = (comment: string) =>
    `spec S\nvar x: 0..1 = 0\naction Flip { x := 1 - x }\naction Never { when x > 1  x := 0 }\nmodel m {\n${comment}\n}`;
  const module =
    "---- MODULE M ----\nVARIABLE x\nNever == x = 2 /\\ x' = 0\nFlip == x' = x\nSpec == x = 0 /\\ [][Flip \\/ Never]_x\n====";
  const config = (comment: string) => `SPECIFICATION Spec\n\\* @everystep states 1\n${comment}`;
  const statusesWith = (name: string) => {
    const comment = `@accept step never taken: ${name}`;
    const cwd = folderWith({ "s.steps": spec(`// ${comment}`), "M.tla": module, "M.cfg": config(`\\* ${comment}`) });
    const statusOf = (command: string, file: string) => everystep([command, file, "--strict"], { cwd }).status;
    return ["s.steps", "M.cfg"].flatMap((file) => [statusOf("check", file), statusOf("test", file)]);
  };
  expect([statusesWith("Never"), statusesWith("Flip")]).toEqual([
    [0, 0, 0, 0],
    [1, 1, 1, 1],
  ]);
});
