import { expect, test } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { formatCheck } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

test("the report lists five branches that are never taken, and `full` lists all", async () => {
  const model = modelOf(`spec S  var x: 0..9 = 0  action A { x := 1 - x  ${"if x == 7 { x := 9 }  ".repeat(8)} }`);
  const result = await check(model);
  const options = {
    source: model.source,
    style: plain,
    hasWitnesses: false,
    expectedToFail: new Set<string>(),
    isSelectedByName: false,
  };
  const format = (full: boolean) => formatCheck(result, { ...options, full });
  expect(format(false).match(/never takes/g)).toHaveLength(5);
  expect(format(false)).toContain("3 more branches are never taken");
  expect(format(true).match(/never takes/g)).toHaveLength(8);
  expect(format(true)).not.toContain("more branches");
});
