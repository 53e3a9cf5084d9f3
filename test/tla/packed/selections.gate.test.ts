import { expect, test } from "vitest";
import { checkBoth, modelOf } from "./modules.js";

const bagWith = (take: string) => `VARIABLES bag, turn, taken
  Init == bag = <<>> /\\ turn = <<>> /\\ taken = {}
  Count(f, k) == f[k]
  Put == \\E k \\in 1..3, n \\in 1..2 : bag' = (k :> n) @@ bag /\\ turn' \\in {<<1>>, <<2>>} /\\ taken' = {}
  Take == ${take} /\\ UNCHANGED <<bag, turn>>
  Next == Put \\/ Take`;

test.each([
  ["the count, through a definition", "Count(bag, m) > 1 /\\ m # 2"],
  ["the count of another key", "(IF 1 \\in DOMAIN bag THEN bag[1] ELSE 0) = bag[m]"],
  ["another function at the key", "m = 1 /\\ turn[m] = 2"],
  ["a part of the state that is missing at first", "m = turn[1] /\\ bag[m] = 1"],
])("a loop over the keys of a bag tests %s", async (_, guard) => {
  const model = modelOf(bagWith(`\\E m \\in DOMAIN bag : ${guard} /\\ taken' = {m}`), "");
  expect((await checkBoth(model)).status).toBe("holds");
});

test("a filter compares each count with that of an outer key", async () => {
  const take = "\\E k \\in DOMAIN bag : taken' = {m \\in DOMAIN bag : bag[m] > bag[k]}";
  expect((await checkBoth(modelOf(bagWith(take), ""))).status).toBe("holds");
});

test.each([
  ["box", "(m > 0 \\/ 1 \\div (m - 11) = 0)", true],
  ["DOMAIN bag", "(bag[m] > 0 \\/ 1 \\div (m - 11) = 0)", true],
  ["box", '(\\E k \\in {0, m} : Assert(k # 11, "late"))', false],
])("a later branch fails for an element of %s that is dropped: %s", async (set, guard, countsWitnesses) => {
  const body = `VARIABLES box, bag
    Init == box = {1} /\\ bag = <<1>>
    Move == \\E m \\in box : box' = {(m % 12) + 1} /\\ bag' = [k \\in box' |-> 1]
    Next == Move \\/ \\E m \\in ${set} : ${guard} /\\ m < 3 /\\ UNCHANGED <<box, bag>>`;
  expect((await checkBoth(modelOf(body, "", { countsWitnesses }))).status).toBe("fails");
});

test("a function has more entries than a mask has bits", async () => {
  const body = `VARIABLE f
    Init == f = [k \\in 1..100 |-> k]
    Next == \\E m \\in DOMAIN f : f[m] = 100 /\\ m > 80 /\\ f' = [k \\in 1..100 |-> f[k] + 1]`;
  expect((await checkBoth(modelOf(body, "CHECK_DEADLOCK FALSE"))).status).toBe("holds");
});
