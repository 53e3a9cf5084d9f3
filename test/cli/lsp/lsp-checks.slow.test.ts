import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import { CodeActionRequest, CodeLensRequest, ExecuteCommandRequest } from "vscode-languageserver-protocol/node";
import type { CheckedModel } from "../../../src/cli/lsp/protocol.js";
import { reportOf } from "../../../src/cli/lsp/report.js";
import { replaceRemarks } from "../../../src/core/contracts/remark.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";
import { writeFiles } from "../../support/imports.js";
import { inventRemarks } from "../../support/invented-remarks.js";
import { RACE, raceConfig } from "../../support/race-module.js";
import { forAnyResult } from "../../support/reports.js";

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const files = {
  "Race.tla": RACE,
  "Race.cfg": raceConfig(2),
  "OneRace.cfg": raceConfig(1),
  "setup.cfg": "[metadata]\n",
  "up/Up.tla": `---- MODULE Up ----
EXTENDS Naturals (* (* no *) INSTANCE MC *)
VARIABLE x
Init == x = <<0>>
Next == x' = <<x[1] + 1>> /\\ TRUE
Low == x[1] < 1
====`,
  "up/MC.tla": '---- MODULE MC ----\nEXTENDS TLC, \\* and\n  Up\nASSUME PrintT("noise")\n====',
  "up/small.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\n",
};
let editor: Editor;

beforeAll(async () => {
  writeFiles(folder, files);
  ({ editor } = await Editor.start(folder));
  for (const [name, text] of Object.entries(files)) await editor.open(uriOf(name), text);
});
afterAll(() => editor.close());

async function lensesOf(name: string) {
  const lenses = await editor.connection.sendRequest(CodeLensRequest.type, { textDocument: { uri: uriOf(name) } });
  return lenses?.map(({ command }) => command?.title);
}

function checkDocument(name: string): Promise<CheckedModel> {
  const request = { command: "everystep.check", arguments: [uriOf(name)] };
  return editor.connection.sendRequest(ExecuteCommandRequest.type, request);
}

it("lists the constants that a proof can vary", async () => {
  const uri = uriOf("sizes.steps");
  await editor.open(
    uri,
    "spec S\nconst N = 3\nconst Twice = 2 * N\nconst Fast = true\nconst Bad: set of 1..N = {1}\nvar x: int = 0",
  );
  expect(await editor.connection.sendRequest("everystep/constantsForEvery", { uri })).toEqual(["N", "Bad"]);
  const module = uriOf("Sizes.tla");
  await editor.open(module, "---- MODULE Sizes ----\nCONSTANTS N, S, Nil\nASSUME N # 0 /\\ Nil \\notin S\n====");
  expect(await editor.connection.sendRequest("everystep/constantsForEvery", { uri: module })).toEqual(["N", "S"]);
});

it.each([
  ["Race.tla", ["Check Race.cfg", "Check OneRace.cfg"]],
  ["OneRace.cfg", ["Check Race.tla"]],
  ["setup.cfg", []],
  ["up/small.cfg", ["Check MC.tla"]],
  ["up/Up.tla", ["Check"]],
])("finds the models of %s", async (name, titles) => {
  expect(await lensesOf(name)).toEqual(titles);
});

it("offers a check anywhere in a module", async () => {
  const start = positionOf(RACE, "write");
  const at = { textDocument: { uri: uriOf("Race.tla") }, range: { start, end: start }, context: { diagnostics: [] } };
  const actions = await editor.connection.sendRequest(CodeActionRequest.type, at);
  expect(actions?.map(({ title }) => title)).toEqual(["Check model Race.cfg", "Check model OneRace.cfg"]);
});

it("links a counterexample to the labels of PlusCal, and checks an unsaved configuration", async () => {
  const { diagnostics } = await checkDocument("Race.tla");
  expect(diagnostics).toMatchObject([{ severity: 1, range: { start: positionOf(RACE, "Counted") } }]);
  const steps = diagnostics[0]?.relatedInformation?.map(({ location }) => location.range.start);
  expect(steps).toEqual(["MODULE", "read", "read", "write", "write"].map((word) => positionOf(RACE, word)));
  await editor.change(uriOf("Race.cfg"), { text: raceConfig(1) });
  expect((await lensesOf("Race.tla"))?.[1]).toMatch(/^✗ Fails: Counted.*before the last changes$/);
  expect(await checkDocument("Race.tla")).toMatchObject({ passed: true, result: { counts: { states: 3 } } });
});

it("says in the verdict that the translation differs from the algorithm", async () => {
  const edited = 'VARIABLES x, pc\nSpec == x = N /\\ pc = <<"Done">> /\\ [][UNCHANGED <<x, pc>>]_<<x, pc>>';
  writeFiles(folder, { "edited/Race.cfg": raceConfig(1) });
  const text = RACE.replace("Counted", `\\* BEGIN TRANSLATION\n${edited}\n\\* END TRANSLATION\nCounted`);
  await editor.open(uriOf("edited/Race.tla"), text);
  expect((await checkDocument("edited/Race.tla")).text).toMatch(/^✓ Holds\. .* its translation differ, and both hold/);
});

