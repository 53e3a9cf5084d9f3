import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { plain } from "../../../../src/core/report/style.js";
import { Deadline } from "../../../../src/tools/prove/deadline.js";
import type { ProverOptions } from "../../../../src/tools/prove/options.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { confirmDeadlock } from "../../../../src/tools/prove/progress/search/deadlock.js";
import { LassoSearch } from "../../../../src/tools/prove/progress/search/lasso-search.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { searchBriefly } from "../../../../src/tools/prove/refute/refute.js";
import { formatProof, formatProofJson } from "../../../support/proof-reports.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";

useSmallBatches();

const solver = await testSolver();

const scopeOf = (body: string, sets?: string) => ({
  problem: Problem.forEvery({ text: `spec S\n${body}` }, sets).problem,
  sizes: undefined,
});

async function violationOfFirstClaim({ model }: Problem) {
  return present((await searchBriefly(model, [0], new Deadline(1))).claims.get(0));
}

async function proveBody(body: string, options: ProverOptions = {}, workSeconds?: number) {
  const input = { text: `spec S\n${body}` };
  const result = await prove(input, solver, { claims: ["Live"], seconds: AMPLE_SECONDS, ...options }, 0, workSeconds);
  const { source } = new Problem(input).model;
  return { result, source, claim: present(result.claims[0]), report: formatProof(result, { style: plain, source }) };
}

const COUNTER = "var x: int = 1\nproperty Live: eventually x == 0\n";

describe.each(["at", "walk"] as const)("the search `%s`", (method) => {
  const search = (body: string, sets?: string) =>
    new LassoSearch(scopeOf(body, sets), "Live")[method](undefined, new Deadline(0.1));

  it.each([
    ["the edge of a constraint", "fair action A { x := (x + 1) mod 9 }\nconstraint Few: x < 3"],
    ["the end of the search", "fair action A { x := (x + 1) mod 100000000 }"],
    ["an overflow", "fair action A { x := if x div 1000000000 > 1000000000 then 0 else x * 1000 }"],
    ["a step with too many branches", "fair action A { pick n in 1..30000 { when n == 30000  x := 0 } }"],
    ["a loop that is not strongly fair", "action A { x := 3 - x }\nstrongly fair action B { x := 0 }"],
  ])("takes %s for no violation", async (_, steps) => {
    expect(await search(COUNTER + steps)).toBeUndefined();
  });

  it.each([
    ["a loop outside a constraint", "fair action A { x := if x < 5 then x + 1 else 4 }\nconstraint Few: x < 3", 5, 3],
    ["a deadlock", "fair action A { when x < 3  x := x + 1 }", 3, 2],
    ["a stop among infinitely many states", "fair action A { when x < 3  x := x + 1 }\naction B { x := x + 1 }", 3, 2],
    ["a stop beyond 32 bits", "fair action A { when x < 2000000000  x := x * 100000 }", 3, 2],
  ])("finds %s", async (_, steps, length, start) => {
    expect(await search(COUNTER + steps)).toMatchObject({
      status: "fails",
      trace: { states: { length }, loop: { start } },
    });
  });

  it("does not take a step that overflows for a disabled one", async () => {
    const body = "var x: int = 1\naction A { x := 1000 * x }\naction B { when x < 0 }\nproperty Live: always ";
    expect(await search(`${body}enabled A`)).toBeUndefined();
    expect(await search(`${body}(enabled A)'`)).toBeUndefined();
    expect((await search(`${body}(enabled B or x < 1000000000000000)`))?.trace?.states).toHaveLength(6);
  });

  it("keeps the fairness declarations of a spec with a symbolic set", async () => {
    const body = `const Up: set of 1..2 = {1}\n${COUNTER}action A(i in Up) { x := 0 }\nfairness weak(i in Up): A(i)`;
    expect(await search(`${body}\nassume Up != {}`, "Up")).toBeUndefined();
  });
});

it("walks on from a trace that chance would not repeat", async () => {
  const scope = scopeOf(`invariant Short: x < 30\n${COUNTER}
fair action A(n in 0..3) { when 0 < x and x < 30  x := if n == (x * x div 7) mod 4 then x + 1 else 0 }
fair action B { when x >= 30  x := 61 - x }`);
  const search = new LassoSearch(scope, "Live");
  expect(search.after(await violationOfFirstClaim(scope.problem), new Deadline(0.1))?.trace?.loop?.start).toBe(29);
});

it.each([
  ["action A { when x < 0 }", true],
  ["process P { a: when x < 0\n on crash { goto a } }", true],
  ["action A { x := x }", false],
  ["action A { when x < 0 }\ndone when x == 1", false],
])("tells whether `%s` is a deadlock", async (steps, isDeadlock) => {
  const scope = scopeOf(`invariant Never: x == 0\n${COUNTER}${steps}`);
  expect(confirmDeadlock(await violationOfFirstClaim(scope.problem), scope) !== undefined).toBe(isDeadlock);
});

