import { describe, expect, it } from "vitest";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import type { ProofResult } from "../../../src/tools/prove/result.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();
const spec = (...lines: string[]) => ({ text: ["spec S", ...lines].join("\n") });
const proofOf = (lines: string[], options: ProofOptions = {}) =>
  prove(spec(...lines), solver, { seconds: AMPLE_SECONDS, isInductionOnly: true, ...options });
const effort = { deadline: new Deadline(Number.POSITIVE_INFINITY), querySeconds: 600 };

/** Returns the names of the claims that the checker proves without any search, or why it proves none. */
function provedIn(...lines: string[]) {
  const problem = new Problem(spec(...lines));
  const checker = new Checker(problem, solver);
  const attempt = checker.attempt([...problem.model.claims.keys()], effort);
  const { status, reason } = checker.conclude(attempt, effort);
  return status === "proved" ? attempt.claims.map((claim) => problem.model.claims[claim]?.name) : reason;
}

const SUM = ["var x: int = 0", "var y: int = 0", "var noise: bool = false", "action Add { x := x + y  y := y + 1 }"];

describe("prove", () => {
  it("finds lemmas that can be pasted, and shows the counterexample that they exclude", async () => {
    const lines = [...SUM, "invariant X: x >= 0"];
    const partial: ProofResult[] = [];
    const { claims, lemmas } = await proofOf(lines, { onProgress: ({ result }) => partial.push(result) });
    const states = [{ values: [0, -1, false] }, { values: [-1, 0, false] }];
    const counterexample = { relevant: [0, 1], trace: { arbitrary: true, states } };
    expect(claims).toMatchObject([{ status: "proved", usesLemmas: true, counterexample }]);
    expect(partial.at(-1)).toMatchObject({
      errors: { status: "proved" },
      claims: [{ status: "undecided", counterexample }],
    });
    expect(provedIn(...lines, lemmas?.text ?? "")).toEqual(["X", "Reason"]);
  });

  it("refutes at the size that the solver names", async () => {
    const constants = ["const N = 2", "const Last = N - 1", "const Step = 1"];
    const lines = [...constants, "var x: int = 0", "action Up { when x <= Last  x := x + Step }"];
    const result = await proofOf([...lines, "invariant Few: x < 40", "invariant Within: x <= N"], { every: "N" });
    expect(result.claims).toMatchObject([{ status: "fails", size: 40 }, { status: "proved" }]);
    expect(result.constants).toEqual([{ name: "Step", value: 1 }]);
  });

  it("returns to cells for the sum of a short sequence", async () => {
    const put = "var q: seq of int = []  var n: int = 0  action Put { when n < 6  n := n + 1  q := append(q, 1) }";
    expect((await proofOf([put, "invariant I: sum(q[i] for i in domain(q)) <= 6"])).status).toBe("proved");
  });
});
