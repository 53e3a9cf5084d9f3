import { type Diagnostic, inTextOrder, isError } from "../../core/base/diagnostic.js";
import { Source } from "../../core/base/source.js";
import { isAbsolutePath } from "../../core/base/sources/paths.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import { errorsInRepairedSpec } from "../../core/language/check-repaired-spec.js";
import type { Compilation, Compiler } from "../../core/language/compilation.js";
import type { Read } from "../../core/language/names/refinement.js";
import { resolveNames } from "../../core/language/names/resolve-names.js";
import type { ResolvedSpec } from "../../core/language/names/symbols.js";
import type { Spec } from "../../core/language/syntax/ast.js";
import { tracedText } from "../../core/language/syntax/recovery/repaired-text.js";
import { inferTypes } from "../../core/language/typing/infer-types.js";
import type { TypedSpec } from "../../core/language/typing/typed-spec.js";
import { createTreeCompiler } from "../../features/assembly/steps/compile.js";
import { isOwn } from "./imports.js";
import { IncrementalParser, type ParsedText } from "./incremental-parser.js";
import { fieldsIn, type Named, type Occurrence, occurrencesIn } from "./occurrences.js";
import { errorsInRuns, withRunsAsShows } from "./runs.js";

/** The names and types of a tree, on demand. */
class Meaning {
  #resolving: ReturnType<typeof resolveNames> | undefined;
  #typing: ReturnType<typeof inferTypes> | undefined;

  constructor(
    readonly spec: Spec,
    readonly read: Read,
    readonly source: Source,
  ) {}

  get resolving(): ReturnType<typeof resolveNames> {
    this.#resolving ??= resolveNames(this.spec, this.read, this.source);
    return this.#resolving;
  }

  get typing(): ReturnType<typeof inferTypes> {
    this.#typing ??= inferTypes(this.resolving.resolved);
    return this.#typing;
  }
}

/** One version of a text, with what is computed of it on demand. */
export class Analysis {
  readonly parsed: ParsedText;
  /** What the compiler sees, which no run changes. */
  readonly compiled: Meaning;
  /** The same with the expressions of runs, for all that concerns names. */
  readonly #shown: Meaning;
  #compiler: Compiler | undefined;
  #diagnostics: readonly Diagnostic[] | undefined;
  #occurrences: readonly Occurrence[] | undefined;
  #allFields: readonly Occurrence[] | undefined;
  #fields: readonly Occurrence[] | undefined;
  #compilation: Pick<Compilation, "model" | "diagnostics"> | undefined;

  constructor(
    readonly source: Source,
    parser: IncrementalParser,
    readonly read: Read,
    /** The name of the model whose constants count. Undefined means the first. */
    readonly model: string | undefined,
  ) {
    this.parsed = parser.parse(source);
    const { spec } = this.parsed;
    this.compiled = new Meaning(spec, read, source);
    this.#shown = spec.runs === undefined ? this.compiled : new Meaning(withRunsAsShows(spec), read, source);
  }

  /** The declarations of the text, with a `show` in the place of each run. */
  get declarations(): Spec["declarations"] {
    return this.#shown.spec.declarations;
  }

  get resolved(): ResolvedSpec {
    return this.#shown.resolving.resolved;
  }

  /** The spec with all its parts, also if this text is one of them. */
  get whole(): Spec {
    return this.compiled.resolving.resolved.parts.at(-1)?.module.spec ?? this.parsed.spec;
  }

  get typed(): TypedSpec {
    return this.#shown.typing.typed;
  }

  get nameAndTypeErrors(): readonly Diagnostic[] {
    const { resolving, typing } = this.compiled;
    return [...resolving.diagnostics, ...typing.diagnostics].filter(isError);
  }

  /** Every name whose meaning is known, in the order of the text. */
  get occurrences(): readonly Occurrence[] {
    this.#occurrences ??= occurrencesIn(this.resolved, this.parsed.spec.runs);
    return this.#occurrences;
  }

  /** Every field whose record or variants are known, in the order of the text. */
  get fields(): readonly Occurrence[] {
    this.#fields ??= this.allFields.filter(({ span }) => isOwn(span, this.source));
    return this.#fields;
  }

  /** The fields of the text and of the files that it imports. */
  get allFields(): readonly Occurrence[] {
    this.#allFields ??= fieldsIn(this.typed);
    return this.#allFields;
  }

  /** Returns the name at an offset, or directly in front of it. */
  nameAt(offset: number): Occurrence | undefined {
    const among = (all: readonly Occurrence[]): Occurrence | undefined => {
      const touching = all.filter(({ span }) => span.start <= offset && offset <= span.end);
      return touching.find(({ span }) => offset < span.end) ?? touching[0];
    };
    return among(this.occurrences) ?? among(this.fields);
  }

