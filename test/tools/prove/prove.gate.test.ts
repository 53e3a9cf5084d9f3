import { describe, expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import { grantProved } from "../../../src/tools/prove/check/grant-proved.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { formatProof } from "../../support/proof-reports.js";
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

describe("the checker", () => {
  it("drops a claim that only a false one supports, in either order", () => {
    const claims = ["invariant Zero: x == 0", "invariant Still: y == 0", "invariant Y: y >= 0"];
    expect(provedIn(...SUM, ...claims)).toEqual(["Y"]);
    expect(provedIn(...SUM, ...claims.toReversed())).toEqual(["Y"]);
  });

  it("assumes nothing in the base case", () => {
    expect(provedIn(...SUM, "invariant Y: y > 0", "invariant No: false", "invariant X: x >= 0")).toEqual([]);
  });

  it("takes a crash as a step, but not as one that enables its process", () => {
    const lines = ["var x: int = 0", "process P { a: when x > 0  on crash { x := x + 1  goto a } }"];
    const claims = [
      "invariant Zero: x == 0",
      "invariant Idle: enabled P => x > 0",
      "invariant Busy: P at a => enabled P",
    ];
    expect(provedIn(...lines, ...claims)).toEqual(["Idle"]);
  });

  it("proves step invariants from invariants", () => {
    const claims = ["step invariant Up: x' >= x", "step invariant Strictly: x' > x"];
    expect(provedIn(...SUM, ...claims, "invariant Y: y >= 0")).toEqual(["Up", "Y"]);
  });

  it("proves nothing if only a false invariant excludes an error", () => {
    const lines = ["var x: 0..9 = 0", "action Up { x := x + 1 }", "invariant Low: x < 5", "invariant X: x >= 0"];
    expect(provedIn(...lines)).toBe("an obligation is open");
  });

  it("ignores constraints", () => {
    expect(provedIn(...SUM, "constraint Few: y < 3", "invariant Y: y < 9")).toEqual([]);
  });

  it("refuses a proof without an initial state", () => {
    expect(provedIn(...SUM, "init { when x > 0 }", "invariant No: false")).toBe("the spec has no initial state");
  });

  it("gives a mailbox more room, and does not assume that it is enough", () => {
    const mail = (guard: string) => ["channel c of bool, fifo", `action Send { when ${guard}  send true to c }`];
    expect(provedIn(...mail("len(c) < 6"), "invariant Six: len(c) <= 6", "invariant Five: len(c) <= 5")).toEqual([
      "Six",
    ]);
    expect(provedIn(...mail("true"), "invariant Few: len(c) <= 99")).toEqual([]);
    const filtered = mail("[m for m in c when m] == c");
    expect(provedIn(...filtered, "invariant Few: len(c) <= 99")).toBe("an obligation is open");
  });

  it("grants nothing without the hypotheses of the queries", () => {
    const checker = new Checker(new Problem(spec(...SUM, "invariant X: x >= 0", "invariant Y: y >= 0")), solver);
    const { induction } = checker.attempt([0, 1], effort);
    expect(grantProved(induction, [0, 1], [], effort.deadline).status).toBe("proved");
    expect(grantProved(induction, [0], [], effort.deadline).status).toBe("undecided");
  });
});

describe("the range of a symbolic constant", () => {
  it.each([
    ["const N = 5", 1, []],
    ["const N = 5\nassume N > 2", 3, []],
    ["const N = 5\nassume N >= -2", -2, []],
    ["const N = 5\nassume N >= 2\nassume N mod 2 == 1", 3, ["N mod 2 == 1"]],
    ["const N: 2..7 = 5", 2, ["N <= 7"]],
    ["const N = 5\nvar z: 4..N = 4", 4, []],
    ["const N = 5\nvar z: N..9 = 9", 1, ["N <= 9"]],
  ])("of %j", (text, from, conditions) => {
    expect(sizesOf(new Problem(spec(text, ...SUM)), "N", solver, effort.deadline).range).toEqual({
      name: "N",
      from,
      conditions,
    });
  });
});

describe("prove", () => {
  it("uses the other invariants, and lists what it does not prove", async () => {
    const others = ["invariant Y: y >= 0", "invariant False: y < 5", "reachable Far: x > 3"];
    const result = await proofOf([...SUM, "invariant X: x >= 0", ...others], { claims: ["X"], smt: true });
    expect(result).toMatchObject({ status: "proved", lemmas: undefined, claims: [{ name: "X", uses: ["Y"] }] });
    expect(result.notProved.map(({ name }) => name)).toEqual(["deadlock", "False", "Far"]);
    expect(result.smt?.match(/^; \w+: .*/gm)?.sort()).toEqual(["; X: Add", "; Y: Add"]);
  });

  it.each([
    ["invariant Y: y >= 0\ninvariant Z: y == 0\nmodel m { holds Y }", {}, /^Proved: .* Not proved: Z\.$/m],
    ["property P: eventually noise", {}, /^No claim was proved, .* except overflow\. Not proved: P\.$/m],
    ["invariant Y: y >= 0", {}, /^ {2}✓ no step ends in an error +proved.*, except overflow$/m],
    ["const N = 3\nassume N == 3\ninvariant Y: y >= 0", { every: "N" }, /^Proved .*only one value: N = 3/m],
  ])("says in the headline what the proof of %j leaves out", async (text, options, headline) => {
    const lines = [...SUM, text];
    const { source } = new Problem(spec(...lines)).model;
    expect(formatProof(await proofOf(lines, options), { style: plain, source })).toMatch(headline);
  });

  it("reports lemmas as conjectures if the absence of errors is undecided", async () => {
    const steps = ["action Up { when y < 200  x := x + y  y := y + 1 }", "action Test { assert x != 1000 }"];
    const lines = ["var x: int = 0", "var y: int = 0", ...steps, "invariant X: x >= 0"];
    const result = await proofOf(lines);
    expect(result).toMatchObject({
      lemmas: undefined,
      conjectures: { text: expect.stringContaining("y >= 0") },
      errors: { status: "undecided", counterexample: { relevant: [0] } },
      claims: [{ status: "undecided", reason: "the absence of errors is not proved", counterexample: undefined }],
    });
    const { source } = new Problem(spec(...lines)).model;
    expect(formatProof(result, { style: plain, source })).toMatch(/conjectures?, not proved.*\n.*\n\ninvariant Reason/);
  });

  it("counts the time that has passed before the call", async () => {
    const result = await prove(spec(...SUM, "invariant Y: y >= 0"), solver, { seconds: 60 }, 60);
    expect(result).toMatchObject({ status: "undecided", cut: { kind: "time", seconds: 60 } });
  });

  it("gives each claim its own verdict", async () => {
    const { status, claims } = await proofOf([...SUM, "invariant Small: y < 300", "invariant Y: y >= 0"]);
    expect([status, ...claims.map((each) => each.status)]).toEqual(["fails", "fails", "proved"]);
    expect(claims[0]?.trace?.states).toHaveLength(301);
  });

  it("proves an inductive invariant only without support", async () => {
    const { claims } = await proofOf([...SUM, "inductive invariant X: x >= 0", "inductive invariant Y: y >= 0"]);
    expect(claims).toMatchObject([{ status: "undecided", counterexample: { relevant: [0, 1] } }, { status: "proved" }]);
  });

  it("does not assume the room for an inductive invariant", async () => {
    const send = "action Send { when len(c) == 50  send true to c }";
    const { status } = await proofOf(["channel c of bool, fifo", send, "inductive invariant I: len(c) <= 50"]);
    expect(status).toBe("undecided");
  });

  it("refuses a range without the model's own value", async () => {
    const proof = proofOf(["const N = 0", ...SUM, "invariant I: N > 0"], { every: "N" });
    await expect(proof).rejects.toMatchObject({ diagnostics: [{ code: "E1321" }] });
  });

  it("is undecided without time", async () => {
    const result = await proofOf([...SUM, "invariant Y: y >= 0"], { seconds: 0 });
    expect(result).toMatchObject({ status: "undecided", cut: { kind: "time" } });
  });

  it("refuses a claim of another kind", async () => {
    const proof = proofOf([...SUM, "reachable Far: x > 3"], { claims: ["Far"] });
    await expect(proof).rejects.toMatchObject({ diagnostics: [{ code: "E1320" }] });
  });
});

describe("a proof for every N", () => {
  const lines = ["const N = 2", "var x: 0..N = 0", "action Up { when x == 6 and x < N  x := 7 }"];
  const claim = "inductive invariant Low: x < 7";

  it("is cut off, and not refused, if the time ends at once", async () => {
    const result = await proofOf([...lines, claim], { every: "N", seconds: 0 });
    expect(result).toMatchObject({ status: "undecided", cut: { kind: "time" } });
  });

  it("shows why an invariant is not inductive at a larger N", async () => {
    const { claims } = await proofOf([...lines, claim, "invariant Zero: x == 0"], { every: "N" });
    expect(claims.find(({ name }) => name === "Low")?.counterexample?.size).toBeGreaterThanOrEqual(7);
  });
});
