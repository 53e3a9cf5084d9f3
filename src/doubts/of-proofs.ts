import { crashAtDone } from "./crashes/proof.js";
import type { SecondProof } from "./second-proof.js";

/** The doubts that need a proof of their own. Only the prover loads them. */
export const SECOND_PROOFS: readonly SecondProof[] = [crashAtDone];
