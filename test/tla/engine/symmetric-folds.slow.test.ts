import { describe, expect, test } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Orbits, watchOf } from "../../../src/tla/engine/orbits.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkBoth, modelOf } from "../packed/modules.js";

useSmallBatches();

/** Three counters. The small sets are tested by their subsets, and `Pairs` by its orders. */
function counters(definitions: string, initial = "{0}") {
  const body = String.raw`, FiniteSetsExt, SequencesExt, BagsExt, Apalache
    CONSTANT P VARIABLE n
    Perms == Permutations(P)
    Pairs == P \X P
    Bag == [p \in P |-> n[p] + 1]
    Pick(S) == CHOOSE x \in S : TRUE
    Larger(x, y) == IF x > y THEN x ELSE y
    RECURSIVE Reduce(_, _, _)
    Reduce(Op(_, _), S, m) == IF S = {} THEN m ELSE LET x == Pick(S) IN Reduce(Op, S \ {x}, Op(x, m))
    Folded(Op(_, _), S) ==
      LET f[T \in SUBSET S] == IF T = {} THEN 0 ELSE Op(Pick(T), f[T \ {Pick(T)}]) IN f[S]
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

/** Returns what a check announces. None of it may be in the result. */
async function slowdowns(model: Outline, given: InternalOptions = {}): Promise<string[]> {
  const messages: string[] = [];
  const options: InternalOptions = { ...given, onSlowdown: ({ message }) => messages.push(message) };
  const { notes } = byGroup(await check(model, options));
  expect(notes.map(({ code }) => code)).not.toContain("search slowed");
  return messages;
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
    "Inv == Reduce(LAMBDA p, m : n[p] + m, P, 0) = SumFunction(n)",
    "Inv == Reduce(LAMBDA p, m : Reduce(LAMBDA q, k : n[q] + k, P, m), P, 0) = 3 * SumFunction(n)",
    "Inv == Folded(LAMBDA p, m : n[p] + m, P) = SumFunction(n)",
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
    "Inv == Reduce(LAMBDA p, m : n[p], P, 0) < 2",
    "Inv == Folded(LAMBDA p, m : n[p], P) < 2",
    "Inv == Reduce(LAMBDA p, m : m + n[Pick({e \\in Pairs : e[1] = p})[2]], P, 0) < 6",
    // Only some orders have an error.
    "Inv == FoldFunction(LAMBDA k, m : IF k = 1 /\\ m = 2 THEN 1 \\div 0 ELSE Larger(k, m), 0, n) >= 0",
    "Inv == Range(n) = 0..2 => FoldFunction(LAMBDA k, m : m + (k - 1) * 1000000000, 2000000000, n) > 0",
  ])("is found to depend on the order: %s", async (definitions) => {
    const model = counters(definitions);
    const [result, all] = [await checkBoth(model), await check(model, { symmetry: false })];
    expect(all.status).toBe("fails");
    expect(result.claims.map(({ status }) => status)).toEqual(all.claims.map(({ status }) => status));
    // An error in a representative is real, whatever its images give.
    if (!/div|000/.test(definitions))
      expect(byGroup(result).findings.map(({ code }) => code)).toContain("symmetry broken");
  });
});

describe.each([0, 1])("a kept result hides no choice of a recursion, if the first counter has to be %i", (first) => {
  test.each([
    // The set has no value as a whole, so its condition runs as a part of `R`.
    String.raw`Good == {f \in [P -> -1..2] : (\A p \in P : 6 \div (f[p] + 1) > 0) /\ f[Pick(DOMAIN f)] = ${first}}
      RECURSIVE R(_, _)
      R(v, k) == IF k = 0 THEN {v} \subseteq Good ELSE R(v, k - 1)
      Inv == SumFunction(n) = 1 => R(n, 1)`,
    // The infinite function of one call keeps `f[0]` during the next one.
    String.raw`Step(last, j) ==
        LET f[k \in 0..2] == CASE k = 0 -> n[CHOOSE p \in P : k = 0]
          [] k = 1 -> [i \in Nat |-> f[0]] [] OTHER -> last[1]
        IN f[j]
      Inv == SumFunction(n) = 1 => FoldLeft(Step, <<0>>, <<1, 2>>) = ${first}`,
  ])("%s", async (definitions) => {
    const { status, symmetry } = await checkBoth(counters(definitions));
    expect([status, symmetry?.unreduced]).toEqual(["fails", expect.stringContaining("`Inv` tells the values apart")]);
  });
});

test("a profile names the operator of a fold that depends on the order", async () => {
  const messages = await slowdowns(counters("Inv == FoldFunction(LAMBDA k, m : k, 0, n) < 9"), { onProfile: () => {} });
  expect(messages.join()).toContain("`LAMBDA k, m : k` may tell symmetric values apart");
});

describe("an action with an event", () => {
  const modelWith = (definitions: string, members = "a, b, c") =>
    modelOf(
      String.raw`CONSTANT P VARIABLE n
      Perms == Permutations(P)
      Init == n = [p \in P |-> 0]
      Inc(p) == n[p] < 7 /\ n' = [n EXCEPT ![p] = @ + 1]
      Grow == \E p \in P : Inc(p)
      ${definitions}`,
      `CONSTANT P = {${members}} SYMMETRY Perms CHECK_DEADLOCK FALSE`,
    );
  const RESET = String.raw`Reset == (\A p \in P : n[p] > 1) /\ n' = [n EXCEPT ![CHOOSE p \in P : n[p] > 1] = 0]`;
  const LEAST = String.raw`CHOOSE p \in P : \A q \in P : n[p] <= n[q]`;

  test.each(["Reset \\/ Grow", "Grow \\/ Reset"])("breaks the symmetry in %s", async (next) => {
    const { symmetry } = await checkBoth(modelWith(`${RESET} Next == ${next}`));
    expect(symmetry?.unreduced).toContain("`Reset` tells the values apart");
  });

  test("keeps the symmetry if another action has the steps that it lacks", async () => {
    const next = String.raw`Next == Grow \/ Reset \/ \E p \in P : n' = [n EXCEPT ![p] = 0]`;
    expect((await checkBoth(modelWith(`${RESET} ${next}`))).counts.states).toBe(120);
  });

  test("is reported with its cause if it is costly, and in a profile", async () => {
    const next = `Drop == n' = [n EXCEPT ![${LEAST}] = 0] Next == Grow \\/ Drop`;
    const named = [expect.stringContaining(`\`${LEAST}\` may tell symmetric values apart, so \`Drop\``)];
    expect(await slowdowns(modelWith(next))).toEqual([]);
    expect(await slowdowns(modelWith(next), { onProfile: () => {} })).toEqual(named);
    expect(await slowdowns(modelWith(next, "a, b, c, d, e, f"), { maxStates: 250 })).toEqual(named);
  });
});
