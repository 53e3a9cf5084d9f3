import { test } from "vitest";
import { useSmallBatches } from "../../support/small-batches.js";
import { compareWithOracle, revealingSeeds, stutteringSeeds } from "./fair-loss-compare.js";

useSmallBatches();

const [first, count] = [Number(process.env.SEED ?? 100), Number(process.env.SPECS ?? 20)];
const seeds = [...new Set([...revealingSeeds(first, count, 250), ...stutteringSeeds(first, count / 2, 250)])];

test.each(seeds)("a random spec with `fair lossy` has the verdicts of the oracle: seed %i", (seed) =>
  compareWithOracle(seed),
);
