import type { TypedOption } from "../core/base/advised-command.js";
import type { Diagnostic } from "../core/base/diagnostic.js";
import type { SpecInput } from "../tla/core.js";
import type { ProverOptions } from "../tools/prove/options.js";
import type { ProofInput } from "../tools/prove/problem.js";
import type { ProofProgress, ProofResult } from "../tools/prove/result.js";

/** The data with which the thread of a proof starts. Further jobs are messages. */
export interface ProofJob {
  readonly input: ProofInput | SpecInput;
  readonly options: Omit<ProverOptions, "onProgress">;
  /** The `Date.now()` from which the time limit counts. */
  readonly startTime: number;
  /** True to answer only whether the prover accepts the spec, and one of `options.claims`. */
  readonly isTrial?: boolean;
  /** For the command in the hint of a refusal. */
  readonly typed?: readonly TypedOption[];
}

/** The last message about a job. The sources of diagnostics arrive without their methods. */
export type ProofAnswer =
  | { readonly kind: "result"; readonly result: ProofResult }
  | { readonly kind: "refused"; readonly diagnostics: readonly Diagnostic[] }
  | { readonly kind: "accepted" }
  | { readonly kind: "no solver" };

export type ProofMessage = ProofAnswer | { readonly kind: "progress"; readonly progress: ProofProgress };
