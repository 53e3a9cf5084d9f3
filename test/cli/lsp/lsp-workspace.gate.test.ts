import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  CompletionRequest,
  DocumentLinkRequest,
  ExecuteCommandRequest,
  HoverRequest,
  PrepareRenameRequest,
  RenameRequest,
  SymbolKind,
  WorkspaceSymbolRequest,
} from "vscode-languageserver-protocol/node";
import { diagnosticsFor } from "../../../src/cli/lsp/basic-forms.js";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";
import { VOTING, writeFiles } from "../../support/imports.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const counter =
  "spec C\nvar x: 0..1 = 0\naction Raise { when x == 0  x := 1 }\ninvariant Low: x == 0\ndone when true\n";
let editor: Editor;

beforeAll(async () => {
  for (const name of ["work/abstract", "elsewhere/below"]) mkdirSync(join(folder, name), { recursive: true });
  for (const name of ["work/abstract/c.steps", "elsewhere/d.steps", "elsewhere/below/e.steps"])
    writeFileSync(join(folder, name), counter);
  ({ editor } = await Editor.start(join(folder, "work"), {
    textDocument: { publishDiagnostics: { relatedInformation: true } },
  }));
});
afterAll(() => editor.close());

it("finds a symbol in a file that is not open", async () => {
  expect(await editor.connection.sendRequest(WorkspaceSymbolRequest.type, { query: "rais" })).toMatchObject([
    { name: "Raise", kind: SymbolKind.Method, location: { uri: uriOf("work/abstract/c.steps") } },
  ]);
});

it.each([
  ["work/a.steps", 'refines C from "', ["abstract/c.steps"]],
  ["elsewhere/a.steps", 'refines C from "', ["d.steps"]],
  ["work/b.steps", 'action A says "a"', []],
])("completes after a quote in %s: %s", async (name, line, labels) => {
  const uri = uriOf(name);
  await editor.open(uri, `spec A\n${line}`);
  const items = await editor.connection.sendRequest(CompletionRequest.type, {
    textDocument: { uri },
    position: { line: 1, character: line.length },
    context: { triggerKind: 2, triggerCharacter: '"' },
  });
  expect(items).toMatchObject(labels.map((label) => ({ label })));
});

it("explains a keyword, and does not offer to rename it", async () => {
  const uri = uriOf("work/keyword.steps");
  await editor.open(uri, counter);
  const at = { textDocument: { uri }, position: positionOf(counter, "when") };
  expect(await editor.connection.sendRequest(HoverRequest.type, at)).toMatchObject({
    contents: { value: expect.stringContaining("enabled only if") },
  });
  expect(await editor.connection.sendRequest(PrepareRenameRequest.type, at)).toBeNull();
});

it("shows a failure in sync.steps at its call, and renames nothing of that file", async () => {
  const uri = uriOf("work/twice.steps");
  const text = `spec Twice
import "sync.steps"
var lock: Lock = newLock
process P { start: mutexLock(lock, 1)  mutexLock(lock, 1) }`;
  await editor.open(uri, text);
  await editor.connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.check", arguments: [uri] });
  const found = await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.length > 0);
  const at = { textDocument: { uri }, position: positionOf(text, "mutexLock(lock, 1) }") };
  expect(found[0]?.range.start).toEqual(at.position);
  expect(JSON.stringify(found)).not.toContain("sync.steps");
  await expect(editor.connection.sendRequest(PrepareRenameRequest.type, at)).rejects.toThrow("built in");
  await expect(editor.connection.sendRequest(RenameRequest.type, { ...at, newName: "grab" })).rejects.toThrow(
    "built in",
  );
});

it("marks a failure as out of date while the text differs from the checked one", async () => {
  const uri = uriOf("work/edited.steps");
  await editor.open(uri, counter);
  await editor.connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.check", arguments: [uri] });
  const [failure] = await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.length > 0);
  expect(failure).toMatchObject({ severity: 1, message: expect.stringMatching(/^Low fails/) });
  const start = positionOf(counter, "1 }");
  const range = { start, end: { ...start, character: start.character + 1 } };
  await editor.change(uri, { range, text: "0" });
  const [outdated] = await editor.diagnostics(uri, ({ version }) => version === 2);
  expect(outdated).toMatchObject({ severity: 3, message: `Out of date: ${failure?.message}` });
  await editor.change(uri, { range, text: "1" });
  expect(await editor.diagnostics(uri, ({ version }) => version === 3)).toContainEqual(failure);
});

