import { describe, expect, it } from "vitest";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { action } from "../../../support/action.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, run } from "../../../support/meaning.js";
import { PRELUDE, problemsIn } from "../../../support/problems.js";
import { modelOf } from "../../../support/spec.js";

describe("one value for each element", () => {
  it.each<[string, string]>([
    ["equal values count each time", "sum(1 for i in 1..3) == 3 and sum(m[i] for i in 1..3) == 12"],
    ["with several names", "sum(i * j for i, j in 1..3) == 36 and sum(i for i in 1..3, j in 1..i) == 14"],
    ["of nothing", "sum(i for i in {}) == 0 and union({i} for i in {}) == {}"],
    ["negative", "sum(-i for i in 1..3) == -6"],
    ["the union of sets", "union(1..i for i in 1..3) == 1..3 and union({i, j} for i, j in 1..2) == {1, 2}"],
    ["the union of a set of sets", "union({{1}, {2, 3}, {}}) == 1..3 and union(powerset(1..3)) == 1..3"],
    ["next to the operator", "{0} union union({i} for i in 1..2) union {3} == 0..3"],
    ["the least and the greatest", "min(m[i] for i in 1..3) == 4 and max(i - j for i, j in 1..3) == 2"],
  ])("%s", async (_, condition) => {
    expect(await graph(actionSpec(`let m = [i in 1..3: 4]  assert ${condition}`))).toBe("1 1 1");
  });

  it.each<[string, number, string]>([
    ["sums", 64, action("var m: P -> 0..3 = any", "when sum(m[p] for p in P) == 3 skip")],
    ["sums with others", 1, action("var x: 0..9 = 1", "x := sum(x * i for i in 1..2) - sum(1 for i in 1..2)")],
    [
      "errors inside",
      10,
      action(
        "var o: P -> (0..3)? = [p in P: if p == 3 then none else p]\nvar x: 0..9 = any",
        "x := sum(o[p] for p in 1..x)",
      ),
    ],
    [
      "unions of wide values",
      8,
      action("var s: set of (P, 0..40) = {}", "pick p in P { s := s union union({(q, q + p)} for q in 1..p) }"),
    ],
    ["the largest of none", 4, action("var x: 0..3 = any", "x := max(i for i in 1..x)")],
  ])("comes out the same from both engines: %s", (_, states, text) => {
    expect(agree(modelOf(text), 300)).toBe(states);
  });

  it("keeps symmetry exact", async () => {
    const text = (type: string): string => `spec Transfer
type Account = ${type}
var money: Account -> 0..3 = [a in Account: 1]
action Pay(a in Account, b in Account \\ {a}) { when money[a] > 0 and money[b] < 3  money[a] := money[a] - 1  money[b] := money[b] + 1 }
invariant Kept: sum(money[a] for a in Account) == 3
invariant All: union({a} for a in Account) == Account
reachable Poor: sum(1 for a in {b in Account: money[b] == 0}) == 2`;
    const [reduced, full] = [await run(text("symmetric 3")), await run(text("1..3"))];
    expect([reduced.counts.states, full.counts.states]).toEqual([3, 10]);
    expect(reduced.claims.map(({ status }) => status)).toEqual(full.claims.map(({ status }) => status));
    expect(full.claims.map(({ status }) => status)).toEqual(["holds", "holds", "holds", "holds"]);
  });

  it.each<[string, readonly string[]]>([
    ["def f = sum(b[p] for p in Proc)", ["E0301 b[p]"]],
    ["def f = union(p for p in Proc)", ["E0301 p"]],
    ["def f = union(s)", ["E0301 s"]],
    ["def f = union(s, s)", ["E0221 union(s, s)"]],
    ["def f = max(n for n in Node)", ["E0314 n for n in Node"]],
    ["def f = fold total = 0 for n in Node: total + size(votes[n])", ["E0314 Node"]],
    ["def f = sum(size(votes[n]) for n in Node)", []],
  ])("is checked: %s", (text, problems) => {
    expect(problemsIn(`${PRELUDE}\n${text}`)).toEqual(problems);
  });

  it("belongs to four functions", () => {
    const { diagnostics } = compile("spec T\ninvariant I: size(i for i in 1..3) == 3");
    expect(diagnostics.map(({ code, hint }) => `${code} ${hint}`)).toEqual([
      "E0124 to count, write `sum(1 for x in S when p)`",
    ]);
  });
});
