/* The paragraphs after the options in the help of a command. */

/** Formats the exit statuses of a command for its help. Statuses 2 and 4 mean the same for all commands. */
export function formatStatuses(meanings: { readonly 0: string; readonly 1?: string; readonly 3?: string }): string {
  const all = { ...meanings, 2: "the input or the command is wrong", 4: "an internal error" };
  const lines = Object.entries(all).map(([status, meaning]) => `${status} ${meaning}`);
  return `\nExit status: ${lines.join("\n             ")}`;
}

export function formatExamples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  $ ${line}\n`).join("")}`;
}
