import { editFiles } from "../../core/contracts/crash-caveat.js";
import type { ProveEdited } from "../../features/doubts/second-proof.js";
import { type Problem, type ProofInput, unlessProofRefused } from "./problem.js";
import type { ProofResult } from "./result.js";

/** The seconds of work that the second proof may take beyond the work of the first. */
export const SPARE_WORK = 10;

/** Returns the prover as a doubt gets it. */
export function proverOfEdits(
  { input, model }: Problem,
  prove: (input: ProofInput) => Promise<ProofResult>,
): ProveEdited {
  return (edits) => unlessProofRefused(() => prove({ ...input, ...editFiles(edits, model.source, input.files ?? []) }));
}
