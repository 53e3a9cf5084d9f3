import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { ExecuteCommandRequest } from "vscode-languageserver-protocol/node";
import { everystep } from "../../../support/command.js";
import { Editor } from "../../../support/editor.js";
import { temporaryFolder } from "../../../support/files.js";
import { writeFiles } from "../../../support/imports.js";
import { textOf } from "../../../support/models.js";
import { violations } from "../../../support/schema.js";

const VERDICT = "Holds however large `number` grows.";
const text = textOf("bench/models/renumbering/as_printed.steps").replace(/model x86.*/, "");
const folder = temporaryFolder(afterAll);
writeFiles(folder, { "bakery.steps": text });
const [spec, saved] = [join(folder, "bakery.steps"), join(folder, "bakery.run")];

it("JSON fits the schema, and a saved run has the same verdict", () => {
  const { status, stdout } = everystep(["check", spec, "--strict", "--format", "json", "--out", saved]);
  expect(status).toBe(0);
  expect(violations("check", JSON.parse(stdout))).toEqual([]);
  expect(everystep(["trace", saved]).stdout).toContain(VERDICT);
});

it("`test` passes", () => {
  expect(everystep(["test", spec, "--strict"]).status).toBe(0);
});

it("the language server has the verdict", async () => {
  const { editor } = await Editor.start(folder);
  onTestFinished(async () => void (await editor.close()));
  const uri = pathToFileURL(spec).href;
  await editor.open(uri, text);
  const request = { command: "everystep.check", arguments: [uri] };
  const checked = JSON.stringify(await editor.connection.sendRequest(ExecuteCommandRequest.type, request));
  expect(checked).toContain(VERDICT);
  expect(checked).not.toContain("so far");
});
