import { appendFileSync, chmodSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { FollowedSpec } from "../../src/cli/explorer-spec.js";
import { fetchTexts } from "../../src/core/language/syntax/spec-graph.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { tlcHost } from "../../src/node/data-files.js";
import { expectRefused, FILES, PART, runIn, WRITING } from "./outputs.js";
import { folderWith } from "./specs.js";

describe("no output replaces a spec or an input", () => {
  it.each(Object.entries(WRITING))("%s", (_, line) => expectRefused(`${line} other.steps`, "other.steps"));

  it.each([
    ["check main.steps --out part.inc", "part.inc"],
    ["check main.steps --run once --out part.inc", "part.inc"],
    ["check Data.tla --out data.json", "data.json"],
    ["test Data.cfg --junit data.json", "data.json"],
    ["tlc Data -dumpTrace json data.json", "data.json"],
  ])("%s", (line, file) => expectRefused(line, file));

  it.each([
    ["tlc Data -dump out", "out.dump"],
    ["tlc Data -dump dot,snapshot out", "out_snapshot.dot"],
    ["tlc Data -simulate num=1,file=out", "out_0_0"],
  ])("%s, through a link", (line, link) => {
    const cwd = folderWith({ ...FILES, "Data.cfg": "INIT Init NEXT Next" });
    symlinkSync("other.steps", join(cwd, link));
    expectRefused(line, "other.steps", cwd);
  });

  it("a module replaces only a spec that it has generated", () => {
    const folder = folderWith({ "Mine.tla": "---- MODULE Mine ----\n====", "Made.tla": "---- MODULE Made ----\n====" });
    const host = tlcHost({ allowWrite: [folder] });
    const write = (name: string) =>
      host.write(join(folder, name), "---- MODULE Made ----\nN == 2\n====", { existing: "replace", missing: "create" });
    expect(() => write("Mine.tla")).toThrow("it is a spec");
    expect(write("Made.tla")).toBe(true);
  });
});

describe("an output replaces only its own kind of file", () => {
  const XML = '<?xml version="1.0" encoding="UTF-8"?>\n<project/>\n';
  const GRADE = "grade lab.steps lab.steps --output out --format";

  it.each([
    ["check main.steps --out out", "out"],
    ["check main.steps --run once --out out", "out"],
    ["test main.steps --junit out", "out"],
    ["prove main.steps --smt out", "out"],
    ["types main.steps --out out", "out"],
    ...["table", "csv", "json", "junit"].map((format) => [`${GRADE} ${format}`, "out"]),
    ["grade lab.steps --output out", "out"],
    ...["json", "tla", "dot"].map((format) => [`tlc Data -dumpTrace ${format} out`, "out"]),
    ["tlc Data -dump out", "out.dump"],
    ["tlc Data -dump dot out", "out.dot"],
    ["tlc Data -config Free -simulate num=1,file=out -depth 3", "out_0_0"],
  ])("%s", (line, file) => {
    const cwd = folderWith({ ...FILES, "Free.cfg": "INIT Init NEXT Next", [file]: XML });
    expectRefused(line, file, cwd);
    const path = join(cwd, file);
    writeFileSync(path, "");
    runIn(cwd, line);
    expect(readFileSync(path, "utf8")).not.toBe("");
    appendFileSync(path, "earlier");
    runIn(cwd, line);
    expect(readFileSync(path, "utf8")).not.toContain("earlier");
  });
});

describe.skipIf(process.platform === "win32")("a saved run with values of --env", () => {
  const MODULE = `---- MODULE Token ----
EXTENDS IOUtils
VARIABLE x
Init == x = (IOEnv.TOKEN = "")
Next == UNCHANGED x
====`;
  const folder = () => folderWith({ ...FILES, "Token.tla": MODULE, "Token.cfg": "INIT Init NEXT Next" });
  const modeOf = (cwd: string) => statSync(join(cwd, "t.run")).mode & 0o777;

  it.each([
    ["check Token.tla --env TOKEN=dummy --env OTHER=1 --out t.run", ""],
    ["step Token.tla --env TOKEN=dummy --env OTHER=1", "save t.run\n"],
  ])("is private, also if it replaces a file, and the command names them: %s", (line, input) => {
    const cwd = folder();
    expect(runIn(cwd, line, input).stderr).toContain("t.run contains the value of `TOKEN` from --env.");
    expect(modeOf(cwd)).toBe(0o600);
    chmodSync(join(cwd, "t.run"), 0o644);
    runIn(cwd, line, input);
    expect(modeOf(cwd)).toBe(0o600);
  });

  it("unlike one that has none", () => {
    const cwd = folder();
    writeFileSync(join(cwd, "t.run"), "");
    chmodSync(join(cwd, "t.run"), 0o644);
    expect(runIn(cwd, "check Data.tla --env TOKEN=dummy --out t.run").stderr).not.toContain("saved run");
    expect(modeOf(cwd)).toBe(0o644);
  });
});

describe("a refused file stays on the disk", () => {
  const others: Readonly<Record<string, string>> = {
    ".env": 'KEY=secret\ninclude "part.steps"\n',
    "lib.steps": 'spec Lib // secret\ninclude "part.steps"\n',
    "part.steps": `${PART}// secret\n`,
    "outer.steps": 'part of "main.steps"\nimport ".env"\n',
  };

  it.each([
    ['include ".env"', "E0242"],
    ['include "lib.steps"', "E0242"],
    ['import "part.steps"', "E0242"],
    ['import ".env"', "E0"],
    ['include "outer.steps"', "E0"],
    ['refines Env from ".env" { }', "E0"],
  ])("after `%s`", async (line, code) => {
    const text = `spec Main\n${line}\n`;
    const spec = new FollowedSpec(
      join(folderWith({ ...others, "main.steps": text }), "main.steps"),
      {},
    ).readIfChanged();
    const fetched = await fetchTexts({ name: "main.steps", text }, async (name) => others[name]);
    expect(JSON.stringify(spec)).not.toContain("secret");
    expect(fetched).toEqual(spec?.files);
    expect(compile(text, { read: (path) => fetched[path] ?? "" }).diagnostics[0]?.code).toContain(code);
  });
});
