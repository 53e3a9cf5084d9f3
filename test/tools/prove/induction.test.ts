import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Model } from "../../../src/core/language/model.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import { grantProved } from "../../../src/tools/prove/check/grant-proved.js";
import { Induction } from "../../../src/tools/prove/check/induction.js";
import { Obligations } from "../../../src/tools/prove/check/obligations.js";
import { encode, type System } from "../../../src/tools/prove/encode/encode.js";
import { boundedOverflowsOf } from "../../../src/tools/prove/encode/overflows.js";
import { BAGS, LISTS, unlessRefused } from "../../../src/tools/prove/encode/system.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { type Solver, withSession } from "../../../src/tools/prove/solver/session.js";
import { and, ge, le, ne, some, substitute, type Term, type Variable } from "../../../src/tools/prove/terms/term.js";
import { dependentLoops, HEAD, readsOfOrder, traps } from "./mailbox-traps.js";
import { dischargedIn, provableClaims } from "./oracles.js";
import { overflows, HEAD as WORDS } from "./overflow-traps.js";
import { sizeTraps } from "./size-traps.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

/*
 * Gives false claims directly to induction. In a whole proof, a search or a guard would find most of them first, and
 * so hide a mistake of the trusted part.
 */

const z3 = await testSolver();
/** Skips the search for a real solution, which an open obligation does not need. */
const solver: Solver = { open: (options) => z3.open({ ...options, confirm: false }) };
const effort = { deadline: ample(), querySeconds: AMPLE_SECONDS };

const problemOf = (body: string, other = "") =>
  new Problem({ text: HEAD + body, files: [{ path: "a.steps", text: `spec A\n${other}` }] });
const inductionOf = (system: System) => new Induction(new Obligations(system, system.assumptions), solver);

const SUM = "var x: int = 0  var y: int = 0  action Add { x := x + y  y := y + 1 }";
const VOTES = "var yes: set of P = {}  action Vote(p in P) { yes := yes union {p} }";
const QUEUE = "var q: seq of int = []  action Put { q := append(q, 1) }";

// The claims whose names begin with T are true and inductive together. The others are false.
it.each([
  ["the base case", "var x: 0..1000000000 = any  action Stay { x := x }  invariant F: x != 987654321"],
  ["a base case without hypotheses", `${SUM}  invariant F1: y > 0  invariant F2: false  invariant T: y >= 0`],
  ["a false support", `${SUM}  invariant F1: x == 0  invariant F2: y == 0  invariant F3: x <= 0`],
  [
    "the first and the last step",
    `var x: int = 0  action Up { x := x + 1 }  action Stay { skip }  action Down { x := x - 1 }
     invariant F1: x <= 0  invariant F2: x >= 0`,
  ],
  [
    "step invariants",
    `${SUM}  action Stay { skip }  invariant T1: y >= 0  step invariant T2: x' >= x  step invariant F1: y' > y
     step invariant F2: x' == x  step invariant F3: not taken Add  step invariant F4: taken Add or taken Stay`,
  ],
  ["a constraint", `${SUM}  constraint Few: y < 3  invariant F: y < 9`],
  ["an error in a claim", `${SUM}  invariant T: y >= 0  invariant F: 0 * (1 div (9 - y)) == 0`],
  [
    "initial choices",
    `var x: 0..9 in {1, 5, 9}  var f: P -> 0..2 = any  init { either { x := x - 1 } or { skip } }
     process Q(p in P) { var own: 0..N in 0..p  a: skip }
     invariant F1: x != 0  invariant F2: x != 9  invariant F3: f[1] == f[2]  invariant F4: Q(N).own < N
     invariant F5: Q(1).own == Q(2).own  invariant T: x != 2`,
  ],
  [
    "quantifiers",
    `${VOTES}  invariant F1: forall p, r in yes: p == r  invariant F2: yes == {} or min(yes) == 1
     invariant F3: not ((exists p in yes: p > 5) and (exists p in yes: p < 5))  invariant T: yes subset of P`,
  ],
  [
    "counts that imply each other",
    `${VOTES}  invariant F1: 2 * size(yes) <= N  invariant F2: 2 * size(yes) < N + 1  invariant T: size(yes) <= N`,
  ],
  [
    "three counts in a circle",
    `${VOTES}  invariant F1: size(yes) <= 3  invariant F2: 2 * size(yes) <= 7  invariant F3: 3 * size(yes) + 1 < 12`,
  ],
  [
    "quorums",
    `var a: set of P = any  var b: set of P = any  def meet = exists p in a: p in b
     invariant F: size(a) + size(b) >= N => meet  invariant T: size(a) + size(b) > N => meet`,
  ],
  [
    "sums",
    `var a: P -> 0..9 = any  var b: P -> -1..1 = any  def total = sum(a[p] for p in P)
     invariant F1: 2 * a[1] <= total  invariant F2: total > 0  invariant F3: b[1] <= sum(b[p] for p in P)
     invariant F4: total <= sum(a[p] for p in 2..N)  invariant F5: total <= sum(a[p] for p in 1..N - 1)
     invariant T: a[1] <= total`,
  ],
  ["a long sequence", `${QUEUE}  invariant F: len(q) < 40  invariant T: forall x in q: x == 1`],
])("induction keeps only the true claims: %s", (_, body) => {
  const model = problemOf(body).modelForEvery("N");
  const expected = model.claims.map(({ name }) => name).filter((name) => name.startsWith("T"));
  expect(dischargedIn(model, solver, provableClaims(model), LISTS)).toEqual(["errors", ...expected]);
});

