import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check } from "../../../src/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { actionCases, moduleOf } from "./actions.js";

useSmallBatches();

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

test.each([
  ["SUBSET {1}", "holds"],
  ["{{}, {1}}", "fails"],
])("a filter of a variable with the value %s, which is an error for another element, %s", async (value, status) => {
  const body = String.raw`Init == x = ${value} /\ y = 0
Next == UNCHANGED <<x, y>>
Claim == {} \in {s \in x : s = {} \/ 1 \div y = 1}`;
  expect((await run(body, `${STEPS} INVARIANT Claim`)).status).toBe(status);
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
  ["x' = 1", "unassigned", "gives `y'` no value; look for a missing prime, or write `y' = …`. Add `UNCHANGED y`"],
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
  [
    "LET RECURSIVE F(_, _) F(n, e) == IF n = 0 THEN [m \\in Nat |-> e] ELSE F(n - 1, e) IN x' = F(1, <<>>[x])[1]",
    "type",
    "argument for this name has an error",
  ],
  ["x' = 2147483647 + x + 1 /\\ y' = y", "overflow", "32-bit"],
])("%s is an error", async (next, kind, message) => {
  const { faults, status } = await run(`Init == x = 0 /\\ y = 0\nNext == ${next}`);
  expect(status).toBe("fails");
  expect(faults[0]?.fault).toMatchObject({ kind, message: expect.stringContaining(message) });
});

const COUNT = "x' = (x + 1) % 3";

/** `LET a0 == first  a1 == … IN`, where each definition uses the one before it twice. */
function chain(first: string, step: (before: string) => string): string {
  return `LET a0 == ${first} ${Array.from({ length: 40 }, (_, at) => `a${at + 1} == ${step(`a${at}`)}`).join(" ")} IN`;
}

test.each([
  {
    name: "a recursive operator applies ENABLED to its argument",
    body: `RECURSIVE Can(_, _)
Can(n, A) == IF n = 0 THEN ENABLED A ELSE Can(n - 1, A)`,
    next: String.raw`${COUNT} /\ y' = IF Can(1, x' = 7) THEN x' ELSE 9`,
  },
  {
    name: "a recursive operator uses an outer operator that primes",
    body: "With(Op(_)) == LET RECURSIVE F(_, _) F(n, v) == IF n = 0 THEN Op(v) ELSE F(n - 1, v) IN F(1, x)",
    next: String.raw`${COUNT} /\ y' = With(LAMBDA v : v')`,
  },
  {
    name: "a recursive operator uses a constant operator that primes",
    body: `CONSTANT After(_)
Primed(v) == v'
RECURSIVE F(_, _)
F(n, v) == IF n = 0 THEN After(v) ELSE F(n - 1, v)`,
    next: String.raw`${COUNT} /\ y' = F(1, x)`,
    config: "CONSTANT After <- Primed",
  },
  {
    name: "an infinite set calls the operator that returned it",
    body: String.raw`RECURSIVE F(_)
F(n) == IF n = 0 THEN Nat ELSE {m \in Nat : m \in F(n - 1) /\ m # n}`,
    claim: String.raw`x + 1 \notin F(x + 1) /\ 9 \in F(x + 1)`,
  },
  {
    name: "an infinite set applies the function that returned it",
    body: String.raw`f[n \in 0..1] == IF n = 0 THEN {x} ELSE {m \in Nat : m \in f[n - 1]}`,
    claim: String.raw`x \in f[1]`,
  },
  {
    name: "a function passes itself to a recursive operator",
    body: String.raw`RECURSIVE Sum(_, _)
Sum(g, n) == IF n < 0 THEN 0 ELSE g[n] + Sum(g, n - 1)
f[n \in 0..4] == IF n = 0 THEN x ELSE Sum(f, n - 1)`,
    claim: "f[4] = 8 * x",
  },
  {
    name: "a function uses itself as a value",
    body: String.raw`f[n \in 0..4] == IF n = 0 THEN x ELSE (IF n > 2 THEN f ELSE [f EXCEPT ![0] = x + 7])[n - 1] + 1`,
    claim: "f[4] = x + 11 /\\ f = [n \\in 0..4 |-> IF n = 0 THEN x ELSE x + 7 + n]",
  },
  {
    name: "an unused argument of a recursive operator writes no register",
    body: `INSTANCE TLC
RECURSIVE F(_, _)
F(n, e) == n = 0 \\/ F(n - 1, e)
ASSUME TLCSet(1, 0)`,
    claim: String.raw`F(1, TLCSet(1, 5)) /\ TLCGet(1) = 0`,
  },
  {
    name: "a CASE selects a huge set",
    claim: String.raw`{x} \in CASE x = 0 -> SUBSET (0..40) [] OTHER -> SUBSET (1..40)`,
  },
  {
    name: "a LET around an action evaluates each definition once",
    next: String.raw`${chain("(x + 1) % 3", (a) => `(2 * ${a} + 2 * ${a}) % 3`)} x' = a40 /\ y' = a40`,
  },
  {
    name: "a LET evaluates a UNION once",
    claim: String.raw`${chain("{x}", (a) => `UNION {${a}, ${a}}`)} x \in a40`,
  },
])("$name", async ({ body = "", next = String.raw`${COUNT} /\ y' = x'`, claim = "x = y", config = "" }) => {
  const text = String.raw`${body}
Init == x = 0 /\ y = 0
Next == ${next}
Claim == ${claim}`;
  const { status, counts } = await run(text, `${STEPS} INVARIANT Claim ${config}`);
  expect([status, counts.states]).toEqual(["holds", 3]);
});

test("a component of a tuple has the error of another one, also if that is an argument of a recursion", async () => {
  const body = String.raw`RECURSIVE Second(_, _)
Second(a, b) == IF b = 0 THEN <<a, b>>[2] ELSE Second(a, b - 1)
Init == x = 0 /\ y = 0
Next == x' = Second(1 \div y, 1) /\ y' = y`;
  expect((await run(body)).faults).toHaveLength(1);
});

test.each([
  ["Round == Nat", "[r \\in Round |-> 0]", "`Round` is `Nat`. To check a finite part, pass `--const 'Round=0..2'`"],
  ["Id == Nat \\ {0}\nAll == Id\nZero == [r \\in All |-> 0]", "<<Zero>>", "`Id` is `Nat \\ {0}`"],
  ["Round == Int\nOn(S) == [r \\in S |-> 0]", "On(Round)", "`Round <- …`"],
  ["", "[r \\in Nat |-> 0]", "part. To check a finite part, pass `--const 'Nat=0..2'`"],
])("names the infinite set to replace: %s %s", async (units, value, advice) => {
  const { faults } = await run(`${units}\nInit == x = ${value} /\\ y = 0\nNext == UNCHANGED <<x, y>>`);
  expect(faults[0]?.fault.message).toContain(advice);
});

test("`_PERIODIC` is skipped with a warning", () => {
  const config = { name: "M.cfg", text: `INVARIANT Init _PERIODIC Init ${STEPS}` };
  const text = moduleOf({ body: "Init == x = 0 /\\ y = 0\nNext == UNCHANGED <<x, y>>" });
  const { model, diagnostics } = compileTla(text, { name: "M.tla", config });
  expect(model).toBeDefined();
  expect(diagnostics).toMatchObject([{ code: "W0303", severity: "warning" }]);
});
