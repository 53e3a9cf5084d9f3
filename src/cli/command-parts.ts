import { Command, Option } from "commander";
import { columnFormats, formats } from "../check/report/formats/formats.js";
import type { ExitStatus } from "./exit-status.js";
import {
  collect,
  collectNames,
  engines,
  normalizeName,
  parseConstants,
  parseMemory,
  parseWorkers,
} from "./option-values.js";

/* Parts from which commands are declared. A file that declares a command imports its code only inside `run`. */

/** Returns the action of a command. Its options have the names of the flags, and `constants` those of `--const`. */
export function run<Argument, Options>(
  load: () => Promise<(argument: Argument, options: Options) => ExitStatus | Promise<ExitStatus>>,
) {
  return async (argument: Argument, flags: Options & { readonly const?: readonly string[] }): Promise<void> => {
    const runCommand = await load();
    process.exitCode = await runCommand(argument, { ...flags, constants: parseConstants(flags.const ?? []) });
  };
}

export function specCommand(name: string, description: string): Command {
  const command = new Command(name).description(description);
  return addSpecOptions(command.argument("<file>", "the spec, a file that ends in .steps"));
}

/** A command that also takes TLA+. */
export function anySpecCommand(name: string, description: string): Command {
  const command = new Command(name).description(description);
  return addTlaOptions(addSpecOptions(command.argument("<file>", "a .steps spec, or a TLA+ module or configuration")));
}

export function addTlaOptions(command: Command): Command {
  return command
    .option("--config <file>", "use this TLA+ configuration (default: the module's .cfg)")
    .option("--library <folder>", "look for TLA+ modules here, too; can be repeated", collect)
    .addOption(
      new Option("--pluscal <what>", "check the algorithm, or the file's translation").choices(["algorithm", "file"]),
    )
    .option("--allow-read <folder>", "let TLA+ read data here, too; can be repeated", collect)
    .option("--allow-write <folder>", "let TLA+ write files here; can be repeated", collect)
    .option("--env <name[=value]>", "let TLA+ read this variable; can be repeated", collect);
}

export function addTraceOptions(command: Command): Command {
  return command
    .option("--full", "show whole states, bindings and all details")
    .option("--lanes", "draw one column per participant (default: if there are messages)")
    .option("--no-lanes", "draw no columns");
}

export const formatOption = (choices: readonly string[] = formats): Option =>
  new Option("-f, --format <format>", "write this format").choices(choices).default("text");

export function addTableOptions(command: Command): Command {
  return addTraceOptions(command)
    .option("--column <expr>", "show only this; can be repeated (default: what changes)", collectNames)
    .hook("preAction", () => {
      const { column, format } = command.opts();
      if (column === undefined || columnFormats.includes(format)) return;
      const needed = columnFormats.map((name) => `'--format ${name}'`).join(" or ");
      command.error(`error: option '--column' needs ${needed}`);
    });
}

export const engineOption = (): Option =>
  new Option("--engine <engine>", "interpret or compile the spec; compiles by default").choices(engines);

export function addResourceOptions(command: Command): Command {
  return command
    .option("--workers <n>", "search with n threads (default: one for each core)", parseWorkers)
    .option("--memory <size>", "limit the memory: 300m, 12g (default: 3/4 of the free memory)", parseMemory)
    .option("--spill <folder>", "write states here when memory is full (default: the temporary folder)")
    .option("--no-spill", "stop when memory is full instead of writing to disk");
}

export function addSpecOptions(command: Command): Command {
  return command
    .option("-m, --model <name>", "use this model (default: the first)", normalizeName)
    .option("-c, --const <name=value>", "give a constant another value; can be repeated", collect)
    .option("--root <folder>", "read other specs from this folder (default: the spec's)");
}
