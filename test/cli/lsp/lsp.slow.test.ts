import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  CodeActionRequest,
  CodeLensRequest,
  type CompletionItem,
  CompletionRequest,
  DefinitionRequest,
  DocumentFormattingRequest,
  DocumentHighlightRequest,
  DocumentSymbolRequest,
  ExecuteCommandRequest,
  FoldingRangeRequest,
  HoverRequest,
  PrepareRenameRequest,
  ReferencesRequest,
  RenameRequest,
  SemanticTokensRequest,
  ShowMessageNotification,
  SignatureHelpRequest,
  type TextEdit,
} from "vscode-languageserver-protocol/node";
import { Source } from "../../../src/core/base/source.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { builtCommand, root, run } from "../../support/command.js";
import { Editor, positionOf } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const race = `spec Race
type Clerk = 1..2
/// How many letters there are.
var counter: 0..2 = 0
process Add(i in Clerk) {
  var seen: 0..2 = 0
  read:  seen := counter
  write: counter := seen + 1
}
invariant Two: (forall i in Clerk: Add(i) at done) => counter == 2
model both { fails Two in 4 steps  states 13 }
model wrong { holds Two }
`;

const folder = temporaryFolder(afterAll);
const uriOf = (name: string) => pathToFileURL(join(folder, name)).href;
const uri = uriOf("race.steps");
let editor: Editor;

beforeAll(async () => {
  writeFileSync(join(folder, "race.steps"), "spec OnDisk");
  const completion = { completionItem: { snippetSupport: true } };
  const codeAction = { codeActionLiteralSupport: { codeActionKind: { valueSet: [] } } };
  const documentSymbol = { hierarchicalDocumentSymbolSupport: true };
  const textDocument = { codeLens: {}, completion, codeAction, documentSymbol };
  ({ editor } = await Editor.start(folder, {
    textDocument: { ...textDocument, publishDiagnostics: { relatedInformation: true } },
  }));
});
afterAll(async () => {
  expect(await editor.close()).toBe(0);
});

const at = (part: string, nth = 0, text = race) => ({
  textDocument: { uri },
  position: positionOf(text, part, nth),
});
const textDocument = { uri };

