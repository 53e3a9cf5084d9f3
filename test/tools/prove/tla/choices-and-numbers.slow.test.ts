import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { withSamples } from "../../../../src/features/assembly/tla/propose-config.js";
import { Obligations } from "../../../../src/tools/prove/check/obligations.js";
import { encode } from "../../../../src/tools/prove/encode/encode.js";
import { withSession } from "../../../../src/tools/prove/solver/session.js";
import { merged } from "../../../../src/tools/prove/tla/every-choice.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { CHOICES, NUMBERS, ONLY_FOR_TLC } from "./choices-and-numbers.js";
import { type Small, smallInput } from "./traps.js";

useSmallBatches();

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

function provedWith(definitions: string, config: string, every: readonly string[] = []) {
  const text = `---- MODULE M ----\nEXTENDS Integers\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1 - x]_x
Chosen == (CHOOSE k \\in {x, x + 1} : TRUE) >= x\n${definitions}\n====`;
  const files = { name: "M.tla", text, config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` } };
  return proveTla({ ...files, modules: [], constants: {}, claims: [] }, solver, { every, seconds: AMPLE_SECONDS });
}

test("a later attempt does not widen the scope of an earlier proof", async () => {
  const result = await provedWith(
    String.raw`CONSTANT N ASSUME N \in Nat
      Positive == x \in 0..N
      Still == [][[i \in 0..N-1 |-> x'] = [i \in 0..N-1 |-> x]]_x`,
    "CONSTANT N = 2 INVARIANTS Positive Chosen PROPERTY Still",
    ["N"],
  );
  expect([result.every?.from, ...result.claims.map(({ status }) => status)]).toEqual([1, "proved", "proved", "fails"]);

  const claims = result.claims.with(1, { ...present(result.claims[1]), status: "undecided" });
  const wider = { ...result, every: { ...present(result.every), from: 0 } };
  expect(merged({ ...result, claims }, wider, "any")).toMatchObject({ every: { from: 1 }, claims });
});

test("a later attempt keeps the replacements of an earlier proof", async () => {
  const { basis, claims } = await provedWith(
    String.raw`Limit == 0  Seven == 7
      Small == [][x' <= Limit]_x
      First == (CHOOSE k \in {x, x + 1} : TRUE) = x`,
    "INVARIANTS Chosen First PROPERTY Small CONSTANT Limit <- Seven",
  );
  expect(claims.map(({ status }) => status)).toEqual(["proved", "undecided", "proved"]);
  expect(basis?.replaced).toEqual(["Limit <- Seven"]);
});

test("a claim without a translation gets the long search beside one that needs TLC's choice", async () => {
  const { claims } = await provedWith(
    String.raw`RECURSIVE G(_, _)
      G(a, b) == IF b = 0 THEN a ELSE G(b, a % b)
      First == (CHOOSE k \in {x, x + 1} : TRUE) = x
      Big == G(CHOOSE k \in 1..33 : TRUE, 1) = 1 + 0 * x`,
    "INVARIANTS First Big",
  );
  expect(claims).toMatchObject([{ status: "undecided" }, { status: "proved", method: "search" }]);
});
