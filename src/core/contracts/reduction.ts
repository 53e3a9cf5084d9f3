import type { Count } from "./datum.js";

/** What the option `reduce` did. */
export interface ReductionUsed {
  /** The locals that were reset where they are dead, named as in `Trace.variables`. */
  readonly locals: readonly string[];
  /** The FIFO channels for which orders of steps were left out. */
  readonly channels?: readonly string[] | undefined;
  /** True if that may have made a trace longer than the shortest one. */
  readonly mayHaveLongTraces?: boolean | undefined;
  /** Why the spec was searched as it is written, as a clause. Undefined if the counts are of reduced states. */
  readonly unreduced?: string | undefined;
}

/** The symmetric types, and whether the search visited one state of each orbit. */
export interface SymmetryUsed {
  readonly types: readonly string[];
  /** Number of permutations, which is the maximum size of an orbit. */
  readonly permutations: Count;
  /** Why every state was visited, as a clause. Undefined if the counts are of orbits. */
  readonly unreduced: string | undefined;
}
