import { readdirSync, statSync } from "node:fs";
import { dirname, relative, sep, win32 } from "node:path";
import { resolvePath } from "../core/base/sources/paths.js";
import { type Read, ReadLog, type StoredFile } from "../core/base/sources/read-log.js";
import type { SpecData } from "../core/base/spec-data.js";
import type { Outline } from "../core/contracts/outline.js";
import { type NamedFiles, otherFiles, withShortNames } from "../core/language/syntax/spec-graph.js";
import { attempt } from "../node/attempt.js";
import { type FileCompilation, filesOf, refuseTlaOptions, type SpecOptions } from "../node/compile-file.js";
import { isIdleVariable } from "../node/data-variables.js";
import { createFileReader, readSpec } from "../node/files.js";
import { withoutUnreadVariables } from "../node/unread-variables.js";
import { printDiagnostics } from "./compile-file.js";

/** Knows both separators, since a saved run may come from another system. */
const { basename } = win32;

/** A spec with the files that it imports or refines, as the explorer takes it. */
export interface ExplorerSpec extends NamedFiles {
  readonly text: string;
  readonly model: string | undefined;
  readonly pluscal?: "algorithm" | "file";
  readonly isRenewed?: boolean;
  readonly checksDeadlock?: false;
  readonly data?: SpecData;
  readonly constants: Readonly<Record<string, string>>;
}

/** The compilation of a `.steps` spec has no errors. */
export function explorerSpec(path: string, compilation: FileCompilation<Outline>, options: SpecOptions): ExplorerSpec {
  if (compilation.input !== undefined) return moduleSpec(compilation.input);
  return withFiles(path, compilation.source.text, filesOf(compilation).files ?? [], options);
}

/** Maps the names that the files of a compilation have in its results to their names in the explorer. */
export function shortFileNames(compilation: FileCompilation<Outline>, spec: ExplorerSpec): ReadonlyMap<string, string> {
  const { input, files = [] } = filesOf(compilation);
  const main = compilation.source.name;
  const ofTla = input === undefined ? [] : [input.config, ...input.modules];
  return new Map([
    [main, spec.file],
    ...ofTla.map(({ name }) => [name, basename(name)] as const),
    ...files.map(({ path }) => [resolvePath(main, path), resolvePath(spec.file, path)] as const),
  ]);
}

/** The files of a TLA+ model keep no folders. */
function moduleSpec({
  name,
  text,
  config,
  constants = {},
  modules,
  pluscal = "file",
  renewed,
  checksDeadlock,
  data,
}: NonNullable<FileCompilation["input"]>): ExplorerSpec {
  const others = modules.map((each) => [`${each.module}.tla`, each.text]);
  const files = Object.fromEntries([[basename(config.name).replace(/(\.cfg)?$/i, ".cfg"), config.text], ...others]);
  return {
    file: basename(name),
    text,
    files,
    model: undefined,
    constants,
    ...((pluscal === "algorithm" || pluscal === "file") && { pluscal }),
    ...(renewed && { isRenewed: true }),
    ...(checksDeadlock === false && { checksDeadlock }),
    ...(data && { data }),
  };
}

function withFiles(
  path: string,
  text: string,
  others: readonly StoredFile[],
  { root, model, constants = {}, deadlock }: SpecOptions,
): ExplorerSpec {
  const name = root === undefined ? basename(path) : relative(root, path).replaceAll(sep, "/");
  return {
    ...withShortNames(name, others),
    text,
    model,
    constants,
    ...(deadlock === false && { checksDeadlock: false }),
  };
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
    refuseTlaOptions(options);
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
    const onDisk = new Map(log.stored.map((file) => [file.path, file.text]));
    this.#others = new Map(others.map(({ path }) => [path, onDisk.get(path)]));
    // The log also has the texts of refused files.
    const links = log.stored.filter(({ sameAs }) => sameAs !== undefined).map(({ path, sameAs }) => ({ path, sameAs }));
    return withFiles(this.#path, text, [...others, ...links], this.#options);
  }
}

/** The same for a TLA+ model. */
export class FollowedModule {
  readonly #texts = new Map<string, string | undefined>();
  /** The names in the folder of the module, where a missing module may appear. */
  #names: string | undefined;
  /** The stamp of each data file. These can be too large to read at each call. */
  #stamps: readonly (readonly [path: string, stamp: string])[] = [];
  /** The compilation of the files as they were last read. It is rejected while one of them cannot be read. */
  #compiling: Promise<FileCompilation<Outline>> | undefined;

  constructor(
    private readonly path: string,
    private readonly options: SpecOptions,
  ) {}

  async readIfChanged(): Promise<ExplorerSpec | undefined> {
    const names = String(attempt(() => readdirSync(dirname(this.path)).filter((name) => /\.(tla|cfg)$/i.test(name))));
    const isSame = [...this.#texts].every(([path, known]) => attempt(() => readSpec(path)) === known);
    const hasSameData = this.#stamps.every(([path, known]) => stampOf(path) === known);
    if (names === this.#names && isSame && hasSameData) return this.#compiling?.then(() => undefined);
    this.#names = names;
    this.#stamps = this.#stamps.map(([path]) => [path, stampOf(path)]);
    for (const path of this.#texts.keys())
      this.#texts.set(
        path,
        attempt(() => readSpec(path)),
      );
    const read = (path: string): string => {
      // A file that cannot be read is followed, too.
      this.#texts.set(path, undefined);
      const text = readSpec(path);
      this.#texts.set(path, text);
      return text;
    };
    this.#compiling = import("../node/tla-files.js").then(({ compileTlaFile }) =>
      compileTlaFile(this.path, { ...this.options, mayLackConfig: true }, read),
    );
    const compilation = await this.#compiling;
    this.#stamps = (compilation.dataPaths ?? []).map((path) => [path, stampOf(path)]);
    // The page has neither the options nor the disk, so it cannot find these.
    const diagnostics = compilation.diagnostics.filter((each) => isIdleVariable(each) || /^E(144|070)/.test(each.code));
    printDiagnostics({ ...compilation, diagnostics }, "text");
    return explorerSpec(this.path, await withoutUnreadVariables(compilation), this.options);
  }
}

function stampOf(path: string): string {
  const stat = attempt(() => statSync(path));
  return `${stat?.size} ${stat?.ctimeMs}`;
}
