import type { Counters, Symmetry } from "../contracts/engine.js";
import type { SearchCounters } from "../contracts/search-counters.js";
import type { PathState } from "../search/path.js";
import type { Verdicts } from "../search/verdicts.js";

/** What the verdicts need of a search. States are numbered in the order in which they were found. */
export interface Searched<S> {
  readonly counters: SearchCounters;
  readonly verdicts: Verdicts<S, number>;
  /** Counts of what was evaluated, if the engine of the claims does not have them. */
  readonly evaluations?: Counters;
  /** True if the plain engine itself has found the violations. With effects, it might not find them again. */
  readonly isPlain?: boolean | undefined;
  /** Defined if states stand for their orbits. */
  readonly symmetry?: Symmetry<S> | undefined;
  /** True if the symmetry has passed its test on a sample of the states (check/verify-symmetry.ts). */
  readonly isSymmetryVerified?: boolean | undefined;
  /** Returns a shortest path to the state. */
  path(number: number): readonly PathState<S>[];
}
