import { type MessagePort, workerData } from "node:worker_threads";
import { monitoredModel } from "../../check/monitor/monitored.js";
import { reduceModel } from "../../check/reduce/reduce.js";
import { isStackOverflow } from "../../core/base/limits.js";
import { workerExpander } from "../../features/assembly/cluster-search.js";
import { type JobRequest, type JobResult, JobRunner } from "../../features/cluster/job.js";
import { StoreError } from "../../features/cluster/store.js";
import { PartitionFull } from "../../features/cluster/visited-states.js";
import { SpillFiles } from "../../node/spill-files.js";
import { DiskError } from "../../speed/search/storage/disk.js";
import { openStore } from "./open-store.js";
import {
  acceptedFingerprints,
  filesOfSearch,
  hasOldResets,
  modelOf,
  type Run,
  representativesOf,
} from "./run-files.js";

/* A thread of a worker. It compiles the spec, and searches some partitions. The main thread keeps the leases. */

export interface ThreadSetup {
  readonly port: MessagePort;
  readonly store: string;
  readonly run: Run;
  readonly search: number;
  readonly isReduced: boolean;
  readonly spill: string | false | undefined;
}

export type Request = { readonly job: JobRequest } | { readonly release: number };

export type JobAnswer =
  /** No result: the level is committed already. */
  { readonly result: JobResult | undefined } | { readonly failure: string; readonly isFinal: boolean };

/** Each job gets an answer, in order. Before these come the fingerprints that the code accepts, if it compiles. */
export type Answer = { readonly fingerprints: readonly string[] } | JobAnswer;

export async function serveJobs(): Promise<void> {
  const { port, store, run, search, isReduced, spill }: ThreadSetup = workerData.setup;
  const answer = (message: Answer): void => port.postMessage(message);
  const model = await modelOf(run);
  const reduced = model && reduceModel(monitoredModel(model, run.claims), { ...run, hasOldResets: hasOldResets(run) });
  const expander = reduced && workerExpander(reduced.model, run.claims, isReduced, representativesOf(run));
  answer({ fingerprints: reduced && expander ? acceptedFingerprints(expander, reduced.model) : [] });
  if (expander === undefined) return;
  const files = filesOfSearch(openStore(store), run, search);
  const runner = new JobRunner(files, run, expander, () => (spill === false ? undefined : new SpillFiles(spill)));
  let turn = Promise.resolve();
  port.on("message", (request: Request) => {
    turn = turn.then(async () =>
      "job" in request ? answer(await attempt(runner, request.job)) : runner.release(request.release),
    );
  });
}

async function attempt(runner: JobRunner, job: JobRequest): Promise<JobAnswer> {
  const isCommitted = async (): Promise<boolean> => (await runner.files.find(job.level)) !== undefined;
  try {
    return { result: (await isCommitted()) ? undefined : await runner.run(job) };
  } catch (error) {
    // A job that runs late finds the files of its level removed.
    if (await isCommitted().catch(() => false)) return { result: undefined };
    return { failure: causeOf(error), isFinal: !(error instanceof StoreError) };
  }
}

function causeOf(error: unknown): string {
  if (error instanceof StoreError) return error.message;
  if (error instanceof PartitionFull) return "the states do not fit into the `--memory` of a worker with `--no-spill`";
  if (error instanceof DiskError) return `the local disk of a worker has failed (${error.reason})`;
  if (isStackOverflow(error)) return "the stack of a worker is exhausted";
  if (error instanceof RangeError) return `a worker has run out of memory (${error.message})`;
  return `a worker has an internal error (${String(error)})`;
}
