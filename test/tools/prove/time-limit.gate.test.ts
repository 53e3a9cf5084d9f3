import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { OutOfTime } from "../../../src/tools/prove/deadline.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { cutShort } from "../../../src/tools/prove/report/partial-result.js";
import type { ProofProgress, ProofResult } from "../../../src/tools/prove/result.js";
import type { Solver } from "../../../src/tools/prove/solver/session.js";
import { proveTla } from "../../../src/tools/prove/tla/prove-tla.js";
import { formatProof } from "../../support/proof-reports.js";
import { moduleOf } from "./finite/support.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();

it("names the time limit wherever it stops a proof", async () => {
  const text = "spec S  var x: int = 0  action Up { x := x + 1 }  inductive invariant I: x >= 0  invariant J: x != -1";
  let stops = 0;
  for (; ; stops++) {
    let left = stops;
    const open: Solver["open"] = (options) => {
      if (left-- <= 0) throw new OutOfTime();
      return solver.open(options);
    };
    const result = await prove({ text }, { open }, { seconds: AMPLE_SECONDS, isInductionOnly: true });
    if (result.status === "proved") break;
    expect(result).toMatchObject({ status: "undecided", cut: { kind: "time" } });
  }
  expect(stops).toBeGreaterThan(3);
});

/** Returns the results of a time limit and of an interrupt, as soon as a query about a step has begun. */
async function stoppedAtStep(run: (options: Parameters<typeof prove>[2]) => Promise<ProofResult>) {
  let known: ProofResult | undefined;
  const onProgress = ({ result }: ProofProgress): void => {
    if (!result.claims.some(({ reason }) => reason?.includes("step"))) return;
    known = result;
    throw new OutOfTime();
  };
  const late = await run({ seconds: AMPLE_SECONDS, isInductionOnly: true, onProgress });
  return [late, cutShort(present(known), { kind: "interrupted" })];
}

it.each([
  ["exists k in 0..x: k == x", true],
  ["x >= 0", false],
])("names the claim and the step of a stopped query about %s", async (claim, isAdvised) => {
  const input = { text: `spec S  var x: int = 0  action Up { x := x + 1 }  invariant I: ${claim}` };
  for (const result of await stoppedAtStep((options) => prove(input, solver, options))) {
    const report = formatProof(result, { style: plain, source: new Problem(input).model.source });
    expect(report).toMatch(/\? I +undecided: the solver gave no answer for the step `Up`/);
    expect(report.includes("Lemmas with `exists` are hard to use")).toBe(isAdvised);
  }
});

it("names them in the terms of a module", async () => {
  const input = moduleOf("Init == x = 0\nUp == x' = x + 2\nNext == Up\nInv == x % 2 = 0");
  for (const { claims } of await stoppedAtStep((options) => proveTla(input, solver, options)))
    expect(claims).toMatchObject([{ reason: "the solver gave no answer for the step `Up`" }]);
});
