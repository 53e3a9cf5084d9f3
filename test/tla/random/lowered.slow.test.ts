import { afterEach, describe, expect, test, vi } from "vitest";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { costlyConstants } from "../../../src/tla/evaluate/costly-constants.js";
import { CODES, type Code, checkForced, checkSwitched } from "../../check/lowered/both.js";
import { comparable, RULES_OF_TLC } from "../packed/modules.js";
import type { RandomModel } from "../temporal/random-temporal.js";
import { type Compared, compareInitial, compareLowered, modelOf } from "./compare-lowered.js";
import { randomTwins } from "./modules.js";
import { NOT_INITIAL, NOT_INTERNED, randomOperatorModule } from "./operator-modules.js";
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

function filesOf(seed: number, code: Code): RandomModel {
  const flavour = flavourOf(seed);
  if (flavour === "instances") return randomTwins(seed).model;
  return randomOperatorModule(seed, flavour, code === "interning" ? NOT_INTERNED : undefined);
}

describe.each(CODES)("%s", (code) => {
  const isInterned = code === "interning";
  const results = new Map<number, Compared | Unsupported>();
  const resultOf = (seed: number) =>
    results.getOrInsertComputed(seed, () =>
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

describe("interned code", () => {
  const { units } = costlyConstants;
  const areMostCompiled = (results: readonly (Compared | Unsupported)[]): boolean =>
    2 * results.filter((each) => !(each instanceof Unsupported) && each.failures.result === 0).length > results.length;

  afterEach(() => {
    vi.unstubAllEnvs();
    costlyConstants.units = units;
  });

  test.each(["typed", "ill-typed", "composed"] as const)("agrees with the evaluator in the nursery: %s", (flavour) => {
    vi.stubEnv("EVERYSTEP_FORCE", "nursery");
    const modules = SEEDS.map((seed) => randomOperatorModule(seed, flavour, NOT_INTERNED));
    expect(areMostCompiled(modules.map((files) => compareLowered(modelOf(files), true)))).toBe(true);
  });

  test("solves `Init` as the evaluator does", () => {
    vi.stubEnv("EVERYSTEP_FORCE", "compiled-init");
    const modelFor = (seed: number) =>
      modelOf(randomOperatorModule(seed, "initial", NOT_INITIAL), { countsWitnesses: seed % 3 === 0 });
    const results = SEEDS.flatMap((seed) => [seed, -seed]).flatMap((seed) => compareInitial(modelFor(seed)) ?? []);
    expect([results.length > SEEDS.length / 4, areMostCompiled(results)]).toEqual([true, true]);
  });

  test.each(SEEDS.filter((seed) => seed % 3 === 0))("has the constants of seed %i", async (seed) => {
    const files = randomOperatorModule(seed, seed % 2 === 0 ? "typed" : "ill-typed", NOT_INTERNED);
    const resultOf = async () => comparable(await checkSwitched("OFF", modelOf(files), { continue: true }));
    const expected = await resultOf();
    costlyConstants.units = 0;
    expect(await resultOf()).toEqual(expected);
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
