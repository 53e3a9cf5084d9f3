/*
 * The page's end of the worker in which proofs run. Z3 blocks that thread, so only its end stops a call. The page keeps
 * the compiled Z3 for the next worker.
 */

import { DEFAULT_PROOF_SECONDS } from "../../src/prove/options.js";
import type { Calls, ProgressOf } from "../worker/calls.js";
import { WorkerClient } from "../worker/client.js";
import { noSolver } from "../worker/no-solver.js";
import type { ProofRequest, ProverAnswer } from "../worker/proof.js";
import type { Download } from "../worker/solver.js";

export type { NoSolver } from "../worker/no-solver.js";
export type { Download, ProofRequest };

/** After `crashed`, nothing that the call has reported as proved counts. */
type Failure =
  | { readonly kind: "stopped"; readonly cause: "signal" | "time" }
  | { readonly kind: "crashed"; readonly message: string };

export type ProofAnswer<Result> = ProverAnswer<Result> | Failure;

export interface ProofCallOptions<Progress> {
  /** Aborting makes the call answer `stopped` at once. It reports nothing after that. */
  readonly signal?: AbortSignal | undefined;
  /** Gets undefined when Z3 has started. */
  readonly onDownload?: ((download: Download | undefined) => void) | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

type Name = "proveSpec" | "fillTable" | "findHint";
type Answer<Call extends Name> = Awaited<ReturnType<Calls[Call]>> | ProofAnswer<never>;

/** A stopped call may end by itself in this time, which spares the next one the start of a worker. */
const GRACE_MS = 400;
/** Seconds after the time limit in which the prover can still answer. */
const OVERTIME = 3;
const STOPPED = { kind: "stopped", cause: "signal" } as const;

/** Calls run one after another, and never reject. */
export class ProofClient {
  readonly #worker = new WorkerClient(undefined, GRACE_MS);
  /** The calls that have no answer yet. All of them wait for the download. */
  readonly #open = new Set<Pick<ProofCallOptions<never>, "onDownload">>();
  #module: WebAssembly.Module | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  readonly table = this.#caller("fillTable");
  readonly hint = this.#caller("findHint");
  readonly prove = this.#caller("proveSpec");

  #caller<Call extends Name>(name: Call) {
    return (request: Parameters<Calls[Call]>[0], options: ProofCallOptions<ProgressOf<Call>> = {}) =>
      new Promise<Answer<Call>>((resolve) => {
        const { signal, onDownload, onProgress } = options;
        const [call, ended] = [{ onDownload }, new AbortController()];
        const end = (answer: Answer<Call>): void => {
          this.#open.delete(call);
          ended.abort();
          resolve(answer);
        };
        const run = async (): Promise<Answer<Call>> => {
          const missing = ended.signal.aborted ? undefined : await this.#startSolver();
          if (missing !== undefined || ended.signal.aborted) return missing ?? STOPPED;
          const seconds = (request.seconds ?? DEFAULT_PROOF_SECONDS) + OVERTIME;
          const timer = setTimeout(() => end({ kind: "stopped", cause: "time" }), Math.min(1000 * seconds, 2 ** 30));
          ended.signal.addEventListener("abort", () => clearTimeout(timer));
          return this.#worker.call(name, request, {
            signal: ended.signal,
            onProgress: (progress) => ended.signal.aborted || onProgress?.(progress),
          });
        };
        if (signal?.aborted) return end(STOPPED);
        signal?.addEventListener("abort", () => end(STOPPED), { signal: ended.signal });
        this.#open.add(call);
        this.#queue = this.#queue.then(run).then(end, (error: Error) => {
          this.#worker.stop();
          end({ kind: "crashed", message: describeCrash(error) });
        });
      });
  }

  /** No abort reaches this, so an edit does not repeat the download. */
  async #startSolver(): Promise<ProofAnswer<never> | undefined> {
    const onProgress = (download: Download | undefined): void => {
      for (const { onDownload } of this.#open) onDownload?.(download);
    };
    if (this.#module === undefined) onProgress({ loaded: 0, total: undefined });
    const started = await this.#worker
      .call("startSolver", this.#module, { onProgress })
      .catch(() => noSolver("download"));
    onProgress(undefined);
    if (started.kind === "no solver") {
      this.#worker.stop(); // A worker remembers a failed import.
      return started;
    }
    this.#module ??= started.module;
    return undefined;
  }
}

function describeCrash({ message }: Error): string {
  const advice = "`everystep prove` in a terminal has more room.";
  if (/call stack|too much recursion/i.test(message)) return `The proof is too deep for this browser. ${advice}`;
  if (/out of memory|allocat|\(OOM\)/i.test(message)) return "The proof ran out of memory. Try smaller constants.";
  return `The prover failed: ${message}`;
}

export const prover = new ProofClient();
