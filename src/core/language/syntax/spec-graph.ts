import {
  type Files,
  fetchImportGraph,
  type GraphFile,
  importGraph,
  type Root,
} from "../../base/sources/import-graph.js";
import { resolvePath } from "../../base/sources/paths.js";
import type { StoredFile } from "../../base/sources/read-log.js";
import { beginsAsSpec, includesIn, referencesIn, type SpecReference, specOfPart } from "./references.js";

/* The files that a check of a spec reads, for hosts that pass them on. A text with errors has them too. */

/** Texts by the names of their files. */
export type Texts = Readonly<Record<string, string>>;

/** The `refines` of the main file and of its parts are checked. That of another spec is a claim of that spec. */
export function neededBy(text: string, isRoot: boolean): readonly SpecReference[] {
  const references = referencesIn(text);
  if (references[0]?.kind === "part of") return references.slice(1);
  return references.filter(({ kind }) => isRoot || kind !== "refines");
}

type SpecFile = GraphFile<SpecReference>;

/** Returns the other files of a spec. One that it refuses has a stand-in for its text. */
export function otherFiles(root: Root, files: Files): readonly SpecFile[] {
  return withoutRefusedTexts(importGraph(root, neededBy, files));
}

/** A spec may name any file, such as `.env`. Only a part after `include`, or else a spec, may leave the disk. */
function withoutRefusedTexts([root, ...others]: readonly [SpecFile, ...SpecFile[]]): readonly SpecFile[] {
  const accepted = new Set([root]);
  const named = new Set<SpecFile>();
  for (const { edges } of accepted) {
    for (const { reference, target } of edges) {
      const { text = "" } = target;
      named.add(target);
      if (reference.kind === "include" ? specOfPart(text) !== undefined : beginsAsSpec(text)) accepted.add(target);
    }
  }
  const shown = (file: SpecFile): SpecFile =>
    accepted.has(file) || file.text === undefined ? file : { ...file, text: standInFor(file.text), edges: [] };
  return others.filter((file) => named.has(file)).map(shown);
}

/** Returns a text that is refused for the same reason. */
function standInFor(text: string): string {
  const spec = specOfPart(text);
  const head = spec === undefined ? "" : `part of "${spec}"\n`;
  return `${head}// The spec cannot use this file, so its text is left out.\n`;
}

/** Returns the text of a file, and those of the parts that it includes, directly or not. */
export function textsWithParts(root: Root, files: Files): readonly string[] {
  return importGraph(root, includesIn, files).flatMap(({ text }) => text ?? []);
}

/** Returns the texts of the other files of a spec. `read` gets a name: a path from where that of the spec starts. */
export async function fetchTexts(root: Root, read: (name: string) => Promise<string | undefined>): Promise<Texts> {
  const graph = await fetchImportGraph(root, neededBy, (path) => read(resolvePath(root.name, path)));
  const others = withoutRefusedTexts(graph);
  return Object.fromEntries(others.flatMap(({ name, text }) => (text === undefined ? [] : [[name, text]])));
}

/** The names of a spec and its other files in a link or a page. */
export interface NamedFiles {
  readonly file: string;
  readonly files: Texts;
  /** Maps each further name of a file, as a symbolic link gives it, to the first. Absent if there is none. */
  readonly sameFiles?: Texts | undefined;
}

/** Names a spec and its other files. The spec keeps only the folders that their paths go up through. */
export function withShortNames(path: string, others: readonly StoredFile[]): NamedFiles {
  const levels = Math.max(0, ...others.map((other) => other.path.split("/").filter((part) => part === "..").length));
  const file = path
    .split("/")
    .slice(-1 - levels)
    .join("/");
  const nameOf = (other: string): string => resolvePath(file, other);
  const files = others.flatMap((other) => (other.text === undefined ? [] : [[nameOf(other.path), other.text]]));
  const same = others
    .flatMap((other) => (other.sameAs === undefined ? [] : [[nameOf(other.path), nameOf(other.sameAs)]]))
    .filter(([name, first]) => name !== first);
  return { file, files: Object.fromEntries(files), ...(same.length > 0 && { sameFiles: Object.fromEntries(same) }) };
}
