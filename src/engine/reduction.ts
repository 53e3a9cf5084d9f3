/** What the option `reduce` did. */
export interface ReductionUsed {
  /** The locals that were reset where they are dead, named as in `Trace.variables`. */
  readonly locals: readonly string[];
  /** Why the spec was searched as it is written, as a clause. Undefined if the counts are of reduced states. */
  readonly unreduced?: string | undefined;
}
