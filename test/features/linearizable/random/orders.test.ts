import { describe, expect, it } from "vitest";
import { compareSeed, situationsOf } from "./situations.js";

/** Together these reveal the bugs of planted-bugs.tsv that name this file. A change of a generator needs new ones. */
const REVEALING = [81, 90, 110, 113, 128, 279, 508, 635, 816, 1004, 1044, 1163, 1305, 1333, 1344];

const SITUATIONS = [
  ...["holds", "fails", "holds within", "error in an arm", "unused arm", "no overlap"],
  ...["begins in a nested procedure", "ends in a nested procedure", "operation in an operation", "wrapper"],
  ...["returned", "pending", "crashed"].map((status) => `${status} and called in one step`),
  ...["crash before the first step", "back to the first label", "two claims", "two processes", "pattern"],
  ...["symmetry", "reduce", "generated engine", "reference engine"],
];

describe("a random spec is linearizable if some order explains each of its histories", () => {
  it("with chosen seeds, which meet each situation", async () => {
    const seen: string[] = [];
    for (const seed of REVEALING) seen.push(...situationsOf(await compareSeed(seed)));
    expect(SITUATIONS.filter((situation) => !seen.includes(situation))).toEqual([]);
  });
});
