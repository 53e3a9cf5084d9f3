import { afterEach, expect, test, vi } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { comparable, modelOf } from "../packed/modules.js";

afterEach(() => vi.unstubAllEnvs());

const CONFIG = "CONSTANTS a = a b = b c = c hub = hub SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv";
const OTHERS = "CASE p = a -> {b, c} [] p = b -> {a, c} [] p = c -> {a, b}";

/** `guard` is about `p`. The result must be the same without the shortcut. */
async function checkWith(table: string, guard = String.raw`\A q \in T[p] : n[p] <= n[q] + 1`, invariant = "TRUE") {
  const body = String.raw`CONSTANTS a, b, c, hub
    P == {a, b, c}
    Perms == Permutations(P)
    VARIABLE n
    ${table}
    Init == n = [p \in P |-> 0]
    Next == \E p \in P : n[p] < 3 /\ (${guard}) /\ n' = [n EXCEPT ![p] = @ + 1]
    Inv == ${invariant}`;
  const run = (off: string, force: string) => {
    vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
    return check(modelOf(body, CONFIG), { continue: true });
  };
  const expected = comparable(await run("lowering,symmetric-tables", ""));
  expect(comparable(await run("lowering", ""))).toEqual(expected);
  expect(comparable(await run("", "interning"))).toEqual(expected);
  const result = await run("", "lowering");
  expect(comparable(result)).toEqual(expected);
  return { isLowered: result.engine.isLowered === true, isReduced: result.counts.states <= 20, result };
}

test.each([
  ["a table of peers", String.raw`T == [p \in P |-> ${OTHERS}]`],
  ["a key that is not permuted", String.raw`T == [p \in P \cup {hub} |-> ${OTHERS} [] OTHER -> P]`],
  ["a function definition", String.raw`T[p \in P] == ${OTHERS}`],
  ["two keys", String.raw`T == [p, q \in P |-> q \in ${OTHERS}]`, String.raw`\A q \in P : T[p, q] => n[p] <= n[q] + 1`],
  [
    "a table of tables",
    String.raw`T == [p \in P |-> [q \in P |-> q \in ${OTHERS}]]`,
    String.raw`\A q \in P : T[p][q] => n[p] <= n[q] + 1`,
  ],
])("a constant function that no permutation changes is lowered: %s", async (_, table, guard?: string) => {
  expect(await checkWith(table, guard)).toMatchObject({ isLowered: true, isReduced: true });
});

test.each([
  ["a ring", String.raw`T == [p \in P |-> CASE p = a -> {b} [] p = b -> {c} [] p = c -> {a}]`],
  ["one other entry", String.raw`T == [p \in P |-> IF p = c THEN {} ELSE P \ {p}]`],
  ["a named key", String.raw`T == [p \in P |-> ${OTHERS}]`, String.raw`\A q \in T[a] : n[p] <= n[q] + 1`],
  ["a choice", String.raw`T == [p \in P |-> {CHOOSE q \in P : q # p}]`],
  ["a parameter", String.raw`U(r) == [p \in P |-> IF r = c THEN 1 ELSE 3]`, "n[p] < U(p)[p]"],
  [
    "a parameter behind LET",
    String.raw`U(r) == LET s == r  T == [p \in P |-> IF s = c THEN 1 ELSE 3] IN T[r]`,
    "n[p] < U(p)",
  ],
  ["a bound name", "", String.raw`n[p] < [q \in P |-> IF p = c THEN 1 ELSE 3][p]`],
])("the symmetry is broken by %s", async (_, table, guard?: string) => {
  expect((await checkWith(table, guard)).isReduced).toBe(false);
});

test("a claim that reads one entry of a symmetric table fails", async () => {
  const table = String.raw`T == [p \in P |-> ${OTHERS}]`;
  for (const name of ["a", "b", "c"]) {
    const { result } = await checkWith(table, "TRUE", String.raw`n[${name}] = 0 \/ \E q \in T[${name}] : n[q] > 0`);
    expect(result.status).toBe("fails");
  }
});

test.each([
  ["an error", String.raw`1 \div 0`],
  ["a warning", "[<<1>> EXCEPT ![2] = 0]"],
  ["a false assertion", 'Assert(FALSE, "unread")'],
  ["a long loop", String.raw`\E i, j, k \in 1..10000 : i + j + k < 0`],
  ["an endless recursion", "Loop(0)"],
])("a key that the spec never reads may have %s", async (_, value) => {
  const table = String.raw`RECURSIVE Loop(_)
    Loop(k) == Loop(k + 1)
    T == [p \in P \cup {hub} |-> ${OTHERS} [] OTHER -> ${value}]`;
  expect(await checkWith(table)).toMatchObject({ isLowered: false, isReduced: true, result: { status: "holds" } });
});

test("a key outside the table is the same error", async () => {
  const { result } = await checkWith(String.raw`T == [p \in P |-> ${OTHERS}]`, "T[IF n[p] = 2 THEN hub ELSE p] # {}");
  expect(result.faults).toHaveLength(1);
});
