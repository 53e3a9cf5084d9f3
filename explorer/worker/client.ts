import type { Calls, ProgressOf } from "./calls.js";
import type { Reply, Request } from "./messages.js";
import { startWorker } from "./start-worker.js";

interface CallOptions<Progress> {
  /** Aborting makes a search return its partial result. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
}

export interface Client {
  /** Runs a function of `calls.ts` in a worker. */
  call<Name extends keyof Calls>(
    name: Name,
    argument: Parameters<Calls[Name]>[0],
    options?: CallOptions<ProgressOf<Name>>,
  ): Promise<Awaited<ReturnType<Calls[Name]>>>;
}

interface PendingCall {
  readonly request: Request;
  readonly resolve: (value: never) => void;
  readonly reject: (error: Error) => void;
  readonly onProgress: CallOptions<never>["onProgress"];
}

/** A single step of a spec can take hours. If an aborted call has not returned by then, its worker is replaced. */
const ABORT_TIMEOUT_MS = 5000;

/** The page's end of one worker. */
export class WorkerClient implements Client {
  readonly #pending = new Map<number, PendingCall>();
  #worker: Worker | undefined;
  #lastId = 0;

  /** Without a worker, the first call starts one. */
  constructor(
    worker?: Worker,
    private readonly abortTimeoutMs = ABORT_TIMEOUT_MS,
  ) {
    this.#worker = worker && this.#listenTo(worker);
  }

  readonly call: Client["call"] = (name, argument, { signal, onProgress } = {}) => {
    const id = ++this.#lastId;
    const request = { id, name, argument };
    const abort = (): void => {
      this.#send({ id, cancel: true });
      setTimeout(() => this.#terminate(id), this.abortTimeoutMs);
    };
    if (signal?.aborted) queueMicrotask(abort);
    signal?.addEventListener("abort", abort);
    return new Promise<never>((resolve, reject) => {
      this.#pending.set(id, { request, resolve, reject, onProgress });
      this.#send(request);
    }).finally(() => signal?.removeEventListener("abort", abort));
  };

  #listenTo(worker: Worker): Worker {
    worker.addEventListener("message", ({ data }: MessageEvent<Reply>) => this.#receive(data));
    const fail = (error: string): void => {
      for (const id of this.#pending.keys()) this.#receive({ id, error });
      this.stop();
    };
    worker.addEventListener("error", ({ message }) => fail(message || "The checker could not be loaded."));
    worker.addEventListener("messageerror", () => fail("The page could not read an answer of the checker."));
    return worker;
  }

  #send(request: Request): void {
    this.#worker ??= this.#listenTo(startWorker());
    this.#worker.postMessage(request);
  }

  #receive(reply: Reply): void {
    const pending = this.#pending.get(reply.id);
    if ("progress" in reply) {
      pending?.onProgress?.(reply.progress as never);
      return;
    }
    this.#pending.delete(reply.id);
    if ("error" in reply) pending?.reject(new Error(reply.error));
    else pending?.resolve(reply.value as never);
  }

  /** Rejects a call that is still running, and repeats the other calls in a new worker. */
  #terminate(id: number): void {
    if (!this.#pending.has(id)) return;
    this.#receive({ id, error: "It was cancelled during a long computation." });
    this.stop();
    for (const { request } of this.#pending.values()) this.#send(request);
  }

  /** Ends the worker. The next call starts another. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
