import {
  type ClientCapabilities,
  type CompletionItem,
  CompletionItemKind,
  type Connection,
  type DocumentSymbol,
  LSPErrorCodes,
  ResponseError,
  type SymbolInformation,
  type TextDocumentIdentifier,
  type WorkspaceEdit,
} from "vscode-languageserver/node";
import type { WorkspaceEdit as Edit } from "../../core/base/editor/protocol.js";
import type { Location } from "../../index.js";
import { completionsFor, hoverFor, symbolsFor, workspaceSymbolsFor } from "./basic-forms.js";
import type { Documents } from "./documents.js";
import { snippetsFor } from "./snippets.js";

/* Answers requests about a text with the language service, and translates the URIs of documents. */

/** The protocol library has the same types without `readonly`. */
type Sent<T> = { -readonly [Key in keyof T]: Sent<T[Key]> };

export function toMutable<T>(answer: T): Sent<T> {
  return answer as Sent<T>;
}

export function serveAnswers(connection: Connection, documents: Documents, client: () => ClientCapabilities): void {
  const { service } = documents;
  const serviceOf = (uri: string) => documents.serviceOf(uri);
  const shown = ({ uri, range }: Location): Location => ({ uri: documents.toClientUri(uri), range });

  /** Makes the handler of a request. The answer about a document that is not open is null. */
  const about =
    <Params extends { readonly textDocument: TextDocumentIdentifier }, Answer>(
      answer: (uri: string, params: Params) => Answer | undefined,
    ) =>
    (params: Params): Sent<Answer> | null => {
      const uri = documents.use(params.textDocument.uri);
      return toMutable(uri === undefined ? undefined : answer(uri, params)) ?? null;
    };

  const aboutSteps: typeof about = (answer) =>
    about((uri, params) => (documents.isTla(uri) ? undefined : answer(uri, params)));

  /** Null would mean that nothing needs to change. */
  const aboutRenaming: typeof about = (answer) =>
    about((uri, params) => {
      if (!documents.isTla(uri)) return answer(uri, params);
      throw new ResponseError(
        LSPErrorCodes.RequestFailed,
        "Everystep cannot rename in TLA+. Find the references instead.",
      );
    });

  connection.onHover(
    about((uri, { position }) => hoverFor(client(), serviceOf(uri).hover(uri, position), documents.isTla(uri))),
  );
  connection.onCompletion(
    about((uri, { position, context }) => {
      if (context?.triggerCharacter === "!" && !documents.isTla(uri)) return [];
      // A quote also begins and ends sentences, where no list is wanted.
      const items = (serviceOf(uri).completion(uri, position) as readonly CompletionItem[]).filter(
        ({ kind }) => context?.triggerCharacter !== '"' || kind === CompletionItemKind.File,
      );
      const hasSnippets = !documents.isTla(uri) && client().textDocument?.completion?.completionItem?.snippetSupport;
      const all = hasSnippets ? items.flatMap((item) => [...snippetsFor(item), item]) : items;
      return completionsFor(client(), keepOrder(all));
    }),
  );
  connection.onSignatureHelp(aboutSteps((uri, { position }) => service.signatureHelp(uri, position)));
  connection.onDefinition(
    about((uri, { position }) => {
      const found = serviceOf(uri).definition(uri, position);
      return found && shown(found);
    }),
  );
  connection.onReferences(
    about((uri, { position, context }) => serviceOf(uri).references(uri, position, context).map(shown)),
  );
  connection.onDocumentLinks(
    aboutSteps((uri) =>
      service.links(uri).map(({ range, target }) => ({ range, target: documents.toClientUri(target) })),
    ),
  );
  connection.onDocumentHighlight(
    about((uri, { position }) =>
      serviceOf(uri)
        .highlights(uri, position)
        .map((range) => ({ range })),
    ),
  );
  connection.onPrepareRename(
    aboutRenaming((uri, { position }) => {
      // A keyword has a hover too, but no uses.
      if (service.highlights(uri, position).length === 0) return undefined;
      if (service.definition(uri, position) !== undefined) return service.hover(uri, position)?.range;
      throw new ResponseError(LSPErrorCodes.RequestFailed, "This name is built in, and cannot be renamed.");
    }),
  );
  connection.onRenameRequest(
    aboutRenaming((uri, { position, newName }) => {
      const renamed = service.rename(uri, position, newName);
      if ("refused" in renamed) throw new ResponseError(LSPErrorCodes.RequestFailed, renamed.refused);
      return toClientEdit(renamed, documents);
    }),
  );
  connection.onDocumentSymbol(
    about((uri) =>
      symbolsFor(client(), documents.toClientUri(uri), serviceOf(uri).symbols(uri) as readonly DocumentSymbol[]),
    ),
  );
  connection.onWorkspaceSymbol(({ query }) => {
    const found = documents.workspaceSymbols(query).map((symbol) => ({ ...symbol, location: shown(symbol.location) }));
    return workspaceSymbolsFor(client(), found as SymbolInformation[]);
  });
  connection.onFoldingRanges(aboutSteps((uri) => service.foldingRanges(uri)));
  connection.onDocumentFormatting(aboutSteps((uri) => service.formatting(uri)));
  connection.languages.semanticTokens.on(
    (params) => aboutSteps((uri) => service.semanticTokens(uri))(params) ?? { data: [] },
  );
}

/** Keeps the names of the spec in front of built-in functions and keywords. Editors sort by the alphabet otherwise. */
function keepOrder(items: readonly CompletionItem[]): CompletionItem[] {
  return items.map((item, index) => ({ ...item, sortText: String(index).padStart(6, "0") }));
}

/** Returns an edit with the URIs that the client uses. */
export function toClientEdit({ changes }: Edit, documents: Documents): WorkspaceEdit {
  return toMutable({
    changes: Object.fromEntries(Object.entries(changes).map(([uri, edits]) => [documents.toClientUri(uri), edits])),
  });
}
