import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import {
  DidChangeWatchedFilesNotification,
  DidChangeWorkspaceFoldersNotification,
  ExecuteCommandRequest,
  FileChangeType,
  type FileEvent,
  WorkspaceSymbolRequest,
} from "vscode-languageserver-protocol/node";
import { Editor } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const specWith = (action: string) => `spec C\nvar x: 0..1 = 0\naction ${action} { x := 1 }\ninvariant Low: x == 0\n`;

const REQUESTS = [
  "client/registerCapability",
  "window/workDoneProgress/create",
  "workspace/applyEdit",
  "workspace/codeLens/refresh",
];

it("goes on if the client refuses each of its requests", async () => {
  for (const name of ["One", "Two"]) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, "c.steps"), specWith(`Raise${name}`));
  }
  const editor = Editor.launch();
  const { connection } = editor;
  const refused = new Set<string>();
  for (const method of [...REQUESTS, "workspace/workspaceFolders"])
    connection.onRequest(method, () => {
      refused.add(method);
      throw new Error("not now");
    });
  const workspace = {
    applyEdit: true,
    workspaceFolders: true,
    codeLens: { refreshSupport: true },
    didChangeWatchedFiles: { dynamicRegistration: true },
  };
  await Editor.start(join(folder, "One"), { workspace, window: { workDoneProgress: true } }, editor);

  const event = { added: [{ uri: uriOf("Two"), name: "Two" }], removed: [{ uri: uriOf("One"), name: "One" }] };
  await connection.sendNotification(DidChangeWorkspaceFoldersNotification.type, { event });
  const symbols = await connection.sendRequest(WorkspaceSymbolRequest.type, { query: "Raise" });
  expect(symbols?.map(({ name }) => name)).toEqual(["RaiseTwo"]);

  const uri = uriOf("Two/c.steps");
  const changes: FileEvent[] = [{ uri, type: FileChangeType.Changed }];
  await connection.sendNotification(DidChangeWatchedFilesNotification.type, { changes });
  const fix = { command: "everystep.fix", arguments: [{ changes: {} }] };
  await expect(connection.sendRequest(ExecuteCommandRequest.type, fix)).rejects.toThrow("not now");

  await editor.open(uri, specWith("RaiseTwo"));
  await connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.start", arguments: [uri] });
  await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.some(({ message }) => `${message}`.includes("Low")));
  expect([...refused].sort()).toEqual(REQUESTS);
  expect(await editor.close()).toBe(0);
});