it("shows the errors of an imported file in both files, and checks its unsaved text", async () => {
  const [vote, counting] = [uriOf("work/specs/vote.steps"), uriOf("work/lib/base/counting.steps")];
  const countingWith = (body: string) => `spec Counting\ndef twice(n) = ${body}\n`;
  writeFiles(join(folder, "work"), { ...VOTING, "lib/base/counting.steps": countingWith("2 * m") });
  const has = (count: number) => (params: { diagnostics: unknown[] }) => params.diagnostics.length === count;
  expect(await editor.open(vote, VOTING["specs/vote.steps"])).toMatchObject([{ range: { start: { line: 1 } } }]);
  expect(await editor.diagnostics(counting, has(1))).toMatchObject([{ range: { start: { line: 1, character: 19 } } }]);
  expect(await editor.open(counting, countingWith("2 * m"))).toHaveLength(1);
  await editor.change(counting, { text: countingWith("2 div (1 - n)") });
  await editor.diagnostics(counting, has(0));
  await editor.diagnostics(vote, has(0));
  const { connection } = editor;
  expect(await connection.sendRequest(DocumentLinkRequest.type, { textDocument: { uri: vote } })).toMatchObject([
    { target: uriOf("work/lib/quorums.steps") },
  ]);
  await connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.check", arguments: [vote] });
  const [fault] = await editor.diagnostics(vote, ({ diagnostics }) => diagnostics.length > 0);
  expect(fault).toMatchObject({ severity: 1, range: { start: { line: 1, character: 7 } } });
  expect(fault?.message).toMatch(/^\.\.\/lib\/base\/counting\.steps:2: /);
  expect(fault?.relatedInformation?.[0]?.location).toMatchObject({ uri: counting, range: { start: { line: 1 } } });
  await editor.change(counting, { text: countingWith("2 * n") });
  await editor.diagnostics(vote, ({ diagnostics }) => String(diagnostics[0]?.message).startsWith("Out of date"));
});

it("shows an error of a closed part only in that part", async () => {
  const files = {
    "parts/main.steps": 'spec S\ninclude "good.steps"\ninclude "bad.steps"\ndone when true\n',
    "parts/good.steps": 'part of "main.steps"\nvar x: 0..1 = 0\n',
    "parts/bad.steps": 'part of "main.steps"\naction A { x := missing }\n',
  };
  writeFiles(join(folder, "work"), files);
  for (const name of ["parts/good.steps", "parts/main.steps"] as const)
    expect(await editor.open(uriOf(`work/${name}`), files[name])).toEqual([]);
  const found = await editor.diagnostics(uriOf("work/parts/bad.steps"), ({ diagnostics }) => diagnostics.length > 0);
  expect(found).toMatchObject([{ code: "E0203", range: { start: { line: 1 } } }]);
});

it("does not repeat the error of an imported file for a client without links", () => {
  const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } };
  const relatedInformation = ["wrong", "a note"].map((message) => ({ location: { uri: "a.steps", range }, message }));
  const [shown] = diagnosticsFor({}, [{ range, message: "a.steps:1: wrong\na hint", relatedInformation }]);
  expect(shown?.message).toBe("a.steps:1: wrong\na hint\na note");
});

it("renames in a closed importer outside of the workspace", async () => {
  const text = "spec Q\ndef isQuorum(n) = n > 1\n";
  const importer = 'spec B\nimport "q.steps"\nvar x: bool = isQuorum(2)\n';
  writeFiles(folder, { "loose/q.steps": text, "loose/b.steps": importer });
  const uri = uriOf("loose/q.steps");
  await editor.open(uri, text);
  const request = { textDocument: { uri }, position: positionOf(text, "isQuorum"), newName: "isEnough" };
  const edit = await editor.connection.sendRequest(RenameRequest.type, request);
  expect(edit?.changes?.[uriOf("loose/b.steps")]).toMatchObject([
    { newText: "isEnough", range: { start: positionOf(importer, "isQuorum") } },
  ]);
});
