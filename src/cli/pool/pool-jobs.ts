import { parentPort } from "node:worker_threads";
import type { Stage } from "../../tools/lab/grade.js";
import { type ExitStatus, status } from "../exit-status.js";
import type { JobLimits, PoolRequest, ThreadReply } from "./pool-protocol.js";

/** Runs one job. Its argument and its result are copied as by `structuredClone`: instances lose their class. */
export type JobRunner<Job, Result> = (
  job: Job,
  limits: JobLimits,
  onStage: (stage: Stage) => void,
) => Result | Promise<Result>;

/** Runs once in each process, with the `setup` of the pool. */
type Prepare = (setup: never) => JobRunner<never, unknown> | Promise<JobRunner<never, unknown>>;

/** The kinds of job that a `ProcessPool` can run. */
const kinds: Readonly<Record<string, () => Promise<Prepare>>> = {
  mutate: async () => (await import("./mutate-job.js")).prepareMutate,
  grade: async () => (await import("./grade-job.js")).prepareGrading,
};

/** Runs the jobs that the main thread of a pool's process passes on. */
export function serveJobs(kind: string): ExitStatus {
  const load = kinds[kind];
  if (load === undefined || parentPort === null) return status.wrong;
  let runJob: JobRunner<never, unknown> | undefined;
  const reply = (message: ThreadReply): void => parentPort?.postMessage(message);
  const onStage = (stage: Stage): void => reply({ kind: "stage", stage });
  parentPort.on("message", async (request: PoolRequest) => {
    try {
      if (request.kind === "setup") runJob = await (await load())(request.value as never);
      const value =
        request.kind === "job" ? await runJob?.(request.value as never, request.limits, onStage) : undefined;
      reply({ kind: "done", value });
    } catch (error) {
      reply({ kind: "threw", message: String(error).split("\n", 1)[0] ?? "" });
    }
  });
  return status.done;
}
