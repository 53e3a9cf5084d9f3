import { Worker } from "node:worker_threads";
import type { Diagnostic } from "../base/diagnostic.js";
import { Source } from "../base/source.js";
import type { Outline } from "../engine/outline.js";
import type { Cut } from "../engine/result.js";
import { isStepsModel } from "../languages.js";
import { DEFAULT_PROOF_SECONDS, type ProofOptions } from "../prove/options.js";
import { cutShort, emptyResult } from "../prove/report/partial-result.js";
import type { ProofProgress, ProofResult } from "../prove/result.js";
import type { Spec } from "../tla/core.js";
import { SpecError } from "./check-file.js";
import { refuseUnknownClaims, type SpecOptions } from "./compile-file.js";
import { isOutOfMemory, solverMissing } from "./errors.js";
import type { ProofAnswer, ProofJob, ProofMessage } from "./proof-messages.js";

/* A call of the solver blocks its thread. Only the end of that thread stops a proof at any moment. */

export interface ThreadProofOptions extends ProofOptions, Pick<SpecOptions, "constants"> {
  /** Ends the proof. The result has the verdicts so far. */
  readonly signal?: AbortSignal | undefined;
  /** Searches for lemmas as long as usual, even if a complete search has settled the claims. */
  readonly why?: boolean | undefined;
}

/** The encoder and the solver recurse over deep terms. Unused pages take no memory. */
const STACK_MIB = 256;

/** Seconds after the time limit in which the thread can still end by itself. */
const OVERTIME = 0.5;

const MAX_TIMER_MS = 2 ** 31 - 1;

/**
 * Proves the claims of a model that was compiled with `options.constants`.
 *
 * @param script its default path also leads from the bundled command to the library, so the package has one prover
 * @throws SpecError if the proof is refused
 * @throws CallError for an unknown claim, or if the solver is not installed
 */
export async function proveInThread(
  model: Outline,
  options: ThreadProofOptions,
  script = new URL("../node/proof-thread.js", import.meta.url),
): Promise<ProofResult> {
  const { constants, signal, onProgress, why, seconds = DEFAULT_PROOF_SECONDS, ...others } = options;
  refuseUnknownClaims(model, options.claims ?? []);
  if (model.dataError !== undefined) throw model.dataError;
  const { source, chosen } = model;
  const input = isStepsModel(model)
    ? { text: source.text, name: source.name, files: model.tree.files, model: chosen?.name, constants }
    : (model as Outline & { readonly spec: Spec }).spec.input;
  const start = performance.now();
  let known = emptyResult(model, options.claims);
  const spareSeconds = why ? Number.POSITIVE_INFINITY : undefined;
  const job = { input, options: { ...others, seconds, spareSeconds }, startTime: Date.now() };
  const end = await runThread(script, job, signal, (progress) => {
    known = progress.result;
    onProgress?.(progress);
  });
  if (end.kind === "no solver") throw solverMissing();
  if (end.kind === "refused") throw new SpecError(end.diagnostics.map(restoreDiagnostic), source);
  const result = end.kind === "result" ? end.result : cutShort(known, end);
  return { ...result, seconds: (performance.now() - start) / 1000 };
}

async function runThread(
  script: URL,
  job: ProofJob & { readonly options: { readonly seconds: number } },
  signal: AbortSignal | undefined,
  onProgress: (progress: ProofProgress) => void,
): Promise<ProofAnswer | Cut> {
  if (signal?.aborted) return { kind: "interrupted" };
  const { seconds } = job.options;
  // Some options of the program, such as `--input-type`, are errors in a thread.
  const worker = new Worker(script, { workerData: job, execArgv: [], resourceLimits: { stackSizeMb: STACK_MIB } });
  let release = (): void => undefined;
  try {
    return await new Promise<ProofAnswer | Cut>((resolve, reject) => {
      const delay = Math.min(MAX_TIMER_MS, 1000 * (seconds + OVERTIME));
      const timer = setTimeout(() => resolve({ kind: "time", seconds }), delay);
      const interrupt = (): void => resolve({ kind: "interrupted" });
      signal?.addEventListener("abort", interrupt);
      release = () => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", interrupt);
      };
      worker.on("message", (message: ProofMessage) => {
        try {
          if (message.kind === "progress") onProgress(message.progress);
          else resolve(message);
        } catch (error) {
          reject(error);
        }
      });
      worker.on("messageerror", reject);
      worker.on("error", (error) => (isOutOfMemory(error) ? resolve({ kind: "memory" }) : reject(error)));
      worker.on("exit", (status) => reject(new Error(`the thread of the proof ended with status ${status}`)));
    });
  } finally {
    release();
    worker.removeAllListeners("message");
    void worker.terminate();
  }
}

function restoreDiagnostic(diagnostic: Diagnostic): Diagnostic {
  return { ...restoreSource(diagnostic), notes: diagnostic.notes.map(restoreSource) };
}

function restoreSource<Owner extends { readonly source?: Source }>(owner: Owner): Owner {
  if (owner.source === undefined) return owner;
  const { name, text, others, origins } = owner.source;
  return { ...owner, source: new Source(name, text, others.map(restoreSource), origins) };
}
