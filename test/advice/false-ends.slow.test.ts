import { describe, expect, test } from "vitest";
import { strictStatusOf } from "../../src/check/report/remarks/levels.js";
import type { CheckOptions } from "../../src/index.js";
import { BUGS, CODE, checkText, listEnds } from "./false-ends.js";

describe.each(Object.entries(BUGS))("%s", (_, [buggy, [wrong, right]]) => {
  const options: CheckOptions[] = [{}, { engine: "reference" }, { reduce: true }, { claims: [] }];
  test.each(options)("gets a caveat only while it has the bug, with %o", async (each) => {
    const result = await checkText(buggy, each);
    expect([result.status, result.claims[0]?.status]).toEqual(["holds", "holds"]);
    const ends = listEnds(result);
    expect(ends).toMatchObject([{ code: CODE, claims: ["deadlock"], evidence: { claims: [{ status: "fails" }] } }]);
    expect(strictStatusOf(ends)).toBe("holds");
    const repaired = await checkText(buggy.replace(wrong, right), each);
    expect([repaired.status, listEnds(repaired)]).toEqual(["holds", []]);
  });
});

test.each([
  ["n < 16", [{ code: CODE }]],
  ["n <= 16", []],
])("a large model with `done when %s`", async (condition, expected) => {
  const text = `var n: 0..16 = 0
  var bits: 1..17 -> bool = [_: false]
  process P {
    fill: either { pick i in 1..17 { when not bits[i]  bits[i] := true }  goto fill }
          or { n := min({16, size({j in 1..17: bits[j]})}) }
  }
  done when ${condition}`;
  const result = await checkText(text);
  expect(result.counts.states).toBeGreaterThan(100_000);
  expect(listEnds(result)).toMatchObject(expected);
});

test.each([
  ["29", CODE],
  ["30", "end undecided"],
])("a model beyond the budget of the search, with the total %s", async (total, code) => {
  const text = `var total: 0..30 = 0
  process P(i in 1..10) { a: total += 1  b: total += 1  c: total += 1 }
  done when total == ${total}`;
  const result = await checkText(text);
  expect([result.status, result.counts.states]).toEqual(["holds", 4 ** 10]);
  expect(listEnds(result)).toMatchObject([{ code }]);
});
