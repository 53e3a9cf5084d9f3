import { offsetAt, rangeOf, spanOf } from "../../core/base/editor/positions.js";
import type {
  CodeAction,
  CompletionItem,
  ContentChange,
  DocumentLink,
  DocumentSymbol,
  EditorDiagnostic,
  FoldingRange,
  Hover,
  Location,
  SemanticTokens,
  SignatureHelp,
  TextEdit,
  TextPosition,
  TextRange,
  WorkspaceSymbol,
} from "../../core/base/editor/protocol.js";
import { withinStack } from "../../core/base/limits.js";
import { stackTooSmall } from "../../core/language/syntax/errors.js";
import { builtFixesIn } from "./built-fixes.js";
import { completionAt } from "./completion.js";
import { definitionAt, linksIn, referencesAt } from "./definition.js";
import { editorDiagnostics, fixesIn, importedDiagnostics, isLeftToParts } from "./diagnostics.js";
import { SpecDocument } from "./document.js";
import { fileCompletionAt } from "./file-completion.js";
import { foldingRanges } from "./folding.js";
import { format } from "./format/print.js";
import { hoverAt } from "./hover.js";
import { RelatedSpecs } from "./related-specs.js";
import { type Renaming, renameAt } from "./rename.js";
import { semanticTokensOf } from "./semantic-tokens.js";
import { signatureHelpAt } from "./signature-help.js";
import { symbolsIn } from "./symbols.js";
import { SymbolIndex } from "./workspace-symbols.js";

export interface LanguageServiceOptions {
  /**
   * Returns the text of a file that an `import` or a `refines` names and that is not open. Throws an `Error` with the
   * reason if there is none.
   */
  readonly read?: (uri: string) => string;
  /** Returns a key that is the same for all URIs of one file, such as its real path. Default: the URI. */
  readonly identify?: (uri: string) => string;
  /**
   * Returns the URIs of all specs that `read` can return. Those that import or refine an open spec take part in its
   * references and renames. Without it, only open documents do.
   */
  readonly specs?: () => readonly string[];
  /** Returns the URIs of the specs that a document can import or refine. Default: `specs` and the open documents. */
  readonly refinable?: (uri: string) => readonly string[];
}

/**
 * Answers the requests of an editor about specs, also while a text is incomplete. A URI identifies each document.
 * Positions and results have the form of the Language Server Protocol.
 */
export interface LanguageService {
  /** Opens a document, or replaces its whole text. */
  open(uri: string, text: string): void;
  /** Applies changes one after the other. */
  change(uri: string, changes: readonly ContentChange[]): void;
  close(uri: string): void;
  /** Reads a spec that is not open again: its file has changed. */
  refresh(uri: string): void;
  /** Returns the text after all changes. */
  text(uri: string): string;
  /** Chooses the model whose constants count. Undefined means the first of the spec. */
  chooseModel(uri: string, name: string | undefined): void;
  /**
   * The errors and warnings of a document. Those of an imported file stand at the `import` that leads to it. Those of
   * the spec's other files stand at the `include` or the `part of`, unless `includeParts` is false.
   */
  diagnostics(uri: string, options?: { readonly includeParts?: boolean }): readonly EditorDiagnostic[];
  /** The diagnostics of a document that are in the files that it imports, at their own places, by URI. */
  importedDiagnostics(uri: string): Readonly<Record<string, readonly EditorDiagnostic[]>>;
  /** The paths after `import` and `refines`. */
  links(uri: string): readonly DocumentLink[];
  hover(uri: string, position: TextPosition): Hover | undefined;
  definition(uri: string, position: TextPosition): Location | undefined;
  /**
   * The uses of a name, with its declaration unless that is excluded. They are in its own spec, in those that import
   * it, and in the mappings of those that refine it.
   */
  references(
    uri: string,
    position: TextPosition,
    options?: { readonly includeDeclaration?: boolean },
  ): readonly Location[];
  /** The uses of a name in this document. */
  highlights(uri: string, position: TextPosition): readonly TextRange[];
  /**
   * Renames a name, also in the specs that import or refine its own, or says why that is not possible. If a refinement
   * relates names only because they are equal, all of them change.
   */
  rename(uri: string, position: TextPosition, newName: string): Renaming;
  symbols(uri: string): readonly DocumentSymbol[];
  /** The declarations of all known specs whose names have the letters of the query in order, ignoring case. */
  workspaceSymbols(query: string): readonly WorkspaceSymbol[];
  /** Everything that can stand at a position, the best first. The editor selects by the letters that are there. */
  completion(uri: string, position: TextPosition): readonly CompletionItem[];
  signatureHelp(uri: string, position: TextPosition): SignatureHelp | undefined;
  semanticTokens(uri: string): SemanticTokens;
  foldingRanges(uri: string): readonly FoldingRange[];
  /** The edit that formats a document. Empty if it is formatted, or if it has syntax errors. */
  formatting(uri: string): readonly TextEdit[];
  /** Corrections for the diagnostics in a range. Each removes its error. */
  codeActions(uri: string, range: TextRange): readonly CodeAction[];
}

