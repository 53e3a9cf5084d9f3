/* The page's end of worker/proof-supervisor.ts. */

import type { Calls, ProgressOf } from "../worker/calls.js";
import { WorkerClient } from "../worker/client.js";
import { noSolver } from "../worker/no-solver.js";
import type { ProofAnswer, ProofJob, ProofReport } from "../worker/proof-supervisor.js";
import type { Download } from "../worker/solver.js";

export type { NoSolver } from "../worker/no-solver.js";
export type { ProofRequest } from "../worker/proof.js";
export type { Download, ProofAnswer };

export interface ProofCallOptions<Progress> {
  /** Aborting makes the call answer `stopped`. It reports nothing after that. */
  readonly signal?: AbortSignal | undefined;
  /** Gets undefined when Z3 has started. */
  readonly onDownload?: ((download: Download | undefined) => void) | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

const supervisor = new WorkerClient();

function caller<Name extends ProofJob["name"]>(name: Name) {
  type Answer = Awaited<ReturnType<Calls[Name]>> | ProofAnswer<never>;
  return async (
    request: Parameters<Calls[Name]>[0],
    options: ProofCallOptions<ProgressOf<Name>> = {},
  ): Promise<Answer> => {
    const { signal } = options;
    const onProgress = (report: ProofReport): void => {
      if (signal?.aborted) return;
      if ("download" in report) options.onDownload?.(report.download);
      else options.onProgress?.(report.progress as ProgressOf<Name>);
    };
    const answer = await supervisor
      .call("superviseProof", { name, request }, { signal, onProgress })
      .catch(() => noSolver("download"));
    return signal?.aborted ? { kind: "stopped", cause: "signal" } : (answer as Answer);
  };
}

/** Calls run one after another, and never reject. */
export const prover = { table: caller("fillTable"), hint: caller("findHint"), prove: caller("proveSpec") };
