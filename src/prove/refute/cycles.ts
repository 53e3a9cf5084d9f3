import { present } from "../../base/present.js";
import type { Value } from "../../typed/values/value.js";
import { type Explorer, type Move, movesOf, pathOf, type Visit } from "./explorer.js";
import { eachNumber } from "./large-numbers.js";

/*
 * Finds short sequences of steps that can be repeated and move numbers in one direction, and repeats them. That
 * reaches a large value on a nearly shortest path, however many other variables could grow too.
 */

const NEAR_STATES = 1500;
const MAX_CYCLE_LENGTH = 24;
const MAX_TRIALS = 250;
const MAX_CYCLES = 12;
/** After this many repetitions, a number that has a period of 2, 3, 4 or 6 has its first value. */
const REPETITIONS = 12;
/** The most steps of all cycles together. Their states stay in memory. */
const MAX_STEPS = 1_200_000;

interface Cycle {
  readonly start: Visit;
  readonly moves: readonly Move[];
  /** For each variable, the change of its numbers in a step. */
  readonly rates: readonly number[];
}

/** Repeats all cycles in turn. It yields whenever the explorer has stopped. */
export function* repeatCycles(explorer: Explorer): Generator<void> {
  let runs = (yield* findCycles(explorer)).map(({ start, moves }) => {
    return { last: start as Visit | undefined, step: repeating(moves, explorer), passed: new Set<number>() };
  });
  for (let total = 0, length = 256; runs.length > 0 && total < MAX_STEPS; length = Math.min(2 * length, 16_384)) {
    for (const run of runs) {
      while (explorer.isStopped) yield;
      run.last = explorer.run(present(run.last), length, run.step, run.passed);
      if (run.last !== undefined) explorer.spread([run.last], 200);
      total += length;
    }
    runs = runs.filter(({ last }) => last !== undefined);
  }
}

function repeating(moves: readonly Move[], explorer: Explorer): (from: Visit) => Visit | undefined {
  let taken = 0;
  return (from) => explorer.follow(from, present(moves[taken++ % moves.length]));
}

/** Returns the cycles that raise or lower some variable fastest. */
function* findCycles(explorer: Explorer): Generator<void, Cycle[]> {
  const cycles: Cycle[] = [];
  let candidates = candidatesOf(explorer);
  for (; explorer.isStopped; candidates = candidatesOf(explorer)) yield;
  for (const { start, moves } of candidates) {
    while (explorer.isStopped) yield;
    const cycle = measure(start, moves, explorer);
    if (cycle !== undefined) cycles.push(cycle);
  }
  const fastest = explorer.runner.model.variables.flatMap((_, slot) =>
    [1, -1].flatMap((sign) => {
      const rateOf = ({ rates }: Cycle): number => sign * present(rates[slot]);
      return cycles.filter((cycle) => rateOf(cycle) > 0).sort((a, b) => rateOf(b) - rateOf(a))[0] ?? [];
    }),
  );
  return [...new Set(fastest)].slice(0, MAX_CYCLES);
}

/** Lists the ends of shortest paths. Of those with the same moves in any order, one counts. */
function candidatesOf(explorer: Explorer): Omit<Cycle, "rates">[] {
  const { actors } = explorer.runner;
  const found = new Map<string, Omit<Cycle, "rates">>();
  for (const last of explorer.spread(explorer.starts.slice(0, 8), NEAR_STATES)) {
    const path = pathOf(last).slice(-MAX_CYCLE_LENGTH);
    for (const [at, start] of path.slice(0, -1).entries()) {
      const moves = movesOf(path.slice(at + 1));
      const names = moves.map(({ actor, branch }) => `${actors.indexOf(actor)}.${branch}`);
      const key = names.sort().join();
      if (!found.has(key)) found.set(key, { start, moves });
    }
  }
  return [...found.values()].sort((a, b) => a.moves.length - b.moves.length).slice(0, MAX_TRIALS);
}

/** Returns undefined if the moves cannot be repeated. A number has a rate if it keeps its direction for three rounds. */
function measure(start: Visit, moves: readonly Move[], explorer: Explorer): Cycle | undefined {
  const step = repeating(moves, explorer);
  const length = REPETITIONS * Math.max(2, moves.length);
  const totals = [start.state.values.map(totalOf)];
  let last: Visit | undefined = start;
  for (let taken = 1; taken <= 3 * length; taken++) {
    last = step(last);
    if (last === undefined) return undefined;
    explorer.check(last);
    if (taken % length === 0) totals.push(last.state.values.map(totalOf));
  }
  const rates = start.state.values.map((_, slot) => {
    const [first = 0, second = 0, third = 0, fourth = 0] = totals.map((each) => each[slot]);
    const isSteady = (second - first) * (third - second) > 0 && (third - second) * (fourth - third) > 0;
    return isSteady ? (fourth - first) / (3 * length) : 0;
  });
  return { start, moves, rates };
}

/** Weighs the first entry twice, so that a transfer between two entries changes the total. */
function totalOf(value: Value): number {
  let [total, count] = [0, 0];
  eachNumber(value, (number) => {
    total += (count++ < 2 ? 2 * number : number) + 1;
  });
  return total;
}
