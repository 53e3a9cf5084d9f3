import { present } from "../../../core/base/present.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import type { Value } from "../../../core/model/values/value.js";
import { eachNumber } from "../concrete/large-numbers.js";
import { costOf, type Explorer, type Move, movesOf, pathOf, type Visit } from "./explorer.js";
import { extrapolate } from "./extrapolate.js";

/*
 * Finds short sequences of steps that can be repeated and move numbers in one direction, and repeats them. That
 * reaches a large value on a nearly shortest path, however many other variables could grow too.
 */

const NEAR_STATES = 1500;
const MAX_CYCLE_LENGTH = 24;
const MAX_TRIALS = 1000;
/** The most moves of all measured cycles together. */
const MAX_MEASURED = 400;
const MAX_CYCLES = 12;
const MAX_GUESSES = 4;
const STALLED_STARTS = 32;
/** After this many repetitions, a number that has a period of 2, 3, 4 or 6 has its first value. */
const REPETITIONS = 12;
/** The most steps of all cycles together. Their states stay in memory. */
const MAX_STEPS = 1_200_000;
/** The length of the paths on which `farVisitsOf` chooses, and the ratio of the distances of its choices. */
const FAR_STEPS = 6000;
const FAR_RATIO = 1.5;

interface Cycle {
  readonly start: Visit;
  readonly moves: readonly Move[];
  /** For each variable, the change of its numbers in a step. */
  readonly rates: readonly number[];
  /** The states before and after a round of repetitions. */
  readonly round: readonly [State, State];
}

type Candidate = Pick<Cycle, "start" | "moves">;

/** Repeats each promising cycle alone, and then the others in turn. It yields whenever the explorer has stopped. */
export function* repeatCycles(explorer: Explorer): Generator<void> {
  const others: Cycle[] = [];
  for (const cycle of yield* findCycles(explorer)) {
    while (explorer.isStopped) yield;
    // The end of a turn would make a cycle look useless.
    explorer.hasLead = true;
    if (isPromising(cycle, explorer)) yield* repeatInTurn([cycle], explorer);
    else others.push(cycle);
    explorer.hasLead = false;
  }
  yield* repeatInTurn(others, explorer);
}

/**
 * Repeats cycles from other early states, in which a process may be in the middle of an operation. A tag that wraps
 * around misleads only such a process. It yields whenever the explorer has stopped.
 */
export function* repeatBesideStalled(explorer: Explorer): Generator<void> {
  if (explorer.thresholds.length === 0) return;
  const cycles = yield* findCycles(explorer);
  while (explorer.isStopped) yield;
  for (const start of explorer.spread(explorer.starts.slice(0, 1), STALLED_STARTS))
    for (const { moves } of cycles) {
      while (explorer.isStopped) yield;
      explorer.hasLead = true;
      const cycle = measure(start, moves, explorer);
      // The states around each threshold would cost a hundred times as much.
      if (cycle && isPromising(cycle, explorer, explorer.near)) yield* repeatInTurn([cycle], explorer);
      explorer.hasLead = false;
    }
}

/** Returns small states at growing distances along each cycle. It yields whenever the explorer has stopped. */
export function* farVisitsOf(explorer: Explorer): Generator<void, Visit[]> {
  const visits: Visit[] = [];
  for (const { start, moves } of yield* findCycles(explorer)) {
    const step = repeating(moves, explorer);
    let last = start;
    for (let taken = 1, distance = REPETITIONS; taken <= FAR_STEPS; taken++) {
      while (explorer.isStopped) yield;
      const next = step(last);
      if (next === undefined || costOf(next) > 1) break;
      last = next;
      if (taken < distance) continue;
      visits.push(last);
      distance *= FAR_RATIO;
    }
    visits.push(last);
  }
  return visits;
}

