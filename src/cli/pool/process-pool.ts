import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { countCores, measureFreeMemory } from "../../node/free-memory.js";
import { MAIN } from "../entry-points.js";
import { POOL_FLAGS } from "../supervisor/optimiser.js";
import { type JobLimits, type JobOutcome, POOL_PROCESS, type PoolRequest } from "./pool-protocol.js";

/** Characters of standard error that are kept to explain a crash. */
const MAX_ERRORS = 8000;

export interface PoolOptions extends JobLimits {
  /** Number of processes. Undefined means one for each core, as far as each can have its `memory`. */
  readonly workers?: number | undefined;
}

interface Task<Result> {
  readonly request: PoolRequest;
  readonly resolve: (outcome: JobOutcome<Result>) => void;
}

/**
 * Runs jobs in long-lived child processes, each job within limits on processor time and memory. A process that exceeds
 * a limit or crashes is replaced. The processes start on demand, and end with `close` or with this process.
 */
export class ProcessPool<Job, Result> {
  readonly #kind: string;
  readonly #setup: PoolRequest;
  readonly #size: number;
  readonly #queue: Task<Result>[] = [];
  readonly #processes = new Set<PoolProcess>();
  readonly #idle: PoolProcess[] = [];
  #running = 0;
  #isClosed = false;

  /**
   * @param kind a row of the table in pool-jobs.ts
   * @param setup what that row's function gets, once in each process
   */
  constructor(kind: string, setup: unknown, { workers, seconds, memory }: PoolOptions) {
    this.#kind = kind;
    this.#setup = { kind: "setup", value: setup, limits: { seconds, memory } };
    this.#size = workers ?? Math.max(1, Math.min(countCores(), Math.floor(measureFreeMemory().bytes / memory)));
  }

  /** Runs a job when a process is free, in the order of the calls. Never rejects. */
  run(job: Job, seconds = this.#setup.limits.seconds): Promise<JobOutcome<Result>> {
    return new Promise((resolve) => {
      this.#queue.push({ request: { kind: "job", value: job, limits: { ...this.#setup.limits, seconds } }, resolve });
      if (this.#running < this.#size) void this.#work();
    });
  }

  /** Kills the processes. Jobs that have not ended get the outcome `closed`. */
  close(): void {
    this.#isClosed = true;
    for (const each of this.#processes) each.kill();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  async #work(): Promise<void> {
    this.#running++;
    for (let task = this.#queue.shift(); task !== undefined; task = this.#queue.shift()) {
      const used = this.#idle.pop();
      let outcome = await this.#runIn(used, task.request);
      // The memory that earlier jobs have left behind must not count against this one.
      if (used !== undefined && (outcome.kind === "memory" || outcome.kind === "crash"))
        outcome = await this.#runIn(undefined, task.request);
      task.resolve(outcome as JobOutcome<Result>);
    }
    this.#running--;
  }

  /** Runs a job in a process that has run others, or else in a new one. */
  async #runIn(used: PoolProcess | undefined, request: PoolRequest): Promise<JobOutcome<unknown>> {
    if (this.#isClosed) return { kind: "closed", seconds: 0 };
    const child = used ?? new PoolProcess(this.#kind);
    this.#processes.add(child);
    const prepared = used === undefined ? await child.ask(this.#setup) : undefined;
    const outcome = prepared === undefined || prepared.kind === "done" ? await child.ask(request) : prepared;
    if (outcome.kind === "done") {
      this.#idle.push(child);
      return outcome;
    }
    child.kill();
    this.#processes.delete(child);
    return this.#isClosed ? { kind: "closed", seconds: outcome.seconds } : outcome;
  }
}

class PoolProcess {
  readonly #child: ChildProcess;
  #onOutcome: ((outcome: JobOutcome<unknown>) => void) | undefined;
  /** Set when the process has ended. */
  #end: JobOutcome<unknown> | undefined;

  constructor(kind: string) {
    this.#child = spawn(
      process.execPath,
      [...POOL_FLAGS, ...process.execArgv, fileURLToPath(MAIN), POOL_PROCESS, kind],
      {
        // The channel ends the process if this one is killed.
        stdio: ["ignore", "ignore", "pipe", "ipc"],
        serialization: "advanced",
        // The process uses no network, and extra certificates add 70 ms to the start of Node.
        env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
      },
    );
    let errors = "";
    this.#child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      errors = (errors + text).slice(0, MAX_ERRORS);
    });
    const end = (message: string): void => {
      const isMemory = /out of memory|allocation failed/i.test(errors);
      this.#end ??= isMemory ? { kind: "memory", seconds: 0 } : { kind: "crash", message, seconds: 0 };
      this.#onOutcome?.(this.#end);
    };
    this.#child.on("message", (outcome: JobOutcome<unknown>) => this.#onOutcome?.(outcome));
    this.#child.on("error", (error) => end(error.message));
    this.#child.on("close", (code, signal) =>
      end(errors.trim().split("\n", 1)[0] || `the process ended with ${signal ?? `status ${code}`}`),
    );
  }

  ask(request: PoolRequest): Promise<JobOutcome<unknown>> {
    return new Promise((resolve) => {
      this.#onOutcome = resolve;
      if (this.#end !== undefined) resolve(this.#end);
      // If the channel is closed, the event `close` follows.
      else if (this.#child.connected) this.#child.send(request, () => {});
    });
  }

  kill(): void {
    this.#child.kill("SIGKILL");
  }
}
