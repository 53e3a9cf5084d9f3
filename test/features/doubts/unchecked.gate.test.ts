import { describe, expect, it } from "vitest";
import { type Remark, subjectOf } from "../../../src/core/contracts/remark.js";
import { type CheckOptions, check, compile } from "../../../src/index.js";
import { run } from "../../support/meaning.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";

/* What a pass would hide: sums that leave out equal numbers, and claims that nothing checks. */

useSmallBatches();

const state = `spec T
type S = 1..3
const Price: S -> 0..9 = [s in S: 10 - 2 * s]
const Same: S -> 0..9 = [s in S: 2]
type Y = symmetric 3
type Coin = cent | dime
const Value: Coin -> 1..10 = [cent: 1, dime: 10]
var n: S -> 0..3 = [s in S: 1]
var m: Y -> 0..3 = [y in Y: 1]
var known: set of S = {1, 2}
var q: seq of S max 3 = [2, 2]
var grown: int = 0
def values = range(n)
def added(all: set of 0..3): int = sum(all)
def positive(all: set of 0..3): set of 0..3 = {v in all: v > 0}
`;

const proposalIn = ({ code, message }: Remark): string[] =>
  code === "equal values add once" ? [/to add each: `(.*)`$/.exec(message)?.[1] ?? ""] : [];

/** What the findings on equal numbers propose for a sum, each with the value that it has. */
async function instead(sum: string): Promise<readonly string[]> {
  const { findings } = byGroup(await run(`${state}invariant I: ${sum} >= 0`));
  return findings.flatMap(proposalIn);
}

describe("sums over sets of values", () => {
  it.each([
    ["sum(range(n))", 3],
    ["sum(values)", 3],
    ["sum({n[s] for s in S})", 3],
    ["sum({n[s] * 2 for s in S})", 6],
    ["sum(range(q))", 4],
    ["sum({v for v in q})", 4],
    ["sum({2 * v + 1 for v in q})", 10],
    ["sum({Price[v] for v in q})", 12],
    ["sum({v for v in q when v > 1})", 4],
    ["sum({r.amount for r in [{amount: v} for v in q]})", 4],
    ["added({v for v in tail(q ++ q)})", 6],
    ["sum({v + 1 for v in range(n)})", undefined],
    ["sum({v + 1 for v in {u for u in q}})", undefined],
    ["(fold t = 0 for (_, v) in {(s, u) for s in S, u in q}: t + v)", undefined],
    ["sum({v + 1 for v in range(q)})", 6],
    ["sum({v + 1 for v in [1, 1]})", 4],
    ["sum([v + 1 for v in range(q)])", 6],
    ["sum(range(m))", 3],
    ["sum({m[y] for y in Y})", 3],
    ["sum({n[1], n[2]})", 2],
    ["(fold t = 0 for v in range(n): t + v)", 3],
    ["added(range(n))", 3],
    ["sum(positive(range(n)) \\ {2})", undefined],
    ["(let here = range(n): sum(here))", 3],
    ["sum({s + 2 * t for s, t in S})", undefined],
    ["sum({Same[s] for s in S})", 6],
    ["(fold t = 0 for (_, v) in {(1, n[s]) for s in S}: t + v)", undefined],
  ])("%s: a finding, with an expression that adds each", async (sum, value) => {
    const [proposed, ...more] = await instead(sum);
    expect(more).toEqual([]);
    expect(proposed).toBeDefined();
    if (value === undefined) return;
    const { claims, findings } = byGroup(await run(`${state}invariant I: ${proposed} == ${value}`));
    expect(claims.find(({ name }) => name === "I")?.status).toBe("holds");
    expect(findings.filter(({ code }) => code === "equal values add once")).toEqual([]);
  });

  it.each([
    "sum(known)",
    "sum(S)",
    "sum(1..3)",
    "sum({1, 2})",
    "sum(domain(n))",
    "sum({s in S: n[s] > 0})",
    "sum({2 * s + 1 for s in S})",
    "sum(known union {3})",
    "size(range(n))",
    "max(range(n))",
    "size(positive(range(n)))",
    "(fold t = 0 for v in range(n): max(t, v))",
    "(fold t = 0 for (_, v) in {(s, n[s]) for s in S}: t + v)",
    "(fold t = 0 for (_, _, v) in {(s, u, n[s] * n[u]) for s, u in S}: t + v)",
    "sum({Price[s] for s in known})",
    "sum({s * s for s in S})",
    "sum(2 * v for v in q)",
    "sum({2 * k for k in domain(q)})",
    "sum({2 * k for k in {1, 2}})",
    "sum({Value[c] for c in {dime, cent}})",
    "sum(Value[c] for c in {dime, cent})",
    "sum({2 * k for k in {-1, 1}})",
    "sum({k + 1 for k in {0, Price[1]}})",
    "sum({k + 1 for k in {grown, grown + 1}})",
    "sum({k + 1 for k in [1, 2]})",
    "sum({k + 1 for k in range(Price)})",
    "sum([n[s] for s in S])",
    "sum([v for v in q])",
    "sum([v for v in range([1, 2])])",
  ])("%s: none, as nothing is left out", async (sum) => {
    expect(await instead(sum)).toEqual([]);
  });

  it.each(["{u * 2 for u in q}", "range(n)", "range(q) when v > 0"])("no sum over %s is proposed", async (set) => {
    expect(await instead(`sum({v + 1 for v in ${set}})`)).toEqual(["sum(… for x in S)"]);
  });

  it("no sum with other terms is proposed", async () => {
    expect(await instead("sum(v + 1 for v in range(q))")).toEqual(["sum(… for x in S)"]);
  });

  it("the expression binds names that are free", async () => {
    const spec =
      "spec T type S = 1..2 type Y = symmetric 2 var v: Y -> 0..2 = [y in Y: 1] var k: S -> 0..2 = [s in S: 1]";
    const declared = `${spec} var total: 0..9 = 0 action A { total := 1 }`;
    for (const sum of ["sum(range(v))", "sum({v[y] for y in Y})", "sum(range(k))"]) {
      const { findings } = byGroup(await run(`${declared} invariant I: ${sum} >= 0`));
      const [proposed] = findings.flatMap(proposalIn);
      const { claims } = await run(`${declared} invariant I: ${proposed} == 2`);
      expect(claims.find(({ name }) => name === "I")?.status).toBe("holds");
    }
  });

  it("also in a `for` that adds up", async () => {
    const { findings } = byGroup(
      await run(`${state}action A { grown := 0  for v in range(n) { grown := grown + v } } invariant I: grown <= 9`),
    );
    expect(findings).toContainEqual(
      expect.objectContaining({ code: "equal values add once", details: { name: "range(n)" } }),
    );
  });
});

