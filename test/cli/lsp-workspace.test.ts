import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  CompletionRequest,
  ExecuteCommandRequest,
  HoverRequest,
  PrepareRenameRequest,
  SymbolKind,
  WorkspaceSymbolRequest,
} from "vscode-languageserver-protocol/node";
import { Editor, positionOf } from "../support/editor.js";
import { temporaryFolder } from "../support/files.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const counter =
  "spec C\nvar x: 0..1 = 0\naction Raise { when x == 0  x := 1 }\ninvariant Low: x == 0\ndone when true\n";
let editor: Editor;

beforeAll(async () => {
  for (const name of ["work/abstract", "elsewhere/below"]) mkdirSync(join(folder, name), { recursive: true });
  for (const name of ["work/abstract/c.steps", "elsewhere/d.steps", "elsewhere/below/e.steps"])
    writeFileSync(join(folder, name), counter);
  ({ editor } = await Editor.start(join(folder, "work")));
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
