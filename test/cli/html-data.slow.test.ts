import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadRun } from "../../src/node/saved-run.js";
import { everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("page");

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Returns the runs in the pages of `check` and of `trace`. */
function pagesOf(folder: string, file: string, ...options: string[]) {
  const saved = join(folder, "saved.run");
  const commands = [
    ["check", join(folder, file), ...options, "--out", saved],
    ["trace", saved],
  ];
  return commands.map((args) => {
    const { stdout, stderr } = everystep([...args, "--format", "html"]);
    const [, run = expect.unreachable(stderr)] = /id="run">([^<]*)/.exec(stdout) ?? [];
    return { run, stderr };
  });
}

describe("a page has no folder and no unread variable", () => {
  it.each([
    ["a rejected log", "Log[at] = 1", "TRUE"],
    ["an explanation", "TRUE", 'LET Env == IOEnv IN Env.LOG = "" \\/ "X" \\in DOMAIN IOEnv'],
    ["an error that shows all variables", "TRUE", "(IOEnv @@ [Z |-> 1]).NONE = 1"],
  ])("in %s", (_, guard, invariant) => {
    const folder = folderWith({
      "M.tla": "---- MODULE M ----\nEXTENDS Base\n====",
      "library/Base.tla": `---- MODULE Base ----
EXTENDS Json, IOUtils, Naturals, TLC
VARIABLE at
Log == ndJsonDeserialize(IOEnv.LOG)
Spec == at = Log[1] /\\ [][${guard} /\\ at' = at + 1]_at
Inv == ${invariant}
====`,
      "M.cfg": "SPECIFICATION Spec INVARIANT Inv",
      "log.ndjson": "1\n2\n",
    });
    const variables = ["--env", `LOG=${join(folder, "log.ndjson")}`, "--env", "A_TOKEN=PRIVATE"];
    for (const { run, stderr } of pagesOf(folder, "M.tla", "--library", join(folder, "library"), ...variables)) {
      for (const word of [basename(folder), "A_TOKEN", "PRIVATE"]) expect(run).not.toContain(word);
      expect(JSON.parse(run).result.status).toBe("fails");
      expect(stderr).toMatch(/The page contains the data file \.{3}.log.ndjson, and the variable LOG\./);
    }
    const json = everystep(["check", "M.tla", "--library", "library", ...variables, "-f", "json"], { cwd: folder });
    expect([json.status, json.stdout.includes("PRIVATE")]).toEqual([1, false]);
    expect(JSON.stringify(loadRun(join(folder, "saved.run")))).not.toContain("PRIVATE");
  });

  it("in a translation of PlusCal", () => {
    const algorithm = "(* --algorithm M { variables n = 0; { set: await n = 1 } } *)";
    const folder = folderWith({ "M.tla": `---- MODULE M ----\n${algorithm}\n====` });
    for (const { run, stderr } of pagesOf(folder, "M.tla")) {
      expect(run).not.toContain(basename(folder));
      expect(stderr).not.toContain("The page contains");
    }
  });

  it("in a deadlock of an imported file", () => {
    const folder = folderWith({
      "main.steps": 'spec Main\nimport "parts/gate.steps"\nvar x: 0..1 = 0\naction Go { Pass(x) }',
      "parts/gate.steps": "spec Gate\ndef Pass(v) { when v == 1 }",
    });
    for (const { run } of pagesOf(folder, "main.steps")) {
      expect(run).not.toContain(basename(folder));
      expect(run).toContain('"file":"parts/gate.steps"');
    }
  });
});
