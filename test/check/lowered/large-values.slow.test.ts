import { expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../tla/packed/modules.js";
import { checkForced } from "./both.js";

/* The evaluator takes a moment for each of these. Quadratic or exponential code would take hours. */

const checkInvariant = (invariant: string, more = "") => {
  const body = `VARIABLE x  Init == x = 0  Next == x' = 1 - x
    ${more}
    Inv == ${invariant}`;
  return checkForced(() => modelOf(body, "INVARIANT Inv"), {}, "interning");
};

test.each([
  ["falling", "x - i", "(x - 60000)..(x - 1)"],
  ["mixed, with repetitions", "(x + i * 7919) % 20011", "0..20010"],
])("interned code sorts many elements that are %s", async (_, element, set) => {
  const { status, engine } = await checkInvariant(String.raw`{${element} : i \in 1..60000} = ${set}`);
  expect([status, engine.isLowered]).toEqual(["holds", true]);
});

test("it fails if two of many elements cannot be compared", async () => {
  const { status } = await checkInvariant(String.raw`{IF i = 2500 THEN "a" ELSE x - i : i \in 1..3000} # {}`);
  expect(status).toBe("fails");
});

test.each([
  ["unites many sets", String.raw`\A S \in {{{x + i} : i \in 1..60000}} : UNION S = (x + 1)..(x + 60000)`],
  [
    "unites more elements than one batch has",
    String.raw`\A S \in {{{2 * i, 2 * i + 1} : i \in x..40000}} : Cardinality(UNION S) = 80002 - 2 * x`,
  ],
  ["unites many that overlap", String.raw`\A S \in {{i..(i + 300) : i \in x..1100}} : UNION S = x..1400`],
  [
    "finds each key of a large function, and no other",
    String.raw`\A T \in {[p \in (1..250) \X (1..250) |-> x + 1000 * p[1] + p[2]]} :
      \A a \in 0..251, b \in 1..250 : IF <<a, b>> \in DOMAIN T THEN T[a, b] = x + 1000 * a + b ELSE a \in {0, 251}`,
  ],
  ["tests a filter inside a set of functions", String.raw`<<{x + 1}, {}>> \in [1..2 -> Small]`],
])("it %s", async (_, invariant) => {
  const { status, engine } = await checkInvariant(
    invariant,
    String.raw`Small == {s \in SUBSET (1..40) : Cardinality(s) < 3}`,
  );
  expect([status, engine.isLowered]).toEqual(["holds", true]);
});

test.each([
  [100, true],
  [1500, undefined],
])("it decides a knapsack of size %d, or leaves it to the evaluator", async (size, isLowered) => {
  const best = String.raw`W(i) == ((i * 37) % 101) + 3
    best[i \in 0..60, w \in 0..${size}] ==
      IF i = 0 THEN x ELSE IF W(i) > w THEN best[i - 1, w] ELSE (best[i - 1, w] + best[i - 1, w - W(i)] + i) % 1000`;
  const { status, engine } = await checkInvariant(`best[60, ${size}] < 1000`, best);
  expect([status, engine.isLowered]).toEqual(["holds", isLowered]);
});

test("it ends the fold of a bag at an error", async () => {
  const fold = "Bags!FoldBag(LAMBDA a, e : Cardinality({a, <<1>>[e]}), 0, (x + 1) :> 2 + x * 1000000000)";
  expect((await checkInvariant(`${fold} > 0`, "Bags == INSTANCE BagsExt")).status).toBe("fails");
});

test("a sample of states keeps the parts that their values share", async () => {
  const body = String.raw`VARIABLES tips, round, noise
    Init == tips = {} /\ round = 0 /\ noise = 0
    Next == \/ round < 40 /\ round' = round + 1 /\ tips' = {<<n, tips>> : n \in 1..2} /\ noise' = 0
            \/ round = 40 /\ \E k \in 1..50 : noise' = (3 * noise + k) % 100000 /\ UNCHANGED <<tips, round>>`;
  expect(await check(modelOf(body, ""))).toMatchObject({ status: "holds", counts: { states: 100_040 } });
});
