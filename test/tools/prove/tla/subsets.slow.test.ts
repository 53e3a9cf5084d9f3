import { expect, it } from "vitest";
import { plain } from "../../../../src/core/report/style.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { formatProof } from "../../../support/proof-reports.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";

const solver = await testSolver();

async function reportOn(assumption: string, claim: string, constants: string) {
  const text = `---- MODULE M ----\nEXTENDS Integers, FiniteSets\nCONSTANTS Q, N\nASSUME ${assumption}
VARIABLE x\nInit == x = 0\nNext == x' = x\nInv == x = 0 => ${claim}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next INVARIANT Inv CONSTANTS ${constants}` };
  const input = { name: "M.tla", text, config, modules: [], constants: {}, claims: [] };
  const result = await proveTla(input, solver, { seconds: AMPLE_SECONDS, every: ["Q", "N"] });
  return formatProof(result, { style: plain, source: compileInput(input).source }).replaceAll(/\s+/g, " ");
}

const QUORUMS = "N = {a, b, c} Q = {{a, b}, {b, c}}";
const MEET = "\\A A, B \\in Q : A \\cap B # {}";

it("takes from the configuration only the range of a family, and states that", async () => {
  expect(await reportOn(MEET, "{} \\notin Q", QUORUMS)).toMatch(/Proved .* `Q \\subseteq SUBSET N` and `\\A A, B/);
  expect(await reportOn("TRUE", MEET, QUORUMS)).toMatch(/Fails.* Only ASSUMEs restrict Q/);
});

it("varies a subset, even if the configuration makes it the whole set", async () => {
  expect(await reportOn("Q \\subseteq N", "Q # {}", "N = {a, b} Q = {a, b}")).toMatch(/Q = \{\}.*Fails/);
  const few = "Q \\in SUBSET (1..N) /\\ 3 * Cardinality(Q) < N";
  expect(await reportOn(few, "Q # 1..N", "N = 4 Q = {1}")).toContain("Proved for every N >= 1 and every set Q");
});

it.each([
  ["Q \\subseteq Nat", "{}"],
  ["Q \\subseteq Q \\cup {N}", "{1}"],
  ["N > 9 \\/ Q \\subseteq 1..N", "{}"],
  ["\\A A \\in Q, i \\in N..5 : A \\subseteq 1..N", "{{1}}"],
  ["\\A A \\in Q : A \\subseteq A \\cup {N}", "{{1}}"],
])("takes no range from %s", async (assumption, value) => {
  await expect(reportOn(assumption, "IsFiniteSet(Q)", `N = 2 Q = ${value}`)).rejects.toThrow("cannot take");
});
