import { type Files, fetchImportGraph, type GraphFile, importGraph, type Root } from "../sources/import-graph.js";
import { resolvePath } from "../sources/paths.js";
import { referencesIn, type SpecReference } from "./references.js";

/* The files that a check of a spec reads, for hosts that pass them on. A text with errors has them too. */

/** Texts by the names of their files. */
export type Texts = Readonly<Record<string, string>>;

/** Only the main file's `refines` is checked. That of another file is a claim of that file. */
function neededBy(text: string, isRoot: boolean): readonly SpecReference[] {
  return referencesIn(text).filter(({ kind }) => isRoot || kind === "import");
}

/** Returns the other files of a spec. */
export function otherFiles(root: Root, files: Files): readonly GraphFile<SpecReference>[] {
  return importGraph(root, neededBy, files).slice(1);
}

/** Returns the texts of the other files of a spec. `read` gets a name: a path from where that of the spec starts. */
export async function fetchTexts(root: Root, read: (name: string) => Promise<string | undefined>): Promise<Texts> {
  const [, ...others] = await fetchImportGraph(root, neededBy, (path) => read(resolvePath(root.name, path)));
  return Object.fromEntries(others.flatMap(({ name, text }) => (text === undefined ? [] : [[name, text]])));
}

/**
 * Names a spec and its other files for a link or a page. The spec keeps only the folders that their paths go up through.
 *
 * @param others the texts by their paths from the folder of the spec
 */
export function withShortNames(
  path: string,
  others: readonly (readonly [path: string, text: string | undefined])[],
): { readonly file: string; readonly files: Texts } {
  const levels = Math.max(0, ...others.map(([other]) => other.split("/").filter((part) => part === "..").length));
  const file = path
    .split("/")
    .slice(-1 - levels)
    .join("/");
  const files = others.flatMap(([other, text]) => (text === undefined ? [] : [[resolvePath(file, other), text]]));
  return { file, files: Object.fromEntries(files) };
}
