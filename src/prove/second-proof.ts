import type { Caveat } from "../engine/remark.js";
import type { Model } from "../steps/model.js";
import type { Problem, ProofInput } from "./problem.js";
import type { ProofResult } from "./result.js";

/** A doubt that a search cannot settle for all sizes, so that it proves the claims again in an edited text. */
export interface SecondProof {
  /** For `ProofProgress`. */
  readonly activity: string;
  appliesTo(model: Model): boolean;
  /** Returns the caveat to report if that proof never returns. */
  leaveOpen(proved: ProvedClaims): Caveat;
  /** Returns undefined if the claims are proved again. */
  answer(proved: ProvedClaims, prove: (input: ProofInput) => Promise<ProofResult>): Promise<Caveat | undefined>;
}

export interface ProvedClaims {
  /** The spec as written. */
  readonly model: Model;
  /** The spec, followed by the lemmas of its proof. */
  readonly problem: Problem;
  readonly claims: readonly string[];
}

/** The seconds of work that the second proof may take beyond the work of the first. */
export const SPARE_WORK = 10;
