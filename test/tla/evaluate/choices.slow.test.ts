import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla, rewriteModule } from "../../../src/features/assembly/tla/index.js";
import { check, simulate } from "../../../src/index.js";
import { checkForced } from "../../check/lowered/both.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const moduleOf = (body: string) => `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n${body}\n====`;
const config = { name: "M.cfg", text: "SPECIFICATION Spec" };
const modelOf = (text: string) => present(compileTla(text, { name: "M.tla", config }).model);

const COUNT = "x := (x + 1) % 50";
const algorithm = (statements: string) =>
  moduleOf(`(* --algorithm M {
  variables x = 0;
  macro Divide() { with (k \\in {1, 2}) await 1 \\div (60 - k * x) < 2 }
  { a: while (TRUE) { ${statements} } }
} *)`);
const translated = (text: string) => present(rewriteModule(text).rewritten).module;
const guarded = (guard: string) =>
  moduleOf(`VARIABLE x
Small(n) == Assert(n < 60, "large")
Some(P(_)) == \\E k \\in {1, 2} : P(k * x)
Apply(F(_), a) == F(a)
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN \\E k \\in {1, 2} : Small(k * x) ELSE Down(n - 1)
Spec == x = 0 /\\ [][(${guard}) /\\ x' = (x + 1) % 50]_x`);

// In each, the first branch is enabled and never fails.
describe.each([
  ["with", "assert", algorithm(`with (k \\in {1, 2}) assert k * x < 60; b: ${COUNT}`)],
  ["either", "assert", algorithm(`either skip or assert x < 30; b: ${COUNT}`)],
  [
    "nested choices",
    "assert",
    algorithm(`if (x > 0) { either skip or with (j = x, k \\in {1, 2}) assert k * j < 60 }; ${COUNT}`),
  ],
  ["a choice after the last assignment", "assert", algorithm(`${COUNT}; with (k \\in {1, 2}) assert k * x < 60`)],
  ["either without an assertion", "division", algorithm(`either skip or await 1 \\div (30 - x) < 2; ${COUNT}`)],
  ["a second binder", "division", algorithm(`with (j = x, k \\in {1, 2}) await 1 \\div (60 - k * j) < 2; ${COUNT}`)],
  ["a translation in the file", "division", translated(algorithm(`Divide(); ${COUNT}`))],
  ["a labelled either", "division", algorithm(`${COUNT}; b: either skip or await 1 \\div (30 - x) < 2`)],
  ["a macro", "division", algorithm(`Divide(); ${COUNT}`)],
  ["\\E in TLA+", "assert", guarded("\\E k \\in {1, 2} : Small(k * x)")],
  ["\\/ in TLA+", "assert", guarded("(x >= 0 /\\ Small(x)) \\/ (x > 0 /\\ Small(2 * x))")],
  ["a disjunction of calls", "assert", guarded("LET A(n) == n >= 0 /\\ Small(n) IN A(x) \\/ A(2 * x)")],
  ["a disjunction of assertions", "assert", guarded("Small(x) \\/ Small(2 * x)")],
  ["an argument", "assert", guarded("LET Do(A) == A /\\ x' = (x + 1) % 50 IN Do(\\E k \\in {1, 2} : Small(k * x))")],
  ["an operator parameter", "assert", guarded("Some(Small)")],
  ["an operator that is passed on", "assert", guarded("LET Via(Q(_)) == Some(LAMBDA n : Q(n)) IN Via(Small)")],
  ["a disjunction of parameters", "assert", guarded("LET Or(A, B) == A \\/ B IN Or(Small(x), Small(2 * x))")],
  ["the parameter of a LAMBDA", "assert", guarded("Apply(LAMBDA A : x >= 0 \\/ A, Small(2 * x))")],
  ["a recursive operator", "assert", guarded("Down(2)")],
])("a later branch of %s fails", (_, kind, text) => {
  const failure = { status: "fails", faults: [{ fault: { kind } }] };

  test("in each kind of search", async () => {
    for (const options of [{}, { engine: "reference" }, { reduce: true }] as const)
      expect(await check(modelOf(text), options)).toMatchObject(failure);
    expect(await checkForced(() => modelOf(text))).toMatchObject(failure);
    expect(await simulate(modelOf(text), { seed: 1, runs: 1, steps: 100 })).toMatchObject(failure);
  });
});

test.each([
  ["a choice", algorithm(`either skip or with (k \\in {1, 2}) { await k < x; assert x > 1 }; ${COUNT}`)],
  ["a disjunction in an await", algorithm(`with (k \\in {1, 2}) await x = 0 \\/ k \\div x < 3; ${COUNT}`)],
  ["a test before an assertion", guarded('x < 50 \\/ Assert(FALSE, "large")')],
  ["a quantifier in a condition", guarded("IF \\E k \\in {1, 2} : Small(k * x) THEN TRUE ELSE FALSE")],
  ["a guard with two witnesses", guarded("\\E k \\in {0, 1} : Small(k * x)")],
  [
    "another use of an operator with an asserting argument",
    guarded("Some(LAMBDA n : Small(0)) /\\ Some(LAMBDA n : 1 \\div (60 - n) < 2)"),
  ],
  ["ENABLED", guarded("ENABLED ((\\E k \\in {1, 2} : Small(k * x)) /\\ x' = 0)")],
  [
    "a test after the last assignment",
    guarded("x' = (x + 1) % 50 /\\ ((x >= 0 /\\ x < 50) \\/ (x > 0 /\\ Small(60)))"),
  ],
  [
    "a guard that is also a condition",
    guarded("LET G(n) == \\E k \\in {1, 2} : Small(k * n) IN IF G(x) THEN G(0) ELSE FALSE"),
  ],
])("%s that cannot fail is one step", async (_, text) => {
  expect(await checkForced(() => modelOf(text))).toMatchObject({
    status: "holds",
    counts: { states: 50, steps: 50 },
    engine: { isLowered: true },
  });
});
