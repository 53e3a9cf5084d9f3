import { describe, expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { formatValues } from "../../../src/tools/prove/report/verdicts.js";
import { proofTable } from "../../../src/tools/prove/table/proof-table.js";
import { proveTla } from "../../../src/tools/prove/tla/prove-tla.js";
import { formatProof } from "../../support/proof-reports.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();

const specOf = (declarations: string) => `spec Start
const N = 4
const K = 2
assume N >= 1 and K >= 1
type Node = 1..N
const Bad: set of Node = {}
const Slow: set of Node = {}
var ticks: int = 0
${declarations}
action Tick { ticks := ticks + 1 }
invariant Counts: ticks >= 0`;

const proofOf = (declarations: string, every: string) =>
  prove({ text: specOf(declarations) }, solver, { every: every.split(" "), seconds: AMPLE_SECONDS });

const DISTINCT = "init { when forall a, b in Node: a != b => id[a] != id[b] }";
const QUORUM = "var q: 1..3 = any  init { when 2 * q > N }";

describe("values without an initial state", () => {
  it.each([
    [QUORUM, "N", "N = 6", "N <= 5"],
    ["var x: int in 3..N", "N", "N = 1", "N >= 3"],
    ["var x: int in N..100000", "N", "N = 100001", "N <= 100000"],
    ["init { when N != 37 }", "N", "N = 37", "N != 37"],
    ["var half: Node = any  init { when 2 * half == N }", "N", "N = 1", "N mod 2 == 0"],
    ["init { pick a in Node, b in Node { when a != b } }", "N", "N = 1", "N >= 2"],
    ["process P(i in Node) { var slot: int in i..20  a: skip }", "N", "N = 21", "N <= 20"],
    [`var id: Node -> 1..5 = any  ${DISTINCT}`, "N", "N = 6", "N <= 5"],
    ["var up: set of Node = any  init { when 2 * size(up) > N and size(up) <= 4 }", "N", "N = 8", "N <= 7"],
    ["var x: int in K..N", "N K", "N = 1, K = 2", "K <= N"],
    ["init { when N >= 2 * K }", "N K", "N = 1, K = 1", "2 * K <= N"],
    ["init { when Node intersect Bad == {} }", "N Bad", "N = 1, Bad = {1}", "Bad == {}"],
    ["var leader: Node in {n in Node: n not in Bad}", "N Bad", "N = 1, Bad = {1}", "size(Bad) < N"],
    ["var leader: Node in {n in Node: n not in Bad}", "Bad", "Bad = {1, 2, 3, 4}", "size(Bad) <= 3"],
    ["init { when 30 not in Bad }", "N Bad", "N = 30, Bad = {30}", "30 not in Bad"],
    ["init { when size(Bad) <= 9 }", "N Bad", "N = 10, Bad = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}", "size(Bad) <= 9"],
    ["init { when not (1 in Bad and 1 in Slow) }", "Bad Slow", "Bad = {1}, Slow = {1}", expect.any(String)],
  ])("%s leaves the claim undecided for every %s", async (declarations, every, values, assume) => {
    const { status, claims } = await proofOf(declarations, every);
    const found = claims[0]?.noInitialState;
    expect([status, formatValues(found?.values[0] ?? []), found?.assume]).toEqual(["undecided", values, assume]);
    const repaired = await proofOf(`${declarations}\nassume ${found?.assume}`, every);
    expect([repaired.status, repaired.errors.mayBeEmpty]).toEqual(["proved", undefined]);
  });

  it("do not hide a violation", async () => {
    const { claims } = await proofOf(`${QUORUM}  invariant Early: ticks < 3`, "N");
    expect(claims.map(({ status }) => status)).toEqual(["fails", "undecided"]);
  });

  it("have their `assume` in one line of the report", async () => {
    const gap = "init { when N < 5 or N > 7 }";
    const { source } = new Problem({ text: specOf(gap) }).model;
    const report = formatProof(await proofOf(gap, "N"), { source, style: plain });
    expect(report).toContain("`assume N != 5 and N != 6 and N != 7`");
  });

  it("are named in the report and in the table", async () => {
    const text = specOf(QUORUM);
    const report = formatProof(await proofOf(QUORUM, "N"), {
      source: new Problem({ text }).model.source,
      style: plain,
    });
    expect(report).toContain("There is no initial state for N = 6, nor for N = 7, nor for N = 8.");
    expect(report).toContain("add `assume N <= 5`");
    const table = await proofTable({ text }, solver, { every: "N", seconds: AMPLE_SECONDS });
    expect(table).toMatchObject({ status: "undecided", noInitialState: { assume: "N <= 5" } });
  });
});

it.each([
  ["var q: Node = any  init { when 2 * q > N }", "N"],
  ["var next: Node -> Node = any  var input: Node -> bool = any", "N"],
  [`var id: Node -> Node = any  ${DISTINCT}`, "N"],
  ["var token: Node -> bool = any  init { when size({n in Node: token[n]}) == 1 }", "N"],
  ["var up: set of Node = any  init { when 2 * size(up) > N }", "N"],
  ["process P(i in Node) { var slot: int in i..N  a: skip }", "N"],
  [
    `var owns: Node -> set of 1..K = any
     init { when forall k in 1..K: exists n in Node: k in owns[n]
            when forall a, b in Node: a == b or owns[a] intersect owns[b] == {} }`,
    "N K",
  ],
  ["assume size(Bad) <= 4", "N Bad"],
  ["const Q: set of set of Node = {Node}  assume forall a, b in Q: a intersect b != {}", "N Q"],
  ["assume size(Bad) < N  var leader: Node in {n in Node: n not in Bad}", "N Bad"],
  ["var lies: Node -> bool = any  init { when forall n in Node: lies[n] == (n in Bad) }", "N Bad"],
])("%s has an initial state for every %s", async (declarations, every) => {
  const { status, errors } = await proofOf(declarations, every);
  expect([status, errors.mayBeEmpty]).toEqual(["proved", undefined]);
});

it("says if it cannot tell whether all values have an initial state", async () => {
  const colours = "var red: Node -> bool = any  init { when forall n in Node: n < N => red[n] != red[n + 1] }";
  const result = await proofOf(colours, "N");
  expect(result.claims).toMatchObject([{ status: "proved", mayBeEmpty: true }]);
  const { source } = new Problem({ text: specOf(colours) }).model;
  expect(formatProof(result, { source, style: plain })).toContain("could not tell whether all values");
});

describe("TLA+", () => {
  function proofOfModule(init: string, every: string, assume = "TRUE") {
    const text = `---- MODULE Start ----
EXTENDS Integers, FiniteSets
CONSTANTS N, Node, Bad
ASSUME N >= 1 /\\ Bad \\subseteq Node
ASSUME ${assume}
VARIABLES x, ticks
Init == ticks = 0 /\\ ${init}
Next == ticks' = ticks + 1 /\\ UNCHANGED x
Counts == ticks >= 0
====`;
    const config = {
      name: "Start.cfg",
      text: "CONSTANTS N = 3 Node = {n1, n2} Bad = {} INIT Init NEXT Next INVARIANT Counts",
    };
    const { spec } = compileTla(text, { name: "Start.tla", config }).model as TlaModel;
    return proveTla(spec.input, solver, { every: every.split(" "), seconds: AMPLE_SECONDS });
  }

  it.each([
    ["x \\in 1..3 /\\ 2 * x > N", "N", "N = 6", "N <= 5"],
    ["x \\in Nat /\\ 2 * x + 1 = N", "N", "N = 2", "N % 2 = 1"],
    ["x \\in Node \\X Node /\\ x[1] # x[2]", "Node", "Node = {n1}", "Cardinality(Node) >= 2"],
    ["x \\in Node \\ Bad", "Node Bad", "Node = {n1}, Bad = {n1}", "Cardinality(Bad) < Cardinality(Node)"],
  ])("%s lacks an initial state for some %s", async (init, every, values, assume) => {
    const { status, claims } = await proofOfModule(init, every);
    const found = claims[0]?.noInitialState;
    expect([status, formatValues(found?.values[0] ?? []), found?.assume]).toEqual(["undecided", values, assume]);
    const repaired = await proofOfModule(init, every, assume);
    expect([repaired.status, repaired.errors.mayBeEmpty]).toEqual(["proved", undefined]);
  });

  it.each([
    ["x \\in Nat /\\ x >= N - 1", "N"],
    ["x \\in [Node -> Nat]", "Node"],
    ["x \\in SUBSET Node /\\ x # {}", "Node"],
  ])("%s has an initial state for every %s", async (init, every) => {
    const { status, errors } = await proofOfModule(init, every);
    expect([status, errors.mayBeEmpty]).toEqual(["proved", undefined]);
  });
});
