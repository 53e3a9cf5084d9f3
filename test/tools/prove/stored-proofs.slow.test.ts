import { basename } from "node:path";
import { expect, it } from "vitest";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { describeVerdict, NO_ERRORS } from "../../../src/tools/prove/report/verdicts.js";
import type { Solver } from "../../../src/tools/prove/solver/session.js";
import { compileSpec, specsIn, textOf } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

/*
 * Proofs without hints. To add one, put its spec into unbounded/. `vitest -u` rewrites the verdicts, lemmas and counts
 * of queries in stored/, but it cannot accept a lost proof.
 */

useSmallBatches();

const z3 = await testSolver();
const mutex: ProofOptions = { claims: ["MutualExclusion"], every: "N" };

function countingSolver() {
  const answers = { sat: 0, unsat: 0, unknown: 0 };
  const open: Solver["open"] = (options) => {
    const session = z3.open(options);
    const check = session.check.bind(session);
    session.check = (...query) => {
      const answer = check(...query);
      answers[answer.kind] += 1;
      return answer;
    };
    return session;
  };
  return { solver: { ...z3, open }, answers };
}

it.each<[string, ProofOptions]>([
  ["specs/bakery.steps", mutex],
  ["specs/dijkstra.steps", mutex],
  ...specsIn("test/tools/prove/unbounded").map((file): [string, ProofOptions] => [file, {}]),
])("%s is proved without a hint", async (file, options) => {
  const { solver, answers } = countingSolver();
  const input = { text: textOf(file), name: file, files: compileSpec(file).model?.tree.files };
  const result = await prove(input, solver, { ...options, seconds: AMPLE_SECONDS, isInductionOnly: true });
  const verdicts = [...result.claims, { ...result.errors, name: NO_ERRORS }];
  const lines = [
    ...verdicts.map((verdict) => `${verdict.name}: ${describeVerdict(verdict, result)}`),
    `queries: ${answers.sat} sat, ${answers.unsat} unsat, ${answers.unknown} unknown`,
  ].join("\n");
  expect([result.status, result.claims[0]?.usesLemmas], lines).toEqual(["proved", true]);
  expect(verdicts.flatMap(({ unconfirmed = [] }) => unconfirmed)).toEqual([]);
  const stored = `stored/${basename(file, ".steps")}.txt`;
  await expect(`${lines}\n\n${result.lemmas?.text.trimEnd()}\n`).toMatchFileSnapshot(stored);
});
