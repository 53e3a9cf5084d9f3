import type { EndedSearch } from "../../../core/contracts/engine.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { endingsOf, TlaSystem } from "../system.js";
import { type Cursor, Cursors, isCounter, mainCursors } from "./cursors.js";

/** A search for the furthest record takes this many steps more than the check, and keeps at most that many states. */
const EXTRA_STEPS = 200_000;
const MAX_STATES = 500_000;

/** Finds how far a spec gets in its logs. */
export class LogProgress {
  readonly cursors: Cursors;
  /** The cursors that follow a log. Until `furthest` has run, all uses of those that may. */
  main: readonly Cursor[];
  /** True if some branches of the furthest states were not followed. */
  isPartial = false;
  readonly #system: TlaSystem;

  constructor(readonly machine: Machine) {
    const { evaluator, instances, spec } = machine;
    this.cursors = new Cursors(machine);
    this.#system = new TlaSystem(machine, [], []);
    const actions = [
      ...instances.map(({ term }) => term),
      ...spec.actionConstraints.map(({ expr }) => evaluator.term(expr)),
    ];
    this.main = actions.flatMap((term) => this.cursors.in(term));
    if (this.main.length === 0) this.main = actions.flatMap((term) => this.cursors.in(term, false, true));
    if (this.main.length === 0)
      this.main = spec.constraints.flatMap(({ expr }) => this.cursors.in(evaluator.term(expr), true));
  }

  /** Returns the states that have read the most records, and loads the first. Empty if it finds no log. */
  furthest(states: readonly State[]): readonly State[] {
    const { machine } = this;
    if (states[0] === undefined) return [];
    load(machine, states[0]);
    this.main = mainCursors(this.main).filter((cursor) => {
      const moves = states.map(
        (state) => this.position(state, [cursor]) - this.position(state.before ?? state, [cursor]),
      );
      const isForward = moves.every((move) => move >= 0 && (move <= 1 || !cursor.isPrimed));
      const levels = new Set(states.filter((_, at) => moves[at] !== 0).map(({ level }) => level));
      return isForward && (levels.size > 1 || isCounter(machine.evaluator, cursor));
    });
    const most = states.reduce((best, state) => Math.max(best, this.position(state)), 0);
    const found = this.main.length === 0 ? [] : states.filter((state) => this.position(state) === most);
    if (found[0] !== undefined) load(machine, found[0]);
    return found;
  }

  /** Loads a state, and returns the sum of the indices there. */
  position(state: State, cursors = this.main): number {
    load(this.machine, state);
    return cursors.reduce((sum, cursor) => sum + cursor.index(), 0);
  }

  /** Returns the index of the first constraint or action constraint that excludes a state. */
  excluding(state: State): number | undefined {
    for (let at = 0; at < this.#system.constraints; at++) if (this.#system.constraint(at, state) !== true) return at;
    return undefined;
  }

  /**
   * Returns all reachable states, or none if they are not known. A check that ends in a dead end has not seen whether
   * another behaviour goes on, so the search is repeated without claims.
   */
  reachable({ exact, counts }: CheckResult, { states, stop }: EndedSearch<State>): readonly State[] {
    if (exact && states !== undefined) return states();
    if (counts.states > MAX_STATES) return [];
    const { found, isComplete } = this.search(counts.initial + counts.steps + EXTRA_STEPS, stop);
    return isComplete ? found : [];
  }

  /** Returns the states that this many steps reach, breadth first. It has none if they depend on the search. */
  search(steps: number, stop = () => false): { readonly found: readonly State[]; readonly isComplete: boolean } {
    const { machine } = this;
    const { volatileReads } = machine.effects;
    const visited = new Map<number, State[]>();
    const isNew = (state: State): boolean => {
      const bucket = visited.getOrInsert(this.#system.hash(state), []);
      return !bucket.some((each) => this.#system.equals(each, state)) && bucket.push(state) > 0;
    };
    const found: State[] = [];
    let left = steps;
    const add = (state: State | undefined): boolean => {
      if (state === undefined || found.length > MAX_STATES) left = 0;
      else if (this.excluding(state) === undefined && isNew(state)) found.push(state);
      return --left > 0;
    };
    this.#system.initial({ state: add, fault: () => add(undefined) });
    let isComplete = true;
    for (const state of found) {
      isComplete = left > 0 && !stop() && endingsOf(machine, state, left).every(({ next }) => add(next));
      if (!isComplete) break;
    }
    return { found: machine.effects.volatileReads === volatileReads ? found : [], isComplete };
  }
}

/** True if a search is known to have reached the end of its logs. */
export function hasReadAll(machine: Machine, { states }: EndedSearch<State>): boolean {
  const progress = new LogProgress(machine);
  const isKnown = progress.furthest(states?.() ?? []).length > 0;
  return isKnown && progress.main.every((cursor) => cursor.index() > cursor.records.length);
}
