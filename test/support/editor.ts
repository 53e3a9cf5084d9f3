import { spawn } from "node:child_process";
import { pathToFileURL } from "node:url";
import {
  type ClientCapabilities,
  createProtocolConnection,
  type Diagnostic,
  DidChangeTextDocumentNotification,
  DidOpenTextDocumentNotification,
  ExitNotification,
  InitializedNotification,
  InitializeRequest,
  type InitializeResult,
  type Position,
  type ProtocolConnection,
  PublishDiagnosticsNotification,
  type PublishDiagnosticsParams,
  ShutdownRequest,
  StreamMessageReader,
  StreamMessageWriter,
  type TextDocumentContentChangeEvent,
  WorkDoneProgressCreateRequest,
} from "vscode-languageserver-protocol/node";
import { builtCommand } from "./command.js";

/** The position of the nth occurrence of a part of a text, counted from 0. */
export function positionOf(text: string, part: string, nth = 0): Position {
  let offset = text.indexOf(part);
  for (let count = 0; count < nth; count++) offset = text.indexOf(part, offset + 1);
  if (offset < 0) throw new Error(`${part} is not there`);
  const lines = text.slice(0, offset).split("\n");
  return { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
}

/** An editor that runs `everystep lsp`, with the connection of VS Code's protocol library. */
export class Editor {
  readonly published: PublishDiagnosticsParams[] = [];
  readonly #waiting = new Set<() => void>();
  readonly #versions = new Map<string, number>();
  readonly #exit: Promise<number | null>;

  private constructor(
    readonly connection: ProtocolConnection,
    readonly pid: number,
    exit: Promise<number | null>,
  ) {
    this.#exit = exit;
    connection.onNotification(PublishDiagnosticsNotification.type, (params) => {
      this.published.push(params);
      for (const look of this.#waiting) look();
    });
    connection.onRequest(WorkDoneProgressCreateRequest.type, () => undefined);
    connection.listen();
  }

  /** Starts a server, and does not initialize it. */
  static launch(): Editor {
    const server = spawn(process.execPath, [builtCommand(), "lsp", "--stdio"], { stdio: ["pipe", "pipe", "inherit"] });
    const connection = createProtocolConnection(
      new StreamMessageReader(server.stdout),
      new StreamMessageWriter(server.stdin),
    );
    const exit = new Promise<number | null>((resolve) => server.once("exit", resolve));
    return new Editor(connection, server.pid ?? 0, exit);
  }

  static async start(
    folder: string,
    capabilities: ClientCapabilities = {},
    editor = Editor.launch(),
  ): Promise<{ readonly editor: Editor; readonly result: InitializeResult }> {
    const { connection } = editor;
    const uri = pathToFileURL(folder).href;
    const result = await connection.sendRequest(InitializeRequest.type, {
      processId: process.pid,
      rootUri: uri,
      workspaceFolders: [{ uri, name: "specs" }],
      capabilities,
    });
    await connection.sendNotification(InitializedNotification.type, {});
    return { editor, result };
  }

  /** Opens a document, and returns its diagnostics. */
  async open(uri: string, text: string, languageId = "everystep"): Promise<readonly Diagnostic[]> {
    this.#versions.set(uri, 1);
    const textDocument = { uri, languageId, version: 1, text };
    await this.connection.sendNotification(DidOpenTextDocumentNotification.type, { textDocument });
    return this.diagnostics(uri, ({ version }) => version === 1);
  }

  async change(uri: string, ...contentChanges: TextDocumentContentChangeEvent[]): Promise<void> {
    const version = (this.#versions.get(uri) ?? 0) + 1;
    this.#versions.set(uri, version);
    const textDocument = { uri, version };
    await this.connection.sendNotification(DidChangeTextDocumentNotification.type, { textDocument, contentChanges });
  }

  /** Waits for diagnostics that satisfy a condition, and returns them. */
  async diagnostics(uri: string, is: (params: PublishDiagnosticsParams) => boolean): Promise<readonly Diagnostic[]> {
    for (;;) {
      const latest = this.published.findLast((each) => each.uri === uri);
      if (latest !== undefined && is(latest)) return latest.diagnostics;
      await new Promise<void>((resolve) => {
        const look = (): void => {
          this.#waiting.delete(look);
          resolve();
        };
        this.#waiting.add(look);
      });
    }
  }

  /** Ends the server as the protocol asks for, and returns its exit status. */
  async close(): Promise<number | null> {
    await this.connection.sendRequest(ShutdownRequest.type);
    return this.exit();
  }

  async exit(): Promise<number | null> {
    await this.connection.sendNotification(ExitNotification.type);
    const status = await this.#exit;
    this.connection.dispose();
    return status;
  }
}
