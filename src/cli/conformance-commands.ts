import { type Command, InvalidArgumentError, Option } from "commander";
import { anySpecCommand, formatOption, run, specCommand } from "./command-parts.js";
import { formatExamples, formatStatuses } from "./help-text.js";
import { collect, collectNames, parseCount, parseDuration, parseSeed } from "./option-values.js";

const LOG_OPTIONS = ["unlogged", "unloggedAction", "stuttering", "ignore"];
/** The options that need `--program`. */
const PROGRAM_OPTIONS = ["replay", "timeout", "time", "maxSteps", "seed", "pairs"];

const PROTOCOL = `
The program reads requests from standard input, and answers each with one flushed line (docs/testing.md):
  {"id":1,"start":{"holder":null,"queue":[]}}              {"id":1,"state":{"holder":null}}
  {"id":2,"action":"Acquire","args":{"c":1},"choices":{}}  {"id":2,"state":{"holder":1}}
`;

export function conform(): Command {
  const examples = formatExamples(
    "everystep conform examples/lock.steps examples/lock.jsonl",
    "everystep conform examples/lock.steps examples/lock.jsonl --unlogged 2",
    "everystep conform examples/lock.steps --program -- python3 examples/drivers/lock.py",
  );
  const statuses = formatStatuses({
    0: "the spec allows the whole log, or all that the program did",
    1: "it does not, or the program crashed or hung in a step",
    3: "undecided: too many states are possible, the program shows too little, or steps are untested",
  });
  const command = anySpecCommand("conform", "Check that a program, or its log, follows the spec.");
  return command
    .usage("[options] <file> <log>\n       everystep conform [options] <file> --program -- <command...>")
    .argument("[log...]", "JSON lines or ITF; - for standard input. With --program, the command")
    .addOption(
      new Option("--program", "start the command after --, and test it against the spec").conflicts(LOG_OPTIONS),
    )
    .option("--replay <call>", "let the program take only this step; can be repeated", collect)
    .option("--timeout <duration>", "wait this long for each answer of the program (default: 5s)", parseDuration)
    .option("--time <duration>", "test the program for this time: 30s, 5m, 1h", parseDuration)
    .option("--max-steps <n>", "let the program take n steps in all", parseCount)
    .option("--seed <n>", "draw the long paths with this seed (default: 1)", parseSeed)
    .option("--pairs", "cover all pairs of steps (default: with 2000 more steps)")
    .option("--no-pairs", "cover only single steps")
    .option("--unlogged <n>", "allow n unlogged steps before each line (default: 0)", parseUnlogged)
    .option("--unlogged-action <name>", "let only this action be unlogged; can be repeated", collectNames)
    .option("--stuttering", "let a line without an action repeat the state")
    .option("--ignore <name>", "skip this member, argument or variable; can be repeated", collect)
    .option("--max-states <n>", "limit a log's possible states (default: 100000), or the tested ones", parseCount)
    .addOption(formatOption(["text", "json"]))
    .addHelpText("after", examples + PROTOCOL + statuses)
    .action((file: string, words: string[], flags) => {
      if (flags.program) {
        const options = { ...flags, command: words, typed: typedBefore(words, command) };
        return run(async () => (await import("./conformance.js")).runProgram)(file, options);
      }
      const [log] = words;
      const isIdle = (option: Option): boolean =>
        PROGRAM_OPTIONS.includes(option.attributeName()) && flags[option.attributeName()] !== undefined;
      const idle = flags.pairs === false ? "--no-pairs" : command.options.find(isIdle)?.long;
      if (idle !== undefined) command.error(`error: option '${idle}' needs '--program'`);
      if (log === undefined) command.error("error: missing required argument 'log'");
      if (words.length > 1)
        command.error("error: too many arguments for 'conform'. It takes one log, or '--program -- COMMAND'.");
      if (flags.unloggedAction !== undefined && flags.unlogged === undefined)
        command.error("error: option '--unlogged-action' needs '--unlogged'");
      const options = { ...flags, log, unloggedActions: flags.unloggedAction };
      return run(async () => (await import("./conformance.js")).runConform)(file, options);
    });
}

/** Returns the user's command up to the `--` before the words of the program. */
function typedBefore(words: readonly string[], command: Command): string[] {
  const args = process.argv.slice(2);
  const end = args.length - words.length - 1;
  if (!words[0] || args[end] !== "--")
    command.error("error: option '--program' needs '-- COMMAND' at the end, and takes no log");
  return [...(process.env.npm_command === "exec" ? ["npx"] : []), "everystep", ...args.slice(0, end)];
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
