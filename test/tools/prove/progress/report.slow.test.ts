import { describe, expect, it } from "vitest";
import { plain } from "../../../../src/core/report/style.js";
import { OutOfTime } from "../../../../src/tools/prove/deadline.js";
import type { ProofOptions } from "../../../../src/tools/prove/options.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { cutShort } from "../../../../src/tools/prove/report/partial-result.js";
import type { ProofResult } from "../../../../src/tools/prove/result.js";
import type { Solver } from "../../../../src/tools/prove/solver/session.js";
import { nodesOf } from "../../../../src/tools/prove/terms/term.js";
import { formatProof, formatProofJson } from "../../../support/proof-reports.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";

const solver = await testSolver();
const MEMORY = { kind: "memory" } as Parameters<typeof cutShort>[1];

/** The goal does not stay true, so the argument needs the initial states. */
const once = (ranking: string) => `spec Once
const N = 2
fair process P(i in 1..N) { a: skip  b: skip  cs: skip }
property Enters: forall i in 1..N: eventually P(i) at cs
progress Enters {
  while P(i) at {a, b}
  decreases: P(i) at ${ranking}
  helpful: P(i)
}`;

async function run(text: string, options: ProofOptions = {}) {
  const result = await prove({ text }, solver, { every: "N", seconds: AMPLE_SECONDS, ...options });
  const { source } = new Problem({ text }).model;
  const json = formatProofJson(result, source);
  return { result, report: formatProof(result, { style: plain, source }), json };
}

describe("the report on an argument", () => {
  it("names the fairness of a proof, and no generated claim", async () => {
    const { result, report, json } = await run(once("a > b"), { claims: ["Enters", "deadlock"] });
    expect(result).toMatchObject({
      status: "proved",
      notProved: [],
      claims: [{ name: "Enters" }, { name: "deadlock" }],
    });
    expect(report).toMatch(/✓ no deadlock +proved for every N >= 1\n/);
    expect(report).toContain("every fair behaviour.\nEnters assumes weak fairness of each `P(i)`.\n");
    expect(report).not.toContain("Not proved");
    expect(report + json).not.toMatch(/(Enters|deadlock)\.\w/);

    const [cut] = cutShort(result, MEMORY).claims;
    expect([cut, ...(cut?.lines ?? [])].map((each) => each?.status)).toEqual(Array(6).fill("undecided"));
  });

  it("needs no lemma about a label to which no goto leads", async () => {
    const server = (crash: string) => `spec S  const N = 2
      process Server { serve: goto serve  ${crash} }
      process Client { wait: when N < 0 }`;
    const options = { claims: ["deadlock"] };
    expect((await run(server(""), options)).result).toMatchObject({ status: "proved", lemmas: undefined });
    expect((await run(server("on crash { goto done }"), options)).result.status).toBe("fails");
  });

  it("leaves a true claim undecided if a run breaks a line", async () => {
    const { result, report, json } = await run(once("b > a"));
    expect(result).toMatchObject({ status: "undecided", cut: undefined, notProved: [{ kind: "deadlock" }] });
    expect(report).toContain("The step `a` of `P(1)` raises this measure from 1 to 2, for i = 1.");
    expect(JSON.parse(json).claims[0].lines[2]).toMatchObject({
      kind: "decreases",
      text: "decreases: P(i) at b > a",
      status: "fails",
      at: { start: { line: 7 } },
    });
    expect(report + json).not.toMatch(/Enters\.\w/);
  });
});

