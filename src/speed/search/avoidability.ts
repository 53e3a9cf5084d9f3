import type { Fault, TransitionSystem } from "../../core/contracts/transition-system.js";
import { NOWHERE, VisitedSet } from "../../core/search/visited-set.js";
import { isInConstraints } from "./traversal.js";

/*
 * Decides from which states something forbidden is still avoidable: from those with a behaviour that never reaches it,
 * and that is infinite or ends in a state without a step that changes something. They are the greatest set of states
 * that are not forbidden and have either no step, or an allowed step into the set. That is the formula EG of Clarke,
 * Emerson and Sistla, "Automatic verification of finite-state concurrent systems using temporal logic specifications",
 * TOPLAS 8(2), 1986. Fairness is ignored.
 *
 * A depth-first search from the given state decides this without the whole graph. The answer is yes as soon as the
 * search finds a state without steps, a state on its own path (a loop), or a state whose answer is yes. Then it is yes
 * for all states on the path. If all steps of a state were followed without success, its answer is no: the states
 * behind it are decided, and no loop leads through them.
 */

export type Avoidable = "unknown" | "yes" | "open" | "no";

/** The states, steps or errors to avoid. A missing predicate allows all. */
export interface Forbidden<S> {
  state?(state: S): boolean;
  step?(before: S, after: S): boolean;
  error?(fault: Fault): boolean;
}

interface Visit {
  readonly number: number;
  /** The successors by allowed steps. */
  readonly next: readonly number[];
  at: number;
  /** True if a step led to an open state. */
  isOpen: boolean;
}

export class Avoidance<S> {
  readonly #system: TransitionSystem<S>;
  readonly #forbidden: Forbidden<S>;
  readonly #maxStates: number;
  readonly #store: VisitedSet<S>;
  readonly #verdicts: Avoidable[] = [];
  readonly #path: Visit[] = [];
  readonly #onPath = new Set<number>();

  /** @param maxStates number of states after which the search gives up */
  constructor(system: TransitionSystem<S>, forbidden: Forbidden<S>, maxStates: number) {
    this.#system = system;
    this.#forbidden = forbidden;
    this.#maxStates = maxStates;
    this.#store = new VisitedSet(system);
  }

  /** Returns the verdict so far. */
  of(state: S): Avoidable {
    return this.#verdict(this.#number(state));
  }

  /** Decides a state, one search step per iteration. Decides nothing more once the limit is reached. */
  *advance(state: S): Generator<undefined, Avoidable> {
    const first = this.#number(state);
    if (this.#verdict(first) === "unknown") this.#enter(first);
    while (this.#path.length > 0 && this.#store.size <= this.#maxStates) {
      this.#follow();
      yield;
    }
    this.#leaveAll("unknown");
    return this.#verdict(first);
  }

  #number(state: S): number {
    return this.#store.add(state, NOWHERE, 0);
  }

  #verdict(number: number): Avoidable {
    return this.#verdicts[number] ?? "unknown";
  }

  #follow(): void {
    const visit = this.#path.at(-1);
    if (visit === undefined) return;
    const next = visit.next[visit.at++];
    if (next === undefined) {
      this.#path.pop();
      this.#onPath.delete(visit.number);
      const verdict = visit.isOpen ? "open" : "no";
      this.#verdicts[visit.number] = verdict;
      this.#applyVerdict(verdict);
      return;
    }
    if (this.#onPath.has(next)) this.#leaveAll("yes");
    else if (this.#verdict(next) === "unknown") this.#enter(next);
    else this.#applyVerdict(this.#verdict(next));
  }

  /** Applies the verdict of a successor to the last state on the path. */
  #applyVerdict(verdict: Avoidable): void {
    const visit = this.#path.at(-1);
    if (verdict === "yes") this.#leaveAll("yes");
    else if (visit !== undefined) visit.isOpen ||= verdict === "open";
  }

  #leaveAll(verdict: Avoidable): void {
    for (const { number } of this.#path) this.#verdicts[number] = verdict;
    this.#path.length = 0;
    this.#onPath.clear();
  }

  #enter(number: number): void {
    const state = this.#store.state(number);
    const next = this.#forbidden.state?.(state)
      ? "no"
      : isInConstraints(state, this.#system)
        ? this.#allowed(state)
        : "open";
    if (typeof next === "string") {
      this.#verdicts[number] = next;
      this.#applyVerdict(next);
    } else {
      this.#path.push({ number, next, at: 0, isOpen: false });
      this.#onPath.add(number);
    }
  }

  /**
   * Returns the successors by allowed steps that change something. Returns "yes" if a behaviour may end here: no step
   * changes anything, and nothing is forbidden. Crashes do not count for that, because nothing forces them.
   */
  #allowed(state: S): readonly number[] | "yes" {
    return this.#system.hasCrashes && this.#successorsOf(state, true) === "yes"
      ? "yes"
      : this.#successorsOf(state, false);
  }

  #successorsOf(state: S, omitsCrashes: boolean): readonly number[] | "yes" {
    const next = new Set<number>();
    let isEnd = true;
    this.#system.successors(state, {
      omitsCrashes,
      step: (after) => {
        const isForbidden = this.#forbidden.step?.(state, after) === true;
        if (isForbidden || !this.#system.equals(state, after)) isEnd = false;
        if (!isForbidden && !this.#system.equals(state, after)) next.add(this.#number(after));
        return true;
      },
      fault: (fault) => {
        if (this.#forbidden.error?.(fault) === true) isEnd = false;
        return true;
      },
    });
    return isEnd ? "yes" : [...next];
  }
}