it("names and marks a predicate that is not checked, but only if no claim is", async () => {
  writeFiles(folder, { "unlisted/Race.cfg": raceConfig(1) });
  const text = RACE.replace("Counted", "Zero == x = 0\nCounted");
  await editor.open(uriOf("unlisted/Race.tla"), text);
  expect(await checkDocument("unlisted/Race.tla")).toMatchObject({
    text: expect.stringMatching(/^✓ Holds —/),
    diagnostics: [],
  });
  writeFiles(folder, { "bare/Race.cfg": raceConfig(1).replace(/INVARIANT.*/, "") });
  await editor.open(uriOf("bare/Race.tla"), text);
  expect(await checkDocument("bare/Race.tla")).toMatchObject({
    text: expect.stringMatching(/Not checked: Zero and Counted —/),
    diagnostics: [{ severity: 3, range: { start: positionOf(text, "Zero") } }, { severity: 3 }],
  });
});

it("shows a failure in the configuration, with its steps once", async () => {
  const { diagnostics } = await checkDocument("up/small.cfg");
  expect(diagnostics).toMatchObject([{ range: { start: { line: 2, character: 10 } } }]);
  const step = { uri: uriOf("up/Up.tla"), range: { start: { line: 4 } } };
  expect(diagnostics[0]?.relatedInformation?.at(-1)?.location).toMatchObject(step);
  const [shown] = await editor.diagnostics(uriOf("up/small.cfg"), (each) => each.diagnostics.length > 0);
  expect(shown?.message).toContain("\n0  initial state; x = <<0>>\n1  Next");
  expect(shown).not.toHaveProperty("relatedInformation");
});

it.each([
  ["a.steps", 'spec A\nimport "b.steps"\n', "b.steps", "spec B\n"],
  ["A.tla", "---- MODULE A ----\n====", "A.cfg", "INIT Init"],
])("notices when the file that %s lacks is created", async (name, text, missing, content) => {
  await editor.open(uriOf(name), text);
  await checkDocument(name);
  expect(await lensesOf(name)).toEqual(["Check", expect.stringContaining(missing)]);
  writeFiles(folder, { [missing]: content });
  expect(await lensesOf(name)).toHaveLength(1);
});

it("checks a model of a part from the `include` of its spec", async () => {
  const parts = {
    "parts/main.steps": 'spec S\nvar x: 0..1 = 0\ninclude "rest.steps"\n',
    "parts/rest.steps": 'part of "main.steps"\naction A { x := 1 - x }\ninvariant Low: x < 1\nmodel m { holds Low }\n',
  };
  writeFiles(folder, parts);
  for (const [name, text] of Object.entries(parts)) await editor.open(uriOf(name), text);
  expect(await lensesOf("parts/rest.steps")).toEqual([]);
  const { diagnostics } = await checkDocument("parts/main.steps");
  expect(diagnostics[0]?.range.start.line).toBe(2);
  const step = { uri: uriOf("parts/rest.steps"), range: { start: { line: 1 } } };
  expect(diagnostics[0]?.relatedInformation?.at(-1)?.location).toMatchObject(step);
  expect((await lensesOf("parts/main.steps"))?.[1]).toContain("Low");
});

it("marks a verdict when the data that it read changes", async () => {
  writeFiles(folder, { "log/Log.cfg": "", "log/log.json": "[1]" });
  const text = '---- MODULE Log ----\nEXTENDS Json\nASSUME JsonDeserialize("log.json") = <<1>>\n====';
  writeFiles(folder, { "log/Log.tla": text });
  await editor.open(uriOf("log/Log.tla"), text);
  await checkDocument("log/Log.tla");
  expect((await lensesOf("log/Log.tla"))?.[1]).toMatch(/^✓ Holds(?!.*before the last changes)/);
  writeFiles(folder, { "log/log.json": "[2]" });
  expect((await lensesOf("log/Log.tla"))?.[1]).toMatch(/before the last changes$/);
});

it("reports no problem for cancelling", async () => {
  const text = `spec S
var x: 0..999999 = 0
action A { x := (x + 1) mod 1000000 }
invariant Small: x >= 0
model big { holds Small }`;
  const { model } = compile(text);
  if (model === undefined) throw new Error("the spec has errors");
  const result = await check(model, { signal: AbortSignal.abort() });
  const report = forAnyResult(reportOf)(
    result,
    model,
    { file: "s.steps", text, files: {}, model: "big", constants: {} },
    "file:///s",
  );
  expect(report).toMatchObject({ passed: false, text: expect.stringContaining("interrupted"), diagnostics: [] });
});

it("shows an unknown remark of each level at its place", async () => {
  const text = "spec S  var x: 0..2 = 0  action A { x := 1 - x }  invariant Low: x < 2";
  const { model } = compile(text);
  if (model === undefined) throw new Error("the spec has errors");
  const general = inventRemarks(["Low"], { start: 8, end: 11 });
  const spec = { file: "s.steps", text, files: {}, model: undefined, constants: {} };
  const { diagnostics } = forAnyResult(reportOf)(
    replaceRemarks("general", await check(model), general),
    model,
    spec,
    "file:///s",
  );
  const range = { start: positionOf(text, "var") };
  expect(diagnostics).toMatchObject(
    general.map(({ level, message }) => ({ message, range, severity: ["doubt", "open"].includes(level) ? 2 : 3 })),
  );
});

it("says what the verdict assumes", async () => {
  const text = `spec S  channel c of bool max 1  done when true
    fair action A { send true to c }  property Sent: eventually c != []`;
  await editor.open(uriOf("assumes.steps"), text);
  expect((await checkDocument("assumes.steps")).text).toContain(
    "✓ Holds. Liveness assumes weak fairness of A. Assumes that senders wait while c (max 1) is full —",
  );
});
