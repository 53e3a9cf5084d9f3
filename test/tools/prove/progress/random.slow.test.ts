import { expect, it } from "vitest";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { greedyBlock } from "./greedy-block.js";
import { randomSpec } from "./random-specs.js";
import { failuresOfInduction, premisesOf, refutedBySearch } from "./support.js";

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 101);
const COUNT = Number(process.env.SPECS ?? 60);
const CLAIMS = ["Served", "deadlock"];

const solver = await testSolver();
const isError = (refuted: string) => refuted.startsWith("error");
const seeds = (count: number) => Array.from({ length: Math.ceil(count) }, (_, at) => FIRST + at);

it("the premises hold only of true properties, and of most", { timeout: 0 }, async () => {
  const counts = { false: 0, true: 0, accepted: 0, withFairness: 0, refused: 0, errors: 0, deadlocks: 0 };
  for (const seed of seeds(COUNT)) {
    const { text, model } = greedyBlock(randomSpec(seed));
    const about = `seed ${seed}\n${text}\n`;
    const refuted = await refutedBySearch(model);
    const premises = premisesOf(model, "Served");
    const errors = refuted.filter(isError);
    if (errors.length > 0) {
      const isStopped = premises.length === 0 || refuted.some((each) => each.includes("Served."));
      expect.soft(isStopped && text.includes("div"), about + errors.join()).toBe(true);
      counts.errors += 1;
      continue;
    }
    expect.soft(refuted.includes("deadlock.end"), about).toBe(refuted.includes("deadlock"));
    if (refuted.includes("deadlock")) counts.deadlocks += 1;
    counts[premises.length === 0 ? "refused" : refuted.includes("Served") ? "false" : "true"] += 1;
    if (premises.length === 0 || premises.some((name) => refuted.includes(name))) continue;
    expect.soft(refuted, about).not.toContain("Served");
    counts.accepted += 1;
    if (text.includes("helpful")) counts.withFairness += 1;
  }
  if (process.env.SPECS !== undefined) console.log(counts);
  if (COUNT < 60) return;
  expect(counts.accepted).toBeGreaterThan(0.75 * counts.true);
  expect(counts.withFairness).toBeGreaterThan(COUNT / 8);
  expect(counts.false).toBeGreaterThan(COUNT / 4);
  expect(counts.deadlocks).toBeGreaterThan(COUNT / 20);
});

it.each(seeds(COUNT / 20))("both engines, induction and a whole proof agree on seed %i", async (seed) => {
  const { text } = greedyBlock(randomSpec(seed));
  const { model } = new Problem({ text }).withPremises(CLAIMS);
  const refuted = await refutedBySearch(model);
  const compiled = await refutedBySearch(model, { engine: "generated" });
  expect(compiled.some(isError), text).toBe(refuted.some(isError));
  if (refuted.some(isError)) return;
  expect(compiled, text).toEqual(refuted);

  const broken = CLAIMS.flatMap((claim) => premisesOf(model, claim)).filter((name) => refuted.includes(name));
  expect(Object.keys(failuresOfInduction(text, broken, solver)), text).toEqual(expect.arrayContaining(broken));

  const { claims } = await prove({ text }, solver, { claims: CLAIMS, seconds: AMPLE_SECONDS, spareSeconds: 0 });
  expect(claims.map(({ name }) => name)).toEqual(CLAIMS);
  for (const { name, status } of claims) {
    const premises = premisesOf(model, name);
    const isArgued = premises.length > 0 && !premises.some((each) => broken.includes(each));
    if (refuted.includes(name)) expect(status, text).toBe("fails");
    else expect(isArgued ? ["proved"] : ["proved", "undecided"], text).toContain(status);
  }
});
