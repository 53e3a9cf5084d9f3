import { describe, it } from "vitest";
import { compareSeed } from "./compare-seed.js";
import type { Level } from "./program.js";
import { sampleOf } from "./sample.js";

/** Together these reveal the bugs of planted-bugs.tsv that name this file. A change of the generator needs new ones. */
const REVEALING: Record<Level, readonly number[]> = { sequential: [1, 13, 15, 27, 37], tso: [30, 39, 61], safe: [4] };

describe.each(["sequential", "tso", "safe"] as const)(
  "under `memory %s`, a random spec runs as on a machine",
  (level) => {
    it.each(REVEALING[level])("seed %i", (seed) => compareSeed(seed, sampleOf(level, seed), false));
  },
);
