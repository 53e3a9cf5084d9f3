import { expect, test } from "vitest";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../tla/packed/modules.js";
import { checkUnguarded } from "./unguarded.js";

/* Three counters from 0 to 2 have 27 states in 10 orbits. */

async function checkCounters(definitions: string, config = "") {
  const body = String.raw`CONSTANTS a, b, c
    VARIABLE n
    P == {a, b, c}
    Perms == Permutations(P)
    Init == n = [p \in P |-> 0]
    Inc(p) == n[p] < 2 /\ n' = [n EXCEPT ![p] = @ + 1]
    Least == CHOOSE p \in P : \A q \in P : n[p] <= n[q]
    First == CHOOSE p \in DOMAIN n : TRUE
    Alone(p) == n[p] = 2 /\ \A q \in P \ {p} : n[q] = 0
    ${definitions}
    ${definitions.includes("Next ==") ? "" : String.raw`Next == \E p \in P : Inc(p)`}
    ${definitions.includes("Inv ==") ? "" : "Inv == TRUE"}`;
  const whole = `CONSTANTS a = a b = b c = c SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv ${config}`;
  const result = await checkUnguarded(() => modelOf(body, whole));
  return { ...result, isBroken: byGroup(result).findings.some(({ code }) => code === "symmetry broken") };
}

test.each([
  ["a choice whose result is the same for each candidate", "Inv == n[Least] < 3"],
  ["all names", "Inv == n[a] + n[b] + n[c] < 7"],
  [
    "a fold by recursion",
    String.raw`RECURSIVE Sum(_)
    Sum(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \in S : TRUE IN n[p] + Sum(S \ {p})
    Inv == Sum(P) < 7`,
  ],
  ["a choice whose steps reach one orbit", String.raw`Next == Inc(Least) \/ \E p \in P : n[p] = 1 /\ Inc(p)`],
])("interned code keeps the symmetry after %s", async (_, definitions) => {
  const { engine, counts, isBroken } = await checkCounters(definitions);
  expect([engine.isLowered, counts.states, isBroken]).toEqual([true, 10, false]);
});

test.each([
  ["a sum itself", "n[p] + m", true],
  ["any other fold by the evaluator", "IF n[p] > m THEN n[p] ELSE m", undefined],
])("with 5,040 permutations, it verifies %s", async (_, step, isLowered) => {
  const body = String.raw`CONSTANT P VARIABLE n
    Sets == INSTANCE FiniteSetsExt
    Perms == Permutations(P)
    Init == n = [p \in P |-> 0]
    Next == \E p \in P : n' = [n EXCEPT ![p] = 1]
    Inv == Sets!FoldSet(LAMBDA p, m : ${step}, 0, P) < 8`;
  const config = "CONSTANT P = {a, b, c, d, e, f, g} SYMMETRY Perms INVARIANT Inv";
  const { engine, counts } = await checkUnguarded(() => modelOf(body, config));
  expect([engine.isLowered, counts.states]).toEqual([isLowered, 8]);
});

/** Only one of them is alone in a representative. */
const NAMES = ["a", "b"];

test.each([
  ...NAMES.flatMap((name) => [
    [`${name} in a claim`, `Inv == ~Alone(${name})`],
    [`${name} in a guard`, String.raw`Next == \E p \in P : Inc(p) /\ ~Alone(${name})`],
    [`${name} in a claim about steps`, `Still == [][~Alone(${name})']_n`, "PROPERTY Still"],
    [`${name} in a constraint on steps`, `Allowed == ~Alone(${name})`, "ACTION_CONSTRAINT Allowed"],
  ]),
  ["a choice in an action", "Next == Inc(First)"],
  ["a step that an image lacks", String.raw`Next == \E p \in P : (n[First] = 0 \/ n[p] = 0) /\ Inc(p)`],
  ["a choice that an earlier action has made", String.raw`Next == (n[First] < 0 /\ UNCHANGED n) \/ Inc(First)`],
  ...["n[a] - n[b] - n[c]", "n[b] - n[a] - n[c]"].map((lead) => [
    `a guard that instances share: ${lead}`,
    String.raw`Next == \E p \in P : Inc(p) \/ (${lead} > 1 /\ UNCHANGED n)`,
  ]),
  ["a choice in a selection", String.raw`Next == \E p \in DOMAIN n : n[First] < 2 /\ Inc(p)`],
  ...["IsFirst(p)", "~IsFirst(p)"].map((premise) => [
    `a choice that is compared with a bound name: ${premise}`,
    String.raw`IsFirst(p) == \E q \in DOMAIN n : q = p /\ q = First
    Lazy == \A p \in P : [](${premise} => ~Alone(p))`,
    "PROPERTY Lazy",
  ]),
])("it finds the symmetry broken by %s", async (_, definitions, config) => {
  expect((await checkCounters(definitions as string, config)).isBroken).toBe(true);
});
