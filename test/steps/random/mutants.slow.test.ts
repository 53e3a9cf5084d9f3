import { expect, test } from "vitest";
import { hunt, huntWording, specsThatAgree } from "./hunt.js";
import { MUTANTS } from "./mutants.js";

/*
 * Checks that the comparison of the engines can fail: for each model with one construct broken, one of the first random
 * specs must reveal a difference.
 */

const SEED = Number(process.env.SEED ?? 20_261_122);
const SPECS = 200;

test(`${MUTANTS.length} broken engines are found by ${SPECS} random specs (seed ${SEED})`, {
  timeout: 600_000,
}, async () => {
  const found = await hunt(await specsThatAgree(SEED, SPECS));
  console.log(huntWording(found));
  const missed = found.filter(({ difference }) => difference === undefined);
  expect(missed.map(({ mutant: { construct, broken } }) => `${construct}: ${broken}`)).toEqual([]);
});
