import { withListedRemarks } from "../check/report/remarks/remarks.js";
import { plain } from "../core/report/style.js";
import type { Diagnostic, Source } from "../index.js";
import type { ListedProof, ProofProgress, ProofResult } from "../tools/prove/result.js";
import { CHECK_RULES, type Rule, refuseInvalid, SPEC_RULES, SpecError } from "./check-file.js";
import { compileAnyFile, type SpecOptions } from "./compile-file.js";
import type { ThreadProofOptions } from "./prove-in-thread.js";

export type ListedProgress = ProofProgress<ListedProof>;

export interface ProveFileOptions
  extends Omit<ThreadProofOptions, "onProgress">,
    Pick<SpecOptions, keyof typeof SPEC_RULES> {
  readonly onProgress?: ((progress: ListedProgress) => void) | undefined;
  /** Adds to the report the counterexamples to induction that the found lemmas exclude. */
  readonly why?: boolean | undefined;
}

export interface ProvedFile {
  readonly result: ListedProof;
  /** The text that `everystep prove` prints, without colours. */
  readonly report: string;
  readonly source: Source;
  readonly warnings: readonly Diagnostic[];
}

const RULES: Readonly<Record<keyof ProveFileOptions, Rule>> = {
  ...SPEC_RULES,
  claims: CHECK_RULES.claims,
  seconds: CHECK_RULES.seconds,
  why: CHECK_RULES.why,
  signal: CHECK_RULES.signal,
  onProgress: CHECK_RULES.onProgress,
  every: [
    "the name of a constant, or an array of names",
    (value) => [value].flat().every((name) => typeof name === "string"),
  ],
  smt: ["a boolean", (value) => typeof value === "boolean"],
};

/**
 * Proves the invariants of the spec in a file, as `everystep prove` does. The proof runs in a thread of its own.
 *
 * @throws SpecError if the spec has errors, or if the proof is refused
 * @throws CallError if the file cannot be used, or if the solver is not installed
 * @throws TypeError for an unknown option, or an invalid value
 */
export async function proveFile(path: string, options: ProveFileOptions = {}): Promise<ProvedFile> {
  refuseInvalid(path, options, RULES);
  const compilation = await compileAnyFile(path, { ...options, varying: [options.every ?? []].flat() });
  const { model, diagnostics } = compilation;
  if (model === undefined) throw new SpecError(diagnostics, compilation.source);
  const { proveVersions } = await import("./prove-versions.js");
  const { formatProof } = await import("../tools/prove/report/text.js");
  const onProgress = (now: ProofProgress) => options.onProgress?.({ ...now, result: toListedProof(now.result) });
  const proved = await proveVersions(compilation, { ...options, onProgress });
  const [{ result }, { source }] = [proved, proved.compilation];
  const report = formatProof(result, { style: plain, source, outline: model, why: options.why });
  return { result: toListedProof(result), report, source, warnings: diagnostics };
}

function toListedProof(result: ProofResult): ListedProof {
  const { smallSearch, ...listed } = withListedRemarks(result);
  return {
    ...listed,
    ...(smallSearch && { smallSearch: { constants: smallSearch.constants, states: smallSearch.states } }),
  };
}
