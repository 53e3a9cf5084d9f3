/*
 * The part of the Language Server Protocol (version 3.17) that the service answers with. A server can send these values
 * as they are.
 */

/** A line and a character, both counted from 0. Characters are UTF-16 code units. */
export interface TextPosition {
  readonly line: number;
  readonly character: number;
}

export interface TextRange {
  readonly start: TextPosition;
  readonly end: TextPosition;
}

export interface Location {
  readonly uri: string;
  readonly range: TextRange;
}

/** A range that leads to another document. */
export interface DocumentLink {
  readonly range: TextRange;
  readonly target: string;
}

export interface TextEdit {
  readonly range: TextRange;
  readonly newText: string;
}

/** Edits by the URI of their document. */
export interface WorkspaceEdit {
  readonly changes: Readonly<Record<string, readonly TextEdit[]>>;
}

/** A change of a document. Without a range, `text` replaces the whole document. */
export interface ContentChange {
  readonly range?: TextRange;
  readonly text: string;
}

export interface EditorDiagnostic {
  readonly range: TextRange;
  /** 1 is an error, 2 a warning. */
  readonly severity: 1 | 2;
  readonly code: string;
  readonly source: "everystep";
  readonly message: string;
  readonly relatedInformation?: readonly { readonly location: Location; readonly message: string }[];
}

export interface Hover {
  readonly contents: { readonly kind: "markdown"; readonly value: string };
  readonly range: TextRange;
}

export interface DocumentSymbol {
  readonly name: string;
  /** The kind of declaration in words of the language: "variable", "invariant". */
  readonly detail: string;
  /** A `SymbolKind` of the protocol. */
  readonly kind: number;
  readonly range: TextRange;
  readonly selectionRange: TextRange;
  readonly children: readonly DocumentSymbol[];
}

export interface WorkspaceSymbol {
  readonly name: string;
  /** A `SymbolKind` of the protocol. */
  readonly kind: number;
  /** The name of the spec, or of the type or process that declares it. */
  readonly containerName: string;
  readonly location: Location;
}

export interface CompletionItem {
  readonly label: string;
  /** A `CompletionItemKind` of the protocol. */
  readonly kind: number;
  readonly detail?: string;
  readonly documentation?: string;
  /** Present if the item replaces more than the word at the position. */
  readonly textEdit?: TextEdit;
}

export interface SignatureHelp {
  readonly signatures: readonly {
    readonly label: string;
    readonly documentation?: string;
    readonly parameters: readonly { readonly label: string }[];
  }[];
  readonly activeSignature: number;
  readonly activeParameter: number;
}

/** Semantic tokens in the protocol's encoding: five numbers for each token, relative to the one before. */
export interface SemanticTokens {
  readonly data: readonly number[];
}

/** Lines that can be folded, counted from 0. */
export interface FoldingRange {
  readonly startLine: number;
  readonly endLine: number;
  readonly kind?: "comment";
}

export interface CodeAction {
  readonly title: string;
  readonly kind: "quickfix";
  readonly diagnostics: readonly EditorDiagnostic[];
  readonly edit: WorkspaceEdit;
}
