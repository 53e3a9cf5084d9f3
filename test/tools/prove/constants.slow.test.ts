import { describe, expect, it } from "vitest";
import { expressionText } from "../../../src/core/contracts/datum-text.js";
import { compile as compileForProof } from "../../../src/features/assembly/steps/compile.js";
import { check, compile } from "../../../src/index.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import { Problem, ProofRefused } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { describeScope } from "../../../src/tools/prove/report/scope.js";
import { describeVerdict, formatScope } from "../../../src/tools/prove/report/verdicts.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();
const effort = { deadline: new Deadline(Number.POSITIVE_INFINITY), querySeconds: 600 };
const HEAD = "spec S  const N = 4  const T = 1  type Proc = 1..N  const Traitors: set of Proc = {4}\n";
const ASSUMED = `${HEAD}assume N > 3 * T and size(Traitors) <= T  const Loyal = Proc \\ Traitors\n`;
const VOTES = "var voted: set of Proc = {}  action Vote(p in Proc \\ Traitors) { voted := voted union {p} }\n";
const proofOf = (text: string, ...every: string[]) => prove({ text }, solver, { every, seconds: AMPLE_SECONDS });

/** Checks the symbolic obligations alone, so that no fixed size can hide a mistake. */
function inductionOf(text: string, ...every: string[]) {
  const { problem, integers, model } = Problem.forEvery({ text }, every);
  const sizes = integers.length === 0 ? undefined : sizesOf(problem, integers, solver, effort.deadline);
  const { claims, failures } = new Checker(problem, solver, { sizes }).attempt([...model.claims.keys()], effort);
  return { sizes, failures, names: failures.has("errors") ? "errors" : claims.map((at) => model.claims[at]?.name) };
}

describe("several constants", () => {
  it("are confirmed with a traitor, and searched at each threshold", () => {
    const claims = "invariant Few: T < 2  invariant Most: size(Loyal) > 2 * T";
    const { sizes, names, failures } = inductionOf(ASSUMED + VOTES + claims, "Traitors", "T", "N");
    const print = (list: readonly object[] = []) => list.map((size) => Object.values(size).join("/")).join(" ");
    expect(print(sizes?.confirming)).toBe("4/1 5/1");
    expect(print(sizes?.least)).toBe("1/0 2/0 3/0 4/0 4/1 5/1 6/1 7/1 8/1 7/2 8/2 10/3");
    expect(names).toEqual(["Most"]);
    expect(failures.get(0)).toMatchObject({ size: { N: 7, T: 2 } });
  });

  it("are all named by a trace, so that a check reproduces it", async () => {
    const text = `${ASSUMED}${VOTES}invariant I: 1 in voted => 2 in Loyal`;
    const result = await proofOf(text, "N", "T", "Traitors");
    const [verdict = result.errors] = result.claims;
    expect(describeVerdict(verdict, result)).toBe("fails after 1 step, for N = 4, T = 1, Traitors = {2}");
    expect([result.every?.name, verdict.size]).toEqual(["N", 4]);
    const values = verdict.constants?.map(({ name, value }) => [name, expressionText(value)]);
    const { model } = compile(text, { constants: Object.fromEntries(values ?? []) });
    expect(model && (await check(model)).claims.find(({ name }) => name === "I")?.status).toBe("fails");
  });

  it("are small at the fixed sizes if N follows from T", () => {
    const { sizes } = inductionOf(ASSUMED.replace("N = 4", "N = 3 * T + 1") + VOTES, "T", "Traitors");
    expect([sizes?.confirming, sizes?.growing[0]]).toEqual([[{ T: 1 }, { T: 2 }], { T: 1 }]);
  });

  it("appear in the verdict with the fixed and the derived ones", async () => {
    const head = ASSUMED.replace("N = 4", "N = 3 * T + 1");
    const result = await proofOf(`${head}${VOTES}const K = 2  invariant I: voted subset of Loyal`, "T", "Traitors");
    expect(result.status + formatScope(result)).toBe(
      "proved for K = 2 and every T >= 0, and every set Traitors of at most T processes, " +
        "where N = 3 * T + 1 and Loyal = Proc \\ Traitors",
    );
  });

  it("have their aliases in the assumptions of an imported file", async () => {
    const text = 'spec R  import "s.steps" as Q  const T = 9  var x: bool = false  invariant I: Q.N > 3 * Q.T';
    const files = [{ path: "s.steps", text: `${ASSUMED}def isEven(n) = n mod 2 == 0  assume isEven(N)` }];
    const result = await prove({ text, files }, solver, {
      every: ["Q.N", "Q.T", "Q.Traitors"],
      seconds: AMPLE_SECONDS,
    });
    expect(result.status + formatScope(result)).toBe(
      "proved for T = 9 and every Q.N > 3 * Q.T, and every set Q.Traitors of at most Q.T values of Q.Proc, " +
        "such that `Q.isEven(Q.N)`, where Q.Loyal = Q.Proc \\ Q.Traitors",
    );
  });

  it.each([
    [["T >= 0", "N > 3 * T", "size(F) <= T"], "every N > 3 * T, and every set F of at most T processes"],
    [["T >= 1", "N > 3 * T", "size(F) <= T"], "every N > 3 * T and T >= 1, and every set F of at most T processes"],
    [
      ["N > 3 => T > 1", "size(F) <= T or N == 1"],
      "every N and T, and every set F of processes, such that `N > 3 => T > 1` and `size(F) <= T or N == 1`",
    ],
  ])("are described with the conditions %j", (conditions, text) => {
    expect(describeScope({ integers: ["N", "T"], sets: [{ name: "F", type: "set of Proc" }], conditions })).toBe(text);
  });
});

