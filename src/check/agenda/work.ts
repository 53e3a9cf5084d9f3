import type { Counts } from "../../core/contracts/result.js";

/*
 * All searches of a check count their work in one unit: a state or a step of the compiled search of a `.steps` spec.
 * That takes about 0.4 µs. See docs/internals/agenda.md.
 */

/** The work of a state or a step. For a random run, that of a state or of a branch that it could take. */
export const WEIGHTS = {
  compiled: 1,
  interpreted: 20,
  /** TLA+, by its code. Most steps that can be unrolled are very cheap. */
  evaluated: 8,
  interned: 2,
  unrolled: 1 / 8,
  unrolledGraph: 1 / 2,
  /** A factor for a search that also examines the graph of its states, to refute a temporal claim early. */
  withGraph: 3,
  rung: 2,
  renumbered: 6,
  covering: 20,
  /** For each of `SearchCounters.comparisons`. */
  comparison: 1 / 4,
  run: { steps: 3, tla: 32 },
  calmRun: 4,
  /** For a successor, by the kind of code. */
  rarity: { compiled: 12, interned: 16, evaluated: 48 },
};

/**
 * The work of compiling a model, of a proof of endlessness for each unit of effort, of a unit of core/base/meter.ts,
 * and of listing an initial state of TLA+.
 */
export const COSTS = { compiling: 250_000, interning: 1_000_000, proof: 400_000, unit: 1 / 2, initial: 4 };

/** A turn has about this much work, which takes a tenth of a second. */
export const TURN = 250_000;

/** Most checks end with less work in all, so nothing that grows matters before. */
export const SHORT = 1_500_000;

/** A search is long after this many states. It reports then, and again whenever it has four times as many. */
export const LONG = { generated: 2_000_000, reference: 100_000 };

/** For each unit of the first search, the work of all searches for bugs together, and that of renumbering. */
export const SHARES = { endless: 16, seeming: 1, long: 1 / 25, lasting: 1 / 10, proving: 20, afterFind: 1 / 2 };

/** A first search is *lasting* after this much work, which takes about 5 s. Many steps of `.steps` are very cheap. */
export const LASTING = { steps: 80_000_000, tla: 20_000_000 };

/** A long run is no proof. It gives the searches for bugs the share of an endless spec only for this much work. */
export const SEEMING_BUDGET = 100_000_000;

/** A check that is proved endless stops after this much work: enough for each bug of bench/deep-bugs.mjs. */
export const ENDLESS_BUDGET = 300_000_000;

/** After a task has found a violation, the first search gets this budget. Others share it if the trace is longer. */
export const SHORTENING = { budget: 1_000_000, steps: 20 };

export function workOf({ states, steps }: Pick<Counts, "states" | "steps">, weight: number): number {
  return weight * (states + steps);
}
