import { describe, expect, it } from "vitest";
import { grantProgress } from "../../../../src/tools/prove/check/grant-proved.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { argumentOf } from "../../../../src/tools/prove/progress/rule/rule.js";
import type { ProofVerdict } from "../../../../src/tools/prove/result.js";
import type { Solver } from "../../../../src/tools/prove/solver/session.js";
import { testSolver } from "../support.js";
import { failuresOfInduction, premisesOf, refutedBySearch } from "./support.js";
import { deadlocks, HEAD, traps } from "./traps.js";

const solver = await testSolver();
const modelOf = (text: string, claim = "Served") => new Problem({ text }).withPremises([claim]).model;

it.each(traps)("$stop stops a false property with $title", async ({ text, stop }) => {
  const model = modelOf(`${text}\ndone when true`);
  const { refusal } = argumentOf(model, "Served");
  expect([...(await refutedBySearch(model)), ...(refusal ? [refusal.code] : [])]).toEqual(["Served", stop]);
});

it.each(deadlocks)("the premise of deadlock agrees with a check on %s", async (_, steps, hasDeadlock) => {
  const refuted = await refutedBySearch(modelOf(HEAD + steps, "deadlock"));
  expect(refuted).toEqual(hasDeadlock ? ["deadlock", "deadlock.end"] : []);
});

it.each([
  ["the left side", "1 div x == 1 ~> not won", ""],
  ["a goal during the wait", "true ~> 1 div x == 1", ""],
  ["an argument of fairness", "true ~> not won", "fairness weak: Flip(1 div (N - 2))"],
  ["a condition of fairness", "true ~> not won", "fairness weak: Flip(1) when 1 div x == 1"],
  ["an outcome of fairness", "true ~> not won", "fairness weak: Flip(1) when 1 div x' == 1"],
])("an error in %s is an error of a premise", async (_, property, fairness) => {
  const model = modelOf(`${HEAD}var x: 0..1 = 0  action Flip(p in Proc) { x := 1 - x }  ${fairness}
    property Served: ${property}  progress Served {}`);
  const refuted = await refutedBySearch(model, { claims: premisesOf(model, "Served") });
  expect(refuted).toContainEqual(expect.stringMatching(/^error: .*invariant Served/));
});

it.each([
  ["falls for ever", "fair action Step { x -= 1 }", "Served.1"],
  ["no step changes", "fair action Step { x := x }", "Served.end"],
  ["a busy wait does not change", "fair process Step { a: goto a }", "Served.end"],
])("induction rejects a measure that %s", (_, step, premise) => {
  const text = `${HEAD}var x: int = 5  ${step}
    property Served: eventually won  progress Served { decreases: x  helpful: Step }`;
  expect(failuresOfInduction(text, [premise], solver)).toEqual({ [premise]: "broken" });
});

it.each([
  ["an assumption", "(eventually always 1 div x == 1) => eventually not won"],
  ["a lasting goal", "eventually always 1 div x == 1"],
])("an error in %s counts before the tail too", async (_, property) => {
  const model = modelOf(`${HEAD}var x: 0..1 = 0  fair action Up { x := 1 }
    property Served: ${property}  progress Served { decreases: 1 - x  helpful: Up }`);
  expect(await refutedBySearch(model, { claims: ["Served.end"] })).toEqual(["error: invariant Served.end"]);
});

it.each([
  ["names of another type", "(p in bool): Win when p == p", "(k in Proc): Win when k == k"],
  ["sets of another type", "(p in Proc): Win when {p} != {}", "(k in {Proc}): Win when {k} != {}"],
])("a `when` does not repeat a declared one with %s", async (_, declared, line) => {
  const model = modelOf(`${HEAD}action Win { won := true }  fairness weak${declared}
    property Served: eventually won  progress Served { helpful${line} }`);
  expect(await refutedBySearch(model)).toEqual([]);
});

it("a `when` repeats a declared one with sequences of another bound", async () => {
  const model = modelOf(`${HEAD}type Word = seq of 1..2 max 1  var last: Word = []
    action Win { last := [1]  won := true }  fairness weak(w in Word): Win when last' == w
    property Served: eventually won  progress Served { helpful(k in {[1]}): Win when last' == k }`);
  expect([argumentOf(model, "Served").refusal, ...(await refutedBySearch(model))]).toEqual([undefined]);
});

it("a `when` does not repeat a declared one whose inner names are swapped", async () => {
  const model = modelOf(`${HEAD}action Win { won := true }
    fairness weak: Win when forall a in {1}, b in {2}: a < b
    property Served: eventually won  progress Served { helpful: Win when forall a in {1}, b in {2}: b < a }`);
  expect(await refutedBySearch(model)).toEqual(["Served.end"]);
});

it("a goal may be an error outside the wait", async () => {
  const text = `${HEAD}var x: 0..2 = 0  fair action Up { x := min(2, x + 1) }
    property Served: x > 0 ~> 2 div x == 1  progress Served { decreases: 2 - x  helpful: Up }`;
  const model = modelOf(text);
  expect(await refutedBySearch(model)).toEqual([]);
  expect(failuresOfInduction(text, premisesOf(model, "Served"), solver)).toEqual({});
});