/** True if there is a violation near a state that the cycle seems to lead to. `passed`: as for `Explorer.run`. */
function isPromising({ moves, round }: Cycle, explorer: Explorer, passed: Iterable<number> = []): boolean {
  const length = roundLength(moves);
  const guesses = extrapolate(explorer.runner.engine, round, explorer.thresholds, MAX_STEPS / length);
  for (const state of guesses.slice(0, MAX_GUESSES))
    explorer.run({ state }, 3 * length, repeating(moves, explorer), new Set(passed));
  const { violation } = explorer;
  explorer.violation = undefined;
  return violation !== undefined;
}

function roundLength(moves: readonly Move[]): number {
  return REPETITIONS * Math.max(2, moves.length);
}

function* repeatInTurn(cycles: readonly Cycle[], explorer: Explorer): Generator<void> {
  let runs = cycles.map(({ start, moves }) => {
    return { last: start as Visit | undefined, step: repeating(moves, explorer), passed: new Set<number>() };
  });
  for (let total = 0, length = 256; runs.length > 0 && total < MAX_STEPS; length = Math.min(2 * length, 16_384)) {
    for (const run of runs) {
      while (explorer.isStopped) yield;
      run.last = explorer.run(present(run.last), length, run.step, run.passed);
      if (run.last !== undefined) explorer.lookAround(run.last, 200);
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
    if (cycles.reduce((sum, cycle) => sum + cycle.moves.length, 0) > MAX_MEASURED) break;
    // A long sequence that contains a shorter cycle mostly adds nothing to it.
    if (cycles.some((cycle) => moves.length > 3 && containsAll(moves, cycle.moves))) continue;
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

function containsAll(moves: readonly Move[], part: readonly Move[]): boolean {
  const count = (list: readonly Move[], { actor, branch }: Move): number =>
    list.filter((move) => move.actor === actor && move.branch === branch).length;
  return part.every((move) => count(moves, move) >= count(part, move));
}

/** Lists the ends of shortest paths. Of those with the same moves in any order, one counts. */
function candidatesOf(explorer: Explorer): Candidate[] {
  const { actors } = explorer.runner;
  const found = new Map<string, Candidate>();
  for (const last of explorer.spread(explorer.starts.slice(0, 8), NEAR_STATES)) {
    const path = pathOf(last).slice(-MAX_CYCLE_LENGTH);
    const moves = movesOf(path.slice(1));
    const names = moves.map(({ actor, branch }) => `${actors.indexOf(actor)}.${branch}`);
    const remaining = names.toSorted();
    for (const [at, name] of names.entries()) {
      const key = remaining.join();
      if (!found.has(key)) found.set(key, { start: present(path[at]), moves: moves.slice(at) });
      remaining.splice(remaining.indexOf(name), 1);
    }
  }
  return [...found.values()].sort((a, b) => a.moves.length - b.moves.length).slice(0, MAX_TRIALS);
}

/** Returns undefined if the moves cannot be repeated. A rate has to keep its sign for three rounds. */
function measure(start: Visit, moves: readonly Move[], explorer: Explorer): Cycle | undefined {
  const step = repeating(moves, explorer);
  const length = roundLength(moves);
  const states = [start.state];
  let last: Visit | undefined = start;
  for (let taken = 1; taken <= 3 * length; taken++) {
    last = step(last);
    if (last === undefined) return undefined;
    if (taken % length === 0) states.push(last.state);
  }
  const totals = states.map(({ values }) => values.map(totalOf));
  const rates = start.state.values.map((_, slot) => {
    const [first = 0, second = 0, third = 0, fourth = 0] = totals.map((each) => each[slot]);
    const isSteady = (second - first) * (third - second) > 0 && (third - second) * (fourth - third) > 0;
    return isSteady ? (fourth - first) / (3 * length) : 0;
  });
  return { start, moves, rates, round: [present(states[2]), present(states[3])] };
}

/** Weighs the first entry twice, so that a transfer between two entries changes the total. */
function totalOf(value: Value): number {
  let [total, count] = [0, 0];
  eachNumber(value, (number) => {
    total += (count++ < 2 ? 2 * number : number) + 1;
  });
  return total;
}
