import { expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { formatCheck } from "../../support/reports.js";

const options = {
  style: plain,
  full: false,
  source: undefined,
  hasWitnesses: false,
  strict: false,
  expectedToFail: new Set<string>(),
  isSelectedByName: false,
};

it.each([
  ["a claim", "n := n + 1", "invariant Small: n < 70000", "Small fails after 70,000 steps:"],
  [
    "an error",
    "assert n < 70000  n := n + 1",
    "invariant Any: n >= 0",
    "An assertion fails in Inc, after 70,000 steps:",
  ],
])("a behaviour of any length is reported when %s ends it", async (_, body, claim, title) => {
  const { model } = compile(`spec Long\nvar n: int = 0\naction Inc { ${body} }\n${claim}`);
  if (model === undefined) throw new Error("the spec does not compile");
  const lines = formatCheck(await check(model), options).split("\n");
  expect(lines).toContain(title);
  expect(lines.map((line) => line.trim())).toContain(
    body.startsWith("assert") ? "n := 70000 (was 69999)" : "n := 70000",
  );
});
