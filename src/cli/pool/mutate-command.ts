import type { Command } from "commander";
import { anySpecCommand, formatOption, run } from "../command-parts.js";
import { formatExamples, formatStatuses } from "../help-text.js";
import { collectNames, parseCount, parseDuration, parseMemory, parseWorkers } from "../option-values.js";

export function mutate(): Command {
  const examples = formatExamples(
    "everystep mutate examples/04-peterson.steps --model right",
    "everystep mutate specs/bakery.steps --claim MutualExclusion",
    "everystep mutate Orders.tla --config Small.cfg",
  );
  const statuses = formatStatuses({
    0: "every change is noticed",
    1: "a change is not noticed",
    3: "a limit or Ctrl-C left changes undecided, and all others are noticed",
  });
  return anySpecCommand("mutate", "Change a spec in small ways, and list the changes that no claim notices.")
    .option("--claim <name>", "check only this claim; can be repeated", collectNames)
    .option("--no-deadlock", "do not check for deadlock")
    .option("--time <duration>", "limit the processor time for each change (default: from 10s)", parseDuration)
    .option("--max-states <n>", "limit the states for each change (default: from 200000)", parseCount)
    .option("--memory <size>", "limit the memory of each worker: 500m, 2g", parseMemory)
    .option("--workers <n>", "check n changes at once (default: one for each core)", parseWorkers)
    .addOption(formatOption(["text", "json"]))
    .option("--progress", "show the progress, even if the output is not a terminal")
    .addHelpText("after", examples + statuses)
    .action(run(async () => (await import("./mutate.js")).runMutate));
}
