import { describe, expect, test } from "vitest";
import { present } from "../../../src/base/present.js";
import { check } from "../../../src/check/check.js";
import { watchOf } from "../../../src/tla/engine/checked-machine.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Orbits } from "../../../src/tla/engine/orbits.js";
import { checkBoth, modelOf } from "../packed/modules.js";

/** Three counters. The small sets are tested by their subsets, and `Pairs` by its orders. */
function counters(definitions: string, initial = "{0}") {
  const body = String.raw`, FiniteSetsExt, SequencesExt, BagsExt, Apalache
    CONSTANT P VARIABLE n
    Perms == Permutations(P)
    Pairs == P \X P
    Bag == [p \in P |-> n[p] + 1]
    Pick(S) == CHOOSE x \in S : TRUE
    Larger(x, y) == IF x > y THEN x ELSE y
    Init == n \in [P -> ${initial}]
    Next == \E p \in P : n[p] < 2 /\ n' = [n EXCEPT ![p] = @ + 1]
    ${definitions}`;
  return modelOf(body, "CONSTANT P = {a, b, c} SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv");
}

/** Evaluates `Inv`, which has to hold, in all 27 states. */
function eventsOf(definitions: string, memoises: boolean): number {
  const given = (counters(definitions, "0..2") as TlaModel).machine;
  const watch = watchOf(present(Orbits.of(given)));
  const machine = new Machine(given.spec, given.heap, { memoises }, watch);
  const holds = machine.claim(machine.claims.findIndex(({ name }) => name === "Inv"));
  const truths: boolean[] = [];
  machine.initial({ state: () => truths.push(holds()) > 0, fault: () => false });
  expect(truths).toEqual(new Array(27).fill(true));
  return watch.events;
}

describe("a fold under SYMMETRY", () => {
  test.each([
    "Inv == Quantify(Pairs, LAMBDA e : n[e[1]] = n[e[2]]) >= 3",
    "Inv == SumFunction(n) = MapThenSumSet(LAMBDA p : n[p], P)",
    "Inv == FoldFunction(Larger, 0, n) = Max(Range(n))",
    "Inv == FoldSet(LAMBDA e, m : Larger(n[e[1]], m), 0, Pairs) = Max(Range(n))",
    "Inv == ApaFoldSet(LAMBDA f, p : f @@ (p :> n[p]), <<>>, P) = n",
    "Inv == FoldBag(BagAdd, EmptyBag, Bag) = Bag",
    "Inv == MapThenFoldSet(Larger, 0, LAMBDA p : n[p], Pick, P) = Max(Range(n))",
    "Inv == MapThenFoldBag(Larger, 0, LAMBDA p : n[p], Pick, Bag) = Max(Range(n))",
    "Inv == FoldSeq(LAMBDA f, s : Append(s, f), <<>>, <<n, Bag>>) = <<n, Bag>>",
    "Inv == SetToSeq({<<1, n>>, <<2, n>>})[2][1] = 2",
    "Inv == IndexFirstSubSeq(<<n>>, <<Bag, n>>) = 2",
  ])("needs no image of a state: %s", (definitions) => {
    expect([eventsOf(definitions, false), eventsOf(definitions, true)]).toEqual([0, 0]);
  });

  test.each([
    "Inv == FoldSet(LAMBDA p, m : n[p], 0, P) < 2",
    "Inv == FoldSet(LAMBDA e, m : n[e[1]], 0, Pairs) < 2",
    "Inv == FoldFunction(LAMBDA k, m : k + 2 * m, 0, n) # 4",
    "Inv == FoldFunction(LAMBDA k, m : m + (k + m), 0, n) # 4",
    "Inv == FoldFunction(LAMBDA k, m : LET d == k + m IN m + d, 0, n) # 4",
    "Add(k, m) == IF m = 0 THEN m + k ELSE m Inv == SumFunction(n) = 3 => FoldFunction(Add, 0, n) = 1",
    "Inv == ApaFoldSet(LAMBDA m, p : n[p] - m, 0, P) >= 0",
    "Inv == FoldBag(LAMBDA m, p : n[p], 0, Bag) < 2",
    "Inv == MapThenFoldSet(LAMBDA k, m : k, 0, LAMBDA p : n[p], Pick, P) < 2",
    "Inv == MapThenFoldSet(LAMBDA k, m : k, 0, LAMBDA p : n[p], LAMBDA S : CHOOSE p \\in S : n[p] < 9, P) < 2",
    "Inv == n[SetToSeq(P)[2]] < 2",
    'Inv == Quantify(P, LAMBDA p : ToString(p) = "b" /\\ n[p] = 2) = 0',
    // Only some orders have an error.
    "Inv == FoldFunction(LAMBDA k, m : IF k = 1 /\\ m = 2 THEN 1 \\div 0 ELSE Larger(k, m), 0, n) >= 0",
    "Inv == Range(n) = 0..2 => FoldFunction(LAMBDA k, m : m + (k - 1) * 1000000000, 2000000000, n) > 0",
  ])("is found to depend on the order: %s", async (definitions) => {
    const model = counters(definitions);
    const [result, all] = [await checkBoth(model), await check(model, { symmetry: false })];
    expect(all.status).toBe("fails");
    expect(result.claims.map(({ status }) => status)).toEqual(all.claims.map(({ status }) => status));
    // An error in a representative is real, whatever its images give.
    if (!/div|000/.test(definitions)) expect(result.findings.map(({ kind }) => kind)).toContain("symmetry broken");
  });
});
