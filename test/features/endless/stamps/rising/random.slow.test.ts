import { expect, it } from "vitest";
import { repeatLoops } from "./random.js";

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 11);
const COUNT = Number(process.env.SPECS ?? 150);

it("repeats the rising loops of many random specs with plain numbers", { timeout: COUNT * 5000 }, () => {
  const tally = repeatLoops(FIRST, COUNT);
  if (process.env.SPECS) console.log(tally);
  else expect(Math.min(...Object.values(tally))).toBeGreaterThan(5);
});