it.each([
  ["sum(len(inbox[p]) for p in 1..3)", "open += 1", ["errors", "Count"]],
  ["len(inbox[1]) + len(inbox[2]) + len(inbox[3])", "open += 1", ["errors", "Count"]],
  [
    "sum(sum(1 for m in inbox[p] when m) + sum(1 for m in inbox[p] when not m) for p in 1..3)",
    "open += 1",
    ["errors", "Count"],
  ],
  ["sum(len(inbox[p]) for p in 1..3)", "if open < 100000 { open += 1 }", ["errors"]],
  ["sum(len(inbox[p]) for p in 1..2)", "open += 1", ["errors"]],
  ["sum(sum(1 for m in inbox[p] when m) for p in 1..3)", "open += 1", ["errors"]],
])("induction counts the messages in flight by %s, with %s", (count, update, expected) => {
  const { model } = new Problem({
    text: `spec S  type Node = 1..3  channel inbox: Node of bool  var open: int = 0
      action Send(p in Node, m in bool) { send m to inbox[p]  ${update} }
      action Receive(p in Node) { receive _ from inbox[p]  open -= 1 }
      invariant Count: open == ${count}`,
  });
  expect(dischargedIn(model, solver, provableClaims(model), BAGS)).toEqual(expected);
});

it.each([
  ["sum(len(a[p]) + len(b[p]) + len(c[p]) for p in P)", "N"],
  ["sum(len(a[p]) + len(b[q]) for p in P, q in P)", "N"],
  ["sum(len(a[k[1]]) + len(b[k[1]]) + len(c[k[2]]) for k in {[p, q] for p in P, q in P})", undefined],
])("%s has no obligation against overflow", (count, every) => {
  const problem = problemOf(
    `channel a: P of bool  channel b: P of bool  channel c: P of bool  invariant I: ${count} >= 0`,
  );
  expect(boundedOverflowsOf(every ? problem.modelForEvery(every) : problem.model).size).toBe(0);
});

it.each([
  ["an error that only a false claim excludes", "var x: 0..9 = 0  action Up { x := x + 1 }  invariant I: x < 5"],
  ["an error of an initial state", "var x: 0..9 = any  init { assert x < 9 }"],
  ["a sequence beyond its room", `${QUEUE}  invariant I: len(q) < 5`],
  ["an initial sequence beyond its room", "var q: seq of int = [1, 2, 3, 4, 5]  invariant I: len(q) < 5"],
])("induction keeps nothing after %s", (_, body) => {
  expect(dischargedIn(problemOf(body).model, solver)).toEqual([]);
});

