import { expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "./modules.js";

/*
 * The evaluator keeps results of constant formulas. Each `Is` tells the values apart, but that has no effect until its
 * result is known from earlier states.
 */

useSmallBatches();

const WITH = "S == {s \\in SUBSET P : Z \\in s}";

const FORMS: Record<string, string> = {
  "a constant function": "T == [q \\in P |-> q = Z] Is(p) == T[p]",
  "a recursive function": "T[k \\in Nat] == IF k = 0 THEN Z ELSE T[k - 1] Is(p) == p = T[n]",
  "an infinite function as an argument": `RECURSIVE At(_, _) At(f, k) == IF k > 0 THEN At(f, k - 1) ELSE f[0]
    Is(p) == p = At([k \\in Nat |-> Z], n)`,
  "a set of functions": "Is(p) == <<p>> \\in [{1} -> {Z}]",
  "a set of sequences": "Is(p) == <<p>> \\in Seq({Z})",
  "a subset": "Is(p) == {p} \\subseteq {Z}",
  "an element of a filter": `${WITH} Is(p) == {p} \\in S`,
  "a subset of a filter": `${WITH} Is(p) == {{p}} \\subseteq S`,
  "a comparison with a filter": `${WITH} Is(p) == S = {s \\in SUBSET P : p \\in s}`,
  "a union with a filter": `${WITH} Is(p) == Cardinality(S \\cup {{p}}) = 2`,
  "a filter that a state selects": `${WITH} Is(p) == (IF n < 9 THEN S ELSE {}) = {s \\in SUBSET P : p \\in s}`,
  "the subsets of a filter": `${WITH} Is(p) == \\E t \\in SUBSET (IF n < 9 THEN S ELSE {}) : {p} \\in t`,
  "a loop over a filter": `${WITH} Is(p) == \\E s \\in S \\cup {{}, {p} \\ {p}} : s = {p}`,
};

const CONFIG = "CONSTANTS a = a b = b SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv";

async function statusOf(definition: string, guard: string): Promise<string | undefined> {
  const body = `CONSTANTS a, b VARIABLES x, n
    P == {a, b}
    Perms == Permutations(P)
    ${definition}
    Init == x \\in P /\\ n = 0
    Next == n < 3 /\\ n' = n + 1 /\\ x' = x
    Inv == ${guard} => n < 3`;
  const model = modelOf(body, CONFIG);
  const [reference, compiled] = [
    await check(model, { engine: "reference" }),
    await check(model, { engine: "generated" }),
  ];
  expect(compiled.status).toBe(reference.status);
  return reference.claims.at(-1)?.status;
}

test.each(Object.entries(FORMS))("SYMMETRY does not hide a violation behind %s", async (_, form) => {
  for (const name of ["a", "b"])
    for (const guard of ["Is(x)", "~Is(x)"])
      expect(await statusOf(form.replaceAll("Z", name), guard), `${guard} for ${name}`).toBe("fails");
});

test.each(["a", "b"])("SYMMETRY does not hide a violation behind a filter of a large set for %s", async (name) => {
  const filter = `S == {s \\in (1..33000) \\X P : s = <<1, ${name}>>}`;
  expect(await statusOf(filter, "(\\E f \\in [{n} -> S] : f[n] = <<1, x>>)")).toBe("fails");
});

// The names decide which state is the representative.
test.each(["ab", "dc", "gh"])("SYMMETRY is broken by a CHOOSE that calls itself, for %s", async ([first, last]) => {
  const body = `CONSTANTS All, P VARIABLE x
    Perms == Permutations(P)
    Other == All \\ P
    RECURSIVE Pick(_)
    Pick(T) == CHOOSE v \\in T : v \\in P \\/ T = Other \\/ Pick(T \\ P) = v
    Init == x \\in P
    Next == x' = x
    Inv == Pick({x} \\cup Other) = x`;
  const config = `CONSTANTS All = {${first}, m, ${last}} P = {${first}, ${last}} SYMMETRY Perms INVARIANT Inv`;
  expect((await check(modelOf(body, config), { engine: "reference" })).status).toBe("fails");
});
