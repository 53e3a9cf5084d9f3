import { expect, it } from "vitest";
import { compareSpecs } from "./random.js";

it("a search by events says what a plain search of its sentence finds, on some random specs", async () => {
  const { equal = 0, covered = 0 } = await compareSpecs(1, 20);
  expect(Math.min(equal, covered)).toBeGreaterThan(1);
});
