import { expect, it } from "vitest";
import { Induction } from "../../../src/tools/prove/check/induction.js";
import { Obligations } from "../../../src/tools/prove/check/obligations.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { compareFormulas, KINDS } from "./compare-families.js";
import { testSolver } from "./support.js";

const solver = await testSolver();

it.each(KINDS)("more formulas without their quantifier over a $kind agree with trying each", (kind) =>
  compareFormulas({ ...kind, rounds: 5 * kind.rounds }),
);

const FAMILY = "const Quorum: set of set of Node = {{1, 2}, {2, 3}}";
const MEETING = `${FAMILY}  assume forall A, B in Quorum: A intersect B != {}`;
const subsets = (test: string) => `def Quorum = {S in powerset(Node): ${test}}`;
const AGREED = "not ((exists A in Quorum: A subset of yes) and exists B in Quorum: forall p in B: p not in yes)";

// No fixed size takes part, so none can hide a mistake.
it.each([
  [MEETING, AGREED, "kept"],
  [FAMILY, AGREED, "open"],
  [MEETING, "Quorum != {}", "open"],
  [MEETING, "forall A, B, C in Quorum: (A intersect B) intersect C != {}", "open"],
  [FAMILY, "forall A, B in Quorum: A != B => exists p in Node: (p in A) != (p in B)", "kept"],
  [FAMILY, "size(Quorum) <= N", "refused"],
  [subsets("2 * size(S) > N"), AGREED, "kept"],
  [subsets("2 * size(S) >= N"), AGREED, "open"],
  [subsets("2 * size(S) > N or size(S) > 50"), AGREED, "open"],
  [subsets("2 * size(S) == N"), AGREED, "refused"],
])("%s: %s is %s", (quorums, claim, expected) => {
  const text = `spec S  const N = 3  assume N >= 1  type Node = 1..N  ${quorums}
    var yes: set of Node = any  action Stay { skip }  invariant I: ${claim}`;
  const system = encode(Problem.forEvery({ text }, quorums.includes(FAMILY) ? ["N", "Quorum"] : "N").model, {});
  const induction = new Induction(new Obligations(system, system.assumptions), solver);
  const failures = induction.failuresAmong([0], { deadline: new Deadline(60), querySeconds: 0.5 });
  const [failure] = failures.values();
  expect(failure?.kind === "refused" ? "refused" : failure ? "open" : "kept").toBe(expected);
});
