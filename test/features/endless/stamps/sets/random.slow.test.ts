import { expect, test } from "vitest";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { sweep } from "./compare.js";

useSmallBatches();

const [FIRST, COUNT] = [Number(process.env.SEED ?? 100), Number(process.env.SPECS ?? 600)];

test("the sets and their covering keep each failure of many random finite specs", { timeout: 3_600_000 }, async () => {
  const counts = await sweep(FIRST, COUNT);
  for (const outcome of ["exact", "covered", "refused claim", "deadlock", "no deadlock", "error", "false failure"])
    expect(counts[outcome], outcome).toBeGreaterThan(COUNT / 50);
});

test("the sets and their covering keep each failure of a random finite spec", { timeout: 240_000 }, async () => {
  const counts = await sweep(1, 24);
  for (const outcome of ["exact", "covered", "refused claim", "deadlock", "no deadlock", "error", "no error"])
    expect(counts[outcome], outcome).toBeGreaterThan(0);
});
