import type { SecondProof } from "../prove/second-proof.js";
import { crashAtDone } from "./crashes/proof.js";

/** The doubts that need a proof of their own. Only the prover loads them. */
export const SECOND_PROOFS: readonly SecondProof[] = [crashAtDone];
