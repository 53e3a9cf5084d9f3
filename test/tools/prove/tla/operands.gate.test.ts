import { expect, test } from "vitest";
import { compareLowered } from "../../../tla/random/compare-lowered.js";
import { modelOf, outcomesOf } from "./both-sides.js";
import { DEFINITIONS, FAILING, FAILING_STEPS, OPEN_STEPS, SKIPPED_STEPS, TRUE, TRUE_IN_CHECK } from "./operands.js";

const module = { definitions: DEFINITIONS, constants: "Nil = Nil" };
const outcomes = outcomesOf({
  ...module,
  claims: [...FAILING, ...TRUE, ...TRUE_IN_CHECK],
  steps: [...FAILING_STEPS, ...SKIPPED_STEPS, ...OPEN_STEPS],
});

test.each(FAILING)("evaluates all operands of %s", (claim) => {
  expect(outcomes(claim)).toEqual({ evaluator: ["true", "error"], translation: ["true", "error"] });
});

test.each(TRUE)("adds no error to %s", (claim) => {
  expect(outcomes(claim)).toEqual({ evaluator: ["true", "true"], translation: ["true", "true"] });
});

test.each(TRUE_IN_CHECK)("a check adds no error to %s", (claim) => {
  expect(outcomes(claim).evaluator).toEqual(["true", "true"]);
});

test.each([...FAILING_STEPS, ...SKIPPED_STEPS, ...OPEN_STEPS])("has an error in the step %s", (step) => {
  const { evaluator, translation } = outcomes(step);
  expect(evaluator.map((each) => each === "error")).toEqual([false, FAILING_STEPS.includes(step)]);
  expect(translation).toEqual([evaluator[0], "error"]);
});

test("lowered code evaluates all operands of a test of membership", () => {
  const claims = FAILING.filter((claim) => /^\S+ \\(in|notin|subseteq) /.test(claim));
  const compared = compareLowered(modelOf({ ...module, claims, steps: ["UNCHANGED <<n, x>>"] }));
  expect(compared).toMatchObject({ failures: { error: claims.length, result: 0 } });
});
