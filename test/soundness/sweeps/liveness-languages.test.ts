import { expect, test } from "vitest";
import { modelOf } from "../thresholds/checker.js";
import { checkAndKeepGraph } from "./liveness-checks.js";
import { sweepSteps, sweepStepsWithConstraint, sweepStepsWithSymmetry } from "./liveness-steps.js";
import { sweepTla } from "./liveness-tla.js";

/* liveness-languages.slow.test.ts gives the same specs to the other engines. */

test("each form of fairness in `.steps` has its groups, and each claim its verdict", () => sweepSteps("generated"));

test("a state outside a constraint ends a bad prefix, and is in no loop", () => sweepStepsWithConstraint("reference"));

test("the graph of orbits has the verdicts of all states", () => sweepStepsWithSymmetry("generated"));

test("each form of fairness in TLA+ has its groups", () => sweepTla({ name: "generated" }, { hasConstraint: true }));

test("each of 65 groups forces its own step, also beside the groups of a claim", async () => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Go(i) == x = i /\\ x' = i + 1
Spec == x = 0 /\\ [][Go(x) /\\ x < 65]_x /\\ \\A i \\in 0..64 : WF_x(Go(i))
P == []<>(x > 0) => <>[](x < 65)
Q == []<>(x > 0) => <>[](x = 65)
====`;
  const config = "SPECIFICATION Spec CHECK_DEADLOCK FALSE PROPERTY P Q";
  const { result } = await checkAndKeepGraph(modelOf({ "M.tla": text, "M.cfg": config }), {});
  expect(result.claims.filter(({ kind }) => kind === "property")).toMatchObject([
    { status: "fails", trace: { loop: { start: 65 } } },
    { status: "holds" },
  ]);
});
