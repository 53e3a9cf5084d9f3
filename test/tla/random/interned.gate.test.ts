import { expect, test } from "vitest";
import { checkUnguarded } from "../../check/lowered/unguarded.js";
import { byGroup } from "../../support/remarks.js";
import { compareLowered, modelOf } from "./compare-lowered.js";
import { randomEvents } from "./events.js";
import { randomLateChanges } from "./late-changes.js";

/* `MODULES=2000 npx vitest run test/tla/random/interned` compares more modules. */

const SEEDS = Array.from({ length: Number(process.env.MODULES ?? 12) }, (_, seed) => seed);

test.each(SEEDS)("interned code follows the late changes of seed %i", (seed) => {
  const model = modelOf(randomLateChanges(seed), { countsWitnesses: seed % 2 === 0 });
  expect(compareLowered(model, true)).toMatchObject({ failures: { result: 0 } });
});

test("it verifies the symmetry of random modules as the evaluator does", async () => {
  const outcomes = { broken: 0, compiled: 0, other: 0 };
  for (const seed of SEEDS) {
    const result = await checkUnguarded(() => modelOf(randomEvents(seed)), { continue: seed % 2 === 0 });
    const isBroken = byGroup(result).findings.some(({ code }) => code === "symmetry broken");
    outcomes[isBroken ? "broken" : result.engine.isLowered ? "compiled" : "other"] += 1;
  }
  expect(Math.min(outcomes.broken, outcomes.compiled)).toBeGreaterThan(Math.max(SEEDS.length / 6, outcomes.other));
});
