import { present } from "../base/present.js";
import type { Source } from "../base/source.js";
import type { Outline } from "../engine/outline.js";
import { withoutMisread } from "../prove/misread.js";
import { DEFAULT_PROOF_SECONDS } from "../prove/options.js";
import { seeksOnlyLemmas } from "../prove/report/partial-result.js";
import type { ProofProgress, ProofResult } from "../prove/result.js";
import type { FileCompilation } from "./compile-file.js";
import { proveInThread, type SerialProofOptions } from "./prove-in-thread.js";

const VERDICTS = { proved: "holds", undecided: "incomplete", fails: "fails" } as const;
const WORST_LAST = Object.keys(VERDICTS);

/** A result, and the file table of its spans. */
export interface ProvedVersion {
  readonly result: ProofResult;
  readonly source: Source;
}

/**
 * Proves a compilation without errors. If a PlusCal algorithm and its translation differ, it proves both and returns
 * the worse result, as check/both-versions.ts does. Throws like `proveInThread`.
 *
 * @param onSettled called once, if the proof seeks lemmas for verdicts that an interrupt would no longer change
 */
export async function proveVersions(
  { model, renewed }: Pick<FileCompilation<Outline>, "model" | "renewed">,
  options: SerialProofOptions,
  onSettled?: (result: ProofResult) => void,
): Promise<ProvedVersion> {
  const prove = async (version: Outline, seconds: number, report: typeof onSettled) => {
    let isReported = false;
    const onProgress = (found: ProofProgress): void => {
      const progress = { ...found, result: withoutMisread(found.result, version.misreadings) };
      options.onProgress?.(progress);
      if (isReported || !seeksOnlyLemmas(progress)) return;
      isReported = true;
      report?.(progress.result);
    };
    const result = await proveInThread(version, { ...options, seconds, onProgress });
    return { result: withoutMisread(result, version.misreadings), source: version.source };
  };
  const { seconds = DEFAULT_PROOF_SECONDS } = options;
  const file = await prove(present(model), seconds, renewed ? undefined : onSettled);
  if (renewed === undefined) return file;
  const isWorseThanFile = ({ status }: ProofResult) =>
    WORST_LAST.indexOf(status) > WORST_LAST.indexOf(file.result.status);
  const secondsLeft = Math.max(0, seconds - file.result.seconds);
  const algorithm = await prove(present(renewed.compilation.model), secondsLeft, (settled) =>
    onSettled?.(isWorseThanFile(settled) ? settled : file.result),
  );
  const { status, errors, claims } = algorithm.result;
  const fault = errors.fault?.fault;
  const needsEdits =
    fault && renewed.excusedFaults.includes(fault.kind) && claims.every((each) => each.status !== "fails");
  const isWorse = !needsEdits && isWorseThanFile(algorithm.result);
  const { result, source } = isWorse ? algorithm : file;
  const verdicts = { file: VERDICTS[file.result.status], algorithm: VERDICTS[status] };
  const more = needsEdits ? { error: fault.message } : { verdicts };
  const pluscal = result.pluscal?.map((each) => (renewed.files.includes(each.file) ? { ...each, ...more } : each));
  const cut = result.cut?.kind === "time" ? { ...result.cut, seconds } : result.cut;
  return { result: { ...result, pluscal, cut, seconds: file.result.seconds + algorithm.result.seconds }, source };
}
