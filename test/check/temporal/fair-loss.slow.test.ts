import { test } from "vitest";
import { useSmallBatches } from "../../support/small-batches.js";
import { compareWithOracle, revealingSeeds } from "./fair-loss-compare.js";

useSmallBatches();

const seeds = revealingSeeds(Number(process.env.SEED ?? 100), Number(process.env.SPECS ?? 30), 250);

test.each(seeds)("a random spec with `fair lossy` has the verdicts of the oracle: seed %i", (seed) =>
  compareWithOracle(seed),
);
