import { describe, expect, it } from "vitest";
import { Deadline } from "../../../../src/tools/prove/deadline.js";
import { BRIEF, MEDIUM } from "../../../../src/tools/prove/finite/budget.js";
import { CompleteSearch } from "../../../../src/tools/prove/finite/complete-search.js";
import { unboundedSpec } from "../../../../src/tools/prove/finite/unbounded-spec.js";
import { Problem, type ProofInput } from "../../../../src/tools/prove/problem.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { unboundedModule } from "../../../../src/tools/prove/tla/unbounded-module.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { outcomeOf, searchOf } from "./searches.js";
import { guardedBy, moduleOf, SKIPPED_BY_CHECK } from "./support.js";

useSmallBatches();

describe("a complete search of a spec", () => {
  const search = (body: string, input: Partial<ProofInput> = {}) =>
    searchOf(unboundedSpec(new Problem({ text: `spec S\n${body}`, ...input }).model, [0]));

  it("refutes no claim with an `enabled` that overflows, also if it is too costly to evaluate again", async () => {
    const body = "var x: int = 1000000000\naction A { when x * 100000000 > 0 }";
    const claim = "invariant Inv: (forall i in 1..1000: forall k in 1..1000: i + k + x > 0) and enabled A";
    const { model } = new Problem({ text: `spec S\n${body}\n${claim}` });
    expect(outcomeOf(await searchOf(unboundedSpec(model, [])))).toBe("open");
  });

  it.each([1, 30000])("refutes no refinement because an abstract step overflows, behind %i others", async (count) => {
    const text = `spec A  var y: int = 1000000000  action Many(i in 1..${count}) { y := i }
      action Go { when y * y > 0  y := 0 }`;
    const body =
      'var x: int = 1000000000\naction Go { when x > 0  x := 0 }\nstep refines Inv from "a.steps" with { y = x }';
    expect(outcomeOf(await search(body, { files: [{ path: "a.steps", text }] }))).toBe("open");
  });
});

