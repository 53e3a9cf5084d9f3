import { describe, expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { type Coverage, grantHolds } from "../../src/core/verdict/grant-holds.js";
import { check, compareExpectations } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

const complete: Coverage = {
  of: "states",
  hasAllInitialStates: true,
  hasInitialState: true,
  isComplete: true,
  assumed: [],
  reductions: [],
  gaps: [],
};

test.each<[Partial<Coverage>, string]>([
  [{}, "holds"],
  [{ hasAllInitialStates: false }, "undecided"],
  [{ hasInitialState: false }, "undecided"],
  [{ isComplete: false }, "undecided"],
  [{ reductions: [{ name: "symmetry", isVerified: false }] }, "undecided"],
  [{ assumed: ["C"] }, "holds within"],
  [{ of: "induction", assumed: ["C"] }, "holds within"],
  [{ of: "behaviours", assumed: ["C"] }, "undecided"],
])("complete evidence with %o: %s", (changed, status) => {
  expect(grantHolds({ ...complete, ...changed }).status).toBe(status);
});

describe.each(["reference", "generated"] as const)("the %s engine", (engine) => {
  const line = (more: string) =>
    modelOf(`spec T
      var x: 0..9 in {0, 1, 2}
      action Up { when x < 9  x := x + 1 }
      invariant I: x < 9
      step invariant S: x' < 9
      property P: always x < 9
      ${more}`);

  test.each([
    ...[1, 2, 3, 9].map((maxStates) => ({ maxStates })),
    ...[1, 7].map((maxDepth) => ({ maxDepth })),
    { seconds: 0 },
    { signal: AbortSignal.abort() },
  ])("no false claim holds, and no model passes, at the limit %o", async (limit) => {
    const model = line("model m { }");
    const result = await check(model, { engine, continue: true, ...limit });
    expect(result.status).not.toBe("holds");
    for (const { status } of result.claims) expect(status).toMatch(/undecided|fails/);
    expect(compareExpectations(result, present(model.chosen)).filter(({ passed }) => passed)).toEqual([]);
  });

  test.each([
    ["x < 9", ["holds within", "fails", "fails"]],
    ["x < 8", ["holds within", "holds within", "holds within"]],
  ])("claims are checked on the step out of the constraint %s, and not beyond", async (predicate, statuses) => {
    const { claims } = await check(line(`constraint C: ${predicate}`), { engine, continue: true });
    expect(claims.map(({ status }) => status)).toEqual([...statuses, expect.not.stringContaining("holds")]);
  });
});
