import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import { BAGS } from "../../../src/tools/prove/encode/system.js";
import { ConjectureEncoder } from "../../../src/tools/prove/find/conjectures.js";
import { LemmaFinder } from "../../../src/tools/prove/find/find-lemmas.js";
import { ProofGraph } from "../../../src/tools/prove/find/proof-graph.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { withSession } from "../../../src/tools/prove/solver/session.js";
import { testSolver } from "./support.js";

const solver = await testSolver();
const deadline = new Deadline(Infinity);

/** Returns the names of the claims that the checker finds inductive, with the declaration added. */
function inductiveClaims(problem: Problem, declaration: string): string[] {
  const extended = problem.withText(declaration);
  const { claims } = extended.model;
  const attempt = new Checker(extended, solver, {}).attempt([...claims.keys()], { deadline, querySeconds: Infinity });
  return claims.filter((_, index) => attempt.claims.includes(index)).map(({ name }) => name);
}

function find(text: string, until = deadline) {
  const problem = new Problem({ text: `spec Trial\n${text}` });
  const finder = new LemmaFinder(solver);
  const found = finder.find(problem, { claims: [...problem.model.claims.keys()], deadline: until });
  return { ...found, inductive: inductiveClaims(problem, finder.declare(problem, found.lemmas).text) };
}

const COUNTERS = `var x: int = 0
var y: int = 0
action Up { x := x + 1  y := y + x }
`;

test("a step invariant gets the one lemma that it needs, under a free name", () => {
  const found = find(`${COUNTERS} step invariant Reason: y' > y`);
  expect(found).toMatchObject({ lemmas: ["x >= 0"], claims: [0], inductive: ["Reason", "Reason2"] });
});

test("absence of errors is a goal", () => {
  expect(find(`${COUNTERS} action Test { assert x != -5 }`)).toMatchObject({ lemmas: ["x >= 0"], isErrorFree: true });
});

test("a claim that is true only in the samples is dropped, and the lemmas do not rest on it", () => {
  const found = find(`${COUNTERS} invariant Small: x < 1000000\ninvariant Positive: y >= 0`);
  expect(found).toMatchObject({ claims: [1], isCut: false, inductive: ["Positive", "Reason"] });
});

test("without time, no goal is reached", () => {
  const found = find(`${COUNTERS} invariant Positive: y >= 0`, new Deadline(0));
  expect(found).toMatchObject({ claims: [], isCut: true, inductive: ["Reason"] });
});

test("a lemma quantifies over a set of integers, and is the same in each run", () => {
  const text = `var used: set of int = {}
var next: int = 0
action Draw { used := used union {next}  next := next + 1 }
invariant Fresh: next not in used`;
  const found = find(text);
  expect(found).toMatchObject({
    lemmas: [expect.stringMatching(/^forall \w+ in used/)],
    inductive: ["Fresh", "Reason"],
  });
  expect(find(text)).toEqual(found);
});

/** Returns the lemmas that the finder has after these sizes, which have to prove `Safe` at a larger one. */
function generalLemmas(text: string, sizes = [3]): readonly string[] {
  const problem = new Problem({ text: `spec Trial\nconst N = 3\ntype Proc = 1..N\n${text}` });
  const finder = new LemmaFinder(solver, { every: "N" });
  const lemmas = sizes.map((N) => finder.find(problem.at({ N }), { claims: [0], deadline }).lemmas).at(-1) ?? [];
  expect(inductiveClaims(problem.at({ N: 6 }), finder.declare(problem, lemmas).text)).toEqual(["Safe", "Reason"]);
  return lemmas;
}

test.each(["Proc", "0..N + 1"])("lemmas range over %s, although no expression names it", (type) => {
  const lemmas = generalLemmas(`var next: 1..N + 1 = 1
var stock: set of ${type} = {}
var sold: set of ${type} = {}
action Make { when next <= N  stock := stock union {next}  next := next + 1 }
action Sell(s in stock) { stock := stock \\ {s}  sold := sold union {s} }
invariant Safe: stock intersect sold == {}`);
  expect(lemmas).toContain(`forall p in ${type}: p in sold => next > p`);
});

