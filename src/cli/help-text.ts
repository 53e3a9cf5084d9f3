import { type Command, Help, type Option } from "commander";

/* The groups of options in the help of a command, and the paragraphs after them. */

/** A command with fewer options lists them under one heading. */
const MANY_OPTIONS = 10;

/** In the order of the help. The other options of a command come first. */
const OPTION_GROUPS: Readonly<Record<string, string>> = {
  "Spec and model:": "model const each root config library pluscal allow-read allow-write env",
  "Output:": "format out output full lanes no-lanes column labels no-labels progress profile",
  "Limits and resources:": "max-states max-depth max-nodes max-steps time workers memory spill no-spill engine",
  "Checkpoints:": "checkpoint every anew resume",
  "Several machines:": "cluster store machines partitions",
};

export function groupOptions(command: Command): Command {
  if (command.options.length < MANY_OPTIONS) return command;
  for (const [heading, names] of Object.entries(OPTION_GROUPS))
    for (const option of command.options)
      if (option.helpGroupHeading === undefined && names.split(" ").includes(option.name())) option.helpGroup(heading);
  return command;
}

/** Replaces `Help.groupItems`, which orders the groups by the declarations of their options. */
export function groupItems<Item extends Command | Option>(
  all: Item[],
  visible: Item[],
  headingOf: (item: Item) => string,
): Map<string, Item[]> {
  const headings = Object.keys(OPTION_GROUPS);
  const groups = [...new Help().groupItems(all, visible, headingOf)];
  return new Map(groups.sort(([one], [other]) => headings.indexOf(one) - headings.indexOf(other)));
}

/** Replaces `Help.formatHelp`, and leaves out the options. Hiding them would also end the hints on mistyped ones. */
export function formatCommands(command: Command, help: Help): string {
  return new Help().formatHelp(command, Object.assign(help, { visibleOptions: () => [] }));
}

export const GUIDE = "\nThe guide: docs/tutorial/README.md in the package. For TLA+, see docs/tla.md.\n";

/** Formats the exit statuses of a command for its help. Statuses 2 and 4 mean the same for all commands. */
export function formatStatuses(meanings: { readonly 0: string; readonly 1?: string; readonly 3?: string }): string {
  const all = { ...meanings, 2: "the input or the command is wrong", 4: "an internal error" };
  const lines = Object.entries(all).map(([status, meaning]) => `${status} ${meaning}`);
  return `\nExit status: ${lines.join("\n             ")}`;
}

export function formatExamples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  $ ${line}\n`).join("")}`;
}
