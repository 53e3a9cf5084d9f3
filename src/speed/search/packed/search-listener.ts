export const MAX_SAMPLED_BRANCHES = 256;

export interface SampledState {
  /** See `StateStorage.idReader`. */
  readonly ids: Int32Array;
  /** See `StateStorage.hasRightKey`. */
  readonly hasWrongKey: boolean;
}

/** A state with its first `MAX_SAMPLED_BRANCHES` successors, as compiled code finds them. */
export interface Expansion extends SampledState {
  /** Undefined if the state is outside a constraint. */
  readonly successors: readonly (SampledState & { readonly isInside: boolean })[] | undefined;
}

/** Receives the events of a search in its order. A method that returns true ends the search. */
export interface SearchListener {
  /** For `kind` and `truth`, see speed/abi/abi.ts. `number` is the state's. */
  onVerdict(kind: number, index: number, truth: number, number: number): boolean;
  /** Reports a step on which a step invariant is not true. */
  onStepVerdict(index: number, truth: number, from: number, branch: number): boolean;
  /** Reports an error in a branch of a state. `number` is -1 if the branch leads to an initial state. */
  onError(number: number, branch: number, transition: number, location: number): boolean;
  /** Receives some states after their expansion. Only for a search that ends at its first error. */
  onSample?(expansion: Expansion): void;
  /** Is told the number of states of each level, and returns true if it wants one of them as a sample. */
  wantsSample?(states: number): boolean;
  /** Reports that all states of a level are found. */
  onLevelEnd(): void;
  /** Reports a state without successors. `truth` is the result of `mayTerminate`, which is not 1. */
  onDeadlock(number: number, truth: number): boolean;
}
