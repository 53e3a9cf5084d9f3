import { expect, it } from "vitest";
import { compareSpecs } from "./random.js";

const { SEED = "1000", SPECS = "300" } = process.env;

it("a search by events says what a plain search of its sentence finds, on many random specs", async () => {
  const tally = await compareSpecs(Number(SEED), Number(SPECS));
  expect((tally.equal ?? 0) + (tally.covered ?? 0)).toBeGreaterThan(Number(SPECS) / 4);
}, 3_600_000);

it("a search by events says what a plain search of its sentence finds, on some random specs", async () => {
  const { equal = 0, covered = 0 } = await compareSpecs(1, 20);
  expect(Math.min(equal, covered)).toBeGreaterThan(1);
});