describe("a proof", () => {
  const RING = `const N = 2
var turn: 1..N = 1
fair action Pass { turn := if turn == N or turn == 3 then 1 else turn + 1 }
property Live: always eventually turn == N
`;
  const BLOCK = "progress Live {\n decreases: N - turn\n helpful: Pass\n}";

  it.each(["", BLOCK])("reports a loop that needs four processes, with %j", async (block) => {
    const { report } = await proveBody(RING + block, { every: "N" });
    expect(report).toMatch(/✗ Live +fails in a loop of 3 steps from the start, for N = 4/);
    expect(report).toContain("Fair: Pass takes steps in the loop");
  });

  it("names the set for which a property fails", async () => {
    const body = `const Up: set of 1..2 = {1}\n${COUNTER}fair action A { when Up != {2}  x := 0 }`;
    const { report } = await proveBody(`${body}\nprogress Live { helpful: A }`, { every: "Up" });
    expect(report).toMatch(/✗ Live +fails by stopping .*, for Up = \{2\}/);
  });

  it("proves by a search only without a block, and for fixed constants", async () => {
    const fairness = ["weak fairness of `Pass`"];
    expect((await proveBody(RING)).claim).toMatchObject({ status: "proved", method: "search", states: 2, fairness });
    expect((await proveBody(RING, { isInductionOnly: true })).claim.status).toBe("undecided");
    expect((await proveBody(`${RING}assume N < 4`, { every: "N" })).claim.status).toBe("undecided");
    expect((await proveBody(`${RING}progress Live { decreases: turn }`)).claim.status).toBe("undecided");
  });

  it.each(["always x < 150", "always (x > 140 => always x < 150)"])("refutes `%s` by a deep walk", async (formula) => {
    const noise = ["a", "b", "c"].map((name) => `var ${name}: int = 0  action Raise_${name} { ${name} += 1 }`);
    const body = `var x: int = 0\n${noise.join("\n")}\nfair action Up { x += 1 }\nproperty Live: ${formula}`;
    const { claim } = await proveBody(body);
    expect([claim.status, claim.trace?.states.length]).toEqual(["fails", 151]);
  });

  it("proves nothing from a part of the states, and says if a limit ends the search", async () => {
    const { result } = await proveBody(`${COUNTER}fair action A { x := x + 1 }\nconstraint Few: x < 3`, {}, 0.4);
    expect([result.status, result.cut?.kind]).toEqual(["undecided", "time"]);
  });

  it.each([
    ["invariant Live: enabled A", "Live", "proved"],
    ["step invariant Live: (enabled A)'", "Live", "proved"],
    ["", "deadlock", "proved"],
    ["property Live: eventually always enabled A  progress Live { }", "Live", "proved"],
    ["invariant Live: enabled A and x < 1000000", "Live", "fails"],
  ])("gives `%s` of a step that overflows in the engines its verdict", async (claim, name, status) => {
    const body = `var x: int = 1\naction A { x := 1000 * x }\n${claim}`;
    expect((await proveBody(body, { claims: [name] })).claim.status).toBe(status);
  });

  it("does not take an outcome that overflows in the engines for an impossible one", async () => {
    const steps = "A when x' == 0 and x * x > 0";
    const body = `var x: int = 1000000000\naction A { x := 0 }\nfairness weak: ${steps}
      property Live: eventually x == 0  progress Live { helpful: ${steps} }`;
    expect((await proveBody(body)).claim.status).toBe("proved");
  });

  it("reports an error in the set of a property with `enabled`", async () => {
    const body = "var x: 0..1 = 0\naction A { x := 1 }\ndef inverse(n: int) = 1 div n";
    const { claim } = await proveBody(
      `${body}\nproperty Live: forall i in 0..inverse(0): eventually (enabled A and x == i)`,
    );
    expect([claim.status, claim.fault?.fault.kind]).toEqual(["fails", "division"]);
  });

  it("reports an error of the property", async () => {
    const { claim } = await proveBody("var x: 0..1 = 0\naction A { x := 1 }\nproperty Live: eventually 1 div x == 1");
    expect([claim.status, claim.fault?.fault.kind]).toEqual(["fails", "division"]);
  });

  it("says what each process waits for in a deadlock", async () => {
    const body = "const N = 2\nvar x: int = 0\nprocess P(i in 1..N) { a: when x < 3  x := x + 1 }";
    const { report, result, source } = await proveBody(body, { every: "N", claims: ["deadlock"] });
    expect(report).toMatch(/Deadlock after 3 steps, for N = 4:.*P\(4\).*when x < 3/s);
    expect(JSON.parse(formatProofJson(result, source)).claims[0].waits).toMatchObject([{ text: "when x < 3" }]);
  });
});
