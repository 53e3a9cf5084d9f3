import type { ActionCounts } from "../../../core/contracts/search-counters.js";
import { Words } from "../runtime/word-list.js";
import type { SearchContext } from "./slow-path.js";
import { cell } from "./worker/memory-map.js";

/*
 * Counts the steps and the new states of each transition. A record has no room for its transition, so the workers list
 * those of all branches. For example, a state that was first reached by branch 2 of state 7 counts for the third entry
 * of that state.
 */

/** Stands for the transition of a branch that ends in an error. */
const NO_STEP = -1;

export class CountedActions {
  readonly #context: SearchContext;
  readonly #counts: ActionCounts;
  /** The transitions of the branches that are not counted yet, and where those of each state from `#first` on begin. */
  readonly #transitions = new Words();
  readonly #starts = new Words();
  #first = 0;
  /** The found states and the steps that are counted. */
  #found = 0;
  #steps = 0;

  constructor(context: SearchContext, counts: ActionCounts) {
    this.#context = context;
    this.#counts = counts;
  }

  /** Adds the branches of a batch that the fast path has expanded. */
  addBatch(first: number, count: number): void {
    const { plan, worker } = this.#context.workers;
    const { views } = worker;
    const [size, positions] = [views.get(cell.block), views.get(cell.blockPositions)];
    for (let at = 0, from = 0; at < count; at++) {
      if (at % size === 0) from = plan.branchTransitions / 4 + (at / size) * positions;
      const branches = views.get(plan.branches + 4 * at);
      this.#begin(first + at);
      this.#transitions.append(views.words, from, branches);
      from += branches;
    }
  }

  /** Adds the next branch of a state on the slow path. */
  addBranch(state: number, transition = NO_STEP): void {
    this.#begin(state);
    this.#transitions.push(transition);
  }

  /**
   * Counts what was added, unless it has candidates that may still be new. The search can end inside a batch, so its
   * counter of steps says how many of them count.
   *
   * @throws DiskError
   */
  settle(): void {
    const { counters, foundStates, delayed } = this.#context;
    if (counters.end === "memory" || counters.end === "disk" || (!counters.end && delayed.batches.length > 0)) return;
    const [transitions, starts] = [this.#transitions.used, this.#starts.used];
    const isExcluded = new Uint8Array(1);
    for (; this.#found < foundStates.length; this.#found++) {
      const { from, branch } = foundStates.predecessors.arrival(this.#found);
      if (from === undefined) continue;
      foundStates.excluded?.read(this.#found, isExcluded);
      if (!isExcluded[0])
        this.#counts.add(transitions[(starts[from - this.#first] as number) + branch] as number, 0, 1);
    }
    for (let at = 0; at < transitions.length && this.#steps < counters.steps; at++) {
      if (transitions[at] === NO_STEP) continue;
      this.#counts.add(transitions[at] as number, 1, 0);
      this.#steps += 1;
    }
    this.#first += starts.length;
    this.#transitions.length = 0;
    this.#starts.length = 0;
  }

  /** The states before this one may have had no branch. */
  #begin(state: number): void {
    while (this.#first + this.#starts.length <= state) this.#starts.push(this.#transitions.length);
  }
}
