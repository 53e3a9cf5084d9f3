import { expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { module, test } from "./test-tla.js";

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

it("tests an algorithm that differs from its translation", () => {
  const algorithm = "(* --algorithm M { variable x = 0; { a: x := 1 } } *)";
  const translation = "VARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x";
  const body = `${algorithm}\n\\* BEGIN TRANSLATION\n${translation}\n\\* END TRANSLATION\nZero == x = 0`;
  const { status, stdout } = test("M.cfg", { "M.tla": module("M", body) });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/in the algorithm.*`holds Zero`/)]);
});
