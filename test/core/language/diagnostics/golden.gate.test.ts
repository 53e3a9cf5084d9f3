import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { formatDiagnostics } from "../../../../src/core/report/diagnostics.js";
import { plain } from "../../../../src/core/report/style.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { everystep, root } from "../../../support/command.js";
import { temporaryFolder } from "../../../support/files.js";

/*
 * A file is a case: what somebody wrote, a line of dashes, and what they read then. A first line `$ everystep …` is a
 * command, and what follows it the file `spec.steps` that it finds. `-u` writes what comes out into the files, for a
 * reviewer to read.
 */

const folder = join(root, "test/core/language/diagnostics/golden");
const separator = `${"-".repeat(80)}\n`;
const names = readdirSync(folder).sort();

describe("what a person reads about a mistake", () => {
  test("there are enough cases", () => {
    expect(names.length).toBeGreaterThanOrEqual(60);
    expect(names.filter((name) => !name.endsWith(".txt"))).toEqual([]);
  });

  test.each(names)("%s", async (name) => {
    const path = join(folder, name);
    const [written = ""] = readFileSync(path, "utf8").split(separator);
    const actual = written.startsWith("$ ") ? commandOutput(written) : compilerOutput(written);
    expect(actual).not.toBe("");
    await expect(`${written}${separator}${actual}`).toMatchFileSnapshot(path);
  });
});

function compilerOutput(text: string): string {
  const { diagnostics, source } = compile(text, { name: "spec.steps" });
  return formatDiagnostics(diagnostics, source, plain);
}

function commandOutput(text: string): string {
  const [command = "", ...lines] = text.split("\n");
  const here = temporaryFolder(onTestFinished);
  mkdirSync(join(here, "folder"));
  writeFileSync(join(here, "empty.steps"), "");
  writeFileSync(join(here, "counter.steps"), "spec Counter\n");
  writeFileSync(join(here, "binary.steps"), new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 0x00, 0x01]));
  writeFileSync(join(here, "latin1.steps"), new Uint8Array([0x2f, 0x2f, 0x20, 0xe9, 0x0a]));
  if (lines.join("") !== "") writeFileSync(join(here, "spec.steps"), lines.join("\n"));
  const [program = "", ...args] = command.slice(2).split(" ");
  if (program !== "everystep") throw new Error(`a case runs everystep, not ${program}`);
  const { status, stdout, stderr } = everystep(args, { cwd: here });
  return `${stdout}${stderr}exit status ${status}\n`;
}
