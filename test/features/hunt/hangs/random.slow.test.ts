import { expect, test } from "vitest";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { PROPERTIES, randomShape, textOf } from "../../../check/temporal/fair-loss-oracle.js";
import { withoutFinerSteps } from "../../../support/finer-steps.js";
import { seeded } from "../../../support/mutations.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { symmetricTemporalSpec } from "../../../support/symmetric-temporal.js";
import { modelOf as moduleOf } from "../../../tla/random/compare-lowered.js";
import { randomTemporalModel } from "../../../tla/temporal/random-temporal.js";
import { seekHangs } from "./seek.js";

/*
 * On a finite spec, the search for hangs refutes only what the complete check refutes, and most of that. `SEED` and
 * `SPECS` set the first seed and their number.
 */

useSmallBatches();

const [FIRST, SPECS] = [Number(process.env.SEED ?? 0), Number(process.env.SPECS ?? 8)];

const stepsOf = (text: string): Outline => withoutFinerSteps(modelOf(text));
const withoutOtherClaims = (text: string) => text.replace(/^(refines|step invariant|always possible).*/gm, "");

test.each([
  ["TLA+ modules", 3, (seed: number): Outline => moduleOf(randomTemporalModel(seed))],
  ["specs with fairness", 1, (seed: number) => stepsOf(withoutOtherClaims(symmetricTemporalSpec(seeded(seed)).text))],
  ["specs with fair loss", 0.5, (seed: number) => stepsOf(textOf(randomShape(seed), "fair lossy") + PROPERTIES)],
])("random %s have a hang only if the complete check fails", async (_, share, modelAt) => {
  const counts = { found: 0, failing: 0, others: 0 };
  for (let seed = FIRST; seed < FIRST + share * SPECS; seed++) {
    const model = modelAt(seed);
    const complete = await check(model, { continue: true });
    const { names, faults } = await seekHangs(model, 40, seed);
    if (complete.faults.length > 0) continue;
    const properties = complete.claims.filter(({ kind }) => kind === "property");
    const failing = properties.filter(({ status }) => status === "fails").map(({ name }) => name);
    expect({ seed, faults, wrong: names.filter((name) => !failing.includes(name)) }).toEqual({
      seed,
      faults: [],
      wrong: [],
    });
    counts.found += names.length;
    counts.failing += failing.length;
    counts.others += properties.length - failing.length;
  }
  expect(counts.others).toBeGreaterThan(0);
  expect(counts.found).toBeGreaterThan(0.7 * counts.failing);
});
