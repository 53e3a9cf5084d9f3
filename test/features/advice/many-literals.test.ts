import { expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

/* The test for a tautology knows that a value equals at most one literal. That must not cost a doubling for each. */

const LISTED = Array.from({ length: 40 }, (_, value) => `x == ${value}`).join(" or ");

async function findingsOn(claim: string): Promise<string[]> {
  const result = await check(modelOf(`spec Ring\nvar x: 0..99 = 0\nfair action Up { x := (x + 1) mod 40 }\n${claim}`));
  expect(result.status).toBe("holds");
  return byGroup(result).findings.map(({ code }) => code);
}

test("a claim can compare one value with many literals", async () => {
  expect(await findingsOn(`invariant I: ${LISTED}`)).toEqual([]);
  expect(await findingsOn(`property P: (${LISTED}) ~> x == 0`)).toEqual([]);
});

test("a literal excludes all others, in either order", async () => {
  const claim = "invariant I: (x == 1 => x != 2) and (x == 3 => x != 1) and (x == 2 => x != 3)";
  expect(await findingsOn(claim)).toEqual(["true of every behaviour"]);
});

test("the exclusions of four literals fit the budget of a property", async () => {
  const claim = "property P: always (x == 0 => x != 1 and x != 2 and x != 3)";
  expect(await findingsOn(claim)).toEqual(["true of every behaviour"]);
});
