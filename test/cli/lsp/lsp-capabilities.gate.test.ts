import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import {
  ApplyWorkspaceEditRequest,
  type ClientCapabilities,
  type Command,
  type CompletionItem,
} from "vscode-languageserver-protocol/node";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const folder = temporaryFolder(afterAll);
const uri = pathToFileURL(join(folder, "a.steps")).href;
const text = `spec A
const N = 1
type Colour = Red | Green
var count: 0..1 = 0
action Up { count := cuont }
process P { go: skip }
model m { }
`;

async function answersTo(capabilities: ClientCapabilities) {
  const { editor, result } = await Editor.start(folder, capabilities);
  onTestFinished(async () => void (await editor.close()));
  await editor.open(uri, text);
  const ask = <T>(method: string, params: object = {}) =>
    editor.connection.sendRequest<T>(`textDocument/${method}`, { textDocument: { uri }, ...params });
  const range = { start: positionOf(text, "cuont"), end: positionOf(text, "m { }") };
  const items = await ask<CompletionItem[]>("completion", { position: range.start });
  return {
    editor,
    offers: result.capabilities,
    hover: await ask("hover", { position: positionOf(text, "count") }),
    symbols: await ask<{ name: string; kind: number }[]>("documentSymbol"),
    actions: await ask<Command[]>("codeAction", { range, context: { diagnostics: [] } }),
    lastKind: Math.max(...items.map(({ kind = 0 }) => kind)),
  };
}

describe("everystep lsp", () => {
  it("gives the basic forms to a client that announces no others", async () => {
    const { editor, offers, hover, symbols, actions, lastKind } = await answersTo({ workspace: { applyEdit: true } });
    expect(offers.renameProvider).toBe(true);
    expect(hover).toMatchObject({ contents: { kind: "plaintext", value: "var count: 0..1 = 0\n\na variable" } });
    expect(symbols.map(({ name }) => name)).toEqual(["N", "Colour", "Red", "Green", "count", "Up", "P", "go", "m"]);
    expect(symbols[2]).toMatchObject({ containerName: "Colour", location: { uri } });
    expect(Math.max(lastKind, ...symbols.map(({ kind }) => kind))).toBeLessThanOrEqual(18);
    expect(actions.map(({ command }) => command)).toEqual(["everystep.fix", "everystep.start"]);
    expect(offers.executeCommandProvider?.commands).toContain("everystep.fix");
    const edits: unknown[] = [];
    editor.connection.onRequest(ApplyWorkspaceEditRequest.type, ({ edit }) => ({ applied: edits.push(edit) > 0 }));
    await editor.connection.sendRequest("workspace/executeCommand", actions[0]);
    expect(edits).toMatchObject([{ changes: { [uri]: [{ newText: "count" }] } }]);
  });

  it("gives the newer forms to a client that announces them", async () => {
    const { offers, hover, symbols, actions, lastKind } = await answersTo({
      textDocument: {
        rename: { prepareSupport: true },
        hover: { contentFormat: ["markdown"] },
        documentSymbol: { hierarchicalDocumentSymbolSupport: true, symbolKind: { valueSet: [24] } },
        completion: { completionItemKind: { valueSet: [21] } },
        codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: [] } } },
      },
    });
    expect(offers.renameProvider).toEqual({ prepareProvider: true });
    expect(hover).toMatchObject({ contents: { kind: "markdown" } });
    expect(symbols[3]).toMatchObject({ name: "Up", kind: 24, children: [] });
    expect(lastKind).toBe(21);
    expect(actions).toMatchObject([{ kind: "quickfix" }, { command: { command: "everystep.start" } }]);
  });

  it("refuses requests before `initialize` and after `shutdown`", async () => {
    const editor = Editor.launch();
    const symbols = () => editor.connection.sendRequest("textDocument/documentSymbol", { textDocument: { uri } });
    await editor.connection.sendNotification("textDocument/didOpen", { textDocument: { uri, version: 1, text } });
    await expect(symbols()).rejects.toMatchObject({ code: -32002 });
    await Editor.start(folder, {}, editor);
    expect(await symbols()).toBeNull();
    await expect(Editor.start(folder, {}, editor)).rejects.toMatchObject({ code: -32600 });
    await editor.connection.sendRequest("shutdown");
    await expect(symbols()).rejects.toMatchObject({ code: -32600 });
    expect(await editor.exit()).toBe(0);
  });
});
