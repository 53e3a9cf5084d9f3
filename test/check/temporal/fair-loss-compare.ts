import { expect } from "vitest";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";
import { Oracle, PROPERTIES, randomShape, textOf } from "./fair-loss-oracle.js";

/** Returns the next seeds of specs with at most this many states, in which the option changes a verdict. */
export function revealingSeeds(first: number, count: number, maxStates: number): number[] {
  const seeds: number[] = [];
  for (let seed = first; seeds.length < count; seed++) {
    const oracle = new Oracle(randomShape(seed));
    if (oracle.states.length > maxStates) continue;
    if (JSON.stringify(oracle.statuses(true)) !== JSON.stringify(oracle.statuses(false))) seeds.push(seed);
  }
  return seeds;
}

/** Compares both engines with the oracle, with and without symmetry. */
export async function compareWithOracle(seed: number): Promise<void> {
  const shape = randomShape(seed);
  const oracle = new Oracle(shape);
  const [plain, fair] = [textOf(shape, "lossy"), textOf(shape, "fair lossy")];
  const expected = oracle.statuses(true);
  const refines = 'refines R from "r.steps"';
  for (const symmetry of [false, true]) {
    const result = await checkWithBoth(`${fair}${refines}${PROPERTIES}`, fair, { symmetry });
    expect(statusesOf(result), fair).toMatchObject({ ...expected, R: "holds" });
    const refined = await checkWithBoth(plain + refines, fair, { symmetry });
    expect(statusesOf(refined).R, plain).toBe(oracle.isFairAnyway ? "holds" : "fails");
  }
}
