import { State } from "../../../core/interpreter/semantics/frame.js";
import type { Value } from "../../../core/model/values/value.js";
import { first } from "../../../speed/search/walk/policies.js";
import { walkFrom } from "../../../speed/search/walk/take-steps.js";
import { eachNumber, thresholdsOf, withNeighbours } from "../concrete/large-numbers.js";
import { type Actor, Runner, statesOf } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import { spend } from "../work.js";
import type { Goal, Goals } from "./replay.js";

/** A step that can be tried in other states too. `branch` counts the actor's branches that change the state. */
export interface Move {
  readonly actor: Actor;
  readonly branch: number;
}

/** A reachable state, with a path to it. */
export interface Visit {
  readonly state: State;
  readonly before?: Visit;
  readonly move?: Move;
}

export interface Violation {
  readonly goal: Goal;
  readonly visit: Visit;
}

/** A breadth-first search from the initial states reaches smaller thresholds. */
const MIN_THRESHOLD = 8;
const NUMBERS_OF_SMALL_STATE = 100;
const SAMPLED_BRANCH = 16;
const MAX_NUMBERS = 18;
const STATES_AT_THRESHOLD = 1500;

export function pathOf(last: Visit): Visit[] {
  const path: Visit[] = [];
  for (let visit: Visit | undefined = last; visit !== undefined; visit = visit.before) path.push(visit);
  return path.reverse();
}

export function movesOf(visits: readonly Visit[]): Move[] {
  return visits.map(({ move }) => move).filter((move) => move !== undefined);
}

/** Estimates the work for the claims, which often compare all pairs of a growing set. It is 1 for a small state. */
export function costOf({ state }: Visit): number {
  return Math.ceil((countNumbers(state.values) / NUMBERS_OF_SMALL_STATE) ** 2);
}

function countNumbers(values: readonly Value[]): number {
  let count = 0;
  for (const value of values) eachNumber(value, () => count++);
  return count;
}

/** Takes steps in the interpreter, and keeps the first violation of an open goal. */
export class Explorer {
  readonly runner: Runner;
  /** The numbers that the runner chooses from large ranges, apart from their ends. */
  readonly choices: readonly number[];
  readonly starts: readonly Visit[];
  /** The large numbers of the spec. */
  readonly thresholds: readonly number[];
  violation: Violation | undefined;
  /** True while the search follows a path that is likely to end in a violation. */
  hasLead = false;
  /** The large thresholds, and the numbers shortly before them. */
  readonly near = new Set<number>();
  #branches = 0;

  constructor(
    readonly goals: Goals,
    public deadline: Deadline,
    /** Replaces `deadline` while there is a lead. */
    public patience: Deadline,
    moreChoices: readonly number[] = [],
  ) {
    const thresholds = thresholdsOf(goals.model).sort((a, b) => Math.abs(b) - Math.abs(a));
    this.choices = [...withNeighbours(thresholds).slice(0, MAX_NUMBERS), ...moreChoices];
    this.runner = new Runner(goals.model, this.choices);
    this.starts = statesOf(this.runner.expand(undefined)).map((state) => ({ state }));
    this.thresholds = thresholds.filter((each) => Math.abs(each) >= MIN_THRESHOLD);
    for (const threshold of this.thresholds)
      for (const distance of [0, 1, 2]) this.near.add(threshold - distance * Math.sign(threshold));
  }

  get isStopped(): boolean {
    return this.violation !== undefined || (this.hasLead ? this.patience : this.deadline).isOver;
  }

  /** Lists the steps of an actor that change the state. It does not check claims. */
  stepsOf(before: Visit, actor: Actor): Visit[] {
    const visits: Visit[] = [];
    for (const { result } of this.runner.expand(before.state, actor).ends) {
      if (result instanceof State && ++this.#branches % SAMPLED_BRANCH === 0) {
        // The interpreter counts one node for copying and hashing a long sequence. Measuring each would cost as much.
        const changed = result.values.filter((value, slot) => value !== before.state.values[slot]);
        spend("interpretedNode", SAMPLED_BRANCH * countNumbers(changed));
      }
      if (!(result instanceof State)) this.violation ??= { goal: "errors", visit: before };
      else if (!result.equals(before.state))
        visits.push({ state: result, before, move: { actor, branch: visits.length } });
    }
    return visits;
  }

  /** Makes a move, or the nearest one that its actor has. */
  follow(before: Visit, { actor, branch }: Move): Visit | undefined {
    const visits = this.stepsOf(before, actor);
    return visits[branch] ?? visits.at(-1);
  }

  check(visit: Visit): void {
    for (const goal of this.goals.open) {
      const truth = this.runner.truthOf(goal, visit.before?.state, visit.state);
      if (truth !== true && truth !== undefined) this.violation ??= { goal, visit };
    }
  }

  /** Searches breadth first, and returns the visited states. States with the same hash count as one. */
  spread(from: readonly Visit[], maxStates: number): Visit[] {
    const queue = [...from];
    const seen = new Set(from.map(({ state }) => state.hash));
    for (const before of queue) {
      if (queue.length >= maxStates || this.isStopped) break;
      for (const visit of this.runner.actors.flatMap((actor) => this.stepsOf(before, actor))) {
        this.check(visit);
        if (!seen.has(visit.state.hash)) queue.push(visit);
        seen.add(visit.state.hash);
      }
    }
    return queue;
  }

  /** Searches the neighbourhood of a state. That of a large state gets fewer visits. */
  lookAround(visit: Visit, maxStates = STATES_AT_THRESHOLD): void {
    this.check(visit);
    this.spread([visit], maxStates / costOf(visit) ** 2);
  }

  /**
   * Extends a path by at most `length` steps. Returns its end, or undefined if no step was enabled. A counter that
   * wraps often needs a race at that moment, so all steps are tried where a number first comes near a threshold.
   *
   * @param passed the numbers of `near` at which that is not done again
   */
  run(start: Visit, length: number, step: (from: Visit) => Visit | undefined, passed: Set<number>): Visit | undefined {
    if (this.isStopped) return start;
    let [last, taken, cost, unchecked] = [start, 0, 1, 0];
    const successorsOf = (from: Visit): Visit[] => [step(from)].filter((visit) => visit !== undefined);
    for (const visit of walkFrom(start, successorsOf, first, length)) {
      if (++unchecked >= cost) unchecked = 0;
      if (unchecked === 0) this.check(visit);
      if (taken % 16 === 0) cost = costOf(visit);
      if (this.#passesThreshold(last.state, visit.state, passed)) this.lookAround(last);
      last = visit;
      if (++taken < length && this.isStopped) return last;
    }
    if (taken >= length) return last;
    if (taken > STATES_AT_THRESHOLD / 10) this.lookAround(last);
    return undefined;
  }

  #passesThreshold(before: State, state: State, passed: Set<number>): boolean {
    const { size } = passed;
    if (size === this.near.size) return false;
    state.values.forEach((value, slot) => {
      if (value !== before.values[slot]) eachNumber(value, (number) => this.near.has(number) && passed.add(number));
    });
    return passed.size > size;
  }
}
