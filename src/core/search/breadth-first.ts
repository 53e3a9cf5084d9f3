import { BranchCounter } from "../contracts/branch-counter.js";
import { ActionCounts, EXIT_REQUESTED, SearchCounters } from "../contracts/search-counters.js";
import type { Fault, StepVisitor, TransitionSystem } from "../contracts/transition-system.js";
import { type PathState, pathTo } from "./path.js";
import { Verdicts } from "./verdicts.js";
import { NOWHERE, VisitedSet } from "./visited-set.js";

/*
 * Breadth-first search. A state gets its number when it is found, and states are expanded in the order of their
 * numbers. So the numbers are the queue, and a level (the states at equal distance from the initial ones) is an
 * interval of them. The first path to a state is a shortest one, and the first state that violates a claim is a nearest
 * one. If the system enumerates in a fixed order, every run gives the same result.
 *
 * A state is checked once, when it is found: first invariants and reachables, then constraints. A state outside a
 * constraint stays in the visited set, so that it is counted once, but it is not among `states` and is not expanded. If
 * its invariants read more than the state, they are checked at each visit, as in TLC.
 *
 * Expanding a state enumerates its branches. A branch ends in a successor, known or new, and is a step; or it ends in
 * an error, and is a violation. A state inside the constraints without any branch is a deadlock unless it may
 * terminate. A state whose branches all end in errors is no deadlock. Step invariants are checked on each step, before
 * its successor is looked up.
 *
 * A violation ends the search unless `continueAfterViolation` is set. Then all states are visited, and each claim has
 * the first state that decided it. A limit also ends the search. Then one state may be expanded in part, and is among
 * `unexplored`.
 *
 * If the system asks for it, the newest state is expanded first. Then paths are not shortest, and no depth is limited.
 */

export interface BreadthOptions {
  readonly continueAfterViolation: boolean;
  /** The most states; finding one more ends the search. */
  readonly maxStates?: number | undefined;
  /** The most states on a path. States at this depth are checked and not expanded. */
  readonly maxDepth?: number | undefined;
  /** Evaluates decided claims to the end of the level, so that errors do not depend on the order in a level. */
  readonly isDecidedByLevel?: boolean | undefined;
  /** True to keep `SearchCounters.actions`. A packed search can do so only for TLA+, and not after a resume. */
  readonly countsActions?: boolean | undefined;
  /** Called regularly, also while a state is expanded. True ends the search. */
  readonly stop?: (() => boolean) | undefined;
  /** Called with a `Progress.activity` before work that finds no states, and without one after the initial states. */
  readonly onActivity?: ((activity?: string) => void) | undefined;
}

const SUCCESSORS_BETWEEN_STOP_CHECKS = 32;

export class BreadthFirst<S> {
  readonly store: VisitedSet<S>;
  readonly verdicts: Verdicts<S, number>;
  readonly counters = new SearchCounters();
  /** For each transition, its steps, and those of them that led to another state. */
  readonly taken: Float64Array;
  readonly changed: Float64Array;

  readonly system: TransitionSystem<S>;
  readonly #options: BreadthOptions;
  /** The next number to expand, and the first number of the next level. */
  #next = 0;
  #levelEnd = 0;
  #untilStopCheck = SUCCESSORS_BETWEEN_STOP_CHECKS;
  readonly #expansion: Expansion<S>;
  /** If the newest state comes first: those below `#next` that are still to be expanded. */
  readonly #stack: { readonly id: number; readonly level: number }[] = [];

  constructor(system: TransitionSystem<S>, options: BreadthOptions) {
    this.system = system;
    this.#options = options;
    this.store = new VisitedSet(system);
    this.verdicts = new Verdicts(system, options.isDecidedByLevel);
    this.taken = new Float64Array(system.transitions.length);
    this.changed = new Float64Array(system.transitions.length);
    if (options.countsActions) this.counters.actions = new ActionCounts(system.transitions.length);
    this.#expansion = new Expansion(this);
  }

  path(number: number): readonly PathState<S>[] {
    return pathTo(this.store, number);
  }

