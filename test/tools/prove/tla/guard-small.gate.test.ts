import { describe, expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { attempt } from "../../../../src/tools/prove/tla/translate/scope.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { Untranslatable } from "../../../../src/tools/prove/tla/translate/translation.js";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { type Small, smallInput, TRAPS } from "./traps.js";

const specOf = (small: Small) => compileInput(smallInput(small)).spec;
const translated = (small: Small) => new TranslatedProof(compileInput(smallInput(small)), { every: small.every });

function traceOf({ problem }: TranslatedProof, states: readonly (readonly Datum[])[]) {
  const { variables } = interpret(problem.model, []);
  return { variables, states: states.map((values) => ({ step: undefined, values, shows: [] })) };
}

describe("the guard", () => {
  const sized = { declarations: "CONSTANT N ASSUME N # 7", config: "CONSTANT N = 2", every: ["N"] };
  const small = { ...sized, init: "x \\in {0, 2}", next: "x' \\in {0, 4}", inv: "x < 4" };
  const proof = translated(small);

  test("confirms a right translation", () => {
    expect(proof.guard.confirm(proof.problem)).toEqual({ difference: undefined, unconfirmed: [] });
    expect(proof.guard.confirm(proof.problem, []).difference).toMatch(/no step and no claim/);
  });

  test.each([
    [{ init: "x \\in 0..2" }, /lacks the initial state/],
    [{ init: "x = 0" }, /only the prover has the initial state/],
    [{ next: "x' \\in {0, 1, 4}" }, /lacks the step/],
    [{ next: "x' = 0" }, /only the prover has a step/],
    [{ next: "x' \\in {0, 2 * N}" }, /with N = 3/],
    [{ inv: "x < 3" }, /only the prover finds `Inv` true/],
    [{ inv: "x < 5" }, /only the prover finds `Inv` false/],
    [{ inv: 'Assert(x # 3, "three") /\\ x < 4' }, /error in `Inv` .*three.* in the state \(x = 3\)/],
    [{ next: "x' \\in {0 \\div (x - 1), 4}" }, /error in `Next` .* in the state \(x = 1\)/],
  ])("withholds the proof from a module with %o", (change, reason) => {
    const guard = new Guard(specOf({ ...small, ...change }), proof.translation);
    const verdict = Object.assign(translated(small), { guard }).verdict({ status: "proved" }, undefined, undefined);
    expect(verdict).toEqual({ status: "undecided", reason: expect.stringMatching(reason) });
  });

  test.each([
    [[0, 4], 2, "fails"],
    [[0, 4], 7, "undecided"],
    [[1, 4], 2, "undecided"],
    [[0, 2, 4], 2, "undecided"],
    [[2, 0], 2, "undecided"],
  ])("replays %j at N = %i: %s", (values, size, status) => {
    const states = values.map((value) => [value]);
    expect(proof.verdict({ status: "fails", trace: traceOf(proof, states), size }, "I_Inv", undefined).status).toBe(
      status,
    );
  });
});

test("the guard accepts a drawn state whose records cannot be compared with a new one", () => {
  const next = `x' = x \\cup {[kind |-> "a", item |-> 1], [kind |-> "b", item |-> "c"]}`;
  const { guard, problem } = translated({ init: "x = {}", next, inv: '\\A m \\in x : m.kind # "c"' });
  expect(guard.confirm(problem)).toEqual({ difference: undefined, unconfirmed: [] });
});

test.each<[string, string, Datum, Datum]>([
  ['"normal"', 'y = "service"', { variant: "s_service" }, { string: "service" }],
  ['"normal"', "TRUE", { variant: "unused_normal" }, { string: "normal" }],
  ['"normal"', 'y # "normal"', { variant: "unused_normal" }, { string: "other" }],
  ["{}", "\\A k \\in y : k > 0", { set: [true] }, { set: [] }],
  ["{}", "y # {}", { set: [true] }, { set: [true] }],
])("restates a counterexample to induction if y stays %s, with the guard %s", (first, guard, stray, image) => {
  const steps = { init: `x = 0 /\\ y = ${first}`, next: `(${guard}) /\\ x' = 1 /\\ y' = y` };
  const proof = translated({ ...steps, declarations: "VARIABLE y", inv: "x = 0" });
  const states = [0, 1].map((x) => [x, stray]);
  const trace = { ...traceOf(proof, states), arbitrary: true } as const;
  const found = proof.counterexample(
    { trace, relevant: [], why: undefined, error: undefined, size: undefined },
    "I_Inv",
  );
  expect(found?.trace.states[0]?.values).toEqual([0, image]);
});

test.each([
  "a subscript that omits a variable",
  "a number compared with a string",
  "a largest natural number",
  "a named element of a varying set",
  "a fold that looks into its result",
])("the translator refuses %s", (name) => {
  const [, small] = present(TRAPS[name]);
  const translation = attempt(() => translate(specOf(small), { every: small.every }));
  expect(translation instanceof Untranslatable || translation.claims.length === 0).toBe(true);
});

test.each([
  "Cardinality(Permutations(1..N)) = 2",
  "Cardinality(Permutations(1..(CHOOSE k \\in 1..2 : TRUE))) = 1",
  "IsFiniteSet(Nat \\ {x})",
  "\\A m \\in Nat : (\\A k \\in Nat : k <= m) => x = 0",
  "\\A m \\in Nat : ~ \\A k \\in Nat : k <= m + x",
  "LET RECURSIVE F(_) F(k) == IF k = 0 THEN 0 ELSE 1 + F(k - 2) IN F(x) = 0",
  "FoldSet(LAMBDA a, b : a - b, 0, {x, 2}) = 1",
])("the translator refuses the claim %s", (inv) => {
  const spec = specOf({ declarations: "CONSTANT N INSTANCE FiniteSetsExt", config: "CONSTANT N = 2", inv });
  expect(translate(spec, { every: ["N"] }).claims).toEqual([]);
});

test.each([
  ["N \\in Nat", 0],
  ["N \\in Nat \\ {0}", 1],
  ["N > 1", 2],
  ["2 <= N", 2],
  ["N < 5", 1],
])("under %s, a proof starts at %i", (assumption, least) => {
  const spec = specOf({ declarations: `CONSTANT N ASSUME ${assumption}`, config: "CONSTANT N = 3", inv: "x < N" });
  expect(translate(spec, { every: ["N"] }).constants).toMatchObject([{ least }]);
});

test("a proof ignores constraints and a replaced Nat", () => {
  const config = "CONSTANT Nat <- Few CONSTRAINT Small";
  const { text, constants } = translate(
    specOf({ declarations: "Few == 0..3 Small == x < 3", next: "x' \\in Nat", inv: "x < 9", config }),
  );
  expect(text).not.toContain("constraint");
  expect(constants).toMatchObject([{ kind: "cut" }]);
});
