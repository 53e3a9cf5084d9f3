import {
  type ClientCapabilities,
  type CodeAction,
  type Command,
  type CompletionItem,
  CompletionItemKind,
  type Diagnostic,
  type DocumentSymbol,
  MarkupKind,
  type SymbolInformation,
  SymbolKind,
} from "vscode-languageserver/node";
import type { Hover } from "../../index.js";

/* Converts answers to the forms of the first protocol version, unless a client has announced the newer ones. */

/** The command that applies the edit in its argument, for a client whose code actions cannot have edits. */
export const FIX = "everystep.fix";

const BASIC_SYMBOL_KINDS: Readonly<Record<number, SymbolKind>> = {
  [SymbolKind.Key]: SymbolKind.Constant,
  [SymbolKind.EnumMember]: SymbolKind.Constant,
  [SymbolKind.Event]: SymbolKind.Method,
};

const BASIC_COMPLETION_KINDS: Readonly<Record<number, CompletionItemKind>> = {
  [CompletionItemKind.EnumMember]: CompletionItemKind.Enum,
  [CompletionItemKind.Constant]: CompletionItemKind.Value,
  [CompletionItemKind.Event]: CompletionItemKind.Method,
  [CompletionItemKind.Operator]: CompletionItemKind.Function,
};

/** `hasEscapes`: the text after the code has the escapes of Markdown. Comments of `.steps` are as they were written. */
export function hoverFor({ textDocument }: ClientCapabilities, hover: Hover | undefined, hasEscapes: boolean) {
  if (hover === undefined || textDocument?.hover?.contentFormat?.includes(MarkupKind.Markdown)) return hover;
  const parts = hover.contents.value.split(/^```.*\n?/m);
  const text = parts.pop() ?? "";
  const value = parts.join("") + (hasEscapes ? text.replace(/\\(.)/g, "$1") : text);
  return { ...hover, contents: { kind: MarkupKind.PlainText, value } };
}

/** Moves notes and the steps of a counterexample into the message, for a client without linked locations. */
export function diagnosticsFor({ textDocument }: ClientCapabilities, all: Diagnostic[]): Diagnostic[] {
  if (textDocument?.publishDiagnostics?.relatedInformation) return all;
  return all.map(({ relatedInformation = [], ...diagnostic }) => {
    const lines = [diagnostic, ...relatedInformation].map(({ message }) => message);
    // The first link of an error in an imported file only repeats it.
    if (String(diagnostic.message).split("\n")[0]?.endsWith(`: ${lines[1]}`)) lines.splice(1, 1);
    return { ...diagnostic, message: lines.join("\n") };
  });
}

/** A client that lists its kinds also accepts all others. */
export function completionsFor({ textDocument }: ClientCapabilities, items: CompletionItem[]): CompletionItem[] {
  if (textDocument?.completion?.completionItemKind?.valueSet) return items;
  return items.map((item) => (item.kind ? { ...item, kind: BASIC_COMPLETION_KINDS[item.kind] ?? item.kind } : item));
}

export function symbolsFor(
  { textDocument }: ClientCapabilities,
  uri: string,
  symbols: readonly DocumentSymbol[],
): DocumentSymbol[] | SymbolInformation[] {
  const { symbolKind, hierarchicalDocumentSymbolSupport } = textDocument?.documentSymbol ?? {};
  const kindOf = ({ kind }: DocumentSymbol) => (symbolKind?.valueSet ? kind : (BASIC_SYMBOL_KINDS[kind] ?? kind));
  const tree = (symbol: DocumentSymbol): DocumentSymbol => ({
    ...symbol,
    kind: kindOf(symbol),
    children: symbol.children?.map(tree) ?? [],
  });
  const list = (symbol: DocumentSymbol, container: { containerName?: string } = {}): SymbolInformation[] => [
    { name: symbol.name, kind: kindOf(symbol), location: { uri, range: symbol.range }, ...container },
    ...(symbol.children ?? []).flatMap((child) => list(child, { containerName: symbol.name })),
  ];
  return hierarchicalDocumentSymbolSupport ? symbols.map(tree) : symbols.flatMap((symbol) => list(symbol));
}

export function workspaceSymbolsFor({ workspace }: ClientCapabilities, all: SymbolInformation[]): SymbolInformation[] {
  if (workspace?.symbol?.symbolKind?.valueSet) return all;
  return all.map((symbol) => ({ ...symbol, kind: BASIC_SYMBOL_KINDS[symbol.kind] ?? symbol.kind }));
}

export function actionsFor(client: ClientCapabilities, actions: CodeAction[]): (CodeAction | Command)[] {
  if (client.textDocument?.codeAction?.codeActionLiteralSupport) return actions;
  return actions.flatMap(
    ({ title, command, edit }) => command ?? (needsFix(client) ? { title, command: FIX, arguments: [edit] } : []),
  );
}

/** True if the client gets its corrections through the command `FIX`. */
export function needsFix({ textDocument, workspace }: ClientCapabilities): boolean {
  return !textDocument?.codeAction?.codeActionLiteralSupport && workspace?.applyEdit === true;
}
