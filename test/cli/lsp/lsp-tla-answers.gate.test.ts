import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { DefinitionRequest, FoldingRangeRequest } from "vscode-languageserver-protocol/node";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;

it("leads from a configuration into its module, and follows the module's unsaved text", async () => {
  const module = "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====\n";
  const config = "INIT Init\nNEXT Next\n";
  writeFileSync(join(folder, "M.tla"), module);
  const { editor } = await Editor.start(folder);
  onTestFinished(async () => void (await editor.close()));
  const textDocument = { uri: uriOf("M.cfg") };
  expect(await editor.open(textDocument.uri, config)).toEqual([]);
  expect(await editor.open(uriOf("setup.cfg"), "[metadata]\n")).toEqual([]);
  const position = positionOf(config, "Next");
  expect(await editor.connection.sendRequest(DefinitionRequest.type, { textDocument, position })).toMatchObject({
    uri: uriOf("M.tla"),
    range: { start: positionOf(module, "Next") },
  });
  expect(await editor.connection.sendRequest(FoldingRangeRequest.type, { textDocument })).toBeNull();
  expect(await editor.open(uriOf("M.tla"), module.replace("Next", "Step"))).toEqual([]);
  expect(await editor.diagnostics(textDocument.uri, ({ diagnostics }) => diagnostics.length > 0)).toMatchObject([
    { code: "E0911", range: { start: position } },
  ]);
});
