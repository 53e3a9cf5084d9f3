import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { type Agreement, expectPartition, expectTrueSentence } from "./oracle.js";
import { randomSpec } from "./random-spec.js";

/** Puts the specs of these seeds to both oracles. Returns how often each agreement came about. */
export async function compareSpecs(first: number, count: number): Promise<Partial<Record<Agreement, number>>> {
  const tally: Partial<Record<Agreement, number>> = {};
  for (let seed = first; seed < first + count; seed++) {
    const text = randomSpec(seed);
    const { model } = compile(text, { name: "random.steps" });
    if (model === undefined) continue;
    const plan = { late: seed % 3, events: 1 + (Math.floor(seed / 3) % 3), ...(seed % 4 === 0 && { deliveries: 2 }) };
    try {
      expectPartition(model);
      const agreement = await expectTrueSentence(model, plan);
      tally[agreement] = (tally[agreement] ?? 0) + 1;
    } catch (error) {
      throw new Error(`seed ${seed} with ${JSON.stringify(plan)}:\n${text}`, { cause: error });
    }
  }
  return tally;
}