it("induction covers a label that only a large size reaches", () => {
  const text = `${HEAD}const Small = N < 5000  process P { a: if Small { goto a }  b: when won  goto a }`;
  expect(failuresOfInduction(text, ["deadlock.end"], solver)).toEqual({ "deadlock.end": "broken" });
});

it("induction rejects a set that grows for ever", () => {
  const text = `${HEAD}var x: 0.. = 0  fair action Up { x += 1 }
    property Served: eventually won  progress Served { decreases: 0..x  helpful: Up }`;
  expect(failuresOfInduction(text, ["Served.1", "Served.2", "Served.end"], solver)).toEqual({ "Served.1": "broken" });
});

it("the premises hold of a right argument with each kind of measure, and one group of a declaration", async () => {
  const model = modelOf(`${HEAD}var g: bool = true  var s: set of Proc = Proc  var x: 0..1 = 1  var spins: bool = any
    action Work(p in Proc) {
      if p > 1 { spins := not spins } else if g { g := false } else if s != {} { s := {} }
      else if x > 0 { x -= 1 } else { won := true }
    }
    fairness weak(f in Proc): Work(f)
    property Served: eventually won  progress Served { decreases: g, s, x  helpful: Work(1) }`);
  expect(premisesOf(model, "Served")).toHaveLength(5);
  expect(await refutedBySearch(model)).toEqual([]);
});

describe("a property", () => {
  const spec = `${HEAD}fair action Win { won := true }  action Stay { skip }  property Served: eventually won`;
  const argumentWith = (block: string) => argumentOf(new Problem({ text: `${spec}\n${block}` }).model, "Served");
  const argument = argumentWith("progress Served { while not won  decreases: 0  helpful: Win }");
  const proved: ProofVerdict = { status: "proved" };
  const others: ProofVerdict[] = [{ status: "undecided" }, { status: "fails" }];

  it("is granted if its premises and the absence of errors are proved", () => {
    expect(grantProgress(argument, () => proved, proved)?.status).toBe("proved");
  });

  it.each(["start", "wait", "1", "2", "end"])("is not granted without a proof of the premise %s", (suffix) => {
    for (const other of [...others, undefined])
      expect(grantProgress(argument, (name) => (name === `Served.${suffix}` ? other : proved), proved)).toBeUndefined();
  });

  it("is not granted if a step may end in an error", () => {
    for (const errors of others) expect(grantProgress(argument, () => proved, errors)).toBeUndefined();
  });

  it("is not granted without a block, after a refusal, or without an end", () => {
    const cut = { ...argument, premises: argument.premises.slice(0, -1) };
    for (const each of [cut, argumentWith(""), argumentWith("progress Served { helpful: Stay }")])
      expect(grantProgress(each, () => proved, proved)).toBeUndefined();
  });

  it("keeps the remarks on its premises", () => {
    const verdict: ProofVerdict = { status: "proved", unconfirmed: ["Win"], mayBeEmpty: true };
    expect(grantProgress(argument, () => verdict, proved)).toMatchObject(verdict);
  });
});

describe("a second try with deeper instances", () => {
  /** Returns the failures, and the answers to deep queries. It skips the slow search for a real solution. */
  function attempt(text: string, premises: readonly string[], milliseconds = 4000) {
    const deep: string[] = [];
    const open: Solver["open"] = (defaults) => {
      const session = solver.open({ ...defaults, confirm: false });
      const check = session.check.bind(session);
      session.check = (formulas, options) => {
        if (!options?.isDeep) return check(formulas, options);
        const answer = check(formulas, { ...options, milliseconds });
        deep.push(answer.kind);
        return answer;
      };
      return session;
    };
    return { failures: failuresOfInduction(text, premises, { open }), deep };
  }

  /** It takes a chain of 32 witnesses to see that some rank is at most 0. */
  const CHAIN = `spec S  const N = 2  var rank: 1..N -> int = [k in 1..N: 0]  var left: 0..1 = 1
    invariant First: rank[1] <= 32
    invariant Lower: forall a in 1..N: rank[a] > 0 => exists b in 1..N: rank[b] < rank[a]`;

  it("proves a premise about one state", () => {
    const text = `${CHAIN}  action Go(i in 1..N) { when rank[i] <= 0 }`;
    expect(attempt(text, ["deadlock.end"])).toEqual({ failures: {}, deep: ["unsat"] });
  });

  it("proves a premise about steps", () => {
    const text = `${CHAIN}  var won: bool = false
      action Reset { when forall k in 1..N: rank[k] > 0  left := 1 }
      property Wins: eventually won  progress Wins { decreases: left }`;
    expect(attempt(text, ["Wins.1"])).toEqual({ failures: {}, deep: ["unsat"] });
  });

  it("leaves a premise open that only a large size breaks", () => {
    const text = `spec S  const N = 2  var rank: 1..N -> int = [k in 1..N: 0]
      action Go(i in 1..N) { when rank[i] < rank[1] + 5000 and not (exists k in 1..N: rank[k] == rank[i] + 1)
        rank := [k in 1..N: k] }`;
    const { failures, deep } = attempt(text, ["deadlock.end"], 100);
    expect(failures).toEqual({ "deadlock.end": "unknown" });
    expect(deep).toHaveLength(1);
  });
});
