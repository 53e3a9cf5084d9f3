import { expect, test } from "vitest";
import { testSolver } from "../support.js";
import { proveBesideCheck } from "./beside-check.js";

test("prove agrees with check on random modules", async () => {
  const solver = await testSolver();
  const verdicts: string[] = [];
  for (let seed = 1; seed <= 6; seed++) verdicts.push((await proveBesideCheck(seed, solver)).verdict);
  expect(verdicts).not.toContain("wrong");
  expect(verdicts).toEqual(expect.arrayContaining(["proved", "fails"]));
});
