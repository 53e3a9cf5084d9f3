import { dirname, relative, sep } from "node:path";
import { attempt } from "../node/attempt.js";
import type { FileCompilation, SpecOptions } from "../node/compile-file.js";
import { createFileReader, readSpec } from "../node/files.js";
import { otherFiles, withShortNames } from "../syntax/spec-graph.js";

/** A spec with the files that it imports or refines, as the explorer takes it. */
export interface ExplorerSpec {
  /** Its name, after as many folders as the paths in it go up. Links store it, so it has no other folders. */
  readonly file: string;
  readonly text: string;
  readonly model: string | undefined;
  readonly constants: Readonly<Record<string, string>>;
  /** The texts of the other files, by their paths from the same folder. */
  readonly files: Readonly<Record<string, string>>;
}

export function explorerSpec(
  path: string,
  { texts: [text = ""], others }: Pick<FileCompilation, "texts" | "others">,
  { root = dirname(path), model, constants = {} }: SpecOptions,
): ExplorerSpec {
  const { file, files } = withShortNames(relative(root, path).replaceAll(sep, "/"), [...others]);
  return { file, text, model, constants, files };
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
  readonly #read: (name: string) => string;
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
    const others = otherFiles({ name: this.#path, text }, { read: this.#read });
    this.#text = text;
    this.#others = new Map(others.map((other) => [other.path, other.text]));
    return explorerSpec(this.#path, { texts: [text], others: this.#others }, this.#options);
  }
}