  /** Returns every occurrence of a name, in the order of the text. */
  occurrencesOf(named: Named): readonly Occurrence[] {
    return (named.kind === "field" ? this.fields : this.occurrences).filter((each) => each.named === named);
  }

  /** The model, if there is no error, and the diagnostics of `compile`. */
  get compilation(): Pick<Compilation, "model" | "diagnostics"> {
    this.#compilation ??= this.#compile();
    return this.#compilation;
  }

  /** Those of `compile`, and the mistakes in the runs of the text. */
  get diagnostics(): readonly Diagnostic[] {
    const { model, diagnostics } = this.compilation;
    if (model === undefined || this.#compiler === undefined) return diagnostics;
    this.#diagnostics ??= [...diagnostics, ...errorsInRuns(this.whole, this.#compiler, this.source)];
    return this.#diagnostics;
  }

  /** The file table to which the diagnostics refer. */
  get table(): Source {
    return this.compiled.resolving.resolved.source;
  }

  #compile(): Pick<Compilation, "model" | "diagnostics"> {
    const { spec, diagnostics, repaired } = this.parsed;
    const { source } = this;
    if (diagnostics.length === 0) {
      const examined = { spec: this.whole, resolved: this.compiled.resolving, typed: this.compiled.typing };
      const read = storedReader(examined.resolved.resolved.files);
      this.#compiler = createTreeCompiler(this.whole, this.table, read, examined);
      return this.#compiler({ model: this.chosenModel });
    }
    const text = repaired && { ...tracedText(source.text), broken: repaired };
    const all = text === undefined ? diagnostics : errorsInRepairedSpec({ spec, text }, source, diagnostics);
    return { model: undefined, diagnostics: inTextOrder(all) };
  }

  /** The name of the chosen model, as long as the text has one of that name. */
  get chosenModel(): string | undefined {
    const { declarations } = this.whole;
    return declarations.some((each) => each.kind === "model" && each.name.text === this.model) ? this.model : undefined;
  }
}

/** An open document. */
export class SpecDocument {
  readonly #parser = new IncrementalParser();
  #source: Source;
  #model: string | undefined;
  #analysis: Analysis | undefined;

  constructor(
    readonly uri: string,
    text: string,
    /** Returns the text of another document. Throws an `Error` with the reason if there is none. */
    readonly readUri: (uri: string) => string,
    /** Returns a key that is the same for all URIs of one file. */
    readonly identifyUri: (uri: string) => string = (other) => other,
  ) {
    this.#source = new Source(uri, text);
  }

  /** The specs that this one has read, by their URIs. */
  readonly others = new Set<string>();

  readonly read: Read = this.#readerWith(new Map());

  /** `texts` count instead of the documents with their URIs. */
  #readerWith(texts: ReadonlyMap<string, string>): Read {
    const read = (path: string): string => {
      if (isAbsolutePath(path)) throw new Error("the path must be relative to this file");
      const uri = this.uriOf(path);
      this.others.add(uri);
      return texts.get(uri) ?? this.readUri(uri);
    };
    return Object.assign(read, { identify: (path: string) => this.identifyUri(this.uriOf(path)) });
  }

  uriOf(path: string): string {
    return resolveUri(this.uri, path);
  }

  get source(): Source {
    return this.#source;
  }

  set text(text: string) {
    if (text === this.#source.text) return;
    this.#source = new Source(this.uri, text);
    this.#analysis = undefined;
  }

  set model(name: string | undefined) {
    this.#model = name;
    this.#analysis = undefined;
  }

  /** Discards the analysis, because a file that the spec names may have changed. */
  refresh(): void {
    this.#analysis = undefined;
  }

  get analysis(): Analysis {
    this.#analysis ??= new Analysis(this.#source, this.#parser, this.read, this.#model);
    return this.#analysis;
  }

  /** Analyses the text with a small change. Results for the present text are computed anew after it. */
  probe(text: string): Analysis {
    this.#analysis = undefined;
    return new Analysis(new Source(this.uri, text), this.#parser, this.read, this.#model);
  }

  /** Analyses another text as if it were this document's, and `others` as those of the files that it names. */
  analyse(text: string, others: ReadonlyMap<string, string> = new Map()): Analysis {
    return new Analysis(new Source(this.uri, text), new IncrementalParser(), this.#readerWith(others), this.#model);
  }
}

/** Returns the URI of a file that a document names by a relative path. */
export function resolveUri(uri: string, path: string): string {
  const isEncoded = /^[a-z][a-z\d+.-]*:\/\//i.test(uri);
  const parts = uri.split("/").slice(0, -1);
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== ".") parts.push(isEncoded ? encodeURIComponent(part) : part);
  }
  return parts.join("/");
}
