import type { Count } from "./datum.js";

/** Why a search has ended. */
export type End = "exhausted" | "violation" | "max-states" | "max-depth" | "stopped" | "memory" | "disk" | "cluster";

/**
 * Whether an expanded state may not terminate, and has no successor but itself. It is `unknown` if an uninterrupted
 * search on one machine might have seen one.
 */
export type Standstill = "seen" | "none" | "unknown" | "unwatched";

/** The `failure` of a search that the spec itself has stopped. */
export const EXIT_REQUESTED = "exit requested";

/** A transition with very many branches in one state. */
export interface WideStep {
  readonly transition: number;
  readonly branches: number;
  /** False if that state is not completely expanded. */
  readonly isComplete: boolean;
}

export interface ActionCount {
  /** The steps that a search or some walks have checked. */
  readonly steps: number;
  /** Those that have led to a state inside the constraints. In a search, that state also has to be new. */
  readonly states: number;
}

/** An `ActionCount` for each transition. */
export class ActionCounts {
  /** Two for each transition. */
  readonly cells: Float64Array;

  constructor(transitions: number) {
    this.cells = new Float64Array(2 * transitions);
  }

  of(transition: number): ActionCount {
    return { steps: this.cells[2 * transition] ?? 0, states: this.cells[2 * transition + 1] ?? 0 };
  }

  add(transition: number, steps: number, states: number): void {
    const { cells } = this;
    cells[2 * transition] = (cells[2 * transition] as number) + steps;
    cells[2 * transition + 1] = (cells[2 * transition + 1] as number) + states;
  }

  /** Adds the `cells` of other counts. */
  addAll(cells: Float64Array): void {
    for (let at = 0; at < cells.length; at += 2) this.add(at / 2, cells[at] as number, cells[at + 1] as number);
  }
}

/** What a hunt has done, beyond the steps and the depth in `CheckResult.counts`. */
export interface HuntDetails {
  /** The number of steps after which the search by rarity last met a new situation, if it has run. */
  readonly lastNewSituation?: Count | undefined;
  readonly actions: readonly HuntedAction[];
}

/** An action, a label of a process, or the losses of a channel. */
export interface HuntedAction {
  readonly name: string;
  readonly steps: Count;
  /** If it was never taken: the conditions that have stopped it in a sample of the states, the most frequent first. */
  readonly stoppedBy?: readonly Obstacle[] | undefined;
}

/** A condition, as in `Wait`, and the number of branches that it has stopped. */
export interface Obstacle {
  readonly line: Count;
  readonly file?: string | undefined;
  readonly text: string;
  readonly count: Count;
}

/** Counters of a search. Wherever a search ends, they do not depend on the engine. */
export class SearchCounters {
  /** Distinct states that satisfy all constraints, and those that do not (`outside`). */
  states = 0;
  initial = 0;
  outside = 0;
  steps = 0;
  /** Number of states on the longest of the shortest paths. */
  depth = 0;
  /** Completely expanded states that satisfy all constraints. */
  expanded = 0;
  /** The level that is being expanded: 1 for the initial states, 0 while they are being found. */
  level = 0;
  /** True if the search has entered that level, and expanded none of its states yet. */
  isAtStartOfLevel = false;
  /** Undefined only while the search runs. */
  end: End | undefined;
  /**
   * The system's error code if the disk fails, why a cluster has, or `NUMBERS_EXHAUSTED`
   * (speed/search/packed/search.ts).
   */
  failure: string | undefined;
  /** True if the search ended between two branches of one state. It cannot be resumed then. */
  hasPartialExpansion = false;
  /** True if the memory that ended the search was the stack. */
  isStackExhausted = false;
  /** True if a memoised result has differed from a plain evaluation. Then no result of the search counts. */
  hasWrongMemo = false;
  /** Of two sets of messages, in a covering search. They can grow with the square of its states. */
  comparisons = 0;
  standstill: Standstill = "unwatched";
  /** See branch-counter.ts. */
  wideStep: WideStep | undefined;
  /** The branches of the initial predicate so far. Several may have the same state. A resumed search lists none. */
  initialBranches = 0;
  /** Defined on request: see `BreadthOptions`. */
  actions: ActionCounts | undefined;
  #onFirstLevel: (() => void) | undefined;
  #hasPassedInitialStates = false;

  /** States that satisfy all constraints and are not completely expanded. */
  get unexplored(): number {
    return this.states - this.expanded;
  }

  isAtDepthLimit(maxDepth: number | undefined): boolean {
    return maxDepth !== undefined && this.level >= maxDepth && this.unexplored > 0;
  }

  /** False if the search may have ended among the initial states. No state is expanded before all are found. */
  get hasAllInitialStates(): boolean {
    const hasEndedLater = this.end === "exhausted" || this.end === "max-depth";
    return this.#hasPassedInitialStates || hasEndedLater || this.steps + this.expanded > 0;
  }

  /** Must be called after the enumeration of the initial states, also if the search has ended among them. */
  enterFirstLevel(): void {
    this.level = 1;
    this.initial = this.states;
    this.#hasPassedInitialStates = this.end === undefined;
    this.#onFirstLevel?.();
  }

  /** Calls the listener at the end of `enterFirstLevel`. */
  onFirstLevel(listener: () => void): void {
    this.#onFirstLevel = listener;
  }

  /** Counts a batch that was expanded completely. */
  addBatch({ steps, expanded }: { readonly steps: number; readonly expanded: number }): void {
    this.steps += steps;
    this.expanded += expanded;
  }

  /** Counts `count` new states, `inside` of which satisfy all constraints. */
  addFound(count: number, inside: number): void {
    this.states += inside;
    this.outside += count - inside;
    if (inside > 0) this.depth = Math.max(this.depth, this.level + 1);
  }
}
