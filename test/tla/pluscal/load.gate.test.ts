import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { listCaveats } from "../../../src/check/report/verdict/headline.js";
import { runPcal } from "../../../src/cli/pcal/run.js";
import type { Source, Span } from "../../../src/core/base/source.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { check } from "../../../src/index.js";
import { loadRun, saveRun } from "../../../src/node/saved-run.js";
import { compileTlaInput } from "../../../src/node/tla-files.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";
import { temporaryFolder } from "../../support/files.js";

const RAW = `---- MODULE A ----
EXTENDS Naturals, TLC
(* --algorithm A { variables x = 0; {
  add: x := x + 1;
  test: assert x < 2
} } *)
Small == x < 9
====
`;
const config = { name: "A.cfg", text: "SPECIFICATION Spec" };
const translated = (text: string, options = {}) => rewriteModule(text, options).rewritten?.module ?? "";
const broken = (text: string) => text.replace("x := x + 1", "x := x + 2");
const unmarked = (text: string) => text.replace(/ \(chksum.*/, "");
const BY_HAND = "VARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x";
const CURRENT = translated(RAW);

function compiled(text: string, options: Partial<CompileTlaOptions> = {}) {
  return compileTla(text, { name: "A.tla", config, ...options });
}

async function checked({ model, diagnostics }: ReturnType<typeof compiled>) {
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return check(model, { engine: "reference" });
}

function placeOf(table: Source, inTable: Span = { start: 0, end: 0 }): string {
  const { source, span } = table.locate(inTable);
  return `${source.name}:${source.lineOf(span.start)} ${source.slice(span)}`;
}

function errorsOf({ diagnostics, source }: ReturnType<typeof compiled>): string[] {
  return diagnostics.map((each) => placeOf(each.source ?? source, each.span));
}

test.each([
  ["missing", "auto", "algorithm", broken(RAW)],
  ["missing", "tlc", "algorithm", broken(RAW)],
  ["outdated", "auto", "algorithm", broken(CURRENT)],
  ["outdated", "auto", "algorithm", broken(CURRENT).replace("Init ==", "Init == )")],
  ["outdated", "auto", "algorithm", broken(translated(RAW.replace("--algorithm", "--fair algorithm")))],
  ["outdated", "file", "file", broken(CURRENT)],
  ["outdated", "tlc", "file", broken(CURRENT)],
  ["different", "auto", "file", broken(unmarked(CURRENT))],
  ["different", "algorithm", "algorithm", broken(unmarked(CURRENT))],
  ["not compared", "file", "file", CURRENT.replace("add:", "add: if")],
  ["missing", "auto", "file", broken(CURRENT).replace(/.*TRANSLATION.*/g, "")],
  ["different", "auto", "file", translated(RAW, { fairness: "sf" }).replace(/\(\w+ was made.*/, "")],
  ["missing", "auto", "file", `---- MODULE A ----\n${BY_HAND}\n====\n(* --algorithm A { { assert FALSE } } *)\n`],
  ["missing", "auto", "file", translated(broken(RAW)).replace(/.*BEGIN[\s\S]*END T.*/, `(*\n$&\n*)\n${BY_HAND}`)],
] as const)("a translation that is %s, with %s: checks the %s", async (translation, pluscal, what, text) => {
  const result = await checked(compiled(text, { pluscal }));
  const error = text.includes(BY_HAND) ? expect.stringContaining("outside the module, or in a comment") : undefined;
  // The model by itself is only one of two versions.
  const verdicts = compiled(text, { pluscal }).renewed && { file: "holds", algorithm: "incomplete" };
  expect(result.pluscal).toEqual([{ file: "A.tla", translation, checked: what, error, verdicts }]);
  const ofFile = verdicts ? "incomplete" : "holds";
  expect([result.status, listCaveats(result).length]).toEqual(what === "file" ? [ofFile, 1] : ["fails", 0]);
});

test("moved lines and the forms of other versions leave a translation current", () => {
  const older = CURRENT.replace("x' = x\n", "UNCHANGED x\n").replaceAll("pc, x", "x, pc");
  for (const text of [`\n\n${CURRENT}`, older]) expect(compiled(text).diagnostics).toEqual([]);
});

test.each([
  ["--fair algorithm A { { a: skip } }", "fails", 0],
  ["--algorithm A { fair process (P = 1) { a: skip } }", "incomplete", 1],
  ["--algorithm A { fair+ process (P = 1) { a: skip } }", "incomplete", 1],
])("fairness that is deleted from %s is not assumed in silence", async (algorithm, status, caveats) => {
  const text = translated(`---- MODULE A ----\n(* ${algorithm} *)\n====`).replace(/fair\+? /, "");
  const options = { config: { ...config, text: "SPECIFICATION Spec PROPERTY Termination" } };
  const result = await checked(compiled(text, options));
  expect([result.status, listCaveats(result).length]).toEqual([status, caveats]);
  expect((await checked(compiled(text, { ...options, pluscal: "algorithm" }))).status).toBe("fails");
});

test("a new translation warns of the names that it changes", () => {
  const text =
    "---- MODULE A ----\n(* --algorithm A { process (P = 1) { a: skip } process (Q = 2) { a: skip } } *)\n====";
  for (const { diagnostics } of [compiled(text), rewriteModule(text)])
    expect(diagnostics.map(({ message }) => message)).toEqual(["label a of process P is called `a_` in TLA+"]);
});

test("a sentence that mentions a marker is none", () => {
  const remarked = (text: string) => text.replace("TLC", "TLC \\* Do not edit after BEGIN TRANSLATION");
  for (const text of [RAW, CURRENT]) expect(translated(remarked(text))).toBe(remarked(CURRENT));
});

test("the column of a bullet makes a translation differ", () => {
  const text = unmarked(translated(RAW.replace("x = 0;", "x = 0; define {\nD == \\/ \\/ x\n        \\/ x\n}")));
  const edited = text.replace(/(BEGIN[\s\S]*?\n) {3}( +\\\/ x)/, "$1$2");
  expect([text, edited].map((each) => compiled(each).diagnostics.length)).toEqual([0, 1]);
});

describe.each([
  ["in memory", (text: string) => text],
  ["in the file", (text: string) => translated(text)],
  ["in a file with CRLF", (text: string) => translated(text.replaceAll("\n", "\r\n"))],
])("with a translation %s", (_, prepared) => {
  test("errors point into the algorithm", async () => {
    expect(errorsOf(compiled(prepared(RAW.replace("+ 1", "+ y"))))).toEqual(["A.tla:4 y"]);
    const compilation = compiled(prepared(RAW.replace("+ 1", "+ (1 \\div x)")));
    const { faults } = await checked(compilation);
    expect(placeOf(compilation.source, faults[0]?.fault.span)).toMatch(/^A.tla:4 (1 \\div )?x$/);
  });

  test.each(["EXTENDS A", "VARIABLES x, pc\nI == INSTANCE A\nSpec == I!Spec"])("so does a run of %s", async (use) => {
    const findModule = () => ({ name: "A.tla", text: prepared(broken(RAW)) });
    const compilation = compiled(`---- MODULE M ----\n${use}\n====`, { name: "M.tla", findModule });
    const path = join(temporaryFolder(), "a.run");
    saveRun(path, { result: await checked(compilation), source: compilation.source });
    const { result, source } = loadRun(path);
    expect(placeOf(source, result.faults[0]?.fault.span)).toBe("A.tla:5 assert x < 2");
  });
});

test("the text after a translation in memory keeps its lines, and tlc keeps those of a written one", () => {
  expect(errorsOf(compiled(RAW.replace("< 9", "< z")))).toEqual(["A.tla:7 z"]);
  const text = translated(RAW.replace("+ 1", "+ y"));
  expect(compiled(text, { pluscal: "tlc" }).diagnostics[0]?.span?.start).toBe(text.lastIndexOf("+ y") + 2);
});

test.each([
  ["x + y", "A.tla:4 y"],
  ["x; goto nowhere", "A.tla:4 nowhere"],
])("an instance shows the error in its algorithm: %s", (wrong, place) => {
  const findModule = () => ({ name: "A.tla", text: RAW.replace("x + 1", wrong).replace(/Small.*/, "") });
  const text = "---- MODULE M ----\nVARIABLES x, pc\nI == INSTANCE A\nSpec == I!Spec\n====";
  expect(errorsOf(compiled(text, { name: "M.tla", findModule }))).toContain(place);
});

test("a run of 0.3.0 keeps its stale translation", async () => {
  const input = { name: "A.tla", text: broken(CURRENT), config, modules: [], constants: {}, claims: [] };
  expect((await checked(await compileTlaInput(input))).status).toBe("holds");
  expect((await checked(await compileTlaInput({ ...input, pluscal: "auto" }))).status).toBe("fails");
});

describe("everystep pcal", () => {
  function folderWith(content: string | Buffer): (name: string) => string {
    for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, "write").mockReturnValue(true);
    onTestFinished(() => void vi.restoreAllMocks());
    const folder = temporaryFolder();
    writeFileSync(join(folder, "A.tla"), content);
    return (name) => join(folder, name);
  }

  test.each([
    ["UTF-8 with a mark and CRLF", (text: string) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}é`)],
    ["Latin-1", (text: string) => Buffer.from(`${text}é`, "latin1")],
    ["UTF-16", (text: string) => Buffer.from(`\ufeff${text}é`, "utf16le").swap16()],
  ])("keeps %s", async (_, encode) => {
    const path = folderWith(encode(broken(CURRENT)));
    expect(await runPcal(["-nocfg", path("A")])).toBe(0);
    expect(readFileSync(path("A.tla"))).toEqual(encode(translated(broken(RAW))));
    expect(readFileSync(path("A.old"))).toEqual(encode(broken(CURRENT)));
    expect(readdirSync(path("."))).toEqual(["A.old", "A.tla"]);
  });

  test("keeps no copy with -noold", async () => {
    const path = folderWith(RAW);
    expect(await runPcal(["-noold", "-nocfg", path("A")])).toBe(0);
    expect([readdirSync(path(".")), readFileSync(path("A.tla"), "utf8")]).toEqual([["A.tla"], CURRENT]);
  });

  test("replaces only its own lines of the configuration", async () => {
    const path = folderWith(RAW);
    const rest = "\\* Add statements after this line.\nINVARIANT Small\n";
    writeFileSync(path("A.cfg"), "INVARIANT Small\n");
    await runPcal(["-termination", path("A.tla")]);
    expect(readFileSync(path("A.cfg"), "utf8")).toBe(`SPECIFICATION Spec\nPROPERTY Termination\n${rest}`);
    await runPcal([path("A.tla")]);
    expect(readFileSync(path("A.cfg"), "utf8")).toBe(`SPECIFICATION Spec\n${rest}`);
  });

  test("keeps the user's lines above its mark, and contradicts none", () => {
    const own = "INIT Init NEXT Next\nCONSTANT defaultInitValue = 0\n";
    const mark = "\\* Add statements after this line.\n";
    expect(rewriteModule(RAW.replace("x = 0", "x")).rewritten?.configure(own + mark)).toBe(mark + own);
  });

  test.each([
    [[], CURRENT.replace("TLC", "TLC\n\\* BEGIN TRANSLATION")],
    [[], RAW.replace("add:", "add: if")],
    [[], CURRENT.replace("END TRANSLATION", "")],
    [["-wf", "-sf"], RAW],
    [["-lineWidth", "10"], RAW],
  ])("writes nothing after an error %#", async (flags, text) => {
    const path = folderWith(text);
    expect(await runPcal([...flags, path("A")])).toBe(255);
    expect([readdirSync(path(".")), readFileSync(path("A.tla"), "utf8")]).toEqual([["A.tla"], text]);
  });
});