describe("a constant set", () => {
  it("varies in all that depends on it", () => {
    const text = `${ASSUMED}def loyal = Loyal  const First = min(loyal)  const Count = size(Traitors)  const Two = 2
      var leader: Proc = First
      invariant A: First == 1  invariant B: Count == 1  invariant C: 4 not in loyal  invariant D: leader == 1
      invariant Right: leader <= Two and leader not in Traitors`;
    expect(inductionOf(text, "Traitors").names).toEqual(["Right"]);
  });

  it("keeps its assumptions about another set in every state", () => {
    const text = `${HEAD}const Good: set of Proc = {}  assume Good intersect Traitors == {}  var last: Proc? = none
      action Go(p in Good) { last := p }
      invariant Right: forall p in Traitors: last != p  invariant Wrong: last == none`;
    expect(inductionOf(text, "N", "Good", "Traitors").names).toEqual(["Right"]);
  });

  it("has an element at the fixed sizes, if only its own assumption says how large they are", () => {
    const { sizes } = inductionOf(`${HEAD}assume 3 * size(Traitors) < N  ${VOTES}`, "N", "Traitors");
    expect(sizes?.confirming).toEqual([{ N: 4 }, { N: 5 }]);
  });

  it("is named if it causes an error in a constant", async () => {
    const result = await proofOf(`${HEAD}${VOTES}const Unused = min(Proc \\ Traitors)`, "Traitors");
    expect(describeVerdict(result.errors, result)).toBe("fails, for Traitors = {1, 2, 3, 4}");
  });

  it("is refused if a refined spec has it too", () => {
    const text = `${HEAD.replace("spec S", "spec R")}${VOTES}step refines S from "s.steps"`;
    const { diagnostics } = compileForProof(text, { read: () => HEAD + VOTES, every: ["Traitors"] });
    expect(diagnostics.map(({ code }) => code)).toEqual(["E1313"]);
  });

  it("can end processes in their first step", () => {
    const text = `${ASSUMED}var voted: set of Proc = {}
      process P(p in Proc) { vote: if p not in Loyal { goto done }  voted := voted union {p} }
      invariant Right: voted subset of Loyal`;
    expect(inductionOf(text, "Traitors").names).toEqual(["Right"]);
  });

  it.each([
    ["E1313", "process P(p in Loyal) { go: when true }", "Traitors"],
    ["E1311", "var n: 0..size(Loyal) = 0", "Traitors"],
    ["E1311", "const F = size(Traitors)  channel c: Proc of bool max F + 1", "Traitors"],
    ["E1310", "const Some = 1..T", "Some"],
    ["E1310", "const Some: set of int = {}", "Some"],
    ["E1310", "const Some: set of 0.. = {}", "Some"],
  ])("is refused with %s in `%s`", async (code, text, name) => {
    const refusal = await proofOf(ASSUMED + VOTES + text, name).catch((error: unknown) => error);
    expect(refusal instanceof ProofRefused && refusal.diagnostics[0]?.code).toBe(code);
  });
});
