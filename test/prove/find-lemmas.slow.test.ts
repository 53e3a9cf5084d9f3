import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Checker } from "../../src/prove/check/checker.js";
import { Deadline } from "../../src/prove/deadline.js";
import { LemmaFinder } from "../../src/prove/find/find-lemmas.js";
import { Problem } from "../../src/prove/problem.js";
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

test("the lemmas of a ticket lock for three processes are inductive for five", () => {
  const problem = new Problem({ text: readFileSync("specs/proofs/ticket_lock.steps", "utf8") });
  const finder = new LemmaFinder(solver, { every: "N" });
  const { lemmas } = finder.find(problem.withConstant("N", 3), { claims: [0], deadline });
  const { text } = finder.declare(problem, lemmas);
  expect(inductiveClaims(problem.withConstant("N", 5), text)).toEqual(["MutualExclusion", "Reason"]);
  expect(lemmas.length).toBeLessThanOrEqual(7);
});
