// Runs the contenders of a model in turn, so that all share a slow minute of the machine. Checks the counts of each run
// before any time is reported.

/**
 * @typedef {object} Run
 * @property {{ states?: number, found?: number, steps?: number, depth?: number, outside?: number }} [counts]
 *   `found`: states, including those that a constraint excludes
 * @property {number} [seconds] from the start of the process to its end
 * @property {number} [processor] seconds that its threads ran
 * @property {number} [memory] most bytes resident
 * @property {number} [spilled] bytes written to disk
 * @property {number} [reduced] states that a search with partial-order reduction stored
 * @property {number} [walked] steps of a simulation
 * @property {string} [refused] why the run has no result
 *
 * @typedef {object} Contender
 * @property {string} name
 * @property {() => Promise<Run>} [run]
 * @property {string} [missing] why it cannot run here
 *
 * @typedef {object} Outcome
 * @property {string} name
 * @property {string} [skipped] why there are no figures
 * @property {number} [states] those that the runs found, if the model names none
 * @property {readonly number[]} [all] the seconds of each round
 * @property {number} [seconds] their median
 * @property {readonly number[]} [allProcessor] the processor seconds of each round
 * @property {number} [processor] their median
 * @property {number} [reduced] states that a search with partial-order reduction stored
 * @property {number} [walked] steps of a simulation
 * @property {number} [memory] the largest of the peaks
 * @property {number} [spilled] the most that was written to disk
 */

/**
 * @param {import("./models.mjs").Model} model
 * @param {readonly Contender[]} contenders
 * @param {number} rounds
 * @param {(text: string) => void} report receives a line for each run
 * @returns {Promise<readonly Outcome[]>}
 */
export async function inTurns(model, contenders, rounds, report) {
  const entries = contenders.map(({ name, run, missing }) => ({ name, run, skipped: missing, runs: [] }));
  // If the number of states is not known, all runs have to agree with the first.
  let { states } = model;
  for (let round = 0; round < rounds; round++) {
    for (const entry of entries) {
      if (entry.skipped !== undefined) continue;
      const result = await entry.run();
      states ??= result.counts?.states;
      if (result.refused === undefined) compareCounts({ ...model, states }, entry.name, result.counts);
      entry.skipped = result.refused;
      entry.runs.push(result);
      report(`${model.name}, ${entry.name}: ${result.refused ?? `${result.seconds.toFixed(2)} s`}`);
    }
  }
  const found = states === model.states ? {} : { states };
  return entries.map(({ name, skipped, runs }) =>
    skipped === undefined ? { ...figures(name, runs), ...found } : { name, skipped },
  );
}

/** Throws when a number is not the one that is known. */
export function compareCounts(model, name, counts) {
  const known = { ...model, found: model.states + (model.outside ?? 0) };
  for (const [what, number] of Object.entries(counts)) {
    if (known[what] !== undefined && known[what] !== number)
      throw new Error(`${model.name}, ${name}: ${number} ${what}, and there are ${known[what]}`);
  }
}

function figures(name, runs) {
  const all = runs.map(({ seconds }) => seconds);
  const known = (what) => runs.map((run) => run[what]).filter((number) => number !== undefined);
  const largest = (what) => (known(what).length > 0 ? Math.max(...known(what)) : undefined);
  return {
    name,
    all,
    seconds: median(all),
    allProcessor: known("processor").length > 0 ? known("processor") : undefined,
    processor: median(known("processor")),
    reduced: largest("reduced"),
    walked: largest("walked"),
    memory: largest("memory"),
    spilled: largest("spilled"),
  };
}

export function median(numbers) {
  return numbers.toSorted((left, right) => left - right)[Math.floor(numbers.length / 2)];
}

export function geometricMean(numbers) {
  return Math.exp(numbers.reduce((sum, number) => sum + Math.log(number), 0) / numbers.length);
}

/** How many times as long `other` took as `one`: the median over the rounds, each of which saw the same machine. */
export function ratio(other, one) {
  return median(other.all.map((seconds, round) => seconds / one.all[round]));
}
