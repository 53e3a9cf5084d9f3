import { dirname, relative, sep } from "node:path";
import type { Outline } from "../engine/outline.js";
import { attempt } from "../node/attempt.js";
import { type FileCompilation, filesOf, type SpecOptions } from "../node/compile-file.js";
import { createFileReader, readSpec } from "../node/files.js";
import { type Read, ReadLog, type StoredFile } from "../sources/read-log.js";
import { type NamedFiles, otherFiles, withShortNames } from "../syntax/spec-graph.js";

/** A spec with the files that it imports or refines, as the explorer takes it. */
export interface ExplorerSpec extends NamedFiles {
  readonly text: string;
  readonly model: string | undefined;
  readonly constants: Readonly<Record<string, string>>;
}

/** `compilation` has no errors. */
export function explorerSpec(path: string, compilation: FileCompilation<Outline>, options: SpecOptions): ExplorerSpec {
  return withFiles(path, compilation.source.text, filesOf(compilation).files ?? [], options);
}

function withFiles(
  path: string,
  text: string,
  others: readonly StoredFile[],
  { root = dirname(path), model, constants = {} }: SpecOptions,
): ExplorerSpec {
  return { ...withShortNames(relative(root, path).replaceAll(sep, "/"), others), text, model, constants };
}

/** Splits the text of a saved run: after the spec, it has the constants of `--const`, each as `N=3` on its own line. */
export function splitConstants(source: string): Pick<ExplorerSpec, "text" | "constants"> {
  const [added = ""] = /(?:\n[\p{L}_][\p{L}\p{N}_]*=.*)*$/u.exec(source) ?? [];
  const constants = added.split("\n").slice(1);
  const pairs = constants.map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]);
  return { text: source.slice(0, source.length - added.length), constants: Object.fromEntries(pairs) };
}

/** A spec whose files may change. */
export class FollowedSpec {
  readonly #path: string;
  readonly #options: SpecOptions;
  readonly #read: Read;
  #text: string | undefined;
  /** The texts of its other files; undefined for one that cannot be read. */
  #others: ReadonlyMap<string, string | undefined> = new Map();

  constructor(path: string, options: SpecOptions) {
    this.#path = path;
    this.#options = options;
    this.#read = createFileReader(path, options.root);
  }

  /**
   * Returns the spec if a file has changed since the last call.
   *
   * @throws CallError if it cannot be read
   */
  readIfChanged(): ExplorerSpec | undefined {
    const text = readSpec(this.#path);
    const isSame = [...this.#others].every(([name, known]) => attempt(() => this.#read(name)) === known);
    if (text === this.#text && isSame) return undefined;
    const log = new ReadLog(this.#path, this.#read);
    const others = otherFiles({ name: this.#path, text }, log);
    this.#text = text;
    this.#others = new Map(others.map((other) => [other.path, other.text]));
    return withFiles(this.#path, text, log.stored, this.#options);
  }
}