describe("a complete search of a module", () => {
  const search = (body: string, entries?: string, claims = ["Inv"]) =>
    searchOf(unboundedModule(compileInput(moduleOf(body, entries)).spec, claims), claims);
  const RING = "Init == x = 0\nNext == x' = (x + 1) % 10";

  it.each([
    ["CONSTRAINT B", "x < 3"],
    ["ACTION_CONSTRAINT B", "x' < 3"],
    ["VIEW B", "x % 2"],
    ["CONSTRAINT B", 'TLCGet("level") < 3'],
  ])("ignores %s == %s", async (entry, bound) => {
    const body = `${RING}\nB == ${bound}\nInv == x < 9\nTrue == x < 10`;
    const found = await search(body, `INVARIANTS Inv True ${entry}`, ["Inv", "True"]);
    expect([outcomeOf(found), outcomeOf(found, "True")]).toEqual(["fails", 10]);
  });

  it("ignores a SYMMETRY", async () => {
    const body = "CONSTANTS a, b\nInit == x = a\nNext == x' = b\nInv == x = a\nS == Permutations({a, b})";
    expect(outcomeOf(await search(body, "CONSTANTS a = a b = b INVARIANT Inv SYMMETRY S"))).toBe("fails");
  });

  it.each([
    ["Nat <- Few", "x' = x + 1 /\\ x' \\in Nat", "fails"],
    ["Int <- Few", "x' = x + 1 /\\ x' \\in Int", "fails"],
    ["Nat <- [Naturals]Few", "x' = x + 1 /\\ x' \\in Nat", "fails"],
    ["Nat = {0, 1}", "x' = x + 1 /\\ x' \\in Nat", "fails"],
    ["Seq <- Short", "x' = x + 1 /\\ [i \\in 1..x |-> 0] \\in Seq({0})", "fails"],
    ["Nat <- Few", "x' \\in Nat", "open"],
    ["Nat <- Few", "x' = Cardinality(Nat)", "open"],
    ["Seq <- Short", "\\E s \\in Seq({0}) : x' = Len(s)", "open"],
  ])("ignores %s in %s", async (entry, next, expected) => {
    const body = `Few == 0..2\nShort(S) == {<<>>}\nInit == x = 0\nNext == ${next}\nInv == x < 9`;
    expect(outcomeOf(await search(body, `CONSTANT ${entry} INVARIANT Inv`))).toBe(expected);
  });

  it.each([
    ["\\E n \\in Nat : x' = n \\div 1000", "open"],
    ["x' = 1024 * x - 1", "open"],
    ["x' = CHOOSE n \\in {1, 9} : TRUE", "open"],
    ["x' = CHOOSE n \\in {1, 2, 9} : n = x + 1 \\/ x = 2", "open"],
    ["x' = CHOOSE n \\in 0..9 : n = (x + 1) % 3", 3],
    ["x' = (CHOOSE <<m, n>> \\in (0..9) \\X {x} : m = 1 - n)[1]", 2],
    ["x' = CHOOSE n \\in {0, 2} : TRUE", 1 + 2],
    ["x' = 9 * (CHOOSE n \\in 1..2 : TRUE) - 9 * (CHOOSE n \\in 0..2 : n > 0)", 1 + 1],
    ["x' = 9 * (CHOOSE n \\in {0, 1} : TRUE) - 9 * (CHOOSE n \\in {0, 2} : TRUE)", "open"],
    ["x' = <<1, 9, 1>>[CHOOSE n \\in 1..3 : TRUE]", "open"],
    ["x' = IF 50 = CHOOSE n \\in 1..99 : TRUE THEN 9 ELSE 0", "open"],
    ["x' = CHOOSE n \\in {9, 10} : TRUE", "fails"],
    ["x' = CHOOSE n \\in {1, 9} : 8 \\div (9 - n) = 1", "open"],
    ["x' = CHOOSE n \\in {1, 9} : n = x", "error"],
    ["x' = CASE x >= 0 -> 1 [] x = 1 -> 9", "open"],
    ["CASE x >= 0 -> x' = 1 [] x = 5 -> FALSE [] x = 1 -> x' = 9", "open"],
    ["CASE x = 0 -> x' = 1 [] x = 1 -> x' = 2 [] OTHER -> x' = 0", 3],
    ["x' = FoldSet(LAMBDA n, rest : -n, 0, {-9, 1})", "open"],
    ["x' = SortSeq(<<1, 9>>, LAMBDA m, n : FALSE)[1]", "open"],
    ["x' = IF RandomElement(1..1000) = 7 THEN 9 ELSE 0", "open"],
    ['x\' = IF TLCGet("level") > 5 THEN 9 ELSE 0', "open"],
    ['x\' = x + 1 /\\ TLCSet("exit", TRUE)', "open"],
    ["(x >= 0 \\/ <<0>>[x + 1] = 0) /\\ x' = 1", "error"],
    ["(\\E n \\in {1, x + 1} : <<0>>[n] = 0) /\\ x' = 1", "error"],
    ["x' = 1 /\\ PrintT(x)", 2],
    ["x' = 1 /\\ Assert(x = 0, x)", "error"],
  ])("with the step %s", async (next, expected) => {
    expect(outcomeOf(await search(`Init == x = 0\nNext == ${next}\nInv == x < 9`))).toBe(expected);
  });

  it.each([
    ["[](x < 10)", 10],
    ["[](x > 0)", "fails"],
    ["[][x' # x]_x", 10],
    ["[][x' > x]_x", "fails"],
    ["[](x < 10) /\\ [][x' > x]_x", "fails"],
    ["[][x' # CHOOSE n \\in {-1, 5} : TRUE]_x", "open"],
  ])("with the property %s", async (property, expected) => {
    expect(outcomeOf(await search(`${RING}\nInv == ${property}`, "PROPERTY Inv"))).toBe(expected);
  });

  it("leaves open only the claims that read a choice", async () => {
    const body = `${RING}\nC == CHOOSE n \\in {-1, 5} : TRUE\nInv == x # C\nSame == C # x\nTrue == x < 10`;
    const names = ["Inv", "Same", "True"];
    const found = await search(body, `INVARIANTS ${names.join(" ")}`, names);
    expect(names.map((name) => outcomeOf(found, name))).toEqual(["open", "open", 10]);
  });

  it.each(["x \\in {}", "x = CHOOSE n \\in {1, 9} : TRUE"])("proves nothing from %s", async (init) => {
    expect(outcomeOf(await search(`Init == ${init}\nNext == x' = x\nInv == x < 9`))).toBe("open");
  });

  it.each([
    [0, 33],
    [2, "open"],
  ])("has more cases in a later turn, where the candidate %i is harmful", async (harmful, expected) => {
    const init = `x = IF (CHOOSE n \\in 1..33 : TRUE) = ${harmful} THEN 9 ELSE 0`;
    const found = await search(`Init == ${init}\nNext == x' = x\nInv == x < 9`);
    expect([outcomeOf(found), found.hasTooManyCases, found.isDue(MEDIUM)]).toEqual(["open", true, true]);
    await found.run(MEDIUM, new Deadline(Number.POSITIVE_INFINITY));
    expect([outcomeOf(found), found.hasTooManyCases]).toEqual([expected, false]);
  });

  it("proves nothing if the work ends between two cases", async () => {
    const { spec } = compileInput(moduleOf("Init == x = CHOOSE n \\in 1..8 : TRUE\nNext == x' = x\nInv == x < 9"));
    const found = new CompleteSearch(["Inv"], (claims) => unboundedModule(spec, claims));
    await found.run({ ...BRIEF, budget: { ...BRIEF.budget, seconds: 0.05 } }, new Deadline(Number.POSITIVE_INFINITY));
    expect([found.verdicts.size, found.hasTooManyCases]).toEqual([0, true]);
  });

  it("ends a turn if a value grows", async () => {
    const found = await search(`Init == x = <<0>>\nNext == x' = Append(x, 0)\nInv == x # <<>>`);
    expect([outcomeOf(found), found.isDue(MEDIUM)]).toEqual(["open", true]);
  });
});

