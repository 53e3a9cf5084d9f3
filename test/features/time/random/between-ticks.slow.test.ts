import { expect, it } from "vitest";
import { compareWithUntimedTwin } from "./stuttering.js";
import { compareWithShorterTicks } from "./ties.js";

const seeds = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => at + Number(process.env.SEED ?? 1));

it("no claim that is said to cover continuous time fails in thirds or quarters", async () => {
  const sums = { closed: 0, passed: 0, between: 0 };
  for (const seed of seeds) {
    const counts = await compareWithShorterTicks(seed, 3 + (seed % 2), "generated");
    for (const key of ["closed", "passed", "between"] as const) sums[key] += counts[key];
  }
  if (process.env.SPECS) console.log(sums);
  expect(Math.min(...Object.values(sums))).toBeGreaterThan(0);
}, 3_600_000);

it.each(seeds)("`taken` and `fair` beside `within` have the verdicts of a twin without time: seed %i", (seed) =>
  compareWithUntimedTwin(seed, seed % 2 === 0 ? "reference" : "generated"),
);
