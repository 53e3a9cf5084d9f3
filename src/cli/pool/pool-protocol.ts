import type { Stage } from "../../tools/lab/grade.js";

/* The messages between a `ProcessPool`, the main thread of one of its processes, and the thread that runs the jobs. */

/** The command that the processes of a pool run. `--help` does not list it. */
export const POOL_PROCESS = "pool-process";

export interface JobLimits {
  /** Seconds of processor time for one job. */
  readonly seconds: number;
  /** Resident bytes of a process, with its heap and its WebAssembly memory. */
  readonly memory: number;
}

/** A process gets `setup` once, and then one job at a time. */
export type PoolRequest = { readonly kind: "setup" | "job"; readonly value: unknown; readonly limits: JobLimits };

/** The end of a job. `seconds`: the processor time that it took. */
export type JobOutcome<Result> = { readonly seconds: number } & (
  | { readonly kind: "done"; readonly value: Result }
  /** `time`, `memory`: the job exceeded that limit. `closed`: the pool was closed first. */
  | { readonly kind: "time" | "memory" | "closed"; readonly stage?: Stage | undefined }
  /** The job threw an error, or its process died. `message` has one line. */
  | { readonly kind: "crash"; readonly message: string; readonly stage?: Stage | undefined }
);

/** The reply of the thread to a request. */
export type ThreadReply =
  /** The job goes on. If it exceeds a limit, its outcome has the last stage. */
  | { readonly kind: "stage"; readonly stage: Stage }
  | { readonly kind: "done"; readonly value: unknown }
  | { readonly kind: "threw"; readonly message: string };