test("a threshold is applied to a set that the spec does not name", () => {
  const text = `var voted: Proc -> bool = [_: false]
var heard: set of Proc = {}
var refused: set of Proc = {}
var won: bool = false
action Yes(p in Proc \\ refused) { voted[p] := true  heard := heard union {p} }
action No(p in Proc) { when not voted[p]  refused := refused union {p} }
action Win { when 2 * size(heard) > N  won := true  heard := {} }
invariant Safe: won => 2 * size(refused) < N`;
  expect(generalLemmas(text, [3, 4])).toContain("won => 2 * size({w in Proc: voted[w]}) > N");
});

test("a counter is related to a count of processes", () => {
  const lemmas = generalLemmas(`var inside: Proc -> bool = [_: false]
var count: int = 0
action Enter(p in Proc) { when not inside[p]  inside[p] := true  count := count + 1 }
action Leave(p in Proc) { when inside[p]  inside[p] := false  count := count - 1 }
invariant Safe: count >= 0`);
  expect(lemmas).toEqual(["size({p in Proc: inside[p]}) == count"]);
});

test("a lemma is about three processes if two do not suffice", () => {
  const lemmas = generalLemmas(
    `var inside: Proc -> bool = [_: false]
var crowded: bool = false
action Swap(a, b in Proc) { inside := [_: false]  inside[a] := true  inside[b] := true }
action Look(a, b, c in Proc) { when a < b and b < c and inside[a] and inside[b] and inside[c]  crowded := true }
invariant Safe: not crowded`,
    [5],
  );
  expect(lemmas).toEqual([expect.stringContaining("r in Proc \\ {p, q}: inside[p] and inside[q] => not inside[r]")]);
});

test("a lemma has no unreachable label, and no guard that its equation implies", () => {
  const lemmas = generalLemmas(`var owner: Proc? = none
process P(i in Proc) {
  ask: when owner == none  owner := i
  use: owner := none  goto ask
}
invariant Safe: forall a, b in Proc: P(a) at use and P(b) at use => a == b`);
  expect(lemmas).toEqual(["forall p in Proc: P(p) at use => owner == p"]);
});

test("the lemmas of a ticket lock for three processes are inductive for five", () => {
  const problem = new Problem({ text: readFileSync("specs/proofs/ticket_lock.steps", "utf8") });
  const finder = new LemmaFinder(solver, { every: "N" });
  const { lemmas } = finder.find(problem.at({ N: 3 }), { claims: [0], deadline });
  const { text } = finder.declare(problem, lemmas);
  expect(inductiveClaims(problem.at({ N: 5 }), text)).toEqual(["MutualExclusion", "Reason"]);
  expect(lemmas.length).toBeLessThanOrEqual(7);
});

/** Returns the mailbox of the finder's counterexample to the induction of `not isBad`. */
function mailboxOfCounterexample(message: string, guard: string) {
  const { model } = new Problem({
    text: `spec Trial  channel c of ${message}  var n: int = 0  var isBad: bool = false
      action Break { when ${guard}  isBad := true }  invariant Good: not isBad`,
  });
  const encoder = new ConjectureEncoder(model, BAGS);
  return withSession(solver, (session) => {
    session.assert(encoder.obligations.before.wellFormed);
    const [graph, goal] = [new ProofGraph(session, encoder.hasFewCopies), present(encoder.claim(0))];
    graph.add(goal, deadline);
    const answer = graph.support(goal, deadline);
    return answer.kind === "sat" ? encoder.decode(answer.solution)?.[present(model.channels[0]).slot] : undefined;
  });
}

test.each([
  ["bool", "len(c) > 100000000 or (len(c) == 2 and n > 5)"],
  ["(bool, 1..2)", "len(c) - n > 100000000"],
  ["int", "exists m in c: m == 7"],
  ["set of bool", "exists m in c: true in m"],
])("a counterexample with messages of %s can be decoded: %s", (message, guard) => {
  expect(mailboxOfCounterexample(message, guard)).toBeDefined();
});

test("a counterexample that needs many copies of a message is kept", () => {
  expect(mailboxOfCounterexample("bool", "len(c) == 20")).toHaveProperty("size", 20);
});
