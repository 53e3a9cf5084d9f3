import { expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { grantProved } from "../../../src/tools/prove/check/grant-proved.js";
import { Induction } from "../../../src/tools/prove/check/induction.js";
import { Obligations } from "../../../src/tools/prove/check/obligations.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import type { Solver } from "../../../src/tools/prove/solver/session.js";
import { formatProof, formatProofJson } from "../../support/proof-reports.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

const solver = await testSolver();
const modelOf = (text: string) => new Problem({ text }).model;

it("withholds the proof of a false claim whose encoding lacks a step", () => {
  const text = "spec S\nvar x: int = 0\naction Up { x := x + 1 }\naction Down { x := x - 1 }\ninvariant I: x >= 0";
  const system = encode(modelOf(text), {});
  const steps = system.steps.bind(system);
  system.steps = (from) => steps(from).filter(({ name }) => name !== "Down");
  const induction = new Induction(new Obligations(system, system.assumptions), solver);
  induction.failuresAmong([0], { deadline: ample(), querySeconds: AMPLE_SECONDS });
  expect(induction.isDischarged([0])).toBe(true);
  expect(grantProved(induction, [0], [], ample())).toEqual({
    status: "undecided",
    reason: expect.stringContaining("only in the interpreter, Down gives (x = -1)"),
  });
});

it("lists a wrong step as unconfirmed if the solver gives up on it", () => {
  const text = "spec S\nvar x: int = 0\naction Up { x := x + 1 }\naction Draw { pick n in 1..1000000 { x := n } }";
  const [model, wrong] = [modelOf(text), encode(modelOf(text.replace("1000000", "999999")), {})];
  const weak: Solver = { open: (options) => solver.open({ ...options, resources: 1 }) };
  expect(compareEncoding(wrong, [], { solver, model }).difference).toContain("Draw");
  expect(compareEncoding(wrong, [], { solver: weak, model })).toMatchObject({
    difference: undefined,
    unconfirmed: ["Draw"],
  });
});

it.each([
  ["needs too many queries", "pick n in 1..280 { x := 7 * n }"],
  ["is too costly for the interpreter", "pick n in 1..100000 { when 3 * n == 150000  x := n }"],
])("says in the verdict that a step %s", async (_, body) => {
  const text = `spec S\nvar x: int = 0\naction Up { x := x + 1 }\naction Draw { ${body} }\ninvariant I: x >= 0`;
  const { source } = modelOf(text);
  const result = await prove({ text }, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true });
  const { claims } = JSON.parse(formatProofJson(result, source));
  expect(claims).toMatchObject([{ status: "proved", unconfirmed: ["Draw"] }]);
  expect(formatProof(result, { source, style: plain })).toContain("The self-check is incomplete for Draw:");
});
