import { expect, test } from "vitest";
import { ProofRefused } from "../../../../src/tools/prove/problem.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { type Small, smallInput, TRAPS, ZERO } from "./traps.js";

useSmallBatches();

const solver = await testSolver();
const WORK_SECONDS = 20;
const proved = (small: Small) =>
  proveTla(
    smallInput(small),
    solver,
    { every: small.every, seconds: AMPLE_SECONDS, isInductionOnly: true },
    0,
    WORK_SECONDS,
  );

test.each(Object.entries(TRAPS))("%s", async (_, [expected, small]) => {
  // A mistake in the module must not pass for a refusal.
  compileInput(smallInput(small));
  const [status, reason] = await proved(small).then(
    ({ status, claims }) => [status === "undecided" ? "open" : status, claims[0]?.reason],
    (error) => (error instanceof ProofRefused ? ["open", error.message] : Promise.reject(error)),
  );
  expect(status, reason).toBe(expected);
});

test("a proof that leaves out N = 0 says so", async () => {
  expect(await proved(ZERO)).toMatchObject({ status: "proved", every: { name: "N", from: 1 } });
});

test.each([
  ["Few(k) == k < 50 ASSUME Few(N)", "Few(N)"],
  ["ASSUME LET k == N IN k < 50", "LET k == N IN k < 50"],
  ["ASSUME\n  \\/ N > 9 => N = 10\n  \\/ N = 20", "(\\/ (N > 9 => N = 10) \\/ (N = 20))"],
  ["ASSUME Positive(50 - N)", "Positive(50 - N)"],
  ["\n---- MODULE In ----\nMost == 50 Ok == N < Most\n====\nI == INSTANCE In Most == 99 ASSUME I!Ok", "I!Ok"],
  ["Int == 0..49 ASSUME N \\in Int /\\ N > 0", "N \\in Int"],
])("a proof states the condition of %s", async (assumption, condition) => {
  const declarations = `Positive(N) == N > 0 CONSTANT N ${assumption}`;
  const input = smallInput({ declarations, inv: "x + N < 50", config: "CONSTANT N = 2" });
  const text = input.text.replace("Integers", "Naturals");
  const result = await proveTla({ ...input, text }, solver, {
    every: ["N"],
    seconds: AMPLE_SECONDS,
    isInductionOnly: true,
  });
  expect(result).toMatchObject({ status: "proved", every: { conditions: [condition] } });
});
