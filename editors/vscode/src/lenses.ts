import { CodeLens } from "vscode";

/** Adds a lens that opens the explorer behind each lens that checks a model. */
export function addExploreLenses(lenses: readonly CodeLens[]): CodeLens[] {
  return lenses.flatMap((lens) => {
    const { command, range } = lens;
    if (command?.command !== "everystep.start") return [lens];
    const explore = { title: "Explore", command: "everystep.explore", arguments: command.arguments ?? [] };
    return [lens, new CodeLens(range, explore)];
  });
}
