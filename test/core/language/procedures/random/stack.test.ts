import { describe, expect, it } from "vitest";
import { sampleOf } from "./compare.js";
import { compareSeed } from "./compare-seed.js";

/** Together these reveal the bugs of planted-bugs.tsv that name this file. A change of the generator needs new ones. */
const REVEALING = [9, 24, 30, 44, 45, 46, 55, 70, 151, 226];
/** Each of these differs if a crash blanks the cells before its block. */
const REVEALING_AT_CRASH = [5, 9, 13];

describe("a random spec means what an interpreter with a stack makes of it", () => {
  it.each(REVEALING)("seed %i", async (seed) => {
    await compareSeed(seed, sampleOf(seed), false);
  });

  it.each(REVEALING_AT_CRASH)("seed %i, whose crash reads the stack", async (seed) => {
    expect(await compareSeed(seed, sampleOf(seed, true), false)).toBe("accepted");
  });
});
