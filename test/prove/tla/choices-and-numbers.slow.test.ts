import { expect, test } from "vitest";
import { present } from "../../../src/base/present.js";
import { Obligations } from "../../../src/prove/check/obligations.js";
import { encode } from "../../../src/prove/encode/encode.js";
import { withSession } from "../../../src/prove/solver/session.js";
import { proveTla } from "../../../src/prove/tla/prove-tla.js";
import { compileInput, TranslatedProof } from "../../../src/prove/tla/translated-proof.js";
import { withSamples } from "../../../src/tla/propose-config.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { CHOICES, NUMBERS, ONLY_FOR_TLC } from "./choices-and-numbers.js";
import { type Small, smallInput } from "./traps.js";

const solver = await testSolver();
const WORK_SECONDS = 20;
const proved = (small: Small, input = smallInput(small), isInductionOnly = true) =>
  proveTla(input, solver, { every: small.every, seconds: AMPLE_SECONDS, isInductionOnly }, 0, WORK_SECONDS);

test.each(Object.entries({ ...CHOICES, ...NUMBERS }))("%s", async (_, [expected, small]) => {
  const { status, claims } = await proved(small);
  expect(status, claims[0]?.reason).toBe(expected);
});

// In a whole proof, a search with another choice would hide a wrong encoding.
test.each(Object.entries(ONLY_FOR_TLC))("an obligation stays open for %s", (_, small) => {
  const proof = new TranslatedProof(compileInput(smallInput(small)), { every: small.every, choices: "any" });
  const system = encode(proof.problem.modelForEvery(proof.every));
  const obligations = new Obligations(system, system.assumptions);
  const answers = withSession(proof.solverFrom(solver), (session) =>
    [...obligations.of(0), ...obligations.of("errors")].map(({ step, violation }) => {
      const given = step ? [obligations.before.wellFormed, obligations.hypothesis(0)] : [];
      return session.check([system.assumptions, ...given, violation], { confirm: false }).kind;
    }),
  );
  expect(answers).toContain("sat");
});

test.each(["another candidate in Init", "a choice that comes from no order"])("the reason for %s", async (name) => {
  const { claims } = await proved(present(ONLY_FOR_TLC[name]), undefined, false);
  const reason = /^it is true for TLC's choice, but not proved for every other candidate of the `CHOOSE` in line 4/;
  expect(claims).toMatchObject([{ status: "undecided", reason: expect.stringMatching(reason) }]);
});

test("an assumed element needs no value to vary", async () => {
  const small = { declarations: "CONSTANTS S, c ASSUME c \\in S", init: "x = c", inv: "x \\in S", every: ["S", "c"] };
  const input = smallInput(small);
  const config = withSamples(input.text, { ...input, findModule: () => undefined }, small.every);
  const scope = { text: "every set S and every c, such that `c \\in S`" };
  expect(await proved(small, { ...input, config })).toMatchObject({ status: "proved", constants: [], scope });
});
