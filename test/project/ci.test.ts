import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { readBugs, textWith } from "../../scripts/planted-bugs.mjs";
import { root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

const matchesIn = (path: string, pattern: RegExp): string[] =>
  [...readFileSync(join(root, path), "utf8").matchAll(pattern)].flatMap(([, words = ""]) => words.split(" "));

it("the parts of CI run each project of tests once", () => {
  const inParts = ["unit", ...matchesIn(".ci/run", /projects\+=\((.*)\)/g)];
  expect(inParts.sort()).toEqual(matchesIn("vitest.config.ts", /(?<!\[\{ )\bname: "(\w+)"/g).sort());
});

it("CI refuses an unknown part", () => {
  expect(run("bash", [".ci/run", "proof"])).toMatchObject({ status: 2, stderr: expect.stringContaining("proofs") });
});

it("the workflow runs each part of CI", () => {
  const parts = matchesIn(".github/workflows/ci.yml", /part: \[(.*)\]/g).map((part) => part.replace(",", ""));
  expect([parts.join("|")]).toEqual(matchesIn(".ci/run", /\^\(all\|(.*)\)\$/g));
});

describe("before it installs the project, CI", () => {
  const tools = run("bash", ["-c", "type -P bash dirname mktemp rm grep sed sort awk cat ln mkdir"]).stdout;
  const basics = ["node", "git", "openssl", "pgrep", "script"];

  /** Runs CI with stubs as its only programs. That of npm fails, which ends the run. */
  function start(part: string, present: readonly string[], scripts: Record<string, string> = {}, browser = "") {
    const bin = temporaryFolder();
    const log = join(bin, "calls");
    for (const tool of tools.trim().split("\n")) symlinkSync(tool, join(bin, basename(tool)));
    const stubs = {
      ...Object.fromEntries(present.map((name) => [name, ""])),
      npm: "exit 1",
      id: "echo 1000",
      ...scripts,
    };
    for (const [name, script] of Object.entries(stubs))
      writeFileSync(join(bin, name), `#!/bin/sh\necho ${name} >>"${log}"\n${script}\n`, { mode: 0o755 });
    const { status, stdout } = run("bash", [".ci/run", part], { env: { PATH: bin, BIN: bin, CHROMIUM: browser } });
    const called = existsSync(log) ? readFileSync(log, "utf8").match(/apt-get|micromamba|npm/g) : [];
    return { status, stdout, called: [...new Set(called)], missing: stdout.match(/(?<=^missing: )[^ ,]+/gm) ?? [] };
  }

  it.each([
    ["all", [...basics, "z3", "redis-server", "weed", "chromium"]],
    ["all", [...basics, "z3", "valkey-server", "weed", "google-chrome", "apt-get", "micromamba"]],
    ["source", ["node", "git"]],
    ["proofs", ["node", "git", "z3"]],
    ["pages", ["node", "git", "chromium-headless-shell"]],
  ])("needs no installer for %s with %j", (part, present) => {
    expect(start(part, present)).toMatchObject({ missing: [], called: ["npm"] });
  });

  it.each<[string, Record<string, string>]>([
    ["are missing", {}],
    ["fail", { "apt-get": "exit 100", micromamba: "exit 1" }],
    ["install nothing", { "apt-get": "", micromamba: "" }],
  ])("names each missing program and stops, if the installers %s", (_, installers) => {
    const { status, stdout, missing, called } = start("all", basics, installers);
    expect([status, missing]).toEqual([1, ["z3", "redis-server", "weed", "chromium"]]);
    expect(called).not.toContain("npm");
    expect(stdout).toMatch(/\n0 passed, 1 failed\n$/);
  });

  it("names a wrong CHROMIUM", () => {
    expect(start("pages", basics, {}, "no/browser").missing).toEqual(["no/browser"]);
  });

  it("installs what is missing, where the tests find it", () => {
    const { stdout, missing, called } = start("all", basics, {
      id: "echo 0",
      "apt-get": '[ "$1" = update ] || ln -s node "$BIN/$4"',
      micromamba: 'mkdir -p "$5/bin" && ln -s "$BIN/node" "$5/bin/weed"',
      npm: 'command -v weed; echo "$CHROMIUM"; exit 1',
    });
    expect([missing, called]).toEqual([[], ["apt-get", "micromamba", "npm"]]);
    expect(stdout).toMatch(/\/bin\/weed\n.*\/chromium-headless-shell\n/);
  });
});

// In `npm test`, this would catch each of the bugs.
it("each planted bug has one place in the source", () => {
  const bugs = readBugs();
  expect(bugs.length).toBeGreaterThanOrEqual(25);
  const faults = readBugs("test/soundness/translator-faults.tsv");
  for (const bug of [...bugs, ...faults]) expect.soft(() => textWith(bug)).not.toThrow();
});