it("the cases of a large obligation add up to it", () => {
  const { model } = problemOf(`var n: 1..14 -> int = [_: 0]  action Pay(p in 1..14) { n[p] := n[p] + 1 }
    invariant I: forall p, q in 1..14: n[p] - n[q] < 9`);
  const { obligations } = inductionOf(encode(model));
  const [step] = obligations.steps;
  const cases = obligations.of(0).flatMap((each) => (each.step === step ? each.violation : []));
  expect(cases).toHaveLength(14);
  const [choice] = present(step).choices as Variable[];
  for (let p = 1; p <= 14; p++) {
    const withChoice = (term: Term) => substitute(term, new Map([[present(choice), p]]));
    expect(withChoice(some(cases)) === withChoice(obligations.violation(0, step)), `p = ${p}`).toBe(true);
  }
});

describe("some obligation has a solution", () => {
  const session = solver.open();

  /** Asks one query for all obligations of the first claim and of the absence of errors. */
  function isOpen(system: System): boolean {
    const { obligations } = inductionOf(system);
    const [claim] = system.model.claims;
    const goals = ["errors", "room", ...(claim ? [0] : [])] as const;
    const given = and(obligations.before.wellFormed, claim?.kind !== "invariant" || obligations.hypothesis(0));
    const each = goals.flatMap((goal) => obligations.of(goal));
    const broken = some(each.map(({ step, violation }) => and(step === undefined || given, violation)));
    return session.scoped(() => session.check([system.assumptions, broken]).kind) === "sat";
  }

  it.each(sizeTraps)("for $title", ({ text, other = "", isRefused }) => {
    const files = [{ path: "a.steps", text: `spec A\n${other}` }];
    const problem = new Problem({ text: `spec S  const N = 3  assume N >= 2\n${text}`, files });
    const run = () => isOpen(encode(problem.modelForEvery("N")));
    if (isRefused) expect(run).toThrow(/cannot (encode|use)/);
    else expect(run()).toBe(true);
  });

  it.each(traps)("for %s", (_, body) => {
    expect(isOpen(encode(problemOf(body).modelForEvery("N"), { room: BAGS }))).toBe(true);
  });

  it.each(overflows)("for the overflow in %s", (body) => {
    expect(isOpen(encode(new Problem({ text: WORDS + body }).model))).toBe(true);
  });

  it("for every N, in a sum of large numbers and lengths", () => {
    const text = `${WORDS}var q: seq of bool = [true]  invariant I: sum(len(q) + 34000000000000 for _ in 1..N) > 0`;
    expect(boundedOverflowsOf(new Problem({ text }).modelForEvery("N")).size).toBe(1);
  });

  it.each([
    ["x = x", "0", "1", false],
    ["x = x", "1", "1", true],
    ["x = x", "0", "2", true],
    ["x = x + 0 * (1 div (5 - x))", "0", "1", true],
  ])("for a refinement with %s from %s by %s: %s", (mapping, start, gain, expected) => {
    const counter = (from: string, by: string) => `var x: int = ${from}  action Up { x := x + ${by} }`;
    const text = `${counter(start, gain)}  step refines A from "a.steps" with { ${mapping} }`;
    expect(isOpen(encode(problemOf(text, counter("0", "1")).model))).toBe(expected);
  });

  it("for a refinement of a spec with any false `assume`", () => {
    const other = `const N = 3  assume N > 0  assume N < 9  assume N > 1  ${SUM}`;
    expect(isOpen(encode(problemOf(`${SUM}  step refines A from "a.steps"`, other).modelForEvery("N")))).toBe(true);
  });
});

it.each([...dependentLoops, ...readsOfOrder.map((condition) => `channel c of P  action A { when ${condition} }`)])(
  "there are no obligations for %s",
  (body) =>
    expect(unlessRefused(() => inductionOf(encode(problemOf(body).modelForEvery("N"), { room: BAGS })))).toBe(
      undefined,
    ),
);

