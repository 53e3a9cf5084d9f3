import { expect, test } from "vitest";
import { type CheckOptions, check } from "../../../../src/index.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";
import { PROPERTIES, TwinGrower } from "./fair-twins.js";

useSmallBatches();

const seeds = Array.from({ length: Number(process.env.SPECS ?? 8) }, (_, at) => 7919 * (at + 1));
const claims = ["Leaves", "Returns", "Some", "Each", "Moves"];
const VARIANTS: readonly CheckOptions[] = [{ symmetry: false }, { symmetry: true, reduce: true }];

test.each(seeds)("fair branches have the verdicts of separate actions: seed %i", async (seed) => {
  const grower = new TwinGrower(seed);
  for (const { named, separate } of [grower.process(), grower.actions()()]) {
    const expected = await check(modelOf(separate + PROPERTIES), { claims, continue: true, symmetry: false });
    const ofProperties = Object.fromEntries(claims.map((name) => [name, statusesOf(expected)[name]]));
    for (const options of VARIANTS) {
      const result = await checkWithBoth(named + PROPERTIES, "", { claims, ...options });
      expect(result.engine.name).toBe("generated");
      expect(statusesOf(result), named).toMatchObject(ofProperties);
    }
  }
});

test.each(seeds)("they refine, and are refined, like separate actions: seed %i", async (seed) => {
  const withFairness = new TwinGrower(seed).actions();
  const [one, other] = [withFairness(), withFairness()];
  const statusOf = async (ours: string, theirs: string) =>
    statusesOf(await checkWithBoth(`${ours}\nrefines R from "r.steps"`, theirs, { symmetry: seed % 2 === 0 })).R;
  expect(await statusOf(one.named, one.separate)).toBe("holds");
  expect(await statusOf(one.separate, one.named)).toBe("holds");
  expect(await statusOf(one.named, other.named)).toBe(await statusOf(one.separate, other.separate));
});
