import { describe, expect, it } from "vitest";
import { compareSeed, situationsOf } from "./situations.js";

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 1);
const COUNT = Number(process.env.SPECS ?? 12);

describe("a random spec is linearizable if some order explains each of its histories", () => {
  it("with consecutive seeds, of which many hold and many fail", { timeout: COUNT * 10_000 }, async () => {
    const seen: string[] = [];
    for (let seed = FIRST; seed < FIRST + COUNT; seed++) seen.push(...situationsOf(await compareSeed(seed)));
    if (process.env.SEED !== undefined) return;
    for (const verdict of ["holds", "fails"])
      expect(seen.filter((each) => each === verdict).length).toBeGreaterThan(COUNT / 6);
  });
});
