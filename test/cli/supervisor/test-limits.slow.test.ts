import { expect, it } from "vitest";
import { everystep, preloading } from "../../support/command.js";
import { folderWith } from "../specs.js";

/* Each model has its expected failure at once, and a failing assertion that only a large search would find. */

const files = {
  "cube.steps": `spec Cube
var a: 0..999 = 0
var b: 0..999 = 0
var c: 0..999 = 0
var stopped: bool = false
action Stop { when not stopped and a + b + c == 0  stopped := true }
action A { when not stopped and a < 999  a += 1 }
action B { when not stopped and b < 999  b += 1 }
action C { when not stopped and c < 999  c += 1  assert (a, b, c) != (990, 3, 990) }
model m { deadlock }
`,
  "Cube.tla": String.raw`---- MODULE Cube ----
EXTENDS Naturals, TLC
VARIABLES a, b
Init == a = 0 /\ b = 0
Next == \/ a < 99999 /\ a' = a + 1 /\ b' = b
        \/ b < 99999 /\ b' = b + 1 /\ a' = a /\ Assert(a # 99990 \/ b # 99990, "deep")
A == a = 0
B == b = 0
====`,
  "Cube.cfg": "\\* @everystep fails A, B\nINIT Init NEXT Next CHECK_DEADLOCK FALSE",
  "later.steps": "spec Later\nvar n: 0..1 = 0\ndone when true\nmodel m { states 1 }\n",
};

const test = (line: string, env = {}) =>
  everystep(["test", "--workers", "1", ...line.split(" ")], { cwd: folderWith(files), env });

const FULL_DISK = preloading(
  "command",
  `const fs = require("node:fs");
  const write = fs.writeSync;
  fs.writeSync = (file, ...rest) => {
    if (typeof rest[3] === "number") throw Object.assign(new Error("full"), { code: "ENOSPC", syscall: "write" });
    return write(file, ...rest);
  };`,
);

it.each(["cube.steps", "Cube.cfg"])("fails %s if memory is full, and goes on to the next model", (file) => {
  const { status, stdout } = test(`${file} later.steps --memory 128m --no-spill`);
  expect(stdout).toMatch(/not decided: cut off at the memory limit.*memory was full.*1 passed, 1 failed/s);
  expect(status).toBe(1);
});

it("fails a model if the disk is full", () => {
  const { status, stdout } = test("cube.steps --memory 128m --format json", FULL_DISK);
  const [{ status: outcome, failures }] = JSON.parse(stdout).tests;
  expect([status, outcome, failures[0]]).toEqual([1, "failed", "not decided: cut off by a disk error (ENOSPC)"]);
});

it("does not pass a model if the heap is full", () => {
  const options = { cwd: folderWith(files), env: { NODE_OPTIONS: "--max-old-space-size=40" } };
  const { status, stdout } = everystep(["test", "cube.steps", "--engine", "reference"], options);
  expect([status, stdout]).toEqual([3, expect.stringMatching(/memory ran out.*0 passed/s)]);
});