describe("everystep lsp", () => {
  it("answers what an editor asks about a text", async () => {
    const { connection } = editor;
    expect(await editor.open(uri, race)).toEqual([]);
    expect(await connection.sendRequest(HoverRequest.type, at("counter == 2"))).toMatchObject({
      contents: { value: expect.stringContaining("How many letters") },
    });
    expect(await connection.sendRequest(DefinitionRequest.type, at("counter == 2"))).toMatchObject({
      uri,
      range: { start: positionOf(race, "counter: 0") },
    });
    const context = { includeDeclaration: false };
    expect(await connection.sendRequest(ReferencesRequest.type, { ...at("counter: 0"), context })).toHaveLength(3);
    expect(await connection.sendRequest(DocumentHighlightRequest.type, at("counter: 0"))).toHaveLength(4);
    expect(await connection.sendRequest(PrepareRenameRequest.type, at("counter: 0"))).toMatchObject({
      start: positionOf(race, "counter: 0"),
    });
    const symbols = await connection.sendRequest(DocumentSymbolRequest.type, { textDocument });
    expect(symbols?.map(({ name }) => name)).toEqual(["Clerk", "counter", "Add", "Two", "both", "wrong"]);
    expect((await connection.sendRequest(SemanticTokensRequest.type, { textDocument }))?.data.length).toBeGreaterThan(
      99,
    );
    expect(await connection.sendRequest(FoldingRangeRequest.type, { textDocument })).toMatchObject([
      { startLine: 4, endLine: 7 },
    ]);
    expect(await connection.sendRequest(SignatureHelpRequest.type, at("(i) at", 0))).toBeNull();
  });

  it("takes changes in order, and publishes what they break", async () => {
    const start = positionOf(race, "seen + 1");
    const end = { ...start, character: start.character + 4 };
    await editor.change(uri, { range: { start, end }, text: "" }, { range: { start, end: start }, text: "sene" });
    const [error] = await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.length === 1);
    expect(error).toMatchObject({ range: { start, end }, severity: 1, message: expect.stringContaining("`seen`") });
    const actions = await editor.connection.sendRequest(CodeActionRequest.type, {
      textDocument,
      range: { start, end },
      context: { diagnostics: [] },
    });
    expect(actions).toMatchObject([
      { title: "Replace with `seen`", edit: { changes: { [uri]: [{ newText: "seen" }] } } },
    ]);
    const typed = await editor.connection.sendRequest(CompletionRequest.type, { textDocument, position: end });
    expect(typed).toContainEqual(expect.objectContaining({ label: "seen" }));
    await editor.change(uri, { text: race.replace("seen + 1", "seen+1") });
    const options = { tabSize: 2, insertSpaces: true };
    expect(
      await editor.connection.sendRequest(DocumentFormattingRequest.type, { textDocument, options }),
    ).toMatchObject([{ newText: race }]);
    await editor.change(uri, { text: race });
    await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.length === 0);
  });

  it("counts in UTF-16, and takes Windows line ends and a byte order mark", async () => {
    const text =
      '\uFEFFspec Odd // 😀\r\nvar größe: 0..2 = 0 // 😀 \r\ninvariant I: größe < 3\r\naction A says "😀 {gröse}" { skip }\r\n';
    const odd = uriOf("ödd file.steps");
    const [error] = await editor.open(odd, text);
    expect(error?.range.start).toEqual(positionOf(text, "gröse"));
    expect(
      await editor.connection.sendRequest(DefinitionRequest.type, {
        textDocument: { uri: odd },
        position: positionOf(text, "größe <"),
      }),
    ).toMatchObject({ uri: odd, range: { start: { line: 1, character: 4 } } });
  });

  it("checks the text as it is typed, with the verdict as a lens and diagnostics", async () => {
    const { connection } = editor;
    const check = (model: string) =>
      connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.check", arguments: [uri, model] });
    expect(await check("both")).toMatchObject({
      kind: "checked",
      passed: true,
      document: { format: "everystep-check", spec: "Race", status: "fails", counts: { states: 13 } },
    });
    expect(await check("wrong")).toMatchObject({ kind: "checked", passed: false });
    const lenses = await connection.sendRequest(CodeLensRequest.type, { textDocument });
    expect(lenses?.map(({ range, command }) => [range.start.line, command?.title.replace(/ in .*/, "")])).toEqual([
      [10, "Check"],
      [10, "✓ Fails: Two, as expected — 13 states"],
      [11, "Check"],
      [11, "✗ Fails: Two — 13 states"],
    ]);
    const shown = await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.length > 1);
    const failed = shown.find(({ severity, message }) => severity === 1 && String(message).startsWith("Two fails"));
    expect(failed?.range.start).toEqual(positionOf(race, "invariant Two"));
    expect(failed?.relatedInformation?.map(({ location, message }) => [location.range.start.line, message])).toEqual([
      [11, "0  initial state; counter = 0; Add(1), Add(2) at read; Add(1).seen, Add(2).seen = 0"],
      [6, "1  Add(1): read → write"],
      [6, "2  Add(2): read → write"],
      [7, "3  Add(1): write → done; counter: 0 → 1"],
      [7, "4  Add(2): write → done"],
    ]);
    expect(failed?.message).not.toContain("read → write");
  });

  it("moves a counterexample with changes during and after its check, and removes it with its model", async () => {
    const moving = uriOf("moving.steps");
    const insert = (start: { line: number; character: number }, text: string) =>
      editor.change(moving, { range: { start, end: start }, text });
    await editor.open(moving, race);
    const shown = new Promise((resolve) => editor.connection.onNotification(ShowMessageNotification.type, resolve));
    expect(await execute("everystep.start", moving, "wrong")).toBeNull();
    await insert({ line: 1, character: 0 }, "\n");
    expect(await shown).toMatchObject({ message: expect.stringMatching(/^wrong: ✗ Fails: Two/) });
    await insert({ line: 8, character: 0 }, "\n\n");
    const [failed] = await editor.diagnostics(moving, ({ version }) => version === 3);
    expect(failed).toMatchObject({ range: { start: { line: 12 } }, source: expect.stringContaining("last changes") });
    expect(failed?.relatedInformation?.map(({ location }) => location.range.start.line)).toEqual([14, 7, 7, 10, 10]);
    await insert({ line: 14, character: 0 }, "// ");
    expect(await editor.diagnostics(moving, ({ version }) => version === 4)).toEqual([]);
  });

  it("names the witnesses of a failed claim, and returns the trace of an unexpected failure first", async () => {
    const both = uriOf("both.steps");
    await editor.open(
      both,
      `${race}invariant Unseen: forall i in Clerk: Add(i).seen == 0\nmodel m { fails Two holds Unseen }`,
    );
    const { diagnostics, trace } = await execute("everystep.check", both, "m");
    expect(diagnostics[1].message).toMatch(/^Unseen fails after 3 steps\nfor i = 2\n/);
    expect(trace.states).toHaveLength(4);
  });

  it("offers snippets where they can stand, and they make a spec", async () => {
    const fresh = uriOf("fresh.steps");
    const snippetsAfter = async (text: string) => {
      await editor.change(fresh, { text });
      const params = { textDocument: { uri: fresh }, position: positionOf(`${text}‸`, "‸") };
      const items = (await editor.connection.sendRequest(CompletionRequest.type, params)) as CompletionItem[];
      return items.flatMap(({ insertText }) => insertText?.replace(/\$\{\d:(.*?)\}/g, "$1") ?? []);
    };
    await editor.open(fresh, "");
    const [spec = "", ...declarations] = await snippetsAfter("");
    await editor.change(fresh, { text: spec });
    expect(await execute("everystep.check", fresh)).toMatchObject({ passed: true, diagnostics: [] });
    expect(await snippetsAfter("spec S\ntype Proc")).toEqual([]);
    const statements = await snippetsAfter("spec S\naction A { ");
    const expressions = await snippetsAfter("spec S\ndef d = ");
    expect([declarations.length, statements.length, expressions.length]).toEqual([20, 6, 2]);
    const all = [
      ...declarations,
      ...statements.map((each) => `init { ${each} }`),
      `def d = ${expressions.join(" or ")}`,
    ];
    expect(parse(new Source("", `spec S\n${all.join("\n")}`)).diagnostics).toEqual([]);
  });
});

