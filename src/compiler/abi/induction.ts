/**
 * The compiled inductive step of a predicate. It can be sent to a thread. The module imports `env.memory`. Its exports
 * work on the state at the address `state`:
 *
 *   cellN() → truth         evaluates the parts of the predicate for cell N, if it has any (`InductionChoices.parts`)
 *   checkSteps() → number   counts the steps of the state, or returns `NOT_PRESERVED`
 *   rehash()                if expressions intern values: see heap-layout.ts
 */
export interface InductionCode {
  readonly module: Uint8Array<ArrayBuffer>;
  readonly state: number;
  /** The first address after its own memory. */
  readonly end: number;
  /** Number of values of each cell. */
  readonly sizes: readonly number[];
  /** The state in which each cell has its first value. */
  readonly first: Uint32Array;
  /** For each cell and each of its values, the bits in which the state then differs from `first`. */
  readonly differences: readonly Uint32Array[];
}

/** A branch ends in an error, or the predicate is not true after it. */
export const NOT_PRESERVED = -1;
