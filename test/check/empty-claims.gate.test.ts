import { describe, expect, it } from "vitest";
import { present } from "../../src/base/present.js";
import { type CheckOptions, check } from "../../src/check/check.js";
import { simulate } from "../../src/check/simulate.js";
import type { Outline } from "../../src/engine/outline.js";
import { compileTla } from "../../src/tla/compile.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

async function messagesOf(code: string, model: Outline, options: CheckOptions = {}): Promise<string[]> {
  const { status, ownRemarks = [] } = await check(model, options);
  expect(status).not.toBe("fails");
  return ownRemarks.filter((each) => each.code === code).map(({ message }) => message);
}

const containing = (text: string | undefined) => (text === undefined ? [] : [expect.stringContaining(text)]);

describe("a property that tests only the initial state", () => {
  const CODE = "only the initial state";
  const clock = (claim: string) =>
    modelOf(`spec S\nconst N = 2\nvar x: 0..2 = 0\nfair action Tick { x := (x + 1) mod 3 }
      def Both(i) = x < i and eventually x == i\n${claim}`);

  it.each([
    ["x < 2", "C tests only the initial state. To test every state, make it an `invariant`"],
    ["x' >= x", "`step invariant`"],
    ["x < 2 and eventually x == 1", "in C, `x < 2` tests"],
    ["x < 2 and always x' != x", "`x < 2`"],
    ["forall i in 1..2: Both(i)", "`x < i`"],
    ["x == 1 => always x == 1", "tests its condition only"],
    ["x != 1 or always x == 1", "tests its condition only"],
    ["forall i in 1..x: always x == i", "tests its condition only"],
    ["x' == 2 => always x == 1", "around its implication"],
    ["x == 0 => eventually x == 1", undefined],
    ["forall i in 0..2: x == i => eventually x != i", undefined],
    ["N > 1 and eventually x == 1", undefined],
    ["N == 2 or always x == 1", undefined],
    ["x == 0 and always x' != x", undefined],
  ])("%s", async (formula, text) => {
    expect(await messagesOf(CODE, clock(`property C: ${formula}`))).toEqual(containing(text));
  });

  it("is reported by a simulation that selects it", async () => {
    const model = clock("property C: x < 2\nproperty D: x < 1\nproperty E: always x < 3");
    const { ownRemarks = [] } = await simulate(model, { claims: ["C", "E"], runs: 2, steps: 5 });
    expect(ownRemarks.filter(({ code }) => code === CODE).map(({ claims }) => claims)).toEqual([["C"]]);
  });

  it.each(["invariant C: x < 2", "step invariant C: x' >= x", "property C: always (x == 1 => always x == 1)"])(
    "fails as the hint writes it: %s",
    async (claim) => expect((await check(clock(claim))).status).toBe("fails"),
  );

  it.each([
    ["x < 2 /\\ <>(x = 1)", "`INVARIANT`"],
    ["x = 1 => [](x = 1)", "`[](…)`"],
    ["x = 0 => <>(x = 1)", undefined],
    ["x < 2 /\\ [][Next]_x", "`INVARIANT`"],
    ["Spec", undefined],
  ])("TLA+: %s", async (formula, text) => {
    const lines = ["---- MODULE M ----", "EXTENDS Naturals", "VARIABLE x", "Next == x' = (x + 1) % 3"];
    lines.push("Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)", `C == ${formula}`, "====");
    const config = { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY C" };
    const { model } = compileTla(lines.join("\n"), { name: "M.tla", config });
    expect(await messagesOf(CODE, present(model))).toEqual(containing(text));
  });
});

describe("a change that no state shows", () => {
  const CODE = "change never visible";
  const unlocked = (body: string, claim: string) =>
    modelOf(`spec S\ntype Id = symmetric 2\nvar n: int = 0\nvar bad: bool = false\nvar inside: set of Id = {}
      var up: Id -> bool = [i in Id: false]
      var stats: { busy: int, used: bool } = { busy: 0, used: false }
      var count: 1..2 -> int = [k in 1..2: 0]
      def add(k) { n += k }
      process P(i in Id) { rest: skip\n cs: ${body}\n goto rest }\n${claim && `invariant C: ${claim}`}`);

  it.each([
    ["n += 1", "n -= 1", "n <= 1"],
    ["n += 1  assert n == 1", "n -= 1", ""],
    ["stats.busy += 1  stats.used := true", "stats.busy -= 1", "stats.busy <= 1"],
    ["count[1] += 1  count[2] := 1", "count[1] -= 1", "count[1] <= 1"],
    ["add(1)", "add(-1)", "n <= 1"],
    ["n += 1  if n > 1 { bad := true }", "n -= 1", "not bad"],
    ["n += 1  let seen = n  assert seen == 1", "n -= 1", ""],
    ["assert not bad  bad := true", "bad := false", ""],
    ["up[i] := true", "up[i] := false", "exists j in Id: not up[j]"],
    ["inside := inside union {i}", "inside := {}", "size(inside) <= 1"],
  ])("%s  %s", async (enter, leave, claim) => {
    expect(await messagesOf(CODE, unlocked(`${enter}\n${leave}`, claim))).toEqual(containing("Put a label between"));
    expect((await check(unlocked(`${enter}\nout: ${leave}`, claim))).status).toBe("fails");
  });

  it.each([
    ["process Q(i in 1..2) { cs: n += 1  n -= 1 }", "this change of `n`"],
    ["action Q(i in 1..2) { n += i  n -= i }", "Put them into two actions"],
    ["process Q { cs: n += 1  if n > 1 { n -= 1 } }", undefined],
    ["process Q { cs: n -= 1  n += 1 }", undefined],
  ])("beside a visible change: %s", async (other, text) => {
    const model = modelOf(`spec S  var n: int = 0  process P { cs: n := 1  out: n := 0 }
      ${other}  invariant C: n <= 1`);
    for (const engine of ["reference", "generated"] as const)
      expect(await messagesOf(CODE, model, { engine })).toEqual(containing(text));
  });

  it.each<CheckOptions>([{ engine: "reference" }, { reduce: true }, { symmetry: false }])(
    "with %o",
    async (options) => {
      expect(await messagesOf(CODE, unlocked("n += 1  n -= 1", "n <= 1"), options)).toHaveLength(1);
    },
  );

  it.each([
    ["if n > 0 { bad := true }  if n < 0 { bad := true }", "not bad"],
    ["n += 1  if n == 2 { n := 0 }", "n <= 1"],
    ["count[1] += 1  count[2] := 1  count[1] -= 1", "count[2] <= 1"],
    ["n := 1  bad := n == 0  n := 0", "not bad"],
  ])("is not found in %s", async (body, claim) => {
    expect(await messagesOf(CODE, unlocked(body, claim))).toEqual([]);
  });
});
