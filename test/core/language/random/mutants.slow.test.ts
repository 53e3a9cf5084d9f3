import { expect, test } from "vitest";
import { textOf } from "../../../support/models.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { hunt } from "./hunt.js";
import { MUTANTS } from "./mutants.js";

/*
 * Checks that the comparison of the engines can fail: for each model with one construct broken, one of the first random
 * specs must reveal a difference. revealing.json says which one to try first, and `vitest -u` updates it.
 */

useSmallBatches();

const SEED = Number(process.env.SEED ?? 20_261_122);
const SPECS = 200;

test(`${MUTANTS.length} broken engines are found by ${SPECS} random specs (seed ${SEED})`, {
  timeout: 600_000,
}, async () => {
  const found = await hunt(SEED, SPECS, JSON.parse(textOf("test/core/language/random/revealing.json")));
  expect(Object.keys(found)).toHaveLength(MUTANTS.length);
  expect(Object.keys(found).filter((name) => found[name] === null)).toEqual([]);
  if (process.env.SEED === undefined)
    await expect(`${JSON.stringify(found, null, 2)}\n`).toMatchFileSnapshot("revealing.json");
});
