import { expect, test } from "vitest";
import { elseIfs, LONG_LIST, lists } from "../../../../bench/growing-specs.mjs";
import { check } from "../../../../src/index.js";
import { withParserWork } from "../../../support/parser-work.js";
import { modelOf } from "../../../support/spec.js";

/* Long lists get their verdict, and the parser's work is linear. bench/growth.mjs measures the time of a check. */

test.each(Object.entries(lists))("%s", async (_, spec) => {
  const [, short] = withParserWork(() => modelOf(spec(LONG_LIST / 10)));
  const [model, long] = withParserWork(() => modelOf(spec(LONG_LIST)));
  expect(long / short).toBeLessThan(15);
  expect((await check(model)).status).toBe("holds");
});

test("the longest chain of `else if`s fits the stack", async () => {
  expect((await check(modelOf(elseIfs(1990)))).status).toBe("holds");
});
