import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { CodeLens, type ExtensionContext, Range, type TextDocument, Uri } from "vscode";
import type { CheckedModel } from "../../../src/cli/lsp/protocol.js";
import { temporaryFolder } from "../../../test/support/files.js";
import { writeFiles } from "../../../test/support/imports.js";
import configuration from "../language-configuration.json" with { type: "json" };
import { Explorer } from "../src/explorer.js";
import { addExploreLenses, addProveLenses } from "../src/lenses.js";
import { Markers } from "../src/markers.js";
import { highlightSpecs } from "../src/preview.js";
import { prove } from "../src/prove.js";
import { Reports } from "../src/reports.js";
import { testModels } from "../src/tests.js";
import { documentOf, fake, workspace } from "./vscode.js";

const uri = "file:///specs/race.steps";
const text = `spec Race
var 𝑥: int = 0
action A { 𝑥 := 1 }
refines Other from "other.steps"
refines Outside from "../outside.steps"
model good { holds I }
model bad with N = 3 { fails I }
`;

/** A report with a trace, as the language server sends it. */
const report = {
  kind: "checked",
  passed: false,
  text: "✗ Fails: I",
  diagnostics: [
    {
      severity: 1,
      message: "I fails",
      range: new Range(2, 0, 2, 4),
      relatedInformation: [{ message: "1  initial state" }],
    },
    { severity: 2, message: "a finding", range: new Range(1, 0, 1, 3) },
  ],
  document: { seconds: 1 },
  trace: { states: [] },
  result: { status: "fails" },
  spec: { file: "race.steps", text, model: "bad", files: { "other.steps": "spec Other" } },
} as unknown as CheckedModel;

beforeEach(() => {
  fake.files = new Map([
    [uri, text],
    ["file:///specs/other.steps", "spec Other"],
    ["file:///outside.steps", "spec Outside"],
    ["file:///extension/dist/site.html", "<!doctype html>"],
  ]);
});

describe("Prove in VS Code", () => {
  const prover = { runtime: "/usr/bin/node", module: "main.js", constantsOf: async () => ["N", "T"] };
  beforeEach(() => void Object.assign(fake, { tasks: [], errors: [], picks: ["for every N"] }));

  it("stands beside Check, and proves that model for the ticked constants", async () => {
    const command = { title: "Check", command: "everystep.start", arguments: [uri, "bad"] };
    const [, lens] = addProveLenses([new CodeLens(new Range(6, 0, 6, 0), command)]);
    expect(lens?.command).toEqual({ title: "Prove", command: "everystep.prove", arguments: [uri, "bad"] });
    await prove(prover, uri, "bad");
    expect(fake.tasks.map(({ execution }) => execution.args.join(" "))).toEqual([
      "main.js prove ./race.steps --root . --model bad --every N",
    ]);
  });

  it("proves a TLA+ model from its module or its configuration", async () => {
    await prove(prover, "file:///specs/Lock.tla", "Small.cfg");
    await prove(prover, "file:///specs/Small.cfg", "Lock.tla");
    const command = "main.js prove ./Lock.tla --config ./Small.cfg --every N";
    expect(fake.tasks.map(({ execution }) => execution.args.join(" "))).toEqual([command, command]);
  });

  it("proves nothing but the text in the editor", async () => {
    workspace.textDocuments.push({ isDirty: true, languageId: "everystep", save: async () => false });
    onTestFinished(() => void workspace.textDocuments.pop());
    await prove(prover, uri);
    await prove(prover, "untitled:Untitled-1");
    expect(fake).toMatchObject({ tasks: [], errors: ["Save this spec as a file to prove it."] });
  });

  it("loads no solver from an untrusted workspace", async () => {
    workspace.isTrusted = false;
    await prove(prover, uri);
    workspace.isTrusted = true;
    expect(fake).toMatchObject({ tasks: [], errors: [expect.stringContaining("Trust")] });
  });

  it.each([`\${command:x}.steps`, `\${env:X}/race.steps`])("lets VS Code expand no variable in %s", async (path) => {
    await prove(prover, `file:///specs/${path}`);
    expect(fake).toMatchObject({ tasks: [], errors: [expect.stringContaining("Rename")] });
  });

  it("can be cancelled at the choice of constants", async () => {
    fake.picks = undefined;
    await prove(prover, uri);
    expect(fake.tasks).toEqual([]);
  });
});

