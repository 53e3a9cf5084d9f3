import { expect } from "vitest";
import type { Trace } from "../../../src/index.js";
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

/** Returns the next seeds of specs in which a reception by a stuttering step changes a verdict. */
export function stutteringSeeds(first: number, count: number, maxStates: number): number[] {
  const seeds: number[] = [];
  for (let seed = first; seeds.length < count; seed++) {
    const [right, wrong] = [new Oracle(randomShape(seed)), new Oracle(randomShape(seed), false)];
    if (right.states.length > maxStates) continue;
    if (JSON.stringify(right.statuses(true)) !== JSON.stringify(wrong.statuses(true))) seeds.push(seed);
  }
  return seeds;
}

/** Expects that each loop shows a reception of each message that it loses. */
export function expectFairLoss({
  claims,
}: {
  readonly claims: readonly { readonly trace?: Trace | undefined }[];
}): void {
  for (const { trace } of claims) {
    if (trace?.loop === undefined) continue;
    const steps = [...trace.states.slice(trace.loop.start + 1).map(({ step }) => step), trace.loop.back];
    const events = steps.flatMap((step) => step?.messages ?? []);
    const messagesOf = (wanted: string) =>
      events.filter(({ kind }) => kind === wanted).map(({ channel, key, message }) => ({ channel, key, message }));
    expect(messagesOf("receive")).toEqual(expect.arrayContaining(messagesOf("lose")));
  }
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
    expectFairLoss(result);
    const refined = await checkWithBoth(plain + refines, fair, { symmetry });
    expect(statusesOf(refined).R, plain).toBe(oracle.isFairAnyway ? "holds" : "fails");
  }
}
