/**
 * The compiled inductive step of a predicate. It can be sent to a thread. The module imports `env.memory`. It holds one
 * state, and exports:
 *
 *   chooseN(index)            gives cell N a value, after all earlier cells
 *   visitN(choices) → number  visits the values of cell N that are left in the range, each with all later cells.
 *                             Returns the number of unused choices, or `STOPPED`
 *   rehash()                  if expressions intern values: see heap-layout.ts
 */
export interface InductionCode {
  readonly module: Uint8Array<ArrayBuffer>;
  /** The address of the range that `visitN` advances. */
  readonly range: number;
  /** The first address after its own memory. */
  readonly end: number;
  /** Number of values of each cell. */
  readonly sizes: readonly number[];
}

/** No choice is left, or the range has failed. */
export const STOPPED = -1;

/** `failed`: the range has stopped at a complete state that the interpreter has to explain. */
export const rangeStatus = { open: 0, done: 1, failed: 2 } as const;

/** Indices of the doubles at the head of a range. `depth` is the cell to choose next. */
export const rangeField = { status: 0, depth: 1, satisfying: 2, steps: 3 } as const;
export const RANGE_HEAD_BYTES = 32;

/** The head is followed by two arrays with a word for each cell: `ChoiceRange.chosen` and `ChoiceRange.ends`. */
export function rangeBytes(cells: number): number {
  return RANGE_HEAD_BYTES + 8 * cells;
}
