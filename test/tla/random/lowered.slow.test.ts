import { describe, expect, test } from "vitest";
import { cached } from "../../../src/base/cached.js";
import { Unsupported } from "../../../src/engine/abi/unsupported.js";
import { CODES, type Code, checkForced } from "../../check/lowered/both.js";
import { RULES_OF_TLC } from "../packed/modules.js";
import type { RandomModel } from "../temporal/random-temporal.js";
import { type Compared, compareLowered, modelOf } from "./compare-lowered.js";
import { randomTwins } from "./modules.js";
import { randomOperatorModule } from "./operator-modules.js";
import { randomViews } from "./views.js";

/* `MODULES=2000 npx vitest run test/tla/random/lowered` compares more modules. A few take minutes to unroll. */

/** The seeds from here on soon have a trap with a warning, and one that widens the shapes. */
const FIRST_SEED = 66;
const SEEDS = Array.from({ length: Number(process.env.MODULES ?? 30) }, (_, at) => FIRST_SEED + at);

/** Modules with a log have negative seeds. */
const LOG_SEEDS = SEEDS.filter((seed) => seed % 4 === 0).map((seed) => -seed);

function flavourOf(seed: number) {
  if (seed < 0) return "log";
  if (seed % 10 >= 8) return seed % 2 === 0 ? "instances" : "trap";
  return seed % 2 === 0 ? "typed" : "ill-typed";
}

/** Interned code refuses a whole module for one of these. */
const NOT_INTERNED = /P_1|\d{10}|ToString|IsABag|FoldBag|Select\w*InS/;

function filesOf(seed: number, code: Code): RandomModel {
  const flavour = flavourOf(seed);
  if (flavour === "instances") return randomTwins(seed).model;
  return randomOperatorModule(seed, flavour, code === "interning" ? NOT_INTERNED : undefined);
}

describe.each(CODES)("%s", (code) => {
  const isInterned = code === "interning";
  const results = new Map<number, Compared | Unsupported>();
  const resultOf = (seed: number) =>
    cached(results, seed, () =>
      compareLowered(modelOf(filesOf(seed, code), { countsWitnesses: seed % 3 === 0 }), isInterned),
    );

  describe.each(["typed", "ill-typed", "trap", "instances", "log"])("random modules: %s", (flavour) => {
    const seeds = [...SEEDS, ...LOG_SEEDS].filter((seed) => flavourOf(seed) === flavour);

    test.each(seeds)("lowered code of seed %i agrees with the evaluator in each state", (seed) => {
      expect(() => resultOf(seed), Object.values(filesOf(seed, code)).join("\n")).not.toThrow();
    });

    test("at least half of them are lowered", () => {
      expect(seeds.filter((seed) => resultOf(seed) instanceof Unsupported).length).toBeLessThanOrEqual(
        seeds.length / 2,
      );
    });
  });

  test("lowered code meets errors, warnings and narrow shapes, and seldom fails where the evaluator has a result", () => {
    const lowered = SEEDS.map(resultOf).filter((result): result is Compared => !(result instanceof Unsupported));
    expect(lowered.some(({ failures }) => failures.error > 0)).toBe(true);
    expect(lowered.some(({ failures }) => failures.warning > 0)).toBe(true);
    expect(lowered.some(({ widenings }) => widenings > 0)).toBe(!isInterned);
    expect(lowered.filter(({ failures }) => failures.result > 0).length).toBeLessThan(lowered.length / 3);
  });

  test.each(SEEDS.filter((seed) => seed % 20 < 2))("a check of seed %i is the same without lowering", async (seed) => {
    await checkForced(() => modelOf(filesOf(seed, code)), { continue: true }, code);
  });
});

describe.each([
  ["check", {}],
  ["tlc", RULES_OF_TLC],
])("random views by the rules of %s", (_, rules) => {
  test.each(SEEDS)("interned code has the result of seed %i", async (seed) => {
    const { engine } = await checkForced(() => modelOf(randomViews(seed), rules), { continue: true }, "interning");
    expect(engine.isLowered).toBe(true);
  });
});
