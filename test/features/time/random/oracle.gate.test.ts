import { expect, it } from "vitest";
import { compareWithOracle } from "./compare.js";

it.each([1, 2, 3])("a random timed spec has the steps of an interpreter with a real `now`: seed %i", (seed) => {
  expect(compareWithOracle(seed, 4)).toBeGreaterThan(0);
});