/** Makes a language service without documents. */
export function createLanguageService(options: LanguageServiceOptions = {}): LanguageService {
  return new Service(options);
}

class Service implements LanguageService {
  readonly #documents = new Map<string, SpecDocument>();
  readonly #index = new SymbolIndex();

  constructor(readonly options: LanguageServiceOptions) {}

  open(uri: string, text: string): void {
    const known = this.#documents.get(uri);
    if (known === undefined) this.#documents.set(uri, this.#newDocument(uri, text));
    else known.text = text;
    this.refresh(uri);
  }

  change(uri: string, changes: readonly ContentChange[]): void {
    const document = this.#document(uri);
    for (const { range, text } of changes) {
      const before = document.source.text;
      const { start, end } = range === undefined ? { start: 0, end: before.length } : spanOf(document.source, range);
      document.text = before.slice(0, start) + text + before.slice(end);
    }
    this.refresh(uri);
  }

  close(uri: string): void {
    this.#documents.delete(uri);
    this.refresh(uri);
  }

  text(uri: string): string {
    return this.#document(uri).source.text;
  }

  chooseModel(uri: string, name: string | undefined): void {
    this.#document(uri).model = name;
  }

  diagnostics(uri: string, { includeParts = true } = {}): readonly EditorDiagnostic[] {
    const { analysis, source } = this.#document(uri);
    const shown = () => analysis.diagnostics.filter((each) => includeParts || !isLeftToParts(each, analysis.table));
    return (
      withinStack(() => editorDiagnostics(shown(), analysis.table, uri)) ??
      editorDiagnostics([stackTooSmall()], source, uri)
    );
  }

  importedDiagnostics(uri: string): Readonly<Record<string, readonly EditorDiagnostic[]>> {
    const { analysis } = this.#document(uri);
    return withinStack(() => importedDiagnostics(analysis.diagnostics, analysis.table, uri)) ?? {};
  }

