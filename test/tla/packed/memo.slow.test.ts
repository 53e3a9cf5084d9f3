import { expect, test } from "vitest";
import { compare, MAX_STATES } from "./memo-support.js";
import { randomBags } from "./random-bags.js";
import { RANDOM_CONFIG, randomUpdates } from "./random-updates.js";

/*
 * A machine that keeps results is compared with one that does not, in each state: all branches in order, and all
 * claims.
 */

const SEEDS = Number(process.env.MEMO_SEEDS ?? 25);

test("random modules have the same branches and claims", { timeout: 600_000 }, () => {
  const sizes = Array.from({ length: SEEDS }, (_, seed) => compare(randomUpdates(seed), RANDOM_CONFIG, seed % 4 === 0));
  expect(sizes.filter((size) => size === MAX_STATES).length).toBeGreaterThan(SEEDS / 3);
});

test("random modules with a bag have the same branches and claims", { timeout: 600_000 }, () => {
  const sizes = Array.from({ length: SEEDS }, (_, seed) => compare(randomBags(seed), "INVARIANT Inv", seed % 4 === 0));
  expect(sizes.filter((size) => size > 50).length).toBeGreaterThan(SEEDS / 3);
});

test("an action is skipped only for the values that disable it", () => {
  // More actions than a word has bits. Each is disabled by x alone, by y alone, or by both.
  const body = `VARIABLES x, y
Init == x = <<0, 0>> /\\ y = 0
Step(k) == x' = [x EXCEPT ![1 + (k % 2)] = (@ + k) % 9] /\\ y' = (y + 1) % 4
Next == \\E k \\in 0..23 :
  \\/ x[1] = k % 9 /\\ Step(k)
  \\/ y = k % 4 /\\ x[2] # k % 9 /\\ Step(k + 1)
  \\/ (\\E j \\in 1..2 : x[j] = y + k) /\\ Step(k + 2)`;
  expect(compare(body, "")).toBe(MAX_STATES);
});

test("results stay the same if the trees are dropped often", () => {
  for (let seed = 0; seed < 6; seed++) compare(randomBags(seed), "INVARIANT Inv", false, 1 << (12 + (seed % 3)));
  expect(compare(randomUpdates(1), RANDOM_CONFIG, false, 1 << 16)).toBeGreaterThan(1);
});

test("a loop skips only the elements that its reads disable", () => {
  // Each action reads y first, which is new in each state. So its site soon rests, and leaves the work to the loop.
  const guards = [
    "b[m] > 0",
    "b[m] > 0 /\\ m # 2",
    "b[m] > 0 /\\ t = m",
    "b[m] = 16",
    "b[5 - m] > 0",
    "c[m] > 0",
    "(IF m < 3 THEN b[m] ELSE c[m]) > 0",
    "t < m",
  ];
  const body = `VARIABLES b, c, t, y
Counts(n) == [m \\in 1..4 |-> <<0, 1, 16>>[1 + ((n \\div m) % 3)]]
Init == y \\in 1..1200 /\\ b = Counts(y) /\\ c = Counts(y \\div 7) /\\ t = (y \\div 5) % 4
Take(m) == t' = m /\\ UNCHANGED <<b, c, y>>
Next == \\E k \\in {0, 2} :
${guards.map((guard) => `  \\/ y > 0 /\\ \\E m \\in DOMAIN b \\ {k} : ${guard} /\\ Take(m)`).join("\n")}`;
  expect(compare(body, "")).toBe(1200);
});
