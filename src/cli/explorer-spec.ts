import { dirname, posix, relative, sep } from "node:path";
import { attempt } from "../node/attempt.js";
import { createFileCompiler, type FileCompilation, type SpecOptions } from "../node/compile-file.js";
import { createFileReader, readSpec } from "../node/files.js";

/** A spec with the files that it refines, as the explorer takes it. */
export interface ExplorerSpec {
  /** Its name, after as many folders as its `refines` go up. Links store it, so it has no other folders. */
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
  const levels = Math.max(
    0,
    ...[...others.keys()].map((name) => name.split("/").filter((part) => part === "..").length),
  );
  const file = relative(root, path)
    .split(sep)
    .slice(-1 - levels)
    .join("/");
  const files = [...others].flatMap(([name, other]) =>
    other === undefined ? [] : [[posix.join(posix.dirname(file), name), other]],
  );
  return { file, text, model, constants, files: Object.fromEntries(files) };
}

/** Splits the text of a saved run: after the spec, it has the constants of `--const`, each as `N=3` on its own line. */
export function splitConstants(source: string): Pick<ExplorerSpec, "text" | "constants"> {
  const [added = ""] = /(?:\n[\p{L}_][\p{L}\p{N}_]*=.*)*$/u.exec(source) ?? [];
  const constants = added.split("\n").slice(1);
  const pairs = constants.map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]);
  return { text: source.slice(0, source.length - added.length), constants: Object.fromEntries(pairs) };
}

/** A spec whose file may change. It is compiled only to find the files that it refines. */
export class FollowedSpec {
  readonly #path: string;
  readonly #options: SpecOptions;
  readonly #read: (name: string) => string;
  #text: string | undefined;
  /** The files that it refines; undefined for one that cannot be read. */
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
    const compilation = createFileCompiler(this.#path, text, this.#options.root)(this.#options);
    this.#text = text;
    this.#others = compilation.others;
    return explorerSpec(this.#path, compilation, this.#options);
  }
}
