import { expect, it } from "vitest";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import { Unencodable } from "../../../src/tools/prove/encode/system.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { textOf } from "../../support/models.js";
import { ample, testSolver } from "./support.js";

/* The symbolic obligations alone, so that neither a fixed size nor a search can hide a wrong proof. */

const solver = await testSolver();

/** Returns the kind of failure for each claim that is not inductive. */
function failuresIn(text: string, every: readonly string[], querySeconds = 60): Record<string, string> {
  const { problem, integers } = Problem.forEvery({ text }, every);
  const checker = new Checker(problem, solver, { sizes: sizesOf(problem, integers, solver, ample()) });
  const { claims } = problem.model;
  const { failures } = checker.attempt([...claims.keys()], { deadline: ample(), querySeconds });
  return Object.fromEntries([...failures].map(([goal, { kind }]) => [claims[Number(goal)]?.name ?? goal, kind]));
}

it.each([
  ["counted_messages", "N", "One", "> N div 2", ">= N div 2"],
  ["prepare_commit", "T Traitors", "Agree", "N = 3 * T + 1", "N = 3 * T + 1 + T div 50"],
  ["read_write", "N R W", "Fresh", "R + W > N", "R + W >= N"],
  ["one_third", "N K", "Agree", "3 * size(H) > 2 * N", "2 * size(H) > N"],
  ["tallies", "N", "One", "N div 2 + 1", "min(N div 2 + 1, 40)"],
])("%s is inductive for every %s, but not with a lower threshold", (name, every, claim, right, wrong) => {
  const text = textOf(`test/tools/prove/quorums/${name}.steps`);
  expect(failuresIn(text, every.split(" "))).toEqual({});
  expect(failuresIn(text.replaceAll(right, wrong), every.split(" "))).toHaveProperty(claim, "broken");
});

type Variant = Record<"title" | "file" | "claim" | "right" | "wrong", string> & { every: string[] };

it.each<Variant>(JSON.parse(textOf("test/tools/prove/quorums/wrong.json")))("$title is not inductive", (variant) => {
  const { file, every, claim, right, wrong } = variant;
  expect(textOf(file)).toContain(right);
  expect(failuresIn(textOf(file).replaceAll(right, wrong), every, 5)).toHaveProperty(claim);
});

it.each([
  [
    "loses no member",
    "bench/models/replies.steps",
    "N",
    "Known",
    "max(best, t)",
    "if r == 50 then t else max(best, t)",
  ],
  [
    "changes by one",
    "test/tools/prove/quorums/window.steps",
    "N K",
    "Tally",
    "a.by == b.by",
    "a.by == b.by and a.by != 50",
  ],
  [
    "gains at most one",
    "test/tools/prove/quorums/shards.steps",
    "N M",
    "Paid",
    "when n != m",
    "when (n != m or n == 50)",
  ],
])(
  "a set with a quantified condition %s, unless one process is an exception",
  (_, file, every, claim, right, wrong) => {
    const text = textOf(file);
    expect(failuresIn(text, every.split(" "))).toEqual({});
    expect(failuresIn(text.replace(right, wrong), every.split(" "), 1)).toHaveProperty(claim);
  },
);

it("the generals agree without the help of their other claim", () => {
  const text = textOf("specs/proofs/generals.steps").replace(/^invariant IC2: .*/m, "invariant IC2: true");
  expect(text).toContain("IC2: true");
  expect(failuresIn(text, ["N", "Traitors"], 10)).toEqual({});
});

const PAIRS = `spec S const N = 2 type P = 1..N
  var s: set of (P, P, bool) = {}  var t: set of int = {}
  action Add(p, q in P, b in bool) { s := s union {(p, q, b)}  t := t union {p + q} }`;

it.each([
  ["size({(p, q, b) in s: q == 1}) <= 2 * N", undefined],
  ["size({(p, q, b) in s: q == 1}) < 2 * N", "broken"],
  ["size({(p, 0) for (p, 1, _) in s}) <= N", undefined],
  ["size({(p, 0) for p in P} union {(1, 0)}) == N", undefined],
  ["size({(p, 0) for p in P} union {(1, 1)}) == N", "broken"],
  ["size({p for (p, _, _) in s}) <= N", undefined],
  ["size({(p div 2, 0) for p in P}) >= N", "refused"],
  ["size(s) <= 2 * N", "refused"],
  ["size(t) <= N", "refused"],
])("elements count once, and only over one range: %s", (claim, failure) => {
  expect(failuresIn(`${PAIRS} invariant C: ${claim}`, ["N"]).C).toBe(failure);
});

it("refuses a guard that counts pairs", () => {
  expect(() => failuresIn(`${PAIRS} action Many { when size(s) > N }`, ["N"])).toThrow(Unencodable);
});

it("does not let false claims be consequences of each other", () => {
  const few = "size({p for (p, _, _) in s})";
  const claims = `invariant A: ${few} < N  invariant B: ${few} + 1 <= N  invariant C: 2 * ${few} < 2 * N`;
  expect(Object.keys(failuresIn(`${PAIRS} ${claims}`, ["N"])).sort()).toEqual(["A", "B", "C"]);
});

it.each([
  ["100000000000000 >= y", { errors: "broken" }],
  ["100000000000000 > 0", { errors: "broken" }],
  ["1000000000000 >= y", {}],
])("a multiple of a bounded size may overflow: %s", (rest, failures) => {
  const text = `spec S  const N = 1  var s: set of 1..1000 = any  var y: int = 0  action A { when size(s) * ${rest} }`;
  expect(failuresIn(text, ["N"])).toEqual(failures);
});
