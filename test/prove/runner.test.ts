import { expect, test } from "vitest";
import { Runner } from "../../src/prove/concrete/runner.js";
import { modelOf } from "../support/spec.js";

test("the work of listing initial states grows with their size", () => {
  const listed = (keys: number) =>
    new Runner(modelOf(`spec S  var f: 1..${keys} -> 0..9 = any  action A { skip }`)).expand(undefined).ends.length;
  expect(listed(5)).toBe(2000);
  expect(listed(2000)).toBeLessThanOrEqual(100);
});
