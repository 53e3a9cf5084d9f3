import { describe, expect, it } from "vitest";
import { compareEngines, compareWithOracle } from "./compare.js";

const first = Number(process.env.SEED ?? 100);
const seeds = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => first + at);

describe("a random timed spec", () => {
  it.each(seeds)("has the steps of an interpreter with a real `now`: seed %i", (seed) => {
    expect(compareWithOracle(seed, 6)).toBeGreaterThan(0);
  });

  it.each(seeds.filter((seed) => seed % 4 === 0))("has the same states in both engines: seed %i", compareEngines);
});
