import { CodeLens } from "vscode";

/** Adds a lens that opens the explorer behind each lens that checks a model. */
export function addExploreLenses(lenses: readonly CodeLens[]): CodeLens[] {
  return besideChecks(lenses, "Explore", "everystep.explore");
}

export function addProveLenses(lenses: readonly CodeLens[]): CodeLens[] {
  return besideChecks(lenses, "Prove", "everystep.prove");
}

function besideChecks(lenses: readonly CodeLens[], title: string, command: string): CodeLens[] {
  return lenses.flatMap((lens) => {
    if (lens.command?.command !== "everystep.start") return [lens];
    return [lens, new CodeLens(lens.range, { title, command, arguments: lens.command.arguments ?? [] })];
  });
}
