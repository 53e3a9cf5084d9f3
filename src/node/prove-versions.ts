import { decide } from "../check/decide/decide.js";
import type { Decided, Decision } from "../check/decide/decision.js";
import type { Outline } from "../core/contracts/outline.js";
import { DEFAULT_PROOF_SECONDS } from "../tools/prove/options.js";
import { seeksOnlyLemmas } from "../tools/prove/report/partial-result.js";
import type { ProofProgress, ProofResult } from "../tools/prove/result.js";
import { PROOFS } from "../tools/prove/ways.js";
import type { FileCompilation } from "./compile-file.js";
import { proveInThread, type SerialProofOptions } from "./prove-in-thread.js";

export type ProvedVersion = Decision<FileCompilation<Outline>, ProofResult>;

/**
 * Proves a compilation without errors. Throws like `decide` and `proveInThread`.
 *
 * @param onSettled called once, if the proof seeks lemmas for verdicts that an interrupt would no longer change
 */
export function proveVersions(
  compiled: FileCompilation<Outline>,
  options: SerialProofOptions,
  onSettled?: (result: Decided<ProofResult>) => void,
): Promise<ProvedVersion> {
  const { seconds = DEFAULT_PROOF_SECONDS, every = [] } = options;
  return decide(compiled, PROOFS, {
    seconds,
    varying: [every].flat(),
    run(model, { seconds: left, hasOtherVersion, ofFile, conclude }) {
      let mayReport = !hasOtherVersion || ofFile !== undefined;
      const onProgress = (found: ProofProgress): void => {
        const { result } = conclude(found.result);
        options.onProgress?.({ ...found, result });
        if (!mayReport || !seeksOnlyLemmas(found)) return;
        mayReport = false;
        onSettled?.(result);
      };
      return proveInThread(model, { ...options, seconds: left, onProgress });
    },
  });
}
