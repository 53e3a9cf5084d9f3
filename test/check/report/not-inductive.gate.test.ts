import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { formatHeadline, formatVerdictLines } from "../../support/reports.js";

const EVEN = `spec Even
var n: 0..9 = 0
action Up { when n < 8  n := n + 2 }
done when true
inductive invariant Weak: n != 5
`;

it.each([
  ["", "True, but not inductive: Weak."],
  ["invariant Wrong: n != 4", "Fails: Wrong. True, but not inductive: Weak."],
  ["action Back { when n == 8  n := 3 }", "Fails: Weak."],
  ["action Back { when n == 8  n := 3 }\nconstraint Low: n < 6", "Not inductive: Weak."],
])("calls an invariant true only after a whole search: %s", async (more, headline) => {
  const result = await check(present(compile(EVEN + more).model), { continue: true });
  expect([result.status, formatHeadline(result, plain)]).toEqual(["fails", headline]);
});

it("says that a proof can use lemmas only without the word `inductive`", async () => {
  const result = await check(present(compile(`${EVEN}invariant Twos: n mod 2 == 0`).model));
  expect(formatVerdictLines(result, plain).join(" ")).toContain("Without the word `inductive`");
});