describe("a complete search evaluates what TLC evaluates", () => {
  it.each(SKIPPED_BY_CHECK)("in %s", async (guard, isError) => {
    const { spec } = compileInput(moduleOf(guardedBy(guard)));
    expect(outcomeOf(await searchOf(unboundedModule(spec, ["Inv"])))).toBe(isError ? "error" : 3);
  });

  const outcomeWith = async (guard: string) =>
    outcomeOf(await searchOf(unboundedModule(compileInput(moduleOf(guardedBy(guard))).spec, ["Inv"])));

  it.each([
    'Assert(TRUE, TLCGet("level"))',
    "Assert(TRUE, <<Nat, SUBSET (1..40)>>)",
    "Assert(TRUE, CHOOSE k \\in x..99 : TRUE)",
    "Check(TRUE, ToString({x}))",
    "(\\A j \\in 1..32 : [k \\in 1..32 |-> x > 0 \\/ x + k > 0][j])",
    "1 \\in DOMAIN [j \\in 1..2 |-> CHOOSE k \\in x..99 : k > j]",
  ])("and loses neither a proof nor an error to %s", async (guard) => {
    expect(await outcomeWith(guard)).toBe(3);
    expect(await outcomeWith(`${guard} /\\ 1 \\in DOMAIN Table`)).toBe("error");
  });

  it("except for unread entries that are beyond a limit", async () => {
    expect(await outcomeWith('1 \\in DOMAIN [k \\in 1..x |-> TLCGet("level")]')).toBe(3);
  });

  it.each(["[k \\in 0..1 |-> k = 0 \\/ x > 0][x % 2]", "Down(x % 3)"])("in compiled code for %s", async (guard) => {
    // The interpreter has no budget for so many states.
    const body = String.raw`RECURSIVE Down(_)
Down(d) == IF d = 0 THEN x >= 0 \/ x = 1 ELSE Down(d - 1)
Init == x \in 0..2999
Next == ${guard} /\ x' = x
Inv == x < 3000`;
    expect(outcomeOf(await searchOf(unboundedModule(compileInput(moduleOf(body)).spec, ["Inv"])))).toBe(3000);
  });
});