describe("the extension for VS Code", () => {
  it("offers the explorer beside each check", () => {
    const range = new Range(4, 0, 4, 0);
    const check = new CodeLens(range, { title: "Check", command: "everystep.start", arguments: [uri, "good"] });
    const verdict = new CodeLens(range, { title: "✓ Holds", command: "" });
    expect(addExploreLenses([check, verdict]).map(({ command }) => [command?.title, command?.arguments])).toEqual([
      ["Check", [uri, "good"]],
      ["Explore", [uri, "good"]],
      ["✓ Holds", undefined],
    ]);
  });

  it("lets the explorer check a model only while the language server does not", async () => {
    const explorer = new Explorer(Uri.parse("file:///extension"), new Reports());
    const state = { uri, model: "bad", text: "" };
    await explorer.onCheckState({ ...state, running: true });
    await explorer.open(uri, "bad");
    await fake.panel?.receive({ type: "everystep:ready" });
    await explorer.onCheckState({ ...state, running: false });
    await explorer.onCheckState({ ...state, model: "good", running: true });
    await explorer.onCheckState({ ...state, running: true });
    expect(fake.panel?.sent).toMatchObject([
      { check: false },
      { type: "everystep:open" },
      { type: "everystep:cancel" },
    ]);
    expect(fake.panel?.sent[1]).not.toHaveProperty("check");
  });

  it.each(["bad", undefined])("opens the explorer at the failure of model %s, with refined specs", async (model) => {
    const reports = new Reports();
    reports.add(uri, report);
    const extension: ExtensionContext["extensionUri"] = Uri.parse("file:///extension");
    await new Explorer(extension, reports).open(uri, model);
    expect(fake.panel?.html).toBe("<!doctype html>");
    expect(fake.panel?.sent).toEqual([]);
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent).toEqual([
      {
        type: "everystep:open",
        text,
        path: "race.steps",
        model: "bad",
        files: { "other.steps": "spec Other" },
        trace: { states: [] },
        result: { status: "fails" },
      },
    ]);
  });

  it.each([uri, "file:///specs/other.steps"])("shows no trace after a change of %s", async (changed) => {
    const reports = new Reports();
    reports.add(uri, report);
    fake.files.set(changed, `${fake.files.get(changed)}\nconst M = 1`);
    await new Explorer(Uri.parse("file:///extension"), reports).open(uri, "bad");
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent).toMatchObject([{ model: "bad", trace: undefined, result: undefined }]);
  });

  it("gives the explorer the imports of imports, and none from outside of the workspace", async () => {
    const files = { "lib/a.steps": 'spec A import "../b.steps" import "../../outside.steps"', "b.steps": "spec B" };
    for (const [name, text] of Object.entries(files)) fake.files.set(`file:///specs/${name}`, text);
    fake.files.set(uri, 'spec Race import "lib/a.steps" // import "other.steps"');
    await new Explorer(Uri.parse("file:///extension"), new Reports()).open(uri, undefined);
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent).toEqual([expect.objectContaining({ files })]);
  });

  it("gives the explorer the imports of a spec without a file", async () => {
    fake.files.set("untitled:Untitled-1", 'spec New import "other.steps"');
    await new Explorer(Uri.parse("file:///extension"), new Reports()).open("untitled:Untitled-1", undefined);
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent).toMatchObject([{ files: { "other.steps": "spec Other" } }]);
  });

  it("gives the explorer the modules of a configuration", async () => {
    const [folder, text] = [temporaryFolder(), "---- MODULE MC ----\nEXTENDS TLC, A\n===="];
    const files = { "MC.cfg": "INIT Init", "A.tla": "I == INSTANCE B \\* INSTANCE C", "B.tla": "EXTENDS A" };
    writeFiles(folder, { ...files, "MC.tla": text, "C.tla": "====" });
    const config = Uri.file(`${folder}/MC.cfg`).toString();
    fake.files.set(config, files["MC.cfg"]);
    await new Explorer(Uri.parse("file:///extension"), new Reports()).open(config, undefined);
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent).toEqual([{ type: "everystep:open", path: "MC.tla", model: "MC.cfg", text, files }]);
  });

  it("lets the explorer check after the server has stopped during a check", async () => {
    const explorer = new Explorer(Uri.parse("file:///extension"), new Reports());
    await explorer.onCheckState({ uri, model: "bad", text: "", running: true });
    await explorer.onServerStop();
    await explorer.open(uri, "bad");
    await fake.panel?.receive({ type: "everystep:ready" });
    expect(fake.panel?.sent[0]).not.toHaveProperty("check");
  });

  it("marks the processes and the latest step in the text", () => {
    const document = documentOf(Uri.parse(uri) as never) as unknown as TextDocument;
    const shown: unknown[] = [];
    fake.editors = [{ document, setDecorations: (_type: unknown, ranges: unknown) => shown.push(ranges) }];
    // Columns count code points, and 𝑥 has two UTF-16 code units.
    const place = { line: 3, column: 12, endLine: 3, endColumn: 18 };
    const positions = ["P(1)", "P(2)"].map((process) => ({ process, ...place }));
    new Markers().show(document, { positions, executed: [place] });
    expect(shown).toEqual([
      [{ range: new Range(2, 11, 2, 11), renderOptions: { before: { contentText: "P(1), P(2) ▶" } } }],
      [new Range(2, 11, 2, 18)],
    ]);
    fake.changeTabs();
    expect(shown.slice(2)).toEqual(shown.slice(0, 2));
  });

  it("lists each model as a test, and checks it", async () => {
    const checked: unknown[] = [];
    fake.commands.set("everystep.check", (...args) => {
      checked.push(args);
      return args[1] === "good" ? { ...report, passed: true } : report;
    });
    testModels(async () => {});
    const token = { isCancellationRequested: false, onCancellationRequested: () => ({ dispose: () => {} }) };
    await fake.controller?.run?.({}, token);
    expect(checked).toEqual([
      [uri, "good"],
      [uri, "bad"],
    ]);
    expect(fake.controller?.outcomes).toMatchObject([
      ["passed", "good"],
      ["failed", "bad", [{ message: "I fails\n1  initial state", location: { range: new Range(2, 0, 2, 4) } }]],
    ]);
    await fake.controller?.run?.({ exclude: [fake.controller.items.get(uri)] }, token);
    expect(checked).toHaveLength(2);
  });

  it("finds the words that completion replaces", () => {
    const { pattern, flags } = configuration.wordPattern;
    expect("größe_2 := 1..N".match(new RegExp(pattern, `${flags}g`))).toEqual(["größe_2", "1", "N"]);
  });

  it("highlights the specs of a page with Shiki, and leaves other languages alone", () => {
    const { highlight } = highlightSpecs({ options: { highlight: () => "other" } }).options;
    const html = highlight?.("spec Race\nconst N = 3 // <br><b>", "steps", "") ?? "";
    const colours = ["spec", "Race", "3", "//"].map((word) => html.match(`light:(#\\w+)[^>]*> ?${word}`)?.[1]);
    expect(new Set(colours.filter(Boolean)).size).toBe(4);
    expect(html.replace(/<\/?span[^>]*>/g, "")).toBe("spec Race\nconst N = 3 // &#x3C;br>&#x3C;b>");
    expect(highlight?.("ls", "console", "")).toBe("other");
  });
});
