import { withCause } from "../../core/base/cause.js";
import { closureOf } from "../../core/base/closure.js";
import { type Diagnostic, error, isError, joinCode, suggestionHint } from "../../core/base/diagnostic.js";
import { limits } from "../../core/base/limits.js";
import type { PlusCalChoice, PlusCalUsed } from "../../core/base/pluscal.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { MAX_FILES } from "../../core/base/sources/import-graph.js";
import type { Definition, Expr, Instance, SpecInput } from "../core.js";
import { isStandardModule, libraryModule } from "../library/index.js";
import {
  type Chosen,
  chooseTranslation,
  misspeltKeyword,
  UNREAD,
  withUnreadTranslation,
} from "../pluscal/algorithm.js";
import type * as ast from "../syntax/ast.js";
import { parseModules } from "../syntax/parse.js";
import { type Context, contextOf } from "./context.js";
import { FileTable, type TextFile } from "./files.js";
import { codes, Problems, TooLarge } from "./problems.js";
import { type Entry, Module } from "./scope.js";
import { resolveUnits } from "./units.js";

const STANDARD_NAMES = "Naturals Integers Sequences FiniteSets TLC Bags SequencesExt FiniteSetsExt".split(" ");

export interface ModuleFinder {
  /** Returns the file of a module. It may throw an `Error` with the reason why the file cannot be read. */
  findModule(module: string): TextFile | undefined;
  /** The folders that `findModule` searches, for the message about a missing module. */
  readonly folders?: readonly string[] | undefined;
  /** How to add such a folder, if not with `--library`. */
  readonly folderHint?: string | undefined;
  /** What to check of a module with PlusCal. Default: `auto`. */
  readonly pluscal?: PlusCalChoice | undefined;
  /** The names of the files for which that is `algorithm`. */
  readonly renewed?: readonly string[] | undefined;
}

/** A module at the top of a file. */
interface Parsed {
  readonly syntax: ast.Module;
  readonly interned: ast.Interned;
  readonly untranslated: readonly Diagnostic[] | undefined;
  readonly isBuiltIn: boolean;
}

/** Finds, parses and resolves modules, each once and when it is first named. */
export class Loader {
  readonly problems = new Problems();
  /** The files that `findModule` has returned. */
  readonly read: SpecInput["modules"][number][] = [];
  /** The files whose translation of PlusCal is not current. */
  readonly pluscal: PlusCalUsed[] = [];
  /** The files that have an algorithm, by name. */
  readonly algorithms = new Map<string, Chosen>();
  /** The resolved modules, each after those that it uses. */
  readonly modules: Module[] = [];
  readonly instances = new Map<Instance, Module>();
  readonly assumed: { readonly expr: Expr; readonly module: Module }[] = [];
  /** What is declared `RECURSIVE`. */
  readonly recursive = new Set<Definition>();
  /** The bodies of named theorems. */
  readonly theorems = new Set<Expr>();
  /** For an entry of an imported module, the optional entry whose name it has taken. */
  readonly hidden = new Map<Entry, Entry>();
  /** For a definition that `EXTENDS` copies to join two declarations, the original. Its own module calls that. */
  readonly originals = new Map<Entry, Definition>();
  /** If true, no more files are read. */
  isSealed = false;
  /** If true, a wrong name in the formula of a theorem is an error. */
  checksTheorems = false;
  readonly #homes = new Map<Definition, Module>();
  readonly #closed = new Set<Module>();
  readonly #parsed = new Map<Module, Parsed>();
  /** Null for a module that cannot be loaded. */
  readonly #ofUser = new Map<string, Module | null>();
  readonly #ofLibrary = new Map<string, Module | null>();
  readonly #absent = new Set<string>();
  /** The modules that follow the first one in a file. */
  readonly #spare = new Map<string, Parsed>();
  readonly #unparsed = new Map<string, Diagnostic>();
  #count = 0;
  readonly #open: Module[] = [];

  constructor(
    root: TextFile,
    private readonly finder: ModuleFinder & {
      readonly byHand?: readonly string[];
      readonly isPlusCalIgnored?: boolean;
    },
    readonly files = new FileTable(root),
  ) {}

  loadRoot(): Module | undefined {
    const { root } = this.files;
    const parsed = this.#parse(root, 0, /([^/\\]+)\.tla$/.exec(root.name)?.[1], false);
    return parsed && this.#resolve(parsed, parsed.syntax.name.text, this.#ofUser);
  }

  /** Resolves what TLC adds to the text of the root module. So nothing in it can import that module. */
  asPartOf<T>(root: Module, resolve: () => T): T {
    this.#open.push(root);
    const resolved = resolve();
    this.#open.pop();
    return resolved;
  }

