/*
 * The types of the Language Server Protocol that the language service answers with. A server can send these values as
 * they are: for example, `hover` returns a `Hover`. Some members that the protocol leaves open are always present here.
 */
import type * as lsp from "vscode-languageserver-types";

export type {
  FoldingRange,
  Location,
  Position as TextPosition,
  Range as TextRange,
  SemanticTokens,
  SignatureHelp,
  TextEdit,
} from "vscode-languageserver-types";

/** Makes some optional members required. */
type With<T, Name extends keyof T> = T & Required<Pick<T, Name>>;

export type DocumentLink = With<lsp.DocumentLink, "target">;
export type WorkspaceEdit = With<lsp.WorkspaceEdit, "changes">;
export type EditorDiagnostic = With<lsp.Diagnostic, "severity"> & { code: string; message: string };
export type Hover = With<lsp.Hover, "range"> & { contents: lsp.MarkupContent };
export type WorkspaceSymbol = With<lsp.SymbolInformation, "containerName">;

export interface CompletionItem extends lsp.CompletionItem {
  documentation?: string;
  /** Present if the item replaces more than the word at the position. */
  textEdit?: lsp.TextEdit;
}

export interface DocumentSymbol extends lsp.DocumentSymbol {
  /** The kind of declaration in words of the language: "variable", "invariant". */
  detail: string;
  children: DocumentSymbol[];
}

export interface CodeAction extends lsp.CodeAction {
  diagnostics: EditorDiagnostic[];
  edit: WorkspaceEdit;
}

/** A change of a document. Without a range, `text` replaces the whole document. */
export interface ContentChange {
  readonly range?: lsp.Range;
  readonly text: string;
}
