import { crashAtDone } from "../doubts/crashes/proof.js";
import type { SecondProof } from "../doubts/second-proof.js";

/** The doubts that need a proof of their own. Only the prover loads them. */
export const SECOND_PROOFS: readonly SecondProof[] = [crashAtDone];

/* A proof of a timed spec searches half ticks, as a check does. */
export { Cover } from "../time/half-ticks/cover.js";
export { listDiscrete, MIN_STATES } from "../time/half-ticks/doubt.js";
export { ADVICE_ON_TICKS, IF_DISCRETE, type Violation } from "../time/half-ticks/violation.js";
