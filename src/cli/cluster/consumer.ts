import type { Job, Worker } from "bullmq";
import { type Connection, orSilence } from "./queue.js";

/** A `Worker` that has had no job for this many leases is replaced. One that has lost its connection can stay idle. */
const IDLE_LEASES = 4;

export interface ConsumerSetup {
  readonly connection: Connection;
  readonly prefix: string;
  /** Milliseconds. */
  readonly lease: number;
  readonly onError: (error: Error) => void;
}

/** Runs the jobs of a queue, one at a time. Raising the concurrency of a `Worker` has no effect until a job ends. */
export class Consumer<T> {
  /** Undefined after an error, until the next tick. */
  #worker: Worker<T> | undefined;
  #closed: Promise<void> | undefined;
  #running: { readonly abandon: AbortController; readonly ended: Promise<unknown> } | undefined;
  #idleSince = 0;

  /** @param process its signal is aborted if the job is abandoned. Its result then does not count. */
  constructor(
    private readonly setup: ConsumerSetup,
    private readonly queue: string,
    private readonly process: (job: Job<T>, signal: AbortSignal) => Promise<unknown>,
  ) {
    this.#open();
  }

  /** Must be called regularly, while the queue answers. */
  tick(): void {
    const isIdle = this.#running === undefined && performance.now() - this.#idleSince > IDLE_LEASES * this.setup.lease;
    if (isIdle) this.#discard();
    if (this.#worker === undefined && this.#closed === undefined) this.#open();
  }

  /** @param isUrgent the job that runs goes back to the queue at once */
  async close(isUrgent: boolean): Promise<void> {
    this.#closed ??= this.#worker?.close().catch(ignore) ?? Promise.resolve();
    this.#worker = undefined;
    if (isUrgent) this.#running?.abandon.abort();
    await this.#running?.ended.catch(ignore);
    await orSilence(this.#closed);
  }

  /** Without force, BullMQ would wait for a connection that the queue may refuse for ever, and keep asking for it. */
  #discard(): void {
    this.#worker?.close(true).catch(ignore);
    this.#worker = undefined;
  }

  #open(): void {
    const { connection, prefix, lease, onError } = this.setup;
    const { Worker, WaitingError } = connection.bullmq;
    const options = {
      connection: connection.redis,
      prefix,
      lockDuration: lease,
      stalledInterval: Math.ceil(lease / 8),
      maxStalledCount: 1e6,
      runRetryDelay: 500,
      // Seconds. A new job wakes only one `Worker`, which may be paused. The others look after this time.
      drainDelay: 1,
    };
    const process = async (job: Job<T>, token?: string): Promise<unknown> => {
      const done = worker === this.#worker ? await this.#run(job) : undefined;
      if (done !== undefined) return done.result;
      // If the lock is lost, the job is another worker's already, or will be found stalled.
      await job.moveToWait(token).catch(ignore);
      throw new WaitingError();
    };
    // Without a job, BullMQ repeats a failed fetch at once. That loop can keep all timers and signals from running.
    const rest = (error: Error): void => {
      onError(error);
      if (worker === this.#worker && this.#running === undefined) this.#discard();
    };
    const worker: Worker<T> = new Worker<T>(this.queue, process, options)
      .on("error", rest)
      .on("lockRenewalFailed", () => this.#running?.abandon.abort());
    this.#worker = worker;
    this.#idleSince = performance.now();
  }

  /** Undefined if the job is abandoned. */
  async #run(job: Job<T>): Promise<{ readonly result: unknown } | undefined> {
    const abandon = new AbortController();
    const ended = new Promise<{ readonly result: unknown } | undefined>((resolve, reject) => {
      abandon.signal.addEventListener("abort", () => resolve(undefined));
      this.process(job, abandon.signal).then((result) => resolve({ result }), reject);
    });
    this.#running = { abandon, ended };
    try {
      return await ended;
    } finally {
      this.#running = undefined;
      this.#idleSince = performance.now();
    }
  }
}

/** The connection is restored by itself, and both commands say when it is lost. */
export function ignore(): void {}
