import type { Command } from "commander";
import { type TypedOption, useOptions } from "../core/base/advised-command.js";
import { languageOfFile } from "../core/contracts/language.js";

/* Chooses the user's options that an advised command repeats: all that it takes, except those listed here. */

const DROPPED = [
  // Limits: the advice leads beyond them.
  ...["--max-states", "--max-depth", "--time", "--bounded", "--hunt"],
  // The advice is about one combination.
  "--each",
  // An advised command ends by itself.
  "--watch",
  // A seed means something else in each command.
  "--seed",
  // The form of the report, and files that would be overwritten.
  ...["--format", "--column", "--why", "--progress", "--profile", "--out", "--smt", "--junit", "--run"],
  // A checkpoint or a store belongs to one search.
  ...["--checkpoint", "--resume", "--anew", "--cluster", "--store", "--machines", "--partitions"],
];

/** `test` takes the options of both languages, but other commands refuse those of the other one. */
const FOREIGN = { steps: ["--library", "--allow-read", "--env"], tla: ["--root", "--model"] };

/** Records the options that `command` parses. `create` returns another command by its name. */
export function recordOptions(command: Command, create: (name: string) => Command | undefined): Command {
  const typed: TypedOption[] = [];
  for (const option of command.options) {
    // In `prove`, `--every` names a constant.
    if (option.flags === "--every <duration>") continue;
    const name = option.long ?? option.flags;
    command.on(`option:${option.name()}`, (value?: string) => typed.push(value === undefined ? [name] : [name, value]));
  }
  return command.hook("preAction", () =>
    useOptions((advised, path) => {
      const dropped = [...DROPPED, ...(command.name() === "test" ? FOREIGN[languageOfFile(path)] : [])];
      const taken = create(advised)?.options.map(({ long }) => long) ?? [];
      return typed.filter(([name]) => taken.includes(name) && !dropped.includes(name));
    }),
  );
}
