import { type Command, InvalidArgumentError } from "commander";
import { anySpecCommand, formatOption, run, specCommand } from "./command-parts.js";
import { formatExamples, formatStatuses } from "./help-text.js";
import { collect, collectNames, parseCount } from "./option-values.js";

export function conform(): Command {
  const examples = formatExamples(
    "everystep conform examples/lock.steps examples/lock.jsonl",
    "everystep conform examples/lock.steps examples/lock.jsonl --unlogged 2",
  );
  const statuses = formatStatuses({
    0: "some behaviour matches the whole log",
    1: "no behaviour does",
    3: "undecided: too many states are possible",
  });
  const command = anySpecCommand("conform", "Check whether the log of a program is a behaviour of the spec.");
  return command
    .argument("<log>", "JSON lines or ITF; - for standard input")
    .option("--unlogged <n>", "allow n unlogged steps before each line (default: 0)", parseUnlogged)
    .option("--unlogged-action <name>", "let only this action be unlogged; can be repeated", collectNames)
    .option("--stuttering", "let a line without an action repeat the state")
    .option("--ignore <name>", "skip this member, argument or variable; can be repeated", collect)
    .option("--max-states <n>", "give up if more states are possible (default: 100000)", parseCount)
    .addOption(formatOption(["text", "json"]))
    .addHelpText("after", examples + statuses)
    .action((file: string, log: string, flags) => {
      if (flags.unloggedAction !== undefined && flags.unlogged === undefined)
        command.error("error: option '--unlogged-action' needs '--unlogged'");
      const options = { ...flags, log, unloggedActions: flags.unloggedAction };
      return run(async () => (await import("./conformance.js")).runConform)(file, options);
    });
}

function parseUnlogged(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("It must be a whole number of 0 or more.");
  return Number(text);
}

export function paths(): Command {
  return anySpecCommand("paths", "Write paths that cover every step as ITF, to test a program in any language.")
    .requiredOption("-o, --out <folder>", "write one file for each path here (required)")
    .option("--max-steps <n>", "write at most n steps in all", parseCount)
    .option("--max-states <n>", "cover only the steps out of the n nearest states", parseCount)
    .option("--pairs", "cover all pairs of steps (default: with 2000 more steps)")
    .option("--no-pairs", "cover only single steps")
    .addHelpText(
      "after",
      formatExamples("everystep paths examples/lock.steps --out paths") + formatStatuses({ 0: "success" }),
    )
    .action(run(async () => (await import("./conformance.js")).runPaths));
}

export function types(): Command {
  return specCommand("types", "Write the TypeScript types of a driver, which tests a program against the spec.")
    .option("-o, --out <file>", "write to this file (default: standard output)")
    .addHelpText("after", formatExamples("everystep types examples/lock.steps") + formatStatuses({ 0: "success" }))
    .action(run(async () => (await import("./conformance.js")).runTypes));
}
