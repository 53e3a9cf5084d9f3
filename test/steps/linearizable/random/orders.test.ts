import { describe, expect, it } from "vitest";
import { compare, type Sample, sampleOf, unusedArms } from "./compare.js";

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 1);
const COUNT = Number(process.env.SPECS ?? 12);

/** Together these reveal the bugs of planted-bugs.tsv that name this file. A change of a generator needs new ones. */
const REVEALING = [81, 90, 110, 113, 128, 279, 508, 635, 816, 1004, 1044, 1163, 1305, 1333, 1344];

async function compareSeed(seed: number): Promise<Sample> {
  const sample = sampleOf(seed);
  await compare(sample).catch((cause) => {
    throw new Error(`seed ${seed}, ${JSON.stringify(sample.options)}\n${sample.text}`, { cause });
  });
  return sample;
}

function situationsOf({ oracles, options, spec, text }: Sample): readonly string[] {
  return oracles.flatMap((oracle) => {
    const { failure, horizon, isCut, hasError } = oracle.verdict;
    const { seen } = oracle.histories;
    const isHolding = failure === undefined && horizon === Infinity && !isCut && !hasError;
    const facts = {
      holds: isHolding && seen.has("overlap"),
      fails: failure !== undefined,
      "holds within": isCut && failure === undefined,
      "error in an arm": hasError,
      "unused arm": isHolding && unusedArms(oracle).length > 0,
      "no overlap": isHolding && !seen.has("overlap"),
      "two claims": oracles.length > 1,
      "two processes": text.includes("process Q"),
      "back to the first label": text.includes("goto load"),
      pattern: text.includes("Put(v)"),
      symmetry: options.symmetry && spec.program.isSymmetric && spec.program.members > 1,
      reduce: options.reduce,
      [`${options.engine} engine`]: true,
    };
    return [...seen, ...Object.entries(facts).flatMap(([name, isTrue]) => (isTrue ? name : []))];
  });
}

const SITUATIONS = [
  ...["holds", "fails", "holds within", "error in an arm", "unused arm", "no overlap"],
  ...["begins in a nested procedure", "ends in a nested procedure", "operation in an operation", "wrapper"],
  ...["returned", "pending", "crashed"].map((status) => `${status} and called in one step`),
  ...["crash before the first step", "back to the first label", "two claims", "two processes", "pattern"],
  ...["symmetry", "reduce", "generated engine", "reference engine"],
];

describe("a random spec is linearizable if some order explains each of its histories", () => {
  it("with chosen seeds, which meet each situation", async () => {
    const seen: string[] = [];
    for (const seed of REVEALING) seen.push(...situationsOf(await compareSeed(seed)));
    expect(SITUATIONS.filter((situation) => !seen.includes(situation))).toEqual([]);
  });

  it("with consecutive seeds, of which many hold and many fail", {
    tags: "slow",
    timeout: COUNT * 10_000,
  }, async () => {
    const seen: string[] = [];
    for (let seed = FIRST; seed < FIRST + COUNT; seed++) seen.push(...situationsOf(await compareSeed(seed)));
    if (process.env.SEED !== undefined) return;
    for (const verdict of ["holds", "fails"])
      expect(seen.filter((each) => each === verdict).length).toBeGreaterThan(COUNT / 6);
  });
});
