import { compare, type Sample, sampleOf, unusedArms } from "./compare.js";

export async function compareSeed(seed: number): Promise<Sample> {
  const sample = sampleOf(seed);
  await compare(sample).catch((cause) => {
    throw new Error(`seed ${seed}, ${JSON.stringify(sample.options)}\n${sample.text}`, { cause });
  });
  return sample;
}

export function situationsOf({ oracles, options, spec, text }: Sample): readonly string[] {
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
