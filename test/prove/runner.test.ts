import { expect, test } from "vitest";
import { Runner, statesOf } from "../../src/prove/concrete/runner.js";
import { modelOf } from "../support/spec.js";

test("the work of listing initial states grows with their size", () => {
  const listed = (keys: number) =>
    new Runner(modelOf(`spec S  var f: 1..${keys} -> 0..9 = any  action A { skip }`)).expand(undefined).ends.length;
  expect(listed(5)).toBe(2000);
  expect(listed(2000)).toBeLessThan(110);
});

test("a claim about all functions of 14 keys is evaluated", () => {
  const runner = new Runner(modelOf("spec S  var x: 0..1 = 1  invariant I: exists f in (1..14 -> bool): x < 1"));
  expect(statesOf(runner.expand(undefined)).map((state) => runner.truthOf(0, undefined, state))).toEqual([false]);
});
