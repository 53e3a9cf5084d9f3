import { readFileSync } from "node:fs";
import { basename, posix } from "node:path";
import { type TextDocument, Uri, workspace } from "vscode";
import { pairOf, partnersOf, readModel } from "../../../src/cli/lsp/tla-models.js";
import { isAbsolutePath, relativePath } from "../../../src/core/base/sources/paths.js";
import { languageOfFile } from "../../../src/core/contracts/language.js";
import { fetchTexts, type Texts } from "../../../src/core/language/syntax/spec-graph.js";
import { attempt } from "../../../src/node/attempt.js";
import { decodeLoosely } from "../../../src/node/decode-text.js";

export const SPEC_FILES = "**/*.{steps,tla,cfg}";

/** A spec as the explorer takes it. */
export interface SpecFiles {
  readonly path: string;
  readonly text: string;
  readonly model: string | undefined;
  readonly files: Texts;
  /** All files that it names, by their paths in the explorer. Some may be missing. */
  readonly uris: ReadonlyMap<string, Uri>;
}

export async function readSpecFiles(document: TextDocument, model: string | undefined): Promise<SpecFiles> {
  const { uri } = document;
  return languageOfFile(uri.path) === "tla" ? readModules(uri.fsPath, model) : readSteps(document, model);
}

/** Returns the text of an open document, or else that of its file. */
export function readText(path: string): string | undefined {
  const open = workspace.textDocuments.find(({ uri }) => uri.scheme === "file" && uri.fsPath === path);
  return open?.getText() ?? attempt(() => decodeLoosely(readFileSync(path)));
}

function readModules(path: string, partner: string | undefined): SpecFiles {
  const pair = pairOf(path, partner ?? partnersOf(path, readText)[0]);
  const texts = readModel(pair, readText);
  const others = [...texts].filter(([file, text]) => file !== pair.module && text !== undefined);
  return {
    path: basename(pair.module),
    text: texts.get(pair.module) ?? "",
    model: basename(pair.config),
    files: Object.fromEntries(others.map(([file, text = ""]) => [basename(file), text])),
    uris: new Map([...texts.keys()].map((file) => [basename(file), Uri.file(file)])),
  };
}

/** Reads only files of the workspace. A spec without a file imports from the first folder, as in a check. */
async function readSteps(document: TextDocument, model: string | undefined): Promise<SpecFiles> {
  const { uri } = document;
  const path = workspace.getWorkspaceFolder(uri) ? workspace.asRelativePath(uri, false) : posix.basename(uri.path);
  const folder = uri.scheme === "untitled" ? workspace.workspaceFolders?.[0]?.uri : Uri.joinPath(uri, "..");
  const [text, uris] = [document.getText(), new Map([[path, uri]])];
  const files = await fetchTexts({ name: path, text }, async (name) => {
    if (folder === undefined || name.startsWith("../") || name.includes("\\") || isAbsolutePath(name)) return undefined;
    const other = Uri.joinPath(folder, relativePath(path, name));
    uris.set(name, other);
    try {
      return (await workspace.openTextDocument(other)).getText();
    } catch {
      return undefined;
    }
  });
  return { path, text, model, files, uris };
}
