import { present } from "../../../core/base/present.js";
import { decodeStates } from "../concrete/decode-states.js";
import { numbersIn } from "../concrete/large-numbers.js";
import { Runner } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import type { System } from "../encode/encode.js";
import type { Branches, FreshState, Unknown } from "../encode/system.js";
import type { Session, Solution } from "../solver/session.js";
import { and, not, type Scalar, some, type Term } from "../terms/term.js";
import { pathOf, type Visit } from "./explorer.js";
import type { Goal, Goals } from "./replay.js";

/*
 * Bounded model checking (Biere, Cimatti, Clarke and Zhu, TACAS 1999). It finds short counterexamples that need
 * particular values from large ranges. From far states, it finds those that first need many repetitions of a cycle.
 */

const MAX_DEPTH = 64;
const MAX_FAR_DEPTH = 8;

/** Reachable states that replace the initial ones, and the numbers from large ranges that their paths choose. */
export interface FarStarts {
  readonly visits: readonly Visit[];
  readonly choices: readonly number[];
}

export class Unrolling {
  readonly #states: FreshState[] = [];
  /** The branches into each state, and those out of the last one. */
  readonly #levels: (readonly Branches[])[];

  constructor(
    readonly system: System,
    readonly session: Session,
    readonly goals: Goals,
    readonly far?: FarStarts,
  ) {
    session.assert(system.assumptions);
    const arrivalAt = ({ state }: Visit): Branches => {
      return { choices: [], guard: true, unblocked: true, next: system.liftState(state.values), faults: [] };
    };
    this.#levels = [far?.visits.map(arrivalAt) ?? [system.initial()]];
  }

  get #isFinished(): boolean {
    return this.#states.length >= (this.far ? MAX_FAR_DEPTH : MAX_DEPTH) || this.goals.isSettled;
  }

  /** Continues at the depth that the last call has reached. */
  search(deadline: Deadline): void {
    while (!this.#isFinished && !deadline.isOver) {
      const violations = [...this.goals.open, "errors" as const].map((goal) => ({ goal, term: this.#violation(goal) }));
      const query = some(violations.map(({ term }) => term));
      const answer = query === false ? undefined : this.session.check([query], { ...deadline.limits, confirm: false });
      if (answer?.kind === "unknown") return;
      if (answer?.kind !== "sat" || !this.#offer(answer.solution)) this.#extend();
    }
  }

  #violation(goal: Goal): Term {
    if (goal === "errors") {
      const faults = present(this.#levels.at(-1)).flatMap((branches) => branches.faults);
      return some(faults.filter(({ kind }) => kind !== "room").map(({ condition }) => condition));
    }
    const [before, last] = [this.#states.at(-2), this.#states.at(-1)];
    const { kind } = present(this.system.model.claims[goal]);
    if (last === undefined || (before === undefined && (this.far || kind === "step invariant"))) return false;
    const isOfState = before === undefined || kind === "invariant" || kind === "inductive invariant";
    return not(isOfState ? this.system.claim(goal, last) : this.system.claim(goal, before, last));
  }

  #extend(): void {
    const { system } = this;
    const state = system.freshState(`s${this.#states.length}`);
    const arrivals = present(this.#levels.at(-1)).map(({ guard, next }) => and(guard, system.equalStates(next, state)));
    this.session.assert(and(state.wellFormed, some(arrivals)));
    this.#states.push(state);
    this.#levels.push(system.steps(state));
  }

  /** Returns true if the solution is a counterexample to some goal. */
  #offer(solution: Solution): boolean {
    const numbersOf = (unknown: Unknown): Scalar[] =>
      "operator" in unknown
        ? [solution.value(unknown)]
        : solution.entries(unknown).flatMap(({ keys, value }) => [...keys, value]);
    const distinct = (unknowns: readonly Unknown[]): number[] =>
      [...new Set(unknowns.flatMap(numbersOf))].filter((value) => typeof value === "number");
    const isTaken = ({ guard, faults }: Branches) =>
      solution.value(some([guard, ...faults.map(({ condition }) => condition)]));
    const choices = this.#levels.flat().flatMap((branches) => (isTaken(branches) ? branches.choices : []));
    const integers = distinct([...choices, ...this.#states.flatMap(({ unknowns }) => unknowns.flat())]);
    const states = decodeStates(this.system, this.#states, solution, integers);
    if (states === undefined) return false;
    const start = this.far?.visits.find(({ state }) => states[0]?.equals(state));
    const path = start ? [...pathOf(start).map(({ state }) => state), ...states.slice(1)] : states;
    const numbers = [...distinct(choices), ...numbersIn(states), ...(this.far?.choices ?? [])];
    // A step that chooses a function mostly stores it.
    return [start ? [present(path[0]), ...states] : states, []].some((stored) => {
      const runner = new Runner(this.goals.model, numbers, undefined, stored);
      // The solver only approximates a product, so an earlier depth may have had a violation that did not replay.
      const pathFor = (goal: Goal) => {
        if (goal === "errors" || start) return path;
        const end = path.findIndex((state, at) => runner.truthOf(goal, path[at - 1], state) === false);
        return end < 0 ? path : path.slice(0, end + 1);
      };
      const goals = [...this.goals.open, "errors" as const];
      return goals.filter((goal) => this.goals.offer(goal, pathFor(goal), runner)).length > 0;
    });
  }
}
