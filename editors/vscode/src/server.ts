import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { window, workspace } from "vscode";
import { type NodeModule, TransportKind } from "vscode-languageclient/node";

/** The command of the package, from its folder. */
const MAIN = "dist/cli/main.js";

/** Returns how to start the Everystep of the workspace, or the one that this extension brings. */
export function serverOptions(extensionPath: string): NodeModule {
  const folder = packageOf(extensionPath);
  return { runtime: "node", module: join(folder, MAIN), args: ["lsp"], transport: TransportKind.stdio };
}

function packageOf(extensionPath: string): string {
  if (!workspace.isTrusted) return extensionPath;
  const chosen = workspace.getConfiguration("everystep").get<string>("path");
  const folders = workspace.workspaceFolders?.map(({ uri }) => uri.fsPath) ?? [];
  if (chosen) {
    const folder = resolve(folders[0] ?? "", chosen);
    if (isBuiltEverystep(folder)) return folder;
    void window.showErrorMessage(`The setting everystep.path is ignored: ${folder} has no built Everystep.`);
  }
  const candidates = folders.flatMap((folder) => [join(folder, "node_modules/everystep"), folder]);
  return candidates.find(isBuiltEverystep) ?? extensionPath;
}

function isBuiltEverystep(folder: string): boolean {
  if (!existsSync(join(folder, MAIN))) return false;
  try {
    return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).name === "everystep";
  } catch {
    return false;
  }
}
