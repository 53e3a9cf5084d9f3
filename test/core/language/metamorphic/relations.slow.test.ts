import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { useSmallBatches } from "../../../support/small-batches.js";
import { decidedClaims, isReduced } from "./compare.js";
import { RELATIONS, type Relation } from "./relations.js";
import { type Checker, describeTrial, drawInputs, runTrial, shrink, type Trial } from "./trial.js";

/*
 * Metamorphic tests: the verdicts of a random spec survive changes of its text that keep its meaning. They find bugs in
 * the code that both engines share. scripts/fuzz.mjs sets the variables.
 */

useSmallBatches();

const { SEED, SPECS, MINUTES, RELATION, PACKAGE } = process.env;
const isDefaultRun = (SEED ?? SPECS ?? MINUTES) === undefined;
const packageOption = PACKAGE ? ` --package ${PACKAGE}` : "";
const MAX_FAILURES = 3;

const checker: Checker = await (PACKAGE === undefined
  ? import("../../../../src/index.js")
  : import(pathToFileURL(join(PACKAGE, "dist/index.js")).href));

const chosen = Object.entries(RELATIONS).filter(([name]) => name === (RELATION ?? name));
if (chosen.length === 0) throw new Error(`the relations are: engines, ${Object.keys(RELATIONS).join(", ")}`);
const milliseconds = (60_000 * Number(MINUTES ?? 0)) / chosen.length;

function* seedsOf({ specs, seeds = [] }: Relation): Iterable<number> {
  if (isDefaultRun) yield* seeds;
  const end = performance.now() + milliseconds;
  const mayContinue = (count: number) =>
    MINUTES === undefined ? count < Number(SPECS ?? specs) : performance.now() < end;
  for (let count = 0; mayContinue(count); count++) yield Number(SEED ?? 200) + count;
}

const NOTHING = { specs: 0, accepted: 0, changed: 0, reduced: 0, cut: 0, proved: 0, holds: 0, fails: 0 };
type Coverage = typeof NOTHING;

function count(coverage: Coverage, { inputs, outcomes: [first, second] }: Trial): void {
  coverage.specs++;
  if (!("result" in first && "result" in second)) return;
  coverage.accepted++;
  if (inputs[0].text !== inputs[1].text || Object.keys(inputs[1].constants).length > 0) coverage.changed++;
  if (isReduced(first.result) && first.result.counts.states < second.result.counts.states) coverage.reduced++;
  if (first.result.cut !== undefined) coverage.cut++;
  for (const [{ kind, status, induction }] of decidedClaims(first.result, second.result)) {
    if (kind !== "deadlock") coverage[status === "fails" ? "fails" : "holds"]++;
    if (induction !== undefined && status !== "fails") coverage.proved++;
  }
}

/** Returns the counts that are too low for the run to show anything. */
function tooRare(coverage: Coverage, { change, options, isOneWay, needs }: Relation): readonly string[] {
  const perSpec: Readonly<Record<string, number>> = {
    accepted: 0.8,
    changed: change ? 0.4 : 0,
    // Specs that depend on the order are rightly searched without the reduction.
    reduced: change === "symmetry" ? 0.25 : 0,
    cut: options ? 0.2 : 0,
    proved: isOneWay ? 0.2 : 0,
    holds: needs.abstract === "same" ? 0.7 : 0.15,
    fails: needs.abstract === "same" ? 0 : 0.15,
  };
  return Object.entries(coverage).flatMap(([name, n]) => (n < (perSpec[name] ?? 0) * coverage.specs ? [name] : []));
}

for (const [name, relation] of chosen) {
  test(`${name}: ${relation.title}`, { timeout: 600_000 + milliseconds + 1000 * Number(SPECS ?? 0) }, async () => {
    const coverage = { ...NOTHING };
    const failures: string[] = [];
    for (const seed of seedsOf(relation)) {
      const trial = await runTrial(checker, relation, drawInputs(relation, seed)());
      count(coverage, trial);
      if (trial.differences.length === 0) continue;
      const command = `npm run fuzz -- --relation ${name} --specs 1 --seed ${seed}${packageOption}`;
      console.log(`${command}\n${describeTrial(await shrink(checker, relation, seed, trial))}`);
      if (failures.push(command) === MAX_FAILURES) break;
    }
    if (!isDefaultRun) console.log(`${name}: ${JSON.stringify(coverage)}`);
    expect(failures).toEqual([]);
    if (isDefaultRun || coverage.specs >= 200)
      expect(tooRare(coverage, relation), JSON.stringify(coverage)).toEqual([]);
  });
}
