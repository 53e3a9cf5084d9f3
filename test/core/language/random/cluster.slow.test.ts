import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { seeded } from "../../../support/mutations.js";
import { checkLocally, expectSameOnCluster } from "../../../support/same-on-cluster.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { symmetricSpec, twoKeyLoopSpec } from "../../../support/symmetric.js";
import { symmetricTemporalSpec } from "../../../support/symmetric-temporal.js";
import { modelOf as tlaModelOf } from "../../../tla/packed/modules.js";
import { RANDOM_CONFIG, randomUpdates } from "../../../tla/packed/random-updates.js";
import { randomTemporalModel } from "../../../tla/temporal/random-temporal.js";
import { modelOf } from "./compare.js";
import { crowd } from "./crowd.js";
import { randomPiece } from "./spec.js";

/* Random specs on a cluster with mischief, against the local check. `TIMES` multiplies their numbers. */

useSmallBatches();

const SEED = Number(process.env.SEED ?? 20_261_226);
const TIMES = Number(process.env.TIMES ?? 1);
const MAX_STATES = 300;

/** Undefined for the few specs that do not compile. */
type Draw = (seed: number) => (() => Outline) | undefined;

const shared = (model: Outline | undefined) => model && (() => model);
const steps = (text: string, abstract = "") => shared(compile(text, { name: "a.steps", read: () => abstract }).model);

const temporal: Draw = (seed) => {
  const { text, abstract } = symmetricTemporalSpec(seeded(seed));
  const ofSteps = text.replace(/^(property|always possible).*/gm, "").replace(/^refines/m, "step refines");
  return steps(seed % 2 === 0 ? text : ofSteps, abstract);
};

const temporalModule: Draw = (seed) => () => {
  const files = randomTemporalModel(seed);
  const file = (name: string) => ({ name, text: present(files[name]) });
  const findModule = (name: string) => (name === "Abs" ? file("Abs.tla") : undefined);
  return present(compileTla(file("M.tla").text, { name: "M.tla", config: file("M.cfg"), findModule }).model);
};

const kinds: readonly (readonly [count: number, kind: string, Draw])[] = [
  [30, "specs of all constructs", (seed) => shared(modelOf(randomPiece(seeded(seed))))],
  [6, "crowds of processes", (seed) => steps(crowd(seeded(seed)))],
  [12, "symmetric specs", (seed) => steps((seed % 4 === 0 ? twoKeyLoopSpec : symmetricSpec)(seeded(seed)))],
  [8, "symmetric specs with refinements", temporal],
  [3, "TLA+ modules with updates", (seed) => () => tlaModelOf(randomUpdates(seed), RANDOM_CONFIG)],
  [6, "TLA+ modules with temporal properties", temporalModule],
];

test.each(kinds)(
  `%i %s (seed ${SEED}) have their local results`,
  { timeout: 360_000 * TIMES },
  async (count, _, draw) => {
    const differences: string[] = [];
    let compared = 0;
    for (let seed = SEED; seed < SEED + count * TIMES; seed++) {
      const model = draw(seed);
      const local = model && (await checkLocally(model, {}, MAX_STATES));
      if (local === undefined) continue;
      const setup = { partitions: [1, 5, 1, 5, 2, 16][seed % 6] ?? 1, mischief: seed };
      try {
        await expectSameOnCluster(local, setup);
        if (local.whole.status === "fails" && seed % 2 === 0)
          await expectSameOnCluster(local, { partitions: 5 }, false);
      } catch (error) {
        const { actual, expected } = error as { actual?: unknown; expected?: unknown };
        differences.push(`seed ${seed}: ${error}\n${JSON.stringify(actual)}\n${JSON.stringify(expected)}`);
      }
      compared += 1;
    }
    expect(differences).toEqual([]);
    expect(compared).toBeGreaterThan(0.8 * count * TIMES);
  },
);
