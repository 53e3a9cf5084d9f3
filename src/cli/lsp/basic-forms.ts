import {
  type ClientCapabilities,
  type CodeAction,
  type Command,
  type CompletionItem,
  CompletionItemKind,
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
};

export function hoverFor({ textDocument }: ClientCapabilities, hover: Hover | undefined) {
  if (hover === undefined || textDocument?.hover?.contentFormat?.includes(MarkupKind.Markdown)) return hover;
  return { ...hover, contents: { kind: MarkupKind.PlainText, value: hover.contents.value.replace(/^```.*\n/gm, "") } };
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
