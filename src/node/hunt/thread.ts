import { parentPort, workerData } from "node:worker_threads";
import { splitOptions } from "../../check/options.js";
import { present } from "../../core/base/present.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import { hunt } from "../../features/assembly/hunt.js";
import { compile } from "../../features/assembly/steps/compile.js";
import type { HuntJob } from "./in-threads.js";

/* The script of each further worker of a hunt. It sends its failures before their traces, and all that it knows. */

async function compileJob({ input, checksDeadlock }: HuntJob): Promise<Outline | undefined> {
  if (!("config" in input))
    return compile(input.text, { ...input, read: storedReader(input.files), checksDeadlock }).model;
  const { compileTlaInput } = await import("../tla-files.js");
  return (await compileTlaInput({ ...input, checksDeadlock })).model;
}

const job: HuntJob = workerData;
const options = { ...job.options, hunt: true, isFurtherWorker: true, resident: process.memoryUsage.rss };
const onDecided = (found?: Untraced): void => found && parentPort?.postMessage(found);
const onKnown = (known: CheckResult): void => parentPort?.postMessage(known);
onKnown(await hunt(present(await compileJob(job)), splitOptions({ ...options, onDecided, onKnown })));
