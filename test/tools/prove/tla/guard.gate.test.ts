import { describe, expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import type { Trace } from "../../../../src/core/contracts/result.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { State } from "../../../../src/core/interpreter/semantics/frame.js";
import { check } from "../../../../src/features/assembly/check.js";
import { omittedStates } from "../../../../src/tools/prove/concrete/omitted-states.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { type Small, smallInput } from "./traps.js";

const translated = (small: Small) => new TranslatedProof(compileInput(smallInput(small)), { every: small.every });

describe("the comparison", () => {
  const lock: Small = {
    declarations: String.raw`VARIABLES pc, seen CONSTANT S
Draw(p) == pc[p] = "idle" /\ \E n \in Nat \ {1} : x' = x + n /\ pc' = [pc EXCEPT ![p] = "wait"] /\ UNCHANGED seen
Enter(p) == pc[p] = "wait" /\ seen = {} /\ seen' = {p} /\ pc' = [pc EXCEPT ![p] = "cs"] /\ UNCHANGED x
Leave(p) == pc[p] = "cs" /\ seen' = seen \ {p} /\ pc' = [pc EXCEPT ![p] = "idle"] /\ x' = x`,
    init: String.raw`x \in {0, 2} /\ seen = {} /\ pc = [p \in S |-> "idle"]`,
    next: String.raw`\E p \in S : Draw(p) \/ Enter(p) \/ Leave(p)`,
    inv: String.raw`x \in Nat /\ \A p \in S : pc[p] = "cs" => p \in seen`,
    config: "CONSTANT S = {s1, s2}",
    every: ["S"],
  };
  const { guard, problem, translation } = translated(lock);

  test("exercises each action and claim", () => {
    expect(guard.confirm(problem)).toEqual({ difference: undefined, unconfirmed: [] });
  });

  // The translation of one module is a wrong translation of its mutant.
  test.each([
    ["a missing initial state", "{0, 2}", "{0, 1, 2}", /lacks the initial state \(x = 1 /],
    ["a further initial state", "{0, 2}", "{0}", /only the prover has the initial state \(x = 2 /],
    ["a missing choice", "Nat \\ {1}", "Nat", /lacks the step of `Draw`/],
    ["a dropped guard", '"wait" /\\ seen', '"wait" /\\ x > 0 /\\ seen', /only the prover has a step/],
    ["a step of unreachable states", "seen \\ {p}", "{}", /lacks the step of `Leave`/],
    ["a claim in unreachable states", '"cs" =>', '"cs" <=>', /only the prover finds `Inv` true/],
    ["a step at a large number", "UNCHANGED x", "x' = IF x = 1000000 THEN 0 ELSE x", /`Enter`.*x = 1000000/],
    ["a claim at a large number", "x \\in Nat", "x \\in 0..1000000", /`Inv` true in the state \(x = 1000001/],
    ["a step at the second size", "UNCHANGED x", "x' = x + Cardinality(S) \\div 3", /with S = \{s1, s2, s3\}/],
    ["a dropped error", "UNCHANGED x", "x' = x + 0 * (1 \\div x)", /an error in `Enter`/],
  ])("finds %s", (_, old, mutated, message) => {
    const input = smallInput(lock);
    const { spec } = compileInput({ ...input, text: input.text.replace(old, mutated) });
    expect(new Guard(spec, translation).confirm(problem).difference).toMatch(message);
  });

  test("withholds a proof if nothing is compared", () => {
    expect(guard.confirm(problem, []).difference).toMatch(/confirms no step and no claim/);
  });

  test("names an action that no sample enables", () => {
    const declarations = "Up == x' = x + 1 Rare == x % 1009 = 500 /\\ x % 1013 = 7 /\\ x' = 0";
    const rare = translated({ declarations, next: "Up \\/ Rare", inv: "x >= 0" });
    expect(rare.guard.confirm(rare.problem)).toEqual({ difference: undefined, unconfirmed: ["Rare"] });
  });

  test.each([
    String.raw`\E n \in Nat : \E m \in 0..2000000 : x' = n + m`,
    String.raw`x' \in {x + 2 * n : n \in 0..2000}`,
    String.raw`\E n \in {k \in 0..2000 : k > x} : x' = n`,
  ])("finds no difference in %s", (next) => {
    const wide = translated({ next, inv: "x >= 0" });
    expect(wide.guard.confirm(wide.problem).difference).toBeUndefined();
  });

  test("confirms a choice of an element or of none", () => {
    const next = "\\E p \\in S : x' \\in (S \\ {p}) \\cup {Nil}";
    const constants = { declarations: "CONSTANTS S, Nil", config: "CONSTANTS S = {a, b} Nil = Nil" };
    const owner = translated({ ...constants, init: "x = Nil", next, inv: "x # Nil" });
    expect(owner.guard.confirm(owner.problem)).toEqual({ difference: undefined, unconfirmed: [] });
  });

  test("compares choices from a large range", () => {
    const wide = translated({ init: "x \\in 0..1000000", next: "\\E n \\in 0..1000000 : x' = x + n", inv: "x >= 0" });
    expect(wide.guard.confirm(wide.problem)).toEqual({ difference: undefined, unconfirmed: [] });
  });
});

describe("the replay", () => {
  /** Makes a trace of the translation from the values of `x`. */
  function given(small: Small, values: readonly Datum[]) {
    const { guard, problem, translation } = translated(small);
    const states = values.map((value) => ({ step: undefined, values: [value], shows: [] }));
    const trace: Trace = { states, variables: interpret(problem.model, []).variables };
    return { guard, trace, id: present(translation.claims[0]).id };
  }
  function replayed(small: Small, values: readonly Datum[], size?: number) {
    const { guard, trace, id } = given(small, values);
    return guard.replay({ status: "fails", trace, size }, id);
  }
  const checked = (small: Small) => check(compileInput(smallInput(small)), { engine: "reference" });
  const counter = { declarations: "Add(n) == x' = x + n", next: "\\E n \\in 1..2 : Add(n)", inv: "x < 4" };

  test("gives the trace and the explanation of a check", async () => {
    const { trace, why } = present((await checked(counter)).claims.find(({ name }) => name === "Inv"));
    expect(replayed(counter, [0, 2, 4])).toEqual({ status: "fails", trace, why });
  });

  test("gives the error of a check", async () => {
    const small = { init: "x = 2", next: "x' = 1 \\div x", inv: "x < 4" };
    const { guard, trace } = given(small, [2, 0]);
    expect(guard.replay({ status: "fails", trace }, undefined).fault).toEqual((await checked(small)).faults[0]);
    expect(guard.replay({ status: "fails", trace: given(small, [2]).trace }, undefined).reason).toMatch(/no error/);
  });

  test.each([
    [[2, 4], /its initial state/],
    [[0, 1, 4], /its step 2/],
    [[0, 2], /`Inv` false/],
    [[0, 2 ** 40], /32 bits/],
  ])("rejects %j", (values, reason) => {
    expect(replayed(counter, values)).toEqual({ status: "undecided", reason: expect.stringMatching(reason) });
  });

  test("checks the assumptions", () => {
    const declarations = "CONSTANT N ASSUME N \\in Nat ASSUME N # 5";
    const small = { declarations, init: "x = N", inv: "x < 4", config: "CONSTANT N = 2", every: ["N"] };
    expect(replayed(small, [5], 5).reason).toMatch(/violate `ASSUME N # 5`/);
    expect(replayed(small, [6], 6)).toMatchObject({ status: "fails", constants: [{ name: "N", value: 6 }] });
  });

  test("finds large witnesses", () => {
    const small = { next: "\\E m, n \\in Nat : m > n /\\ x' = n", inv: "\\A k \\in Nat : k > 9 => x # k" };
    const { trace, why } = replayed(small, [0, 1e9], 2e9);
    expect(trace?.states[1]?.step?.bindings).toContainEqual({ name: "n", value: 1e9 });
    expect(why?.bindings).toEqual([{ name: "k", value: 1e9 }]);
  });

  test("does not list the initial states", () => {
    const last: Datum = { set: Array.from({ length: 60 }, (_, at) => at + 1) };
    expect(replayed({ init: "x \\in SUBSET (1..60)", inv: "60 \\notin x" }, [last]).status).toBe("fails");
  });

  test("follows the steps that a long trace omits", () => {
    const { guard, trace, id } = given(counter, [5000, 5001]);
    const states = Array.from({ length: 5000 }, (_, at) => new State([at]));
    const verdict = { status: "fails", trace: { ...trace, omitted: 5000 } } as const;
    omittedStates.set(trace.states, states);
    expect(guard.replay(verdict, id)).toMatchObject({ status: "fails", trace: { omitted: 5000 } });
    omittedStates.set(trace.states, states.with(700, new State([0])));
    expect(guard.replay(verdict, id).reason).toMatch(/its step 700/);
  });

  test("restates a counterexample to induction only if its first state satisfies the claim", () => {
    const restated = (values: readonly number[]) => {
      const { guard, trace, id } = given(counter, values);
      const rest = { relevant: [0], why: undefined, error: undefined, size: undefined };
      return guard.counterexample({ trace: { ...trace, arbitrary: true }, ...rest }, id);
    };
    expect(restated([3, 4])).toMatchObject({ relevant: [0], trace: { arbitrary: true }, why: { text: "x < 4" } });
    expect(restated([4, 5])).toBeUndefined();
  });
});
