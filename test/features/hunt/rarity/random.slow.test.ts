import { expect, it } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { locationOf } from "../../../../src/core/search/verdicts.js";
import { modelOf as stepsModelOf } from "../../../core/language/random/compare.js";
import { randomPiece } from "../../../core/language/random/spec.js";
import { seeded } from "../../../support/mutations.js";
import { modelOf as tlaModelOf } from "../../../tla/random/compare-lowered.js";
import { randomTwins } from "../../../tla/random/modules.js";
import { randomOperatorModule } from "../../../tla/random/operator-modules.js";
import { expectRun, inputOf, listFailures, searchByRarity } from "./support.js";

/* `SEED` and `SPECS` set the first seed and the number of specs of each kind. */

const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 25) }, (_, at) => Number(process.env.SEED ?? 1) + at);

it.each<[string, (seed: number) => Outline | undefined]>([
  ["specs", (seed) => stepsModelOf(randomPiece(seeded(seed)))],
  ["typed modules", (seed) => tlaModelOf(randomOperatorModule(seed, "typed"))],
  ["ill-typed modules", (seed) => tlaModelOf(randomOperatorModule(seed, "ill-typed"))],
  ["modules with instances", (seed) => tlaModelOf(randomTwins(seed).model)],
])(
  "random %s fail as in the complete search",
  async (_, load) => {
    let compared = 0;
    for (const seed of SEEDS) {
      const model = load(seed);
      if (model === undefined) continue;
      const { finds, failures, isOver } = await searchByRarity(model, 3_000_000, { seed });
      const whole = await checkClaims(model, { continue: true, maxStates: 2000, engine: "reference" });
      if (whole.cut !== undefined) continue;
      compared += 1;
      const failed = listFailures({ claims: whole.claims, faults: [] });
      for (const { name } of finds.flatMap((find) => find.claims)) expect.soft(failed, `seed ${seed}`).toContain(name);
      // A search keeps one error for each place, and does not evaluate a claim that has failed.
      const places = whole.faults.map(({ fault }) => locationOf(fault));
      for (const { fault, during } of finds.flatMap((find) => find.faults))
        if (!failed.some((name) => during.endsWith(`invariant ${name}`)))
          expect.soft(places, `seed ${seed}: ${during}`).toContain(locationOf(fault));
      // Walks evaluate neither temporal claims nor `reachable`.
      const claims = whole.claims.filter(({ kind }) => ["deadlock", "invariant", "step invariant"].includes(kind));
      const faults = whole.faults.filter(({ during }) => !/^(reachable|property|fairness)/.test(during));
      const wanted = listFailures({ claims, faults });
      if (isOver && wanted.length > 0) expect.soft(failures, `seed ${seed}: ${wanted}`).not.toEqual([]);
    }
    expect(compared).toBeGreaterThan(SEEDS.length / 3);
  },
  120_000,
);

it.each(["Ring_values.cfg", "Queue.cfg", "Amounts_small.cfg"])(
  "a shortened random run of %s is a run with the same violation",
  async (name) => {
    for (const seed of [1]) {
      const model = inputOf(name, (text) => text.replace("Goal = 20", "Goal = 6"));
      const found = await simulate(model, { seed, runs: 300, steps: 200 });
      const short = found.shortened ?? found;
      const [before, after] = [present(found.claims[0]?.trace), present(short.claims[0]?.trace)];
      expect(listFailures(short)).toEqual(listFailures(found));
      expect(after.states.length).toBeLessThanOrEqual(before.states.length);
      expectRun(model, after);
    }
  },
  60_000,
);
