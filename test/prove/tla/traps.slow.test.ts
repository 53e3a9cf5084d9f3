import { expect, test } from "vitest";
import { ProofRefused } from "../../../src/prove/problem.js";
import { proveTla } from "../../../src/prove/tla/prove-tla.js";
import { compileInput } from "../../../src/prove/tla/translated-proof.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { type Small, smallInput, TRAPS, ZERO } from "./traps.js";

const solver = await testSolver();
const WORK_SECONDS = 20;
const proved = (small: Small) =>
  proveTla(smallInput(small), solver, { every: small.every, seconds: AMPLE_SECONDS }, 0, WORK_SECONDS);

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