function execute(command: string, ...args: string[]) {
  return editor.connection.sendRequest(ExecuteCommandRequest.type, { command, arguments: args });
}

const applied = (text: string, edits: readonly TextEdit[]) => {
  const lines = text.split("\n");
  for (const { range, newText } of edits.toReversed()) {
    const line = lines[range.start.line] ?? "";
    lines[range.start.line] = line.slice(0, range.start.character) + newText + line.slice(range.end.character);
  }
  return lines.join("\n");
};

/** A spec whose check takes minutes. */
const large = `spec Large
var a: 0..999999 = 0
var b: 0..999999 = 0
action A { when a < 999999 a := a + 1 }
action B { when b < 999999 b := b + 1 }
done when true
invariant Small: a + b < 2000000
`;

describe("a long check", () => {
  const document = uriOf("large.steps");
  const command = (name: "check" | "cancel") =>
    editor.connection.sendRequest(ExecuteCommandRequest.type, { command: `everystep.${name}`, arguments: [document] });
  const titles = async () => {
    const lenses = await editor.connection.sendRequest(CodeLensRequest.type, { textDocument: { uri: document } });
    return lenses?.map((lens) => lens.command?.title);
  };
  const processes = () =>
    run("pgrep", ["-P", String(editor.pid)])
      .stdout.trim()
      .split("\n")
      .filter(Boolean);

  it("runs once for two requests, lets the author type, and reports what it has found when it is cancelled", async () => {
    await editor.open(document, large);
    const checks = [command("check"), command("check")];
    while ((await titles())?.length !== 2) await delay(100);
    expect(await titles()).toEqual(["Cancel", expect.stringMatching(/^[\d,]+ states, /)]);
    expect(processes()).toHaveLength(1);
    await editor.change(document, { text: large.replace("b < 9", "c < 9") });
    await editor.diagnostics(document, ({ diagnostics }) => diagnostics.length === 1);
    await command("cancel");
    const [one, other] = await Promise.all(checks);
    expect(one).toMatchObject({ kind: "checked", passed: false, document: { status: "incomplete" } });
    expect(other).toEqual(one);
    expect(processes()).toEqual([]);
    expect(await titles()).toEqual([
      "Check",
      expect.stringMatching(/^\? Incomplete: interrupted.*before the last changes$/),
    ]);
  });

  it("ends for a check of a newer text, and with the server", async () => {
    await editor.change(document, { text: large });
    const old = command("check");
    while (processes().length === 0) await delay(20);
    await editor.change(document, { text: large.replaceAll("999999", "9") });
    expect(await command("check")).toMatchObject({ passed: true, document: { counts: { states: 100 } } });
    expect(await old).toEqual({ kind: "cancelled" });
    const { editor: killed } = await Editor.start(folder);
    await killed.open(document, large);
    void killed.connection
      .sendRequest(ExecuteCommandRequest.type, { command: "everystep.check" })
      .catch(() => undefined);
    const checks = () => run("pgrep", ["-P", String(killed.pid)]).stdout.trim();
    while (checks() === "") await delay(20);
    const check = Number(checks());
    process.kill(killed.pid, "SIGKILL");
    while (isAlive(check)) await delay(20);
  });
});

