import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { compileFile } from "../../src/node/compile-file.js";
import { builtCommand, everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

const MAIN = 'spec Main\nvar n: int = 0\naction Turn { n := (n + 1) mod 4 }\ninclude "parts/a.steps"\n';
const HEAD = 'part of "../main.steps"\n';

describe("a test in a part", () => {
  it.each([
    ["a model", "invariant I: n < 2\nmodel m { }", 3, 4],
    ["a line of a run", "run r {\n  Turn\n  expect n == 2\n}", 4, 4],
    ["an unknown name", "\ninvariant I: k < 2\nmodel m { }", 3, undefined],
    ["a syntax error", "model m { }\ninvariant I: n < < 2", 3, undefined],
  ])("points to %s", (_, text, line, released) => {
    const cwd = folderWith({ "main.steps": MAIN, "parts/a.steps": HEAD + text });
    const args = ["test", "main.steps", "--workers", "1", "--format", "json", "--junit", "report.xml"];
    const [test] = JSON.parse(everystep(args, { cwd, env: { GITHUB_WORKSPACE: cwd } }).stdout).tests;
    expect([test.file, test.line, test.origin]).toEqual(["main.steps", released, { file: "parts/a.steps", line }]);
    const report = readFileSync(join(cwd, "report.xml"), "utf8");
    expect(report).toContain(`classname="main" file="parts/a.steps" line="${line}"`);
    expect(report).toContain(`(parts/a.steps:${line}:1)</failure>`);
  });
});

describe("the path of a part", () => {
  function diagnosticsOf(pathIn: (folder: string) => string, head = HEAD) {
    const folder = folderWith({ "parts/a.steps": `${head}invariant I: n < 4` });
    writeFileSync(join(folder, "main.steps"), MAIN.replace("parts/a.steps", pathIn(folder)));
    return compileFile(join(folder, "main.steps"), {}).diagnostics;
  }

  it("has `/` between folders", () => {
    expect(diagnosticsOf(() => "parts\\a.steps")).toMatchObject([{ hint: expect.stringContaining('"parts/a.steps"') }]);
  });

  it.runIf(process.platform === "linux")("has the case of the name on the disk", () => {
    const message = expect.stringContaining("but `parts/a.steps`");
    expect(diagnosticsOf(() => "Parts/A.steps")).toMatchObject([{ code: "E0240", message }]);
  });

  it("is relative", () => {
    const message = expect.stringContaining("is an absolute path");
    expect(diagnosticsOf((folder) => join(folder, "parts/a.steps"))).toMatchObject([{ code: "E0240", message }]);
  });

  it("of its spec has to exist", () => {
    const hint = expect.stringContaining('part of "../main.steps"');
    expect(diagnosticsOf(() => "parts/a.steps")).toEqual([]);
    expect(diagnosticsOf(() => "parts/a.steps", 'part of "main.steps"\n')).toMatchObject([{ code: "W0701", hint }]);
  });
});

it("a model with `bounded` says that it saves no checkpoint", () => {
  const text = "spec Up\nvar n: int = 0\naction Up { n := n + 1 }\ninvariant I: n >= 0\nmodel m { bounded numbers 2 }";
  const { stderr } = everystep(["check", "up.steps", "--checkpoint", "up.saved"], {
    cwd: folderWith({ "up.steps": text }),
  });
  expect(stderr).toContain("a search within bounds saves no checkpoint");
});

it.each(["little", "big"])("`step` reads a script in UTF-16, %s-endian", (order) => {
  const cwd = folderWith({ "main.steps": MAIN, "parts/a.steps": HEAD });
  const script = Buffer.from("\ufeffTurn\r\nexpect n == 1\r\n", "utf16le");
  const input = order === "big" ? script.swap16() : script;
  const { status, stdout } = spawnSync(process.execPath, [builtCommand(), "step", "main.steps"], { cwd, input });
  expect([status, String(stdout)]).toEqual([0, expect.stringContaining("As expected.")]);
});
