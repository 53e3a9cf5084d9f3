import { expect, test } from "vitest";
import { RETRY_STEPS } from "../features/hunt/hangs/seek.js";
import { everystep } from "../support/command.js";
import { violations } from "../support/schema.js";
import { folderWith } from "./specs.js";

const files = {
  "retry.steps": RETRY_STEPS,
  "possible.steps": "spec S  var x: bool = false  action Flip { x := not x }  always possible Back: not x",
  "A.tla": String.raw`---- MODULE A ----
EXTENDS Naturals, TLC
VARIABLE x
Next == x' = RandomElement({0, 1})
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Done == <>(x = 1)
====`,
  "A.cfg": "SPECIFICATION Spec PROPERTY Done",
};

const run = (line: string) => everystep([...line.split(" "), "--workers", "1"], { cwd: folderWith(files) });

test("simulate has the status 1 for a hang", () => {
  expect(run("simulate retry.steps --seed 1")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("Done fails in a loop of 2 steps after 33 steps"),
  });
});

test.each([
  ["possible.steps", "Back"],
  ["A.tla", "Done"],
])("simulate says first that it can check no claim of %s", (file, claim) => {
  const { status, stderr } = run(`simulate ${file} --runs 1`);
  expect(stderr).toContain(`No claim is checked: a simulation cannot check ${claim}.`);
  expect(status).toBe(3);
});

test("the JSON of a hunt has the fairness of a hang", () => {
  const result = JSON.parse(run("check retry.steps --hunt --seed 0 --format json").stdout);
  expect(result.claims[1].trace.loop.assumed).toContainEqual({ strength: "strong", name: "Grant" });
  expect(violations("check", result)).toEqual([]);
});
