import { type Command, Help, type Option } from "commander";

/* The groups of options in the help of a command, and the paragraphs after them. */

/** A command with fewer options lists them under one heading. */
const MANY_OPTIONS = 10;

/** Only `--help --all` shows these groups. */
const FURTHER_OPTIONS: Readonly<Record<string, string>> = {
  "TLA+:": "config library pluscal allow-read allow-write env",
  "Engine and resources:": "engine workers memory spill no-spill no-symmetry profile",
  "Checkpoints:": "checkpoint every anew resume",
  "Clusters:": "cluster store machines partitions",
};

/** In the order of the help. The other options of a command come first. */
const OPTION_GROUPS: Readonly<Record<string, string>> = {
  "Spec and model:": "model const each root",
  "Output:": "format out output full lanes no-lanes column labels no-labels progress",
  "Limits:": "max-states max-depth max-nodes max-steps time",
  "Large models:": "hunt reduce bounded",
  ...FURTHER_OPTIONS,
};

const FURTHER_COMMANDS = ["layout", "worker", "cluster", "tlc", "pcal", "lsp"];

/** True for `--help --all`. Without `--help`, `--all` is an unknown option. */
export const showsAll = (command: Command): boolean => (command.parent ?? command).args.includes("--all");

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

/** Formats the help with only these items. Hiding the others would also end the hints on mistyped ones. */
function formatItems(command: Command, help: Help, options: Option[], commands: Command[] = []): string {
  const lists = { visibleOptions: () => options, visibleCommands: () => commands };
  return Help.prototype.formatHelp.call(help, command, Object.assign(help, lists));
}

/** Replaces `Help.formatHelp` for a command. */
export function formatOptions(command: Command, help: Help): string {
  const all = help.visibleOptions(command);
  const further = all.filter(({ helpGroupHeading = "" }) => !showsAll(command) && helpGroupHeading in FURTHER_OPTIONS);
  const shown = all.filter((option) => !further.includes(option));
  const groups = Object.keys(FURTHER_OPTIONS).filter((each) => further.some((one) => one.helpGroupHeading === each));
  const hint = `\n\`everystep ${command.name()} --help --all\` adds: ${groups.join(", ").replaceAll(":", "")}.\n`;
  return formatItems(command, help, shown) + (groups.length === 0 ? "" : hint);
}

/** Replaces `Help.formatHelp` for the list of commands, and leaves out the options. */
export function formatCommands(command: Command, help: Help): string {
  const all = help.visibleCommands(command);
  if (showsAll(command)) return formatItems(command, help, [], all);
  const shown = all.filter((each) => !FURTHER_COMMANDS.includes(each.name()));
  const hint = "\n`everystep --help --all` adds the commands for clusters, editors and scripts that call TLC.\n";
  return formatItems(command, help, [], shown) + hint;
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