describe("the report on a line without an answer", () => {
  const HARD = 7919;
  /** It gives up on each query with that number, and on others after little work. The real one takes seconds. */
  const weakSolver: Solver = {
    open(defaults) {
      const session = solver.open(defaults);
      const check = session.check.bind(session);
      session.check = (formulas = [], options) =>
        nodesOf(formulas).some(({ operands }) => operands.includes(HARD))
          ? { kind: "unknown", reason: "too hard" }
          : check(formulas, { ...options, milliseconds: Math.min(options?.milliseconds ?? Infinity, 100) });
      return session;
    },
  };

  /** It confirms no solution, and each session gives up after a doubtful one. */
  const doubtfulSolver: Solver = {
    open(defaults) {
      const session = solver.open({ ...defaults, confirm: false });
      const check = session.check.bind(session);
      session.check = (formulas, options) => {
        const answer = check(formulas, options);
        if (answer.kind === "sat" && !answer.isReal) session.check = () => ({ kind: "unknown", reason: "too hard" });
        return answer;
      };
      return session;
    },
  };

  /** Stops the proof when it has found the open line. */
  const proveUntilBlamed = (text: string, claim: string, used = weakSolver) =>
    prove({ text }, used, {
      every: "N",
      claims: [claim],
      seconds: AMPLE_SECONDS,
      onProgress: ({ result }) => {
        if (result.claims[0]?.lines?.some(({ obstacle }) => obstacle)) throw new OutOfTime();
      },
    });
  const reportOn = (result: ProofResult) =>
    formatProof(result, { style: plain, source: undefined }).replace(/\s+/g, " ");

  it("names the hard step after a time limit, but not after memory has run out", async () => {
    const text = `spec S  const N = 2  var left: 0..N = N
      fair action Tick { when left > 0  left -= 1 }
      property Ends: eventually left == 0
      progress Ends { decreases: left > ${HARD}  decreases: left  helpful: Tick }`;
    const result = await proveUntilBlamed(text, "Ends");
    expect(reportOn(cutShort(result, { kind: "time", seconds: 5 }))).toContain(
      `? decreases: left > ${HARD} the solver gave no answer for the step \`Tick\``,
    );
    expect(reportOn(cutShort(result, MEMORY))).toContain(`? decreases: left > ${HARD} memory ran out`);
    const open = result.claims[0]?.lines?.find(({ obstacle }) => obstacle);
    expect(open).toMatchObject({ cause: "no answer" });
  });

  it("lets no line wait for another one", async () => {
    const text = `spec S  const N = 2  var x: 0..1 = 0  var y: 0..1 = 0
      action A(i, k in 1..N) { when k > i + 400  x := 1 - x }
      action B(i, k in 1..N) { when k > i + 400  y := 1 - y }
      property Ends: eventually always x + y < 3
      progress Ends { decreases: x  decreases: y }`;
    const lines = (await proveUntilBlamed(text, "Ends", solver)).claims[0]?.lines ?? [];
    expect(lines.flatMap(({ obstacle }) => obstacle?.step ?? [])).toEqual(["A", "B"]);
  });

  it("suggests the `least` line that completes a proof", async () => {
    const text = `spec S  const N = 2  var rank: 1..N -> int = [k in 1..N: 0]
      action Go(i in 1..N) { when forall k in 1..N: rank[i] <= rank[k]  rank[i] += i }`;
    const result = await proveUntilBlamed(text, "deadlock");
    for (const each of [result, cutShort(result, { kind: "time", seconds: 5 })])
      expect(reportOn(each)).toMatch(/\? no deadlock undecided: .* a `least` line or an invariant may be missing/);
    const repaired = await run(`${text}  progress deadlock { least(k in 1..N): rank[k] }`, { claims: ["deadlock"] });
    expect(repaired.result.status).toBe("proved");
  });

  it("suggests a `least` line if the initial states need it", async () => {
    const text = `spec S  const N = 2  var rank: 1..N -> 0..N = any
      action Go(i in 1..N) { when forall k in 1..N: rank[i] <= rank[k] }`;
    const report = reportOn(await proveUntilBlamed(text, "deadlock", doubtfulSolver));
    expect(report).toMatch(/\? no deadlock undecided: .* a `least` line or an invariant may be missing/);
  });
});
