/*
 * Runs proofs one after another, in a worker that this one starts. Z3 blocks that thread, so only its end stops a call.
 * The compiled Z3 is kept here for the next worker: in Firefox, the content policy of the page forbids it to hold one.
 */

import { DEFAULT_PROOF_SECONDS } from "../../src/tools/prove/options.js";
import type { Context } from "./calls.js";
import { WorkerClient } from "./client.js";
import { type NoSolver, noSolver } from "./no-solver.js";
import type { ProofRequest, ProverAnswer } from "./proof.js";
import type { Download } from "./solver.js";

export interface ProofJob {
  readonly name: "proveSpec" | "fillTable" | "findHint";
  readonly request: ProofRequest;
}

/** After `crashed`, nothing that the call has reported as proved counts. */
export type ProofAnswer<Result> =
  | ProverAnswer<Result>
  | { readonly kind: "stopped"; readonly cause: "signal" | "time" }
  | { readonly kind: "crashed"; readonly message: string };

export type ProofReport = { readonly download: Download | undefined } | { readonly progress: unknown };

/** A stopped call may end by itself in this time, which spares the next one the start of a worker. */
const GRACE_MS = 400;
/** Seconds after the time limit in which the prover can still answer. */
const OVERTIME = 3;
const STOPPED = { kind: "stopped", cause: "signal" } as const;

const worker = new WorkerClient(undefined, GRACE_MS);
/** The calls that have no answer yet. All of them wait for the download. */
const open = new Set<Context<ProofReport>>();
let compiled: WebAssembly.Module | undefined;
let queue: Promise<unknown> = Promise.resolve();

export function superviseProof(
  { name, request }: ProofJob,
  context: Context<ProofReport>,
): Promise<ProofAnswer<unknown>> {
  return new Promise((resolve) => {
    const ended = new AbortController();
    const { signal } = ended;
    const end = (answer: ProofAnswer<unknown>): void => {
      open.delete(context);
      ended.abort();
      resolve(answer);
    };
    const run = async (): Promise<ProofAnswer<unknown>> => {
      const missing = signal.aborted ? undefined : await startSolver();
      if (missing !== undefined || signal.aborted) return missing ?? STOPPED;
      const seconds = (request.seconds ?? DEFAULT_PROOF_SECONDS) + OVERTIME;
      const timer = setTimeout(() => end({ kind: "stopped", cause: "time" }), Math.min(1000 * seconds, 2 ** 30));
      signal.addEventListener("abort", () => clearTimeout(timer));
      return worker.call(name, request, { signal, onProgress: (progress: unknown) => context.progress({ progress }) });
    };
    if (context.signal.aborted) return end(STOPPED);
    context.signal.addEventListener("abort", () => end(STOPPED));
    open.add(context);
    queue = queue.then(run).then(end, (error: Error) => {
      worker.stop();
      end({ kind: "crashed", message: describeCrash(error) });
    });
  });
}

/** No abort reaches this, so an edit does not repeat the download. */
async function startSolver(): Promise<NoSolver | undefined> {
  const onProgress = (download: Download | undefined): void => {
    for (const { progress } of open) progress({ download });
  };
  if (compiled === undefined) onProgress({ loaded: 0, total: undefined });
  const started = await worker.call("startSolver", compiled, { onProgress }).catch(() => noSolver("download"));
  onProgress(undefined);
  if (started.kind === "no solver") {
    worker.stop(); // A worker remembers a failed import.
    return started;
  }
  compiled ??= started.module;
  return undefined;
}

function describeCrash({ message }: Error): string {
  const advice = "`everystep prove` in a terminal has more room.";
  if (/call stack|too much recursion/i.test(message)) return `The proof is too deep for this browser. ${advice}`;
  if (/out of memory|allocat|\(OOM\)/i.test(message)) return "The proof ran out of memory. Try smaller constants.";
  return `The prover failed: ${message}`;
}
