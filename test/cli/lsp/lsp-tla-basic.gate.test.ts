import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { CompletionItem } from "vscode-languageserver-protocol/node";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const moduleOf = (name: string) => String.raw`---- MODULE ${name} ----
VARIABLE x
\* max_n <= a[i] \in S
Init == x \in {"\\"}
Next == missing
====`;
const HOVER = /^Init == x \\in \{"\\\\"\}\n\n.*\n\nmax_n <= a\[i] \\in S$/;

describe("TLA+, for a client that announces nothing", () => {
  const [uri, text] = [uriOf("A.tla"), moduleOf("A")];
  const position = positionOf(text, "Init");
  let editor: Editor;
  const ask = <T>(method: string, uri: string, params: object = {}) =>
    editor.connection.sendRequest<T>(`textDocument/${method}`, { textDocument: { uri }, ...params });
  beforeAll(async () => {
    ({ editor } = await Editor.start(folder));
    await editor.open(uri, text);
    return async () => void (await editor.close());
  });

  it.each(["rename", "prepareRename"])("refuses %s", async (method) => {
    await expect(ask(method, uri, { position, newName: "Start" })).rejects.toThrow("cannot rename in TLA+");
  });

  it("completes operators with a basic kind", async () => {
    const items = await ask<CompletionItem[]>("completion", uri, { position: { line: 3, character: 12 } });
    expect(items).toContainEqual(expect.objectContaining({ label: "\\in", kind: 3 }));
  });

  it.each([
    ["LF", "\n"],
    ["CRLF", "\r\n"],
    ["CR", "\r"],
  ])("has errors, plain help and changes on lines that end in %s", async (name, end) => {
    const uri = uriOf(`${name}.tla`);
    const range = { start: { line: 4, character: 8 }, end: { line: 4, character: 15 } };
    expect(await editor.open(uri, moduleOf(name).replaceAll("\n", end))).toMatchObject([{ range }]);
    expect(await ask("hover", uri, { position })).toMatchObject({ contents: { value: expect.stringMatching(HOVER) } });
    await editor.change(uri, { range, text: "Init" });
    expect(await editor.diagnostics(uri, ({ version }) => version === 2)).toEqual([]);
  });

  it("has the symbols of closed modules, among those of .steps", async () => {
    mkdirSync(join(folder, "below"));
    writeFileSync(join(folder, "below/B.tla"), "---- MODULE B ----\nQuorum == 1\n====");
    writeFileSync(join(folder, "b.steps"), "spec B  const Quorums = 1");
    expect(await editor.connection.sendRequest("workspace/symbol", { query: "qrm" })).toMatchObject([
      { name: "Quorum", containerName: "B", location: { uri: uriOf("below/B.tla"), range: { start: { line: 1 } } } },
      { name: "Quorums" },
    ]);
  });

  it.each([
    ["tlaplus", "untitled:Untitled-1"],
    ["tla", uriOf("draft.txt")],
  ])("is recognised by the language %s, until the editor names another", async (language, uri) => {
    expect(await editor.open(uri, text, language)).toMatchObject([{ range: { start: { line: 4, character: 8 } } }]);
    expect(await ask("codeLens", uri)).toEqual([]);
    const check = { command: "everystep.check", arguments: [uri] };
    const report = await editor.connection.sendRequest("workspace/executeCommand", check);
    expect(report).toEqual({ kind: "invalid", message: "save this text as a .tla or .cfg file to check it" });
    await editor.connection.sendNotification("textDocument/didClose", { textDocument: { uri } });
    await editor.diagnostics(uri, ({ version }) => version === undefined);
    expect(await editor.open(uri, "spec S")).toEqual([]);
  });

  it("has configurations without a file", async () => {
    expect(await editor.open("untitled:Untitled-2", "INIT Init", "tlaplus_cfg")).toEqual([]);
  });

  it.each([
    ["Twice.tla", "---- MODULE Twice ----\nVARIABLE x\nx == 1\n===="],
    ["twice.steps", "spec Twice  const N = 1  const N = 2"],
  ])("has the notes of an error of %s in its message", async (name, text) => {
    const [error] = await editor.open(uriOf(name), text);
    expect(error).not.toHaveProperty("relatedInformation");
    expect(error?.message).toMatch(/\n.*(first|here)/);
  });
});
