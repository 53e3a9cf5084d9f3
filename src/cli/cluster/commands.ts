import { Argument, Command, InvalidArgumentError } from "commander";
import { limits } from "../../core/base/limits.js";
import { addResourceOptions } from "../command-parts.js";
import { formatExamples, formatStatuses } from "../help-text.js";
import { countUpTo, parseCount, parseDuration } from "../option-values.js";

/** Where a search runs: the URL of the queue, and a folder or an `s3://` location. */
export interface Places {
  readonly cluster: string;
  readonly store: string;
}

export interface ClusterFlags extends Partial<Places> {
  readonly machines?: number;
  readonly partitions?: number;
}

export const MAX_PARTITIONS = limits.partitions.value;
export const CLUSTER_THREAD = "cluster-thread";

const QUEUE = ["--cluster <url>", "the queue of the workers: redis://… or rediss://…"] as const;
const STORE = ["--store <location>", "the files of the search: a shared folder, or s3://bucket/prefix"] as const;

function parseLease(text: string): number {
  const seconds = parseDuration(text);
  if (seconds < 1 || seconds > 3600) throw new InvalidArgumentError("It must be between 1s and 1h.");
  return seconds;
}

export function addClusterOptions(command: Command): Command {
  return command
    .option(...QUEUE)
    .option(...STORE)
    .option("--machines <n>", "plan for n machines with --workers threads each (default: 1)", parseCount)
    .option("--partitions <n>", "divide the states of a cluster into n parts", countUpTo(MAX_PARTITIONS));
}

export function worker(): Command {
  const command = new Command("worker")
    .description("Search for `everystep check --cluster`, until that search ends.")
    .requiredOption(...QUEUE)
    .requiredOption(...STORE)
    .option("--lease <duration>", "let others take over after this silence (default: 4s)", parseLease);
  const statuses = formatStatuses({ 0: "the search has ended, or was stopped", 3: "a thread has run out of memory" });
  return addResourceOptions(command)
    .addHelpText("after", formatExamples("everystep worker --cluster redis://queue --store states") + statuses)
    .action(async (flags) => {
      process.exitCode = await (await import("./worker.js")).runWorker(flags);
    });
}

export function cluster(): Command {
  const examples = formatExamples(
    "everystep cluster stop --store states",
    "everystep cluster remove --store states --cluster redis://queue",
  );
  return new Command("cluster")
    .description("Stop the search in a store, or remove it with its files.")
    .addArgument(new Argument("<what>", "what to do").choices(["stop", "remove"]))
    .requiredOption(...STORE)
    .option(QUEUE[0], "with `remove`: also remove the jobs from this queue")
    .addHelpText("after", examples + formatStatuses({ 0: "success" }))
    .action(async (what, flags) => {
      process.exitCode = await (await import("./stop.js")).runStop(what, flags);
    });
}

export function clusterThread(): Command {
  return new Command(CLUSTER_THREAD)
    .description("Run the jobs of a worker.")
    .action(async () => (await import("./thread.js")).serveJobs());
}