function isAlive(pid: number): boolean {
  return !/^State:\s+Z|^$/m.test(run("sh", ["-c", `grep State /proc/${pid}/status || echo`]).stdout);
}

describe("a refinement", () => {
  it("is renamed with the spec that it refines, also if it is not open", async () => {
    const lock =
      "spec Lock\nvar inside: set of 1..2 = {}\naction Enter(i in 1..2) { when inside == {} inside := {i} }\ndone when true\nreachable R: inside != {}\n";
    const algorithm = `spec Algorithm
process P(i in 1..2) { cs: skip }
refines Lock from "lock.steps" with { inside = {i in 1..2: P(i) at cs and i < 1} }
`;
    writeFileSync(join(folder, "lock.steps"), lock);
    writeFileSync(join(folder, "algorithm.steps"), algorithm);
    const opened = uriOf("lock.steps");
    await editor.open(opened, lock);
    const edit = await editor.connection.sendRequest(RenameRequest.type, {
      textDocument: { uri: opened },
      position: positionOf(lock, "inside: set"),
      newName: "critical",
    });
    const { [opened]: here = [], [uriOf("algorithm.steps")]: there = [] } = edit?.changes ?? {};
    expect(applied(lock, here)).toBe(lock.replaceAll("inside", "critical"));
    expect(applied(algorithm, there)).toBe(algorithm.replace("inside =", "critical ="));
  });

  const abstract = uriOf("abstract.steps");
  const concrete = uriOf("concrete.steps");
  const above = "spec A\nprocess Clerk(i in 1..2) { work: skip }\nreachable Ends: Clerk(1) at done\n";
  const below = `${above.replace("spec A", "spec C")}refines A from "abstract.steps"\n`;

  it("follows the new name of a process, with the claims of both specs", async () => {
    writeFileSync(join(folder, "abstract.steps"), above);
    expect(await editor.open(concrete, below)).toEqual([]);
    const edit = await editor.connection.sendRequest(RenameRequest.type, {
      textDocument: { uri: concrete },
      position: positionOf(below, "Clerk", 1),
      newName: "Worker",
    });
    expect(applied(above, edit?.changes?.[abstract] ?? [])).toBe(above.replaceAll("Clerk", "Worker"));
    expect(applied(below, edit?.changes?.[concrete] ?? [])).toBe(below.replaceAll("Clerk", "Worker"));
  });

  it("has an outdated verdict while the refined spec differs from the checked one", async () => {
    const verdict = async () => {
      const lenses = await editor.connection.sendRequest(CodeLensRequest.type, { textDocument: { uri: concrete } });
      return lenses?.[1]?.command?.title;
    };
    const { text } = await execute("everystep.check", concrete);
    expect(await verdict()).toBe(text);
    await editor.open(abstract, above.replace("skip", "when false"));
    expect(await verdict()).toBe(`${text}, before the last changes`);
    await editor.change(abstract, { text: above });
    expect(await verdict()).toBe(text);
  });
});

describe("the problem matchers of VS Code", () => {
  const manifest = JSON.parse(readFileSync(join(root, "editors/vscode/package.json"), "utf8"));
  const matchers: { name: string; pattern: { regexp: string }[] }[] = manifest.contributes.problemMatchers;
  const file = join(folder, "task.steps");

  it.each([
    ["everystep", "test", race.replace("seen + 1", "sene + 1"), ["error", "E0203", file, "8", "21"]],
    ["everystep", "check", race.replace("seen + 1", "seen + 3"), [file, "8", "21"]],
    [
      "everystep-findings",
      "check",
      "spec S\naction A { when false }\ndone when true\ninvariant I: true",
      [file, "2", "1"],
    ],
    ["everystep-models", "test", race, [file, "wrong", expect.stringContaining("holds Two")]],
  ])("%s reads the output of %s", (name, command, text, parts) => {
    writeFileSync(file, text);
    const { stdout } = run(process.execPath, [builtCommand(), command, file]);
    const lines = matchers.find((each) => each.name === name)?.pattern.map(({ regexp }) => regexp) ?? [];
    expect(stdout.match(new RegExp(lines.join(".*\n"), "m"))?.slice(1)).toEqual(expect.arrayContaining(parts));
  });
});
