import type { Diagnostic, Source } from "../index.js";
import type { ProofResult } from "../prove/result.js";
import { plain } from "../report/style.js";
import { CHECK_RULES, type CompileFileOptions, type Rule, refuseInvalid, SpecError } from "./check-file.js";
import { compileFile, refuseTla } from "./compile-file.js";
import type { ThreadProofOptions } from "./prove-in-thread.js";

export interface ProveFileOptions extends ThreadProofOptions, Pick<CompileFileOptions, "model" | "root"> {
  /** Adds to the report the counterexamples to induction that the found lemmas exclude. */
  readonly why?: boolean | undefined;
}

export interface ProvedFile {
  readonly result: ProofResult;
  /** The text that `everystep prove` prints, without colours. */
  readonly report: string;
  readonly source: Source;
  readonly warnings: readonly Diagnostic[];
}

const RULES: Readonly<Record<keyof ProveFileOptions, Rule>> = {
  model: CHECK_RULES.model,
  constants: CHECK_RULES.constants,
  root: CHECK_RULES.root,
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
  refuseTla("proveFile", path, "use `checkFile`");
  const { model, source, diagnostics } = compileFile(path, options);
  if (model === undefined) throw new SpecError(diagnostics, source);
  const { proveInThread } = await import("./prove-in-thread.js");
  const { formatProof } = await import("../prove/report/text.js");
  const result = await proveInThread(model, options);
  const report = formatProof(result, { style: plain, source: model.source, why: options.why });
  return { result, report, source: model.source, warnings: diagnostics };
}
