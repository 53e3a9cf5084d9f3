import { describe, expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { crashVariant } from "../../../src/features/doubts/crashes/variants.js";
import { formatHeadline } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

const specOf = (body: string, rest = "") =>
  modelOf(`spec S  var x: 0..2 = 0  process P { ${body}  on crash { x := min(2 * x, 2)  goto a } } ${rest}`);

describe("a verdict that rests on a rule for crashes", () => {
  it.each([
    ["a: x := 1", "invariant C: x < 2", "A crash after the last statement would break C."],
    ["a: skip  b: goto b", "always possible C: P at a", "From some state, only a crash leads to C."],
  ])("says so: %s, %s", async (body, claim, sentence) => {
    const result = await check(specOf(body, claim), { engine: "reference" });
    expect(formatHeadline(result, plain)).toBe(`Holds: every reachable state was visited. ${sentence}`);
  });

  it.each(["a: goto a", "a: while true { x := 1 }", "a: x := 1  end: skip"])("needs no search for `%s`", (body) => {
    expect(crashVariant(specOf(body), "crash at done")).toBeUndefined();
  });
});
