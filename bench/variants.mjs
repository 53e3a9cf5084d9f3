// Compares this build with other builds, and with itself without some shortcuts. All runs of a round take turns.
import { basename, resolve } from "node:path";
import { compareCounts, geometricMean, median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

/** @typedef {{ name: string, root: string, off?: string }} Variant `off` is the value of `EVERYSTEP_OFF` */

/** This build runs twice, to show the spread of equal runs. */
export function variantsOf(root, builds, switches) {
  return [
    { name: "this build", root },
    { name: "this build again", root },
    ...builds.map((path) => ({ name: basename(resolve(path)), root: resolve(path) })),
    ...switches.map((off) => ({ name: `without ${off}`, root, off })),
  ];
}

/**
 * Returns for each variant the processor seconds of its rounds, or why it has none.
 *
 * @param {(variant: Variant) => Promise<import("./rounds.mjs").Run>} run
 */
export async function runVariants(model, variants, run, rounds, report) {
  const outcomes = variants.map(({ name }) => ({ name, allProcessor: [] }));
  for (let round = 0; round < rounds; round++) {
    const runs = await Promise.all(variants.map(run));
    for (const [at, { refused, counts, processor }] of runs.entries()) {
      const outcome = outcomes[at];
      if (refused === undefined) compareCounts(model, outcome.name, counts);
      outcome.skipped ??= refused ?? (processor === undefined ? "needs /proc" : undefined);
      outcome.allProcessor.push(processor);
      report(`${model.name}, ${outcome.name}: ${outcome.skipped ?? `${processor.toFixed(2)} processor s`}`);
    }
  }
  return outcomes;
}

/** The time of a variant is divided by the mean of the two equal runs of its round. */
export function variantsTable(results) {
  const rows = results.map(({ model, outcomes: [first, again, ...others] }) => {
    const skipped = first.skipped ?? again.skipped;
    if (skipped !== undefined) return { cells: [model.name, skipped, ""], ratios: others.map(() => "") };
    const own = first.allProcessor.map((seconds, round) => (seconds + again.allProcessor[round]) / 2);
    const ratiosOf = ({ allProcessor }) => allProcessor.map((seconds, round) => seconds / own[round]);
    const spread = Math.max(...ratiosOf(first).map((ratio) => 200 * Math.abs(ratio - 1)));
    return {
      cells: [model.name, median(own).toFixed(2), spread.toFixed(1)],
      ratios: others.map((other) => other.skipped ?? median(ratiosOf(other))),
    };
  });
  const names = results[0].outcomes.slice(2).map(({ name }) => `${name}, × our time`);
  const means = names.map((_, at) => geometricMean(rows.map(({ ratios }) => ratios[at]).filter(Number.isFinite)));
  const lines = [...rows, { cells: ["geometric mean", "", ""], ratios: means }].map(({ cells, ratios }) => [
    ...cells,
    ...ratios.map((ratio) => (typeof ratio === "number" ? ratio.toFixed(2) : ratio)),
  ]);
  return markdown(["model", "processor s", "equal runs differ, %", ...names], lines, 1);
}
