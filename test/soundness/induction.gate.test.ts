import { describe, expect, test } from "vitest";
import { type CheckOptions, check } from "../../src/index.js";
import { specOf } from "../support/outcome.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

describe.each(["reference", "generated"] as const)("the %s engine", (engine) => {
  /** Returns the result of the claim `I`. */
  async function claimOf(declarations: string, options: CheckOptions = {}) {
    const { claims } = await check(modelOf(specOf(declarations)), { engine, continue: true, ...options });
    return claims.find(({ name }) => name === "I");
  }

  describe("the base case needs all initial states", () => {
    describe.each([
      "var x: 0..9 = any",
      "var x: 0..9 in {0, 1, 2, 3, 4, 9}",
      "var x: 0..9 = 0  init { pick n in 0..9 { x := n } }",
      "var x: 0..9 = any  constraint C: x != 1",
    ])("%s", (start) => {
      test.each([1, 3])("`induct` visits them beyond a limit of %i", async (maxStates) => {
        const options = { induct: {}, maxStates };
        expect(await claimOf(`${start}  invariant I: x < 9`, options)).toMatchObject({ status: "fails" });
        expect(await claimOf(`${start}  invariant I: x <= 9`, options)).toMatchObject({
          status: start.includes("constraint") ? "holds within" : "holds",
        });
      });

      test("`check` does not decide the claim if its limit is among them", async () => {
        expect(await claimOf(`${start}  inductive invariant I: x < 9`, { maxStates: 3 })).toMatchObject({
          status: "undecided",
          reason: "not every initial state was visited",
        });
      });
    });

    test.each([{ maxStates: 2 }, { maxDepth: 1 }])("but no later state: %o", async (limit) => {
      const text = "var x: 0..9 in {0, 2}  action A { when x < 8  x := x + 2 }  inductive invariant I: x mod 2 == 0";
      expect(await claimOf(text, limit)).toMatchObject({ status: "holds" });
    });

    test.each(["init { when false }", "constraint C: x > 0"])("and at least one: %s", async (text) => {
      expect(await claimOf(`var x: 0..1 = 0  ${text}  inductive invariant I: true`)).toMatchObject({
        status: "undecided",
      });
    });
  });

  describe("the verdict names the constraints that the step needs, also if the search has not met them", () => {
    const line = "var x: 0..20 = 0  action Up { when x < 20  x := x + 1 }";

    test.each([
      ["constraint Few: x < 15  invariant I: x <= 15", ["Few"]],
      ["constraint Other: x != 18  constraint Few: x < 15  invariant I: x <= 15", ["Few"]],
      ["constraint Few: x < 15  invariant I: x <= 20", []],
    ])("%s", async (text, within) => {
      expect(await claimOf(`${line}  ${text}`, { induct: {}, maxStates: 3 })).toMatchObject({
        status: within.length === 0 ? "holds" : "holds within",
        within,
      });
    });
  });

  describe("no counterexample is dropped with a partial state", () => {
    const jump = "var x: 0..3 = 0  action A { when x == 2  x := 3 }";
    const table = "var f: 1..2 -> bool = [i in 1..2: false]  action A { when f[1]  f[2] := true }";

    test.each([
      [jump, "forall o in {none, 3}: x != o"],
      [jump, "forall s in {{}, {3}}, n in s: x != n"],
      [jump, "forall (a, b) in {(1, 2), (3, 3)} when a == b: x != a"],
      [`${jump}  def lacks(s: set of 1..2, n: 1..2) = x not in s and x < n`, "lacks({3, 70}, 5000000000)"],
      [`${jump}  action B { when x == 3 }`, "not enabled B"],
      [table, "forall i in 1..1: not f[i + 1]"],
      [table, "forall i in 2..2: let j = i: not f[j]"],
      [`${table}  var k: 1..2 = 2`, "not f[k]"],
      ["process P(i in {1, 5}) { var l: bool = false  a: when false  b: l := true }", "not P(5).l"],
      ["channel c: 1..2 of 0..1 max 2, lossy", "len(c[2]) != 1"],
      ["var s: set of (set of 0..1) = {}  action A { when s == {{1}}  s := {{0}} }", "s != {{0}}"],
      ["type N = symmetric 2  var o: N? = none  var p: N? = none  action A { o := p }", "o == none"],
      ["var x: 0..3 = 0  action A { when x == 2  assert false }", "true"],
    ])("%s: %s", async (declarations, predicate) => {
      expect(await claimOf(`${declarations}  inductive invariant I: ${predicate}`)).toMatchObject({
        status: "fails",
        trace: { arbitrary: true },
      });
    });
  });

  test.each([
    ["var x: int = 0", {}],
    ["var x: 0..3 = 0", { induct: { samples: 50 } }],
    ["var f: (1..2000000 -> bool)? = none", {}],
  ])("samples prove nothing: %s", async (text, options) => {
    expect(await claimOf(`${text}  inductive invariant I: true`, options)).toMatchObject({ status: "undecided" });
  });

  test.each(["const S: set of int = {}", "type Id = 1..2  const S = {i in Id: false}"])(
    "a process without members adds no states: %s",
    async (members) => {
      const text = `${members}  var x: bool = false  process P(i in S) { var l: bool = false  a: x := true }`;
      const options = engine === "generated" ? { engine: undefined } : {};
      expect(await claimOf(`${text}  inductive invariant I: not x`, options)).toMatchObject({
        status: "holds",
        induction: { typeCorrect: 2, satisfying: 1 },
      });
    },
  );
});