  /** Returns the module of an `EXTENDS` or `INSTANCE`, or undefined after an error. */
  find({ module: from, problems }: Context, name: ast.Name, isLocal: boolean): Module | undefined {
    const { text, span } = name;
    const inner = from.findInner(text);
    if (inner !== undefined) return inner;
    // What a built-in module uses only for itself does not depend on the user's files.
    const isBuiltIn = isStandardModule(text) || (from.isBuiltIn && isLocal);
    let module = isBuiltIn ? undefined : this.#findOfUser(name, problems);
    if (module === undefined) module = this.library(text);
    if (module === undefined) this.#reportMissing(name, problems);
    if (!module || !this.#open.includes(module)) return module ?? undefined;
    const cycle = [...this.#open.slice(this.#open.indexOf(module)), module].map((each) => each.name).join(" → ");
    problems.report(codes.module, span, `the module \`${text}\` depends on itself: ${cycle}`, {
      hint: "move what both modules need into a third one",
    });
    return undefined;
  }

  library(name: string): Module | null | undefined {
    if (this.#ofLibrary.has(name) || this.isSealed) return this.#ofLibrary.get(name);
    const text = libraryModule(name);
    if (text === undefined) return undefined;
    const start = this.files.add({ name: `${name}.tla (built in)`, text }, false);
    const parsed = this.#parse({ name, text }, start, name, true);
    return parsed === undefined ? null : this.#resolve(parsed, name, this.#ofLibrary);
  }

  /** Records a definition that the configuration may replace. */
  register<D extends Definition>(definition: D, home: Module): D {
    this.count(1, definition.span);
    this.#homes.set(definition, home);
    return definition;
  }

  /** Counts definitions towards their limit, since instances of instances multiply them. */
  count(more: number, span: Span): void {
    const { value } = limits.tlaDefinitions;
    this.#count += more;
    if (this.#count > value)
      throw new TooLarge(error(codes.size, span, `the modules and their instances have over ${value} definitions`));
  }

  get definitions(): Iterable<Definition> {
    return this.#homes.keys();
  }

  /** The module whose constants and variables a definition may use. */
  homeOf(definition: Definition): Module | undefined {
    return this.#homes.get(definition);
  }

  /** True if no instance changes the meaning of a definition. */
  isClosed(definition: Definition): boolean {
    const home = this.#homes.get(definition);
    return home !== undefined && this.#closed.has(home);
  }

  finish(module: Module): void {
    this.modules.push(module);
    if (module.isClosed && module.outer === undefined) this.#closed.add(module);
  }

  internedOf(module: Module): ast.Interned | undefined {
    return this.#parsed.get(module)?.interned;
  }

  /** Returns the errors about a PlusCal algorithm without a translation, in a module or one that it extends. */
  untranslatedIn(module: Module): readonly Diagnostic[] | undefined {
    const all = closureOf([module], (each) => each.extended);
    return [...all].map((each) => this.#parsed.get(each)?.untranslated).find((each) => each !== undefined);
  }

  #findOfUser({ text: name, span }: ast.Name, problems: Problems): Module | null | undefined {
    if (this.#ofUser.has(name) || this.#absent.has(name) || this.isSealed) return this.#ofUser.get(name);
    let file: TextFile | undefined;
    try {
      if (this.read.length >= MAX_FILES) throw new Error(`a spec can have at most ${MAX_FILES} files`);
      file = this.finder.findModule(name);
    } catch (problem) {
      const reason = problem instanceof Error ? problem.message : String(problem);
      problems.report(codes.module, span, `cannot read the module \`${name}\`: ${reason}`);
      return null;
    }
    if (file === undefined && !this.#spare.has(name)) {
      const error = this.#unparsed.get(name);
      if (error !== undefined) {
        problems.add(error);
        return null;
      }
      this.#absent.add(name);
      return undefined;
    }
    if (file !== undefined) this.read.push({ module: name, name: file.name, text: file.text });
    const parsed = file ? this.#parse(file, this.files.add(file, true), name, false) : this.#spare.get(name);
    this.#ofUser.set(name, null);
    return parsed === undefined ? null : this.#resolve(parsed, name, this.#ofUser);
  }

  #chooseTranslation({ name, text }: TextFile, start: number): Chosen | undefined {
    const { renewed, byHand, pluscal = "auto" } = this.finder;
    const choice = renewed?.includes(name) ? "algorithm" : byHand?.includes(name) ? "file" : pluscal;
    const chosen = chooseTranslation({ text, start, copyStart: this.files.nextStart }, choice);
    if (chosen === undefined && choice === "auto") this.problems.addAll(misspeltKeyword(text, start));
    if (chosen === undefined) return undefined;
    this.algorithms.set(name, chosen);
    const checked = chosen.copy === undefined ? "file" : "algorithm";
    if (chosen.state !== "current") this.pluscal.push({ file: name, translation: chosen.state, checked });
    this.files.addOrigins(chosen.origins);
    return chosen;
  }

  /** A translation in a comment, or outside the module, is as good as none. Returns the warnings. */
  #noteUnreadTranslation(file: string, chosen: Chosen, modules: readonly ast.Module[]): readonly Diagnostic[] {
    const { place, diagnostics } = chosen;
    if (place === undefined) return diagnostics;
    const { start, end } = place;
    if (modules.some(({ units }) => units.some(({ span }) => span.start < end && start < span.end))) return diagnostics;
    this.algorithms.delete(file);
    if (this.pluscal.at(-1)?.file === file) this.pluscal.pop();
    this.pluscal.push({ file, translation: "missing", checked: "file", error: UNREAD });
    return withUnreadTranslation(diagnostics, place, this.finder.pluscal);
  }

  #parse(file: TextFile, fileStart: number, expected: string | undefined, isBuiltIn: boolean): Parsed | undefined {
    const algorithm = this.finder.isPlusCalIgnored ? undefined : this.#chooseTranslation(file, fileStart);
    if (algorithm?.diagnostics.some(isError)) {
      this.problems.addAll(algorithm.diagnostics);
      return undefined;
    }
    const text = algorithm?.copy ?? file.text;
    const start = algorithm?.copy === undefined ? fileStart : this.files.add({ name: file.name, text }, false);
    const { modules, unparsed, internedByModule, diagnostics } = parseModules(text, start);
    const isParsed = !diagnostics.some(isError);
    if (algorithm !== undefined)
      this.problems.addAll(
        isParsed ? this.#noteUnreadTranslation(file.name, algorithm, modules) : algorithm.diagnostics,
      );
    this.problems.addAll(diagnostics);
    if (!isParsed) return undefined;
    const all = modules.map((syntax, index): Parsed => {
      const untranslated = index === 0 ? algorithm?.untranslated : undefined;
      return { syntax, interned: present(internedByModule[index]), untranslated, isBuiltIn };
    });
    for (const { name, error } of unparsed) this.#unparsed.set(name, error);
    const main = all.find(({ syntax }) => syntax.name.text === expected) ?? all[0];
    for (const each of all) if (each !== main) this.#spare.set(each.syntax.name.text, each);
    const name = main?.syntax.name;
    if (name !== undefined && expected !== undefined && name.text !== expected) {
      this.problems.report(
        codes.moduleName,
        name.span,
        `the module \`${name.text}\` is in the file \`${expected}.tla\``,
        {
          hint: "give both the same name, or TLC refuses the file",
        },
      );
    }
    return main;
  }

  #resolve(parsed: Parsed, name: string, known: Map<string, Module | null>): Module {
    if (this.#open.length >= MAX_FILES) {
      const message = `over ${MAX_FILES} modules form a chain, in which each uses the next`;
      throw new TooLarge(error(codes.size, parsed.syntax.name.span, message));
    }
    const module = new Module(parsed.syntax, parsed.isBuiltIn);
    known.set(name, module);
    this.#parsed.set(module, parsed);
    this.#open.push(module);
    // A user's file may take the place of a module that a built-in one extends, and lack some of its names.
    const fallback: Context["fallback"] = ({ text }) =>
      parsed.syntax.extends
        .flatMap((base) => this.library(base.text)?.definitions ?? [])
        .find((each) => each.name === text);
    // A module need not extend TLC if `print` and `assert` are edited out of its translation.
    const ofTlc: Context["fallback"] = ({ text }) =>
      /^(PrintT|Assert)$/.test(text) ? this.library("TLC")?.definitions.find((each) => each.name === text) : undefined;
    const chosen = parsed.isBuiltIn ? fallback : this.finder.renewed && ofTlc;
    resolveUnits({ ...contextOf(this, module, this.problems), fallback: chosen });
    this.#open.pop();
    return module;
  }

  #reportMissing({ text, span }: ast.Name, problems: Problems): void {
    const { folders = [], folderHint = "add the folder that has the file with `--library DIR`" } = this.finder;
    const where = folders.length === 0 ? "beside the spec" : `in ${joinCode(folders)}`;
    const similar = suggestionHint(text, STANDARD_NAMES);
    const missing = error(codes.module, span, `cannot find the module \`${text}\``, {
      notes: [{ message: `it is not built in, and there is no file \`${text}.tla\` ${where}` }],
      hint: similar ?? folderHint,
    });
    problems.add(withCause(missing, similar === undefined ? "missing module" : undefined));
  }
}
