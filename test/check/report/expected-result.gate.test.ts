import { describe, expect, it } from "vitest";
import { findSurprises, formatSurprises, listUnconfirmed } from "../../../src/check/report/expected-result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile, type Model } from "../../../src/index.js";

async function checked(model: string, end = "done when x == 3") {
  const text = `spec A\nvar x: 0..3 = 0\naction Up { when x < 3  x := x + 1 }\n${end}
invariant Tiny: x < 1\ninvariant Small: x < 3\ninvariant Fits: x < 4\n${model}`;
  const compiled = compile(text).model as Model;
  return [await check(compiled), compiled] as const;
}

describe("a result beside the expectations of its model", () => {
  it.each([
    ["holds Fits  states 4", []],
    // The search stops at the first violation, so it decides neither the other claim nor the count.
    ["fails Tiny, Small  states 4", []],
    ["fails Fits", ["Model m expects Fits to fail, but it holds."]],
    ["holds Fits  deadlock", ["Model m expects a deadlock, but there is none."]],
    ["holds Small", ["Model m expects no such failure: Small."]],
    ["holds Fits  states 5", ["Model m expects `states 5`, but there are 4."]],
    ["fails Small in 2 steps", ["Model m expects `fails Small in 2 steps`, but it fails in 3 steps."]],
  ])("%s", async (expectations, sentences) => {
    const surprises = findSurprises(...(await checked(`model m { ${expectations} }`)));
    expect(surprises && Object.values(surprises).flat()).toEqual(sentences);
  });

  it("accepts a deadlock that the model expects", async () => {
    const surprises = findSurprises(...(await checked("model m { holds Fits  deadlock }", "")));
    expect(surprises).toEqual({ missing: [], unexpected: [], others: [] });
  });

  it("lists the claims of the model that the first violation leaves undecided", async () => {
    expect(listUnconfirmed(...(await checked("model m { fails Tiny  holds Small }")))).toEqual(["Small"]);
    expect(listUnconfirmed(...(await checked("model m { holds Fits }")))).toEqual([]);
  });

  it("has no comparison without a model", async () => {
    expect(findSurprises(...(await checked("")))).toBeUndefined();
  });

  it.each([
    [
      "/// A hint.\nmodel m { fails Fits }",
      "Not as expected: Model m expects Fits to fail, but it holds.\n  A hint.\nIf you have repaired the design, and not just excluded the trace, write `holds Fits` in the model.\n",
    ],
    ["/// A hint.\nmodel m { holds Tiny }", "Not as expected: Model m expects no such failure: Tiny.\n  A hint.\n"],
    ["/// A hint.\nmodel m { fails Tiny }", ""],
    ["model m { holds Tiny }", ""],
  ])("ends the report of %j", async (model, lines) => {
    expect(formatSurprises(...(await checked(model)), plain)).toBe(lines);
  });
});
