import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { randomAlgorithm } from "./random-algorithms.js";

// These are the results of TLC for the translations of `pcal.trans`.
test.each([
  [2, "holds", 12],
  [3, "holds", 120],
  [4, "holds", 20],
  [5, "holds", 11],
  [6, "fails", 11],
  [10, "holds", 33],
  [11, "holds", 292],
  [13, "holds", 13],
  [14, "holds", 18],
  [16, "holds", 12],
  [20, "holds", 10],
  [21, "fails", 19],
  [26, "holds", 38],
  [27, "holds", 317],
  [28, "fails", 131],
  [29, "holds", 34],
  [33, "fails", 37],
  [35, "holds", 14],
  [38, "holds", 25],
  [306, "fails", 4],
])("the algorithm of seed %i %s with %i states, in both syntaxes", async (seed, verdict, states) => {
  for (const hasBraces of [false, true]) {
    const { text, config } = randomAlgorithm(seed, hasBraces);
    const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: config } });
    const { status, counts } = await check(present(model), { engine: "reference", continue: true });
    expect([status, Number(counts.states)], text).toEqual([verdict, states]);
  }
});
