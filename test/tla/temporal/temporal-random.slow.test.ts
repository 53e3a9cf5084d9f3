import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check } from "../../../src/index.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { byGroup } from "../../support/remarks.js";
import { randomTemporalModel } from "./random-temporal.js";

/**
 * TLC's results by seed: `+` if the property holds, `-` if it is violated, and the distinct states. If TLC refuses a
 * call of `Both`, the result is that with the call expanded. scripts/compare-with-tlc.mjs runs TLC on any seeds.
 */
const recorded = `
  -21 -32 -13 +33 +6 -30 +20 +33 +20 +5 -18 -26 +17 -14 +7 -30 +3 -9 -29 -1
  +16 +3 +3 -3 +24 +3 +33 -24 +15 +24 +12 +7 -12 -9 +20 -8 +5 +6 -10 +7
  -18 +5 -16 +8 -12 -18 +24 +6 -27 -36 -36 +12 +36 +24 -3 -9 +36 -4 -9 +24
  -9 -5 +30 -5 +14 -12 +17 +9 -12 +25 -15 -9 -25 -36 -32 -5 +20 -36 -8 +9
  -36 -7 +25 +20 -12 -36 +6 -5 +24 +8 -30 -32 +12 -30 +8 -29 -6 +8 -9 +36
  +33 +30 +36 -32 -27 -18 +2 +20 -7 +9 -21 -33 +9 +3 +13 +2 -3 +12 +36 -8
`
  .trim()
  .split(/\s+/);

function checkSeed(seed: number, engine: "reference" | "generated") {
  const files = randomTemporalModel(seed);
  const file = (name: string) => ({ name, text: present(files[name]) });
  const findModule = (name: string) => (name === "Abs" ? file("Abs.tla") : undefined);
  const options = { name: "M.tla", config: file("M.cfg"), findModule, staysInConstraints: true };
  return check(present(compileTla(file("M.tla").text, options).model), { engine, ...diskIfForced() });
}

test("random modules with fairness have TLC's verdicts and states", async () => {
  const found: string[] = [];
  for (const seed of recorded.keys()) {
    const { status, faults, counts } = await checkSeed(seed, "reference");
    found.push(`${faults.length > 0 ? "error" : { holds: "+", fails: "-", incomplete: "?" }[status]}${counts.states}`);
  }
  expect(found).toEqual(recorded);
});

test.each([0, 1, 3, 5, 7, 12, 35, 47])("both engines give the same lasso and findings for seed %i", async (seed) => {
  const [reference, compiled] = [await checkSeed(seed, "reference"), await checkSeed(seed, "generated")];
  expect(compiled.claims).toEqual(reference.claims);
  expect(byGroup(compiled).findings).toEqual(byGroup(reference).findings);
});