  links(uri: string): readonly DocumentLink[] {
    return linksIn(this.#document(uri));
  }

  hover(uri: string, position: TextPosition): Hover | undefined {
    const { analysis, source } = this.#document(uri);
    return withinStack(() => hoverAt(analysis, offsetAt(source, position)));
  }

  definition(uri: string, position: TextPosition): Location | undefined {
    const document = this.#document(uri);
    return withinStack(() => definitionAt(document, offsetAt(document.source, position)));
  }

  references(uri: string, position: TextPosition, { includeDeclaration = true } = {}): readonly Location[] {
    const document = this.#document(uri);
    const found = withinStack(() => referencesAt(document, offsetAt(document.source, position), this.#relatedSpecs()));
    return (found ?? [])
      .filter(({ isDeclaration }) => includeDeclaration || !isDeclaration)
      .map(({ uri, range }) => ({ uri, range }));
  }

  highlights(uri: string, position: TextPosition): readonly TextRange[] {
    const { analysis, source } = this.#document(uri);
    const named = withinStack(() => analysis.nameAt(offsetAt(source, position)))?.named;
    return named === undefined ? [] : analysis.occurrencesOf(named).map(({ span }) => rangeOf(source, span));
  }

  rename(uri: string, position: TextPosition, newName: string): Renaming {
    const document = this.#document(uri);
    const offset = offsetAt(document.source, position);
    return (
      withinStack(() => renameAt(document, offset, newName, this.#relatedSpecs())) ?? {
        refused: stackTooSmall().message,
      }
    );
  }

  symbols(uri: string): readonly DocumentSymbol[] {
    const { analysis, source } = this.#document(uri);
    return symbolsIn(analysis.parsed.spec, source);
  }

  workspaceSymbols(query: string): readonly WorkspaceSymbol[] {
    const documents = this.#uris().flatMap((uri) => this.#find(uri) ?? []);
    return withinStack(() => this.#index.find(query, documents)) ?? [];
  }

  completion(uri: string, position: TextPosition): readonly CompletionItem[] {
    const document = this.#document(uri);
    const offset = offsetAt(document.source, position);
    const specs = () => this.options.refinable?.(uri) ?? this.#uris();
    return withinStack(() => fileCompletionAt(document, offset, specs) ?? completionAt(document, offset)) ?? [];
  }

  signatureHelp(uri: string, position: TextPosition): SignatureHelp | undefined {
    const { analysis, source } = this.#document(uri);
    return withinStack(() => signatureHelpAt(analysis, offsetAt(source, position)));
  }

  semanticTokens(uri: string): SemanticTokens {
    return withinStack(() => semanticTokensOf(this.#document(uri).analysis)) ?? { data: [] };
  }

  foldingRanges(uri: string): readonly FoldingRange[] {
    const { analysis, source } = this.#document(uri);
    return withinStack(() => foldingRanges(analysis.parsed, source)) ?? [];
  }

  formatting(uri: string): readonly TextEdit[] {
    const { source } = this.#document(uri);
    const formatted = format(source);
    if (!("text" in formatted) || formatted.text === source.text) return [];
    return [{ range: rangeOf(source, { start: 0, end: source.text.length }), newText: formatted.text }];
  }

  codeActions(uri: string, range: TextRange): readonly CodeAction[] {
    const document = this.#document(uri);
    const span = spanOf(document.source, range);
    return withinStack(() => [...builtFixesIn(document, span), ...fixesIn(document, span)]) ?? [];
  }

  #document(uri: string): SpecDocument {
    const document = this.#documents.get(uri);
    if (document === undefined) throw new RangeError(`no document ${uri} is open`);
    return document;
  }

  /** Other documents may import or refine the one that changed. */
  refresh(uri: string): void {
    for (const document of this.#documents.values()) if (document.others.has(uri)) document.refresh();
  }

  #newDocument(uri: string, text: string): SpecDocument {
    return new SpecDocument(uri, text, (other) => this.#read(other), this.options.identify);
  }

  #read(uri: string): string {
    const open = this.#documents.get(uri);
    if (open !== undefined) return open.source.text;
    if (this.options.read === undefined) throw new Error("no such document is open");
    return this.options.read(uri);
  }

  /** Returns an open document, or one with the text of a file; undefined if there is none. */
  #find(uri: string): SpecDocument | undefined {
    try {
      return this.#documents.get(uri) ?? this.#newDocument(uri, this.#read(uri));
    } catch {
      return undefined;
    }
  }

  #uris(): readonly string[] {
    return [...new Set([...this.#documents.keys(), ...(this.options.specs?.() ?? [])])];
  }

  #relatedSpecs(): RelatedSpecs {
    return new RelatedSpecs(
      (uri) => this.#find(uri),
      // A spec's parts count even if the host lists no specs.
      () => [...new Set([...this.#uris(), ...[...this.#documents.values()].flatMap(({ others }) => [...others])])],
    );
  }
}