describe("the verdict", () => {
  const body = `${SUM}  invariant X: x >= 0  invariant Y: y >= 0`;
  const attempted = (system: System, claims = [0, 1]) => {
    const induction = inductionOf(system);
    induction.failuresAmong(claims, effort);
    return induction;
  };

  it("needs all hypotheses of the queries", () => {
    const induction = attempted(encode(problemOf(body).model));
    const statusOf = (claims: number[]) => grantProved(induction, claims, [], ample()).status;
    expect([statusOf([0, 1]), statusOf([0])]).toEqual(["proved", "undecided"]);
  });

  it("needs the answer unsat", () => {
    const weak: Solver = { open: () => z3.open({ resources: 1 }) };
    const induction = new Induction(inductionOf(encode(problemOf(body).model)).obligations, weak);
    expect(induction.failuresAmong([0], effort).get(0)?.kind).toBe("unknown");
    expect(induction.isDischarged([0])).toBe(false);
  });

  it("needs an initial state", () => {
    const induction = attempted(encode(problemOf(`${body}  init { when x > 0 }`).model));
    expect(grantProved(induction, [0, 1], [], ample()).reason).toBe("the spec has no initial state");
  });

  it("needs an encoding with all steps", () => {
    const system = encode(problemOf(body).model);
    system.steps = () => [];
    expect(grantProved(attempted(system), [0, 1], [], ample()).reason).toContain("only in the interpreter");
  });

  it("for every N needs each fixed size, with its proof, its steps and its model", () => {
    const induction = attempted(encode(problemOf(body).modelForEvery("N")));
    const [two, three] = [2, 3].map((N) => {
      const problem = problemOf(body).at({ N });
      const { model } = problem;
      return { size: { N }, model, symbolic: problem.modelForEvery("N"), induction: attempted(encode(model)) };
    });
    const other = problemOf(body.replace("y + 1", "y + x + 1"));
    const statusWith = (change: object, ...further: Model[]) =>
      grantProved(induction, [0, 1], [present(two), { ...present(three), ...change }], ample(), further).status;
    expect(statusWith({})).toBe("proved");
    expect(statusWith({ induction: inductionOf(encode(other.model)) })).toBe("undecided");
    expect(statusWith({}, other.modelForEvery("N"))).toBe("undecided");
    expect(statusWith({ model: other.model })).toBe("undecided");
    expect(statusWith({ symbolic: other.modelForEvery("N") })).toBe("undecided");
    expect(grantProved(induction, [0, 1], [], ample()).status).toBe("undecided");
  });

  it("for every N assumes exactly the range that it states, and needs initial states in all of it", () => {
    const problem = problemOf(`${body}  assume N != 4  var z: N..9 = 9  init { when N < 8 }`);
    const sizes = sizesOf(problem, "N", solver, ample());
    expect(sizes.range).toEqual({ name: "N", from: 2, conditions: ["N != 4", "N <= 9"] });
    const checker = new Checker(problem, solver, { sizes });
    const attempt = checker.attempt([0, 1], effort);
    const { system, assumptions } = attempt.induction.obligations;
    const N = present(system.constants.get("N"));
    const differs = ne(assumptions, and(ge(N, 2), ne(N, 4), le(N, 9)));
    expect(withSession(solver, (session) => session.check([differs]).kind)).toBe("unsat");
    expect(checker.conclude(attempt, effort)).toMatchObject({
      status: "undecided",
      noInitialState: { assume: "N <= 7" },
    });
  });

  it("for every set covers more than its default", () => {
    const text = `${HEAD}const Bad: set of P = {}  assume 1 not in Bad  const Good = P \\ Bad  ${SUM}
      invariant F: 2 in Good  invariant T: 1 in Good`;
    expect(dischargedIn(Problem.forEvery({ text }, ["N", "Bad"]).model, solver)).toEqual(["errors", "T"]);
  });
});
