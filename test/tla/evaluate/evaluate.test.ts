import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { compileTla } from "../../../src/tla/index.js";
import { actionCases, moduleOf } from "./actions.js";

const STEPS = "INIT Init NEXT Next CHECK_DEADLOCK FALSE";

async function run(body: string, config = STEPS, countsWitnesses = false) {
  const options = { name: "M.tla", config: { name: "M.cfg", text: config }, countsWitnesses };
  const { model, diagnostics } = compileTla(moduleOf({ body }), options);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return check(model, { maxStates: 1000 });
}

test("expressions have the values that TLC gives them", () => {
  const text = readFileSync(new URL("Expressions.tla", import.meta.url), "utf8");
  const compile = (module: string) =>
    compileTla(module, { name: "Expressions.tla", config: { name: "E.cfg", text: "" } });
  expect(compile(text).diagnostics).toEqual([]);
  expect(compile(text.replace("2147483647 > 1", "2147483647 < 1")).model).toBeUndefined();
});

describe.each(actionCases)("$name", ({ body, distinct, generated }) => {
  test("with TLC's counts", async () => {
    const { counts, faults } = await run(body, STEPS, true);
    expect(faults).toEqual([]);
    expect([counts.states, counts.initial + counts.steps]).toEqual([distinct, generated]);
    expect((await run(body)).counts.states).toBe(distinct);
  });
});

describe("ENABLED in an instance", () => {
  const inner = (mapping: string, claim: string) => String.raw`
---- MODULE Inner ----
VARIABLES a, b
Apart == ENABLED (a' = 1 /\ b' = 2)
Moves == ENABLED <<a' = a + 1>>_<<a, b>>
Can(A) == ENABLED A
====
I == INSTANCE Inner WITH ${mapping}
Init == x = 0 /\ y = 0
Next == UNCHANGED <<x, y>>
Claim == ${claim}`;

  test.each([
    ["a <- x, b <- x", "I!Apart"],
    ["a <- x + y, b <- 7", "I!Apart /\\ I!Moves"],
    ["a <- x, b <- y", "~I!Can(x' = 1 /\\ x' = 2) /\\ I!Can(x' = 1)"],
  ])("solves for its own variables with %s", async (mapping, claim) => {
    expect((await run(inner(mapping, claim), `${STEPS} INVARIANT Claim`)).status).toBe("holds");
  });
});

test("actions compose", async () => {
  const body = String.raw`Init == x = 0 /\ y = 0
Inc == x < 6 /\ x' = x + 1 /\ y' = x
Next == Inc \cdot Inc
ByTwo == [][Inc \cdot Inc]_x`;
  const { counts, status } = await run(body, `${STEPS} PROPERTY ByTwo`);
  expect([status, counts.states]).toEqual(["holds", 4]);
});

test.each([
  ["x' = 1", "unassigned", "gives `y'` no value; add `UNCHANGED y`"],
  ["y' = x' /\\ x' = 1", "unassigned", "`x'` is read before it has a value"],
  ["x[1]' = 1", "unassigned", "write `x' = [x EXCEPT ![k] = …]`"],
  ["x' = Nat /\\ y' = y", "limit", "cannot hold Nat"],
  ["x' = (CHOOSE n \\in 1..2 : n > 2) /\\ y' = y", "the", "finds no element"],
  ["x' = (CASE x = 1 -> 2) /\\ y' = y", "match", "no guard"],
  ["\\E n : x' = n /\\ y' = y", "limit", "`n` ranges over no set"],
  ["LET RECURSIVE F(_) F(n) == F(n + 1) IN x' = F(0) /\\ y' = y", "recursion", "recursion ends"],
  [
    "LET RECURSIVE F(_, _) F(n, e) == IF n = 0 THEN e ELSE F(n - 1, e) IN x' = F(2, <<>>[x]) /\\ y' = y",
    "key",
    "outside",
  ],
  ["x' = 2147483647 + x + 1 /\\ y' = y", "overflow", "32-bit"],
])("%s is an error", async (next, kind, message) => {
  const { faults, status } = await run(`Init == x = 0 /\\ y = 0\nNext == ${next}`);
  expect(status).toBe("fails");
  expect(faults[0]?.fault).toMatchObject({ kind, message: expect.stringContaining(message) });
});
