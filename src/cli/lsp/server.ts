import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import {
  type ClientCapabilities,
  type Connection,
  DidChangeWatchedFilesNotification,
  type FileEvent,
  type ServerCapabilities,
  TextDocumentSyncKind,
} from "vscode-languageserver/node";
import type { EditorDiagnostic } from "../../core/base/editor/protocol.js";
import { readVersion } from "../../node/version.js";
import { semanticTokensLegend } from "../../tools/editor/semantic-tokens.js";
import { serveAnswers, toClientEdit, toMutable } from "./answers.js";
import { actionsFor, diagnosticsFor, FIX, needsFix } from "./basic-forms.js";
import { CheckCommands, type Client } from "./check-commands.js";
import { Documents } from "./documents.js";
import { commands } from "./protocol.js";

/** Milliseconds without a change until diagnostics are computed. The protocol library reads one message at a time. */
const PAUSE = 2;

/** Serves one client: keeps the texts of its documents, answers its requests, and publishes diagnostics. */
export function serve(connection: Connection): void {
  const documents = new Documents();
  /** The latest diagnostics of each document as JSON, by the URI that the client uses. */
  const published = new Map<string, string>();
  /** The files in which the documents that import them have found diagnostics. */
  const faulty = new Set<string>();
  let client: Client = { capabilities: {} };
  let publishing = 0;
  let folders: readonly string[] = [];

  const checks = new CheckCommands(connection, documents, () => client, publishSoon);

  connection.onInitialize(async (params) => {
    const { workspaceFolders, rootUri } = params;
    client = params;
    folders = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
    documents.folders = folders;
    await documents.loadServices();
    return { capabilities: offersTo(params.capabilities), serverInfo: { name: "everystep", version: readVersion() } };
  });
  connection.onInitialized(() => {
    const { didChangeWatchedFiles, workspaceFolders } = client.capabilities.workspace ?? {};
    // A client may refuse any request. It then counts as one without that capability.
    if (didChangeWatchedFiles?.dynamicRegistration)
      connection.client
        .register(DidChangeWatchedFilesNotification.type, { watchers: [{ globPattern: "**/*.{steps,tla,cfg}" }] })
        .catch(() => {});
    if (workspaceFolders)
      connection.workspace.onDidChangeWorkspaceFolders(({ added, removed }) => {
        const kept = folders.filter((folder) => !removed.some(({ uri }) => uri === folder));
        folders = [...new Set([...kept, ...added.map(({ uri }) => uri)])];
        documents.folders = folders;
      });
  });

  connection.onDidOpenTextDocument(({ textDocument: { uri, version, text, languageId } }) => {
    documents.open(uri, version, text, languageId);
    publishSoon();
  });
  connection.onDidChangeTextDocument(({ textDocument, contentChanges }) => {
    documents.change(textDocument.uri, textDocument.version, contentChanges);
    checks.change(textDocument.uri, contentChanges);
    publishSoon();
  });
  connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
    checks.close(uri);
    documents.close(uri);
    published.delete(uri);
    void connection.sendDiagnostics({ uri, diagnostics: [] });
    publishSoon();
  });
  connection.onDidChangeWatchedFiles(({ changes }) => {
    for (const { uri } of changes as readonly FileEvent[]) documents.changeFile(uri);
    checks.refreshLenses();
    publishSoon();
  });

  serveAnswers(connection, documents, () => client.capabilities);
  connection.onCodeAction(({ textDocument, range }) => {
    const uri = documents.use(textDocument.uri);
    if (uri === undefined) return [];
    const fixes = (documents.isTla(uri) ? [] : documents.service.codeActions(uri, range)).map((action) => ({
      ...toMutable(action),
      edit: toClientEdit(action.edit, documents),
    }));
    return actionsFor(client.capabilities, [...fixes, ...checks.actions(uri, range)]);
  });
  connection.onExecuteCommand(async ({ command, arguments: args = [] }, token) => {
    if (command !== FIX) return checks.execute(command, args, token);
    await connection.workspace.applyEdit({ edit: args[0] });
    return null;
  });

  /** Publishes after the messages that have already arrived, so that fast typing is analysed once. */
  function publishSoon(): void {
    void publish(++publishing);
  }

  /**
   * Publishes what has changed, the latest document first. A change can cause errors in a spec that imports or refines
   * it. Imported files come last, with what all open documents have found in them.
   */
  async function publish(turn: number): Promise<void> {
    const imported = new Map<string, readonly EditorDiagnostic[]>();
    for (const uri of new Set([documents.current ?? "", ...documents.uris])) {
      await delay(PAUSE);
      // The library writes an answer in the turn after it was computed. It must not wait for the diagnostics.
      await nextTurn();
      if (publishing !== turn) return;
      if (!documents.isOpen(uri)) continue;
      for (const [file, found] of Object.entries(
        documents.isTla(uri) ? {} : documents.service.importedDiagnostics(uri),
      ))
        imported.set(file, [...(imported.get(file) ?? []), ...found]);
      await send(uri, imported.get(uri) ?? []);
    }
    for (const uri of imported.keys()) faulty.add(uri);
    for (const uri of [...faulty]) {
      if (publishing !== turn) return;
      if (!imported.has(uri)) faulty.delete(uri);
      await send(uri, imported.get(uri) ?? []);
    }
  }

  function diagnosticsOf(uri: string): readonly EditorDiagnostic[] {
    if (documents.isTla(uri)) return documents.serviceOf(uri).diagnostics(uri);
    return documents.service.diagnostics(uri, { includeParts: false });
  }

  /** Sends the diagnostics of a file if they have changed. `imported`: those that its importers have found. */
  async function send(uri: string, imported: readonly EditorDiagnostic[]): Promise<void> {
    const version = documents.version(uri);
    const own = version === undefined ? [] : diagnosticsOf(uri);
    const keyOf = ({ code, range }: EditorDiagnostic): string => JSON.stringify([code, range]);
    const others = new Map(imported.map((each) => [keyOf(each), each]));
    for (const each of own) others.delete(keyOf(each));
    const all = [...[...own, ...others.values()].map(toMutable), ...checks.diagnostics(uri)];
    const diagnostics = diagnosticsFor(client.capabilities, all);
    const params = { uri: documents.toClientUri(uri), ...(version !== undefined && { version }), diagnostics };
    const text = JSON.stringify(params);
    if (published.get(params.uri) === text) return;
    published.set(params.uri, text);
    await connection.sendDiagnostics(params);
  }
}

function offersTo(client: ClientCapabilities): ServerCapabilities {
  return {
    ...capabilities,
    renameProvider: client.textDocument?.rename?.prepareSupport ? { prepareProvider: true } : true,
    executeCommandProvider: { commands: [...Object.values(commands), ...(needsFix(client) ? [FIX] : [])] },
  };
}

/** What the server offers to every client. */
const capabilities: ServerCapabilities = {
  // Every client supports these offsets, and the language service counts in them.
  positionEncoding: "utf-16",
  textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: false },
  hoverProvider: true,
  completionProvider: { triggerCharacters: [".", '"', "!"] },
  signatureHelpProvider: { triggerCharacters: ["(", ","] },
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  documentLinkProvider: { resolveProvider: false },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  semanticTokensProvider: {
    legend: {
      tokenTypes: [...semanticTokensLegend.tokenTypes],
      tokenModifiers: [...semanticTokensLegend.tokenModifiers],
    },
    full: true,
  },
  foldingRangeProvider: true,
  documentFormattingProvider: true,
  codeActionProvider: true,
  codeLensProvider: { resolveProvider: false },
  workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
};
