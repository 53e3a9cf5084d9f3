import type { ProofProgress } from "./result.js";

export const DEFAULT_PROOF_SECONDS = 120;

export interface ProofOptions {
  /** Default: the invariants, step invariants and `step refines` that the model checks. */
  readonly claims?: readonly string[] | undefined;
  /** The names of constants that are integers or sets. The proof then counts for all their values. */
  readonly every?: string | readonly string[] | undefined;
  /** Stops the proof after this time, and has no other effect on it. Default 120. */
  readonly seconds?: number | undefined;
  /** Adds `ProofResult.smt`. */
  readonly smt?: boolean | undefined;
  /** Called whenever the activity or a verdict changes. */
  readonly onProgress?: ((progress: ProofProgress) => void) | undefined;
}

/** The options that only the parts of Everystep pass. */
export interface ProverOptions extends ProofOptions {
  /** True if a complete search does not count as a proof. */
  readonly isInductionOnly?: boolean | undefined;
  /** The seconds of work that induction gets after a complete search has settled all claims. */
  readonly spareSeconds?: number | undefined;
}
