import { CallError, exceedsMemory, FILE_NOT_FOUND } from "../call-error.js";
import type { Span } from "../source.js";
import { resolvePath } from "./paths.js";

/* The files that a file names, directly or not. The language supplies the references of a text, and the host texts. */

/** A place where a file names another one. */
export interface Reference {
  /** As it is written. */
  readonly path: string;
  readonly span: Span;
  /** The text that counts if the host has no such file. */
  readonly builtIn?: string | undefined;
}

/** The files of a host. Paths are relative to the folder of the main file. */
export interface Files {
  /** Returns the text of a file. Throws an `Error` with the reason if there is none. */
  readonly read: (path: string) => string;
  /** Returns a key that is the same for all paths of one file, such as its real path. Default: the normalized path. */
  readonly identify?: ((path: string) => string) | undefined;
}

export interface GraphFile<R extends Reference = Reference> {
  /** The same for all paths of one file. */
  readonly key: string;
  /** The first path under which it was found, from the folder of the main file. */
  readonly path: string;
  /** Its name in messages: `path`, from wherever the name of the main file is relative to. */
  readonly name: string;
  /** Undefined if it cannot be read. */
  readonly text: string | undefined;
  /** Why it cannot be read. */
  readonly problem: string | undefined;
  readonly edges: readonly Edge<R>[];
}

export interface Edge<R extends Reference = Reference> {
  readonly reference: R;
  readonly target: GraphFile<R>;
}

export interface Root {
  /** The name of the main file, usually its path. */
  readonly name: string;
  readonly text: string;
  /** If the graph starts at another file than the main one: its path, to which `text` belongs. */
  readonly path?: string;
}

/** A graph stops growing here, because links between folders can give a file endless paths. */
export const MAX_FILES = 200;

/** Returns the root and all files that it leads to, breadth first. Each is read once. The graph may have cycles. */
export function importGraph<R extends Reference>(
  root: Root,
  referencesIn: (text: string, isRoot: boolean) => readonly R[],
  files: Files | undefined,
): readonly [GraphFile<R>, ...GraphFile<R>[]] {
  const fileAt = (path: string, content: () => Pick<GraphFile, "text" | "problem">) => {
    const name = resolvePath(root.name, path);
    const key = files?.identify?.(path) ?? name;
    return found.getOrInsertComputed(key, () => ({ key, path, name, ...content(), edges: [] }));
  };
  const found = new Map<string, GraphFile<R> & { readonly edges: Edge<R>[] }>();
  const rootPath = resolvePath("", root.path ?? root.name.replace(/^.*[/\\]/s, ""));
  const first = fileAt(rootPath, () => ({ text: root.text, problem: undefined }));
  for (const file of found.values()) {
    for (const reference of file.text === undefined ? [] : referencesIn(file.text, file === first)) {
      const path = resolvePath(file.path, reference.path);
      file.edges.push({ reference, target: fileAt(path, () => readFile(path, files, found.size, reference)) });
    }
  }
  return [first, ...[...found.values()].slice(1)];
}

function readFile(
  path: string,
  files: Files | undefined,
  count: number,
  { builtIn }: Reference,
): Pick<GraphFile, "text" | "problem"> {
  try {
    if (files === undefined) throw new Error("no other files are available");
    if (count >= MAX_FILES) throw new Error(`a spec can have at most ${MAX_FILES} files`);
    return { text: files.read(path), problem: undefined };
  } catch (problem) {
    if (exceedsMemory(problem)) throw problem;
    if (builtIn !== undefined && count < MAX_FILES && isAbsence(problem)) return { text: builtIn, problem: undefined };
    return { text: undefined, problem: problem instanceof Error ? problem.message : String(problem) };
  }
}

/** False if the code of a reader's error says that the file may exist. */
function isAbsence(problem: unknown): boolean {
  if (problem instanceof CallError) return problem.diagnostic.code === FILE_NOT_FOUND;
  return !(problem instanceof Error && "code" in problem) || problem.code === "ENOENT";
}

/** `importGraph` for a host that reads asynchronously. `read` returns undefined if there is no such file. */
export async function fetchImportGraph<R extends Reference>(
  root: Root,
  referencesIn: (text: string, isRoot: boolean) => readonly R[],
  read: (path: string) => Promise<string | undefined>,
): Promise<readonly [GraphFile<R>, ...GraphFile<R>[]]> {
  const texts = new Map<string, string | undefined>();
  for (;;) {
    const missing: string[] = [];
    const graph = importGraph(root, referencesIn, {
      read: (path) => {
        if (!texts.has(path)) missing.push(path);
        const text = texts.get(path);
        if (text === undefined) throw new Error("there is no such file");
        return text;
      },
    });
    if (missing.length === 0) return graph;
    await Promise.all(missing.map(async (path) => texts.set(path, await read(path))));
  }
}