  /** Expands up to `count` more states. The first call also finds the initial states. Returns false at the end. */
  advance(count: number): boolean {
    if (this.counters.level === 0) this.#begin();
    for (let left = count; left > 0 && this.counters.end === undefined; left--) {
      if (this.system.isExitRequested?.()) {
        this.counters.end = "stopped";
        this.counters.failure = EXIT_REQUESTED;
        break;
      }
      const id = this.system.isNewestFirst ? this.#takeNewest() : this.#takeOldest();
      if (id === undefined) break;
      if (!this.store.isOutside(id)) this.#expand(id);
    }
    if (this.counters.end === undefined && this.#options.stop?.()) this.counters.end = "stopped";
    return this.counters.end === undefined;
  }

  /** Adds a successor of `predecessor`, or an initial state. Returns its number, or undefined if the search ended. */
  addState(state: S, predecessor: number, branch: number): number | undefined {
    const known = this.store.size;
    const id = this.store.add(state, predecessor, branch);
    if (id === known) this.#checkState(state, id);
    else if (this.counters.end === undefined && (this.store.isOutside(id) || this.system.isOutsideNow?.(state)))
      this.revisit(state, id, predecessor, branch);
    this.#checkStop();
    return this.counters.end === undefined ? id : undefined;
  }

  /** Checks a step, and adds the state `next` that represents its successor. Returns what `addState` does. */
  addStep(before: S, after: S, next: S, from: number, branch: number): number | undefined {
    this.checkStep(before, after, from, branch);
    return this.addState(next, from, branch);
  }

  /** Checks the claims about steps on a step. */
  checkStep(before: S, after: S, from: number, branch: number): void {
    this.verdicts.step(before, after, { from, branch });
    this.#endIfFailed();
  }

  /** Returns false if the search ended. */
  addError(fault: Fault, predecessor: number, branch: number, transition: number): boolean {
    if (predecessor === NOWHERE) this.verdicts.fault(fault, { kind: "init" }, undefined);
    else this.verdicts.fault(fault, { kind: "step", transition, branch }, predecessor);
    this.#endIfFailed();
    this.#checkStop();
    return this.counters.end === undefined;
  }

  protected checkInvariants(state: S, id: number): void {
    this.verdicts.invariants(state, id);
  }

  /** Handles a further visit of a state outside. If only that fails, a copy of the state keeps its path. */
  protected revisit(state: S, _id: number, predecessor: number, branch: number): void {
    const { store, verdicts } = this;
    if (!this.system.hasVolatileInvariants) return;
    const { count } = verdicts;
    verdicts.invariants(state, store.size);
    if (verdicts.count > count) store.putOutside(store.add(state, predecessor, branch, true));
    this.#endIfFailed();
  }

  #begin(): void {
    const { counters } = this;
    this.system.initial({
      state: (state) => this.addState(state, NOWHERE, counters.initialBranches++) !== undefined,
      fault: (fault) => this.addError(fault, NOWHERE, counters.initialBranches++, 0),
    });
    this.verdicts.endLevel();
    this.counters.enterFirstLevel();
    this.#levelEnd = this.store.size;
    if (this.counters.isAtDepthLimit(this.#options.maxDepth)) this.counters.end ??= "max-depth";
    if (this.counters.end === undefined) this.#options.onActivity?.();
  }

  #takeOldest(): number | undefined {
    return this.#next < this.#levelEnd || this.#enterLevel() ? this.#next++ : undefined;
  }

  #takeNewest(): number | undefined {
    const level = this.#next === 0 ? 1 : this.counters.level + 1;
    while (this.#next < this.store.size) this.#stack.push({ id: this.#next++, level });
    this.verdicts.endLevel();
    const newest = this.#stack.pop();
    if (newest === undefined) this.counters.end = "exhausted";
    else this.counters.level = newest.level;
    return newest?.id;
  }

  #enterLevel(): boolean {
    this.verdicts.endLevel();
    this.#levelEnd = this.store.size;
    this.counters.level += 1;
    if (this.#next === this.#levelEnd) this.counters.end = "exhausted";
    else if (this.counters.isAtDepthLimit(this.#options.maxDepth)) this.counters.end = "max-depth";
    return this.counters.end === undefined;
  }

  #checkState(state: S, id: number): void {
    if (this.counters.states === this.#options.maxStates) {
      this.counters.end ??= "max-states";
      return;
    }
    this.checkInvariants(state, id);
    this.verdicts.reachables(state, id);
    const isInside = this.verdicts.isInside(state, id);
    this.counters.addFound(1, isInside ? 1 : 0);
    if (!isInside) this.store.putOutside(id);
    this.#endIfFailed();
  }

  #expand(id: number): void {
    const state = this.store.state(id);
    const expansion = this.#expansion.of(id, state);
    this.system.successors(state, expansion);
    if (this.counters.end !== undefined) return;
    expansion.counter.endState();
    if (expansion.branches === 0 || this.system.hasCrashes) this.verdicts.checkDeadlock(state, id);
    this.counters.expanded += 1;
    this.#endIfFailed();
  }

  #endIfFailed(): void {
    if (this.verdicts.hasFailed && !this.#options.continueAfterViolation) this.counters.end ??= "violation";
  }

  #checkStop(): void {
    this.#untilStopCheck -= 1;
    if (this.#untilStopCheck > 0) return;
    this.#untilStopCheck = SUCCESSORS_BETWEEN_STOP_CHECKS;
    if (this.#options.stop?.()) this.counters.end ??= "stopped";
  }
}

class Expansion<S> implements StepVisitor<S> {
  readonly #search: BreadthFirst<S>;
  #from = NOWHERE;
  #state: S | undefined;
  /** Number of branches so far, errors included. */
  branches = 0;
  readonly counter: BranchCounter;

  constructor(search: BreadthFirst<S>) {
    this.#search = search;
    this.counter = new BranchCounter(search.system.transitions.length, search.counters);
  }

  of(from: number, state: S): this {
    this.#from = from;
    this.#state = state;
    this.branches = 0;
    return this;
  }

  step(next: S, transition: number, successor?: S): boolean {
    const search = this.#search;
    search.counters.steps += 1;
    this.counter.add(transition);
    search.taken[transition] = (search.taken[transition] ?? 0) + 1;
    const { states } = search.counters;
    const to = search.addStep(this.#state as S, successor ?? next, next, this.#from, this.branches++);
    search.counters.actions?.add(transition, 1, search.counters.states - states);
    const isOther =
      successor === undefined ? to !== this.#from : !search.system.equals(successor, search.store.state(this.#from));
    const isChange = isOther || search.system.haveOtherValues?.(successor ?? next, this.#state as S);
    if (isChange) search.changed[transition] = (search.changed[transition] ?? 0) + 1;
    return to !== undefined;
  }

  fault(fault: Fault, transition: number): boolean {
    return this.#search.addError(fault, this.#from, this.branches++, transition);
  }
}