describe("claims that no model checks", () => {
  const text = (models: string) => `spec T
var x: 0..3 = 0
action Up { x := (x + 1) mod 4 }
invariant A: x >= 0
invariant B: x <= 3
${models}`;

  async function unchecked(
    models: string,
    { model: name, ...options }: CheckOptions & { readonly model?: string } = {},
  ) {
    const { model } = compile(text(models), name === undefined ? {} : { model: name });
    if (model === undefined) throw new Error("the spec has errors");
    const { findings } = byGroup(await check(model, options));
    return findings.flatMap((each) => (each.code.includes("check") ? [[each.code, subjectOf(each)]] : []));
  }

  it("are findings", async () => {
    expect(await unchecked("model m { holds A }")).toEqual([["no model checks", "B"]]);
    expect(await unchecked("model m { holds A } model n { fails B }")).toEqual([]);
  });

  it("there are none if a model checks all, or if there is none", async () => {
    expect(await unchecked("")).toEqual([]);
    expect(await unchecked("model m { holds A } model all { }")).toEqual([]);
  });

  it("a model that expects only counts is one", async () => {
    expect(await unchecked("model m { states 4 }")).toEqual([["model checks no claim", "m"]]);
    expect(await unchecked("model m { holds A, B } model n { states 4 }", { model: "n" })).toEqual([
      ["model checks no claim", "n"],
    ]);
  });

  it("not if the call chooses the claims; also if the search is cut off", async () => {
    expect(await unchecked("model m { holds A }", { claims: ["A"] })).toEqual([]);
    expect(await unchecked("model m { holds A }", { maxStates: 1 })).toEqual([["no model checks", "B"]]);
  });
});
