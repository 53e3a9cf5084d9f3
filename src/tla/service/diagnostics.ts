/* The errors of syntax, names and levels, as a check reports them. Nothing is evaluated. */
import { type Diagnostic, isError } from "../../core/base/diagnostic.js";
import { offsetAt, rangeOf } from "../../core/base/editor/positions.js";
import type { EditorDiagnostic, Location } from "../../core/base/editor/protocol.js";
import { Source, type Span } from "../../core/base/source.js";
import { guarded, loadSpec } from "../modules/index.js";
import { Levels } from "../modules/levels.js";
import { Loader, type ModuleFinder } from "../modules/loader.js";
import type { TlaFile } from "./file.js";
import { type Files, fileNameOf } from "./files.js";
import { isModuleAt } from "./names.js";
import { readingsOf } from "./readings.js";

const START: Span = { start: 0, end: 0 };

/** The diagnostics of a module, or of a configuration with the module `root`. */
export class Diagnosis {
  readonly diagnostics: readonly EditorDiagnostic[];
  /** The modules that were looked for, in order. */
  readonly #read = new Map<string, TlaFile | undefined>();

  constructor(
    readonly files: Files,
    readonly file: TlaFile,
    readonly root: TlaFile,
  ) {
    // A translation can repeat an expression of its algorithm.
    const found = file.isConfig ? this.#ofConfig() : this.#ofModule();
    this.diagnostics = [...new Map(found.map((each) => [JSON.stringify([each.range, each.message]), each])).values()];
  }

  get errors(): number {
    return this.diagnostics.filter(({ severity }) => severity === 1).length;
  }

  /** True if no module has changed, appeared or gone. */
  get isCurrent(): boolean {
    return [...this.#read].every(([module, read]) => {
      const found = this.files.findModule(module, this.root.uri);
      return read === (found?.isBuiltIn ? undefined : found);
    });
  }

  readonly #finder: ModuleFinder = {
    pluscal: "algorithm",
    findModule: (module) => {
      // The entry must be there even if reading throws.
      this.#read.set(module, undefined);
      const file = this.files.readModule(module, this.root.uri);
      this.#read.set(module, file);
      return file && { name: file.name, text: readingsOf(file.text).main };
    },
  };

  #ofConfig(): EditorDiagnostic[] {
    const { name, text } = this.root;
    const { diagnostics, source } = loadSpec({ name, text: readingsOf(text).main, config: this.file, ...this.#finder });
    return this.#show(diagnostics, source);
  }

  /** The errors of an algorithm count even if a check would take the translation in the file. */
  #ofModule(): EditorDiagnostic[] {
    const { file } = this;
    const { main, algorithm } = readingsOf(file.text);
    const isOfAlgorithm = ({ code, range }: EditorDiagnostic): boolean =>
      code.startsWith("E14") || file.index.isInAlgorithm(offsetAt(file, range.start));
    return [...this.#resolve(main), ...(algorithm === undefined ? [] : this.#resolve(algorithm).filter(isOfAlgorithm))];
  }

  #resolve(text: string): EditorDiagnostic[] {
    const loader = new Loader({ name: this.file.name, text }, this.#finder);
    guarded(loader.problems, 0, () => loader.loadRoot() && new Levels(loader, loader.problems).checkAll());
    return this.#show(loader.problems.list, loader.files.source);
  }

  /** Of another file, only the first error is shown. It stands at the name that leads there. */
  #show(diagnostics: readonly Diagnostic[], table: Source): EditorDiagnostic[] {
    const faulty = new Set<string>();
    return diagnostics.flatMap((diagnostic): EditorDiagnostic[] => {
      const { code, message, hint, span = START, notes } = diagnostic;
      const place = this.#locate(table, span);
      const isOwn = place.uri === this.file.uri;
      if (!isOwn && (!isError(diagnostic) || faulty.has(place.uri))) return [];
      faulty.add(place.uri);
      const range = isOwn ? place.range : rangeOf(this.file, this.#importOf(place.uri));
      const related = [...(isOwn ? [] : [{ message, span }]), ...notes].map((note) => {
        const location = this.#locate(table, note.span ?? span);
        const isFile = this.#fileOf(location.uri) !== undefined;
        return { location: isFile ? location : { uri: this.file.uri, range }, message: note.message };
      });
      const prefix = isOwn ? "" : `${fileNameOf(place.uri)}:${place.range.start.line + 1}: `;
      const text = prefix + message + (hint === undefined ? "" : `\n${hint}`);
      const shown = { range, severity: isError(diagnostic) ? 1 : 2, code, source: "everystep", message: text } as const;
      return [related.length === 0 ? shown : { ...shown, relatedInformation: related }];
    });
  }

  #fileOf(uri: string): TlaFile | undefined {
    return [this.file, this.root, ...this.#read.values()].find((each) => each?.uri === uri);
  }

  #locate(table: Source, inTable: Span): Location {
    const { source, span } = table.locate(inTable);
    return { uri: source.name, range: rangeOf(this.#fileOf(source.name) ?? new Source("", source.text), span) };
  }

  /** Modules are read depth first, so the latest one that this file names leads to `uri`. */
  #importOf(uri: string): Span {
    const { tokens } = this.file.index;
    const named = tokens.filter((_, at) => isModuleAt(tokens, at));
    const modules = [...this.#read.keys()];
    const earlier = modules.slice(0, modules.findIndex((module) => this.#read.get(module)?.uri === uri) + 1);
    const found = earlier.flatMap((module) => named.find(({ text }) => text === module) ?? []);
    return found.at(-1) ?? named[0] ?? tokens[0] ?? START;
  }
}
