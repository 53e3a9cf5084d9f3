import { expect, it } from "vitest";
import { repeatLoops } from "./random.js";

it("repeats the rising loops of random specs with plain numbers", () => {
  const { loops, ending } = repeatLoops(1, 10);
  expect(loops).toBeGreaterThan(5);
  expect(ending).toBeGreaterThan(0);
});
