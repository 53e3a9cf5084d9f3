import { describe, expect, it } from "vitest";
import { expressionText } from "../../../../src/core/contracts/datum-text.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, refusal, run } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

describe("a name that ranges over a sequence", () => {
  it.each([
    "(forall n in q: n > 0) and (exists n in q: n == 3) and not (exists n in []: n == 1)",
    "sum(q) == 7 and sum(n for n in q) == 7 and sum(1 for _ in q) == 3 and sum([2, 2]) == 4",
    "sum(1 for a, b in q when a == b) == 5 and sum(a * b for a in q, b in {1, 2}) == 21",
    "sum(1 for == 2 in q) == 2 and sum(n for n in q when n > 2) == 3",
    "{n + 1 for n in q} == {3, 4} and max(n for n in q) == 3 and union({n} for n in q) == {2, 3}",
    "(exists n in gaps: n == none) and sum(1 for none in gaps) == 2 and size({n for n in gaps}) == 2",
  ])("%s", async (condition) => {
    const text = actionSpec(`assert ${condition}`, "var q: seq of 1..3 = [2, 3, 2]\nconst gaps = [none, 1, none]");
    expect(await graph(text)).toBe("1 1 1");
    expect(agree(modelOf(text), 1000)).toBeGreaterThan(0);
  });

  const bank = `spec Bank
type Branch = 1..2
var balance: Branch -> 0..4 = [b in Branch: 2]
channel wire: Branch of 1..2
action Send(a in Branch, n in 1..2) { when balance[a] >= n  balance[a] := balance[a] - n  send n to wire[3 - a] }
action Receive(b in Branch) { receive n from wire[b]  balance[b] := balance[b] + n }
invariant Kept: sum(balance[b] + sum(wire[b]) for b in Branch) == 4
invariant Once: sum(balance[b] + sum(range(wire[b])) for b in Branch) == 4
invariant Small: forall b in Branch, n in wire[b]: n < 2
step invariant Grows: forall b in Branch: forall n in wire[b]': n in range(wire[b]) or balance' != balance
`;

  it("counts equal messages of a channel each time", async () => {
    const { claims } = await run(bank);
    expect(claims.filter(({ status }) => status === "fails").map(({ name }) => name)).toEqual(["Once", "Small"]);
    expect(agree(modelOf(bank), 1000)).toBeGreaterThan(0);
  });

  it.each(["sum(x for x in s) == 0", "sum(s) == 0", "exists x in s: x == 0"])(
    "%s shows the sequence",
    async (claim) => {
      const { claims } = await run(`spec S\nvar s: seq of int = [7, 7]\ninvariant I: ${claim}`);
      const shown = claims.at(-1)?.why?.parts.filter(({ text }) => text === "s");
      expect(shown?.map(({ value }) => expressionText(value))).toEqual(["[7, 7]"]);
    },
  );

  it("keeps the symmetry of an unordered channel in a quantifier", async () => {
    const { symmetry } = await run(`spec S
type T = symmetric 3
channel c of T max 2
action Send(t in T) { send t to c }
action Drop { receive _ from c }
invariant Same: forall a, b in c: a == b`);
    expect(symmetry).toMatchObject({ permutations: 6, unreduced: undefined });
  });

  it.each(["pick n in q { skip }", "assert (the n in q: true) == 1", "assert {n in q: true} == {}"])(
    "is refused in %s",
    (body) => expect(refusal(actionSpec(body, "var q: seq of 1..3 = []"))).toEqual([expect.stringMatching(/^E0301/)]),
  );
});
