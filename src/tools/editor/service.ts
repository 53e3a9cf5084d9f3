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
  const documents = new Map<string, SpecDocument>();
  const index = new SymbolIndex();

  function documentOf(uri: string): SpecDocument {
    const document = documents.get(uri);
    if (document === undefined) throw new RangeError(`no document ${uri} is open`);
    return document;
  }

  /** Other documents may import or refine the one that changed. */
  function refresh(uri: string): void {
    for (const document of documents.values()) if (document.others.has(uri)) document.refresh();
  }

  function read(uri: string): string {
    const open = documents.get(uri);
    if (open !== undefined) return open.source.text;
    if (options.read === undefined) throw new Error("no such document is open");
    return options.read(uri);
  }

  /** Returns an open document, or one with the text of a file; undefined if there is none. */
  function find(uri: string): SpecDocument | undefined {
    try {
      return documents.get(uri) ?? new SpecDocument(uri, read(uri), read, options.identify);
    } catch {
      return undefined;
    }
  }

  const uris = () => [...new Set([...documents.keys(), ...(options.specs?.() ?? [])])];
  // A spec's parts count even if the host lists no specs.
  const urisWithParts = () => [...new Set([...uris(), ...documents.values().flatMap(({ others }) => others)])];

  return {
    open(uri, text) {
      const known = documents.get(uri);
      if (known === undefined) documents.set(uri, new SpecDocument(uri, text, read, options.identify));
      else known.text = text;
      refresh(uri);
    },

    change(uri, changes) {
      const document = documentOf(uri);
      for (const { range, text } of changes) {
        const before = document.source.text;
        const { start, end } = range === undefined ? { start: 0, end: before.length } : spanOf(document.source, range);
        document.text = before.slice(0, start) + text + before.slice(end);
      }
      refresh(uri);
    },

    close(uri) {
      documents.delete(uri);
      refresh(uri);
    },

    refresh,

    text: (uri) => documentOf(uri).source.text,

    chooseModel(uri, name) {
      documentOf(uri).model = name;
    },

    diagnostics(uri, { includeParts = true } = {}) {
      const { analysis, source } = documentOf(uri);
      const shown = () => analysis.diagnostics.filter((each) => includeParts || !isLeftToParts(each, analysis.table));
      return (
        withinStack(() => editorDiagnostics(shown(), analysis.table, uri)) ??
        editorDiagnostics([stackTooSmall()], source, uri)
      );
    },

    importedDiagnostics(uri) {
      const { analysis } = documentOf(uri);
      return withinStack(() => importedDiagnostics(analysis.diagnostics, analysis.table, uri)) ?? {};
    },

    links: (uri) => linksIn(documentOf(uri)),

    hover(uri, position) {
      const { analysis, source } = documentOf(uri);
      return withinStack(() => hoverAt(analysis, offsetAt(source, position)));
    },

    definition(uri, position) {
      const document = documentOf(uri);
      return withinStack(() => definitionAt(document, offsetAt(document.source, position)));
    },

    references(uri, position, { includeDeclaration = true } = {}) {
      const document = documentOf(uri);
      const related = new RelatedSpecs(find, urisWithParts);
      const found = withinStack(() => referencesAt(document, offsetAt(document.source, position), related));
      return (found ?? [])
        .filter(({ isDeclaration }) => includeDeclaration || !isDeclaration)
        .map(({ uri, range }) => ({ uri, range }));
    },

    highlights(uri, position) {
      const { analysis, source } = documentOf(uri);
      const named = withinStack(() => analysis.nameAt(offsetAt(source, position)))?.named;
      return named === undefined ? [] : analysis.occurrencesOf(named).map(({ span }) => rangeOf(source, span));
    },

    rename(uri, position, newName) {
      const document = documentOf(uri);
      const offset = offsetAt(document.source, position);
      const related = new RelatedSpecs(find, urisWithParts);
      return withinStack(() => renameAt(document, offset, newName, related)) ?? { refused: stackTooSmall().message };
    },

    symbols(uri) {
      const { analysis, source } = documentOf(uri);
      return symbolsIn(analysis.parsed.spec, source);
    },

    workspaceSymbols(query) {
      const all = uris().flatMap((uri) => find(uri) ?? []);
      return withinStack(() => index.find(query, all)) ?? [];
    },

    completion(uri, position) {
      const document = documentOf(uri);
      const offset = offsetAt(document.source, position);
      const specs = () => options.refinable?.(uri) ?? uris();
      return withinStack(() => fileCompletionAt(document, offset, specs) ?? completionAt(document, offset)) ?? [];
    },

    signatureHelp(uri, position) {
      const { analysis, source } = documentOf(uri);
      return withinStack(() => signatureHelpAt(analysis, offsetAt(source, position)));
    },

    semanticTokens: (uri) => withinStack(() => semanticTokensOf(documentOf(uri).analysis)) ?? { data: [] },

    foldingRanges(uri) {
      const { analysis, source } = documentOf(uri);
      return withinStack(() => foldingRanges(analysis.parsed, source)) ?? [];
    },

    formatting(uri) {
      const { source } = documentOf(uri);
      const formatted = format(source);
      if (!("text" in formatted) || formatted.text === source.text) return [];
      return [{ range: rangeOf(source, { start: 0, end: source.text.length }), newText: formatted.text }];
    },

    codeActions(uri, range) {
      const document = documentOf(uri);
      const span = spanOf(document.source, range);
      return withinStack(() => [...builtFixesIn(document, span), ...fixesIn(document, span)]) ?? [];
    },
  };
}
