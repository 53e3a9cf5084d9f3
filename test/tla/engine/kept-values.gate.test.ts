import { expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { moduleOf } from "../../support/branch-notes.js";
import { byGroup } from "../../support/remarks.js";

/** Returns whether a claim about `v` gets a note, and whether `Step` is reported as changing nothing by mistake. */
async function remarksOn(start: string, step: string) {
  const body = String.raw`VARIABLES v, n
S == 1..2
At(f, k) == f[k]
Init == v = ${start} /\ n = 0
Step(o) == ${step} /\ UNCHANGED n
Tick == n' = 1 - n /\ UNCHANGED v
Next == Tick \/ \E o \in S : Step(o)
Spec == Init /\ [][Next]_<<v, n>>
C == Cardinality({v}) = 1`;
  const { status, findings, notes } = byGroup(await check(moduleOf(body, "INVARIANT C"), { engine: "reference" }));
  expect(status).toBe("holds");
  return {
    isFrozen: notes.some(({ code }) => code === "unchanged variables"),
    isIdle: findings.some(({ code }) => code === "step changes nothing"),
  };
}

const KEYS = "[k \\in S |-> k]";
const RECORD = "[a |-> 0, b |-> 1]";
const RECORDS = `[k \\in S |-> ${RECORD}]`;
const GRID = "[i, j \\in S |-> i]";

test.each([
  [KEYS, "v' \\in {v}"],
  [KEYS, "v' = [v EXCEPT ![o] = @]"],
  [KEYS, "v' = [v EXCEPT ![3 - o] = At(v, 3 - o)]"],
  [KEYS, "v' = [v EXCEPT ![o] = IF n = 0 THEN @ ELSE v[o]]"],
  [KEYS, "v' = [k \\in 1..2 |-> v[k]]"],
  [KEYS, "v' = [k \\in DOMAIN v |-> v[k]]"],
  [KEYS, "v' = [k \\in S |-> IF k = o THEN v[o] ELSE v[k]]"],
  [KEYS, "v[o] = 2 /\\ v' = [v EXCEPT ![o] = 2]"],
  [GRID, "v' = [i, j \\in S |-> v[i, j]]"],
  [RECORD, "v' = [b |-> v.b, a |-> v.a]"],
  [RECORDS, "v' = [v EXCEPT ![o] = [@ EXCEPT !.a = @], ![1].b = v[1].b]"],
])("from %s, %s keeps the value", async (start, step) => {
  expect(await remarksOn(start, step)).toEqual({ isFrozen: true, isIdle: false });
});

test.each([
  ["0", "v' = 0"],
  [RECORDS, "v' = [v EXCEPT ![o].b = 1]"],
])("from %s, %s keeps only the initial value", async (start, step) => {
  expect(await remarksOn(start, step)).toEqual({ isFrozen: true, isIdle: true });
});

test.each([
  ["0", "v' \\in {v, 1}"],
  ["0", "(v = 1 \\/ n = 1) /\\ v' = 1"],
  ["0 /\\ n = v", "v' = n"],
  [KEYS, "v' = [v EXCEPT ![o] = v[3 - o]]"],
  [KEYS, "v' = [v EXCEPT ![1] = @, ![2] = 0]"],
  [KEYS, "v' = [v EXCEPT ![o] = IF n = 0 THEN @ ELSE 0]"],
  [KEYS, "v' = [k \\in S |-> IF k = o THEN v[k] ELSE v[o]]"],
  [KEYS, "v' = [<<0, 0>> EXCEPT ![o] = @]"],
  [KEYS, "\\E k \\in S : v' = [v EXCEPT ![o] = k]"],
  [KEYS, "v' = [k \\in {1} |-> v[k]]"],
  [KEYS, "v' = [k \\in DOMAIN v \\ {o} |-> v[k]]"],
  [GRID, "v' = [i, j \\in S |-> v[j, i]]"],
  [RECORD, "v' = [a |-> v.a]"],
  [RECORDS, "v' = [v EXCEPT ![o].a = 1]"],
])("from %s, %s can change the value", async (start, step) => {
  expect(await remarksOn(start, step)).toEqual({ isFrozen: false, isIdle: false });
});
