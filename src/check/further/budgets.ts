/*
 * The budgets of the searches that follow the first one, and the shares of a time limit. They count states, because
 * results state them as limits, and checkpoints name searches by them. `WORK` ends a search whose states cost too much.
 */

/**
 * A further search may do `growth` times the work of the first one, and the spare work, which takes a few seconds. The
 * units are those of core/base/meter.ts, or for `.steps` evaluated nodes. Each further state adds `perState`, so a
 * search whose states have an ordinary cost reaches its limit on states.
 */
export const WORK = {
  growth: 32,
  perState: 3000,
  spare: { tla: { generated: 30e6, reference: 30e6 }, steps: { generated: 4e9, reference: 50e6 } },
};

/** The search without an inexact `VIEW` may have `growth` times the states of the first one, and at least `states`. */
export const WITHOUT_VIEW = { growth: 4, states: 100_000 };

/** A copy of the spec may have `growth` times its states, steps and depth, and the spare ones. */
export const COPIES = {
  growth: 4,
  spareDepth: { generated: 1000, reference: 100 },
  stepsPerSpareState: 8,
  states: { generated: { spare: 250_000, max: 10_000_000 }, reference: { spare: 5000, max: 200_000 } },
};

/** The search past a deadlock. A state of TLA+ costs more. */
export const PAST_DEADLOCK = { states: { steps: 100_000, tla: 20_000 }, stepsPerState: 16 };

/**
 * What a test of TLA+ searches beyond its one expected failure. `depth` applies only to states with collections. Those
 * may grow with each step, and the work is then quadratic.
 */
export const PAST_FAILURE = { states: 100_000, depth: 5000 };

/** Renumbering after a search that constraints have cut, with the efforts of the proofs of endlessness. */
export const PAST_CONSTRAINTS = { small: { budget: 16_000, effort: 0.4 }, large: { budget: 250_000, effort: 1 } };

/** The share of the random runs after a cut-off, in the work of a check or in its time limit. */
export const RUNS_AFTER_CUT = 1 / 5;

/** After a search that has used up its time, the copies get this share of the limit, and at most these seconds. */
export const GRACE = { share: 0.1, seconds: 0.5 };

/**
 * A search with monitors could use up a time limit. So it pauses at the share `from` of the limit, and the searches
 * without them run at most until the share `to`. They get more if they have claims of their own.
 */
export const PREVIEW = { alone: { from: 0.75, to: 0.9 }, shared: { from: 0.5, to: 1 } };
