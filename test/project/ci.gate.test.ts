import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { readBugs, textWith } from "../../scripts/planted-bugs.mjs";
import { root, run } from "../support/command.js";
import { projectFiles, temporaryFolder } from "../support/files.js";
import { textOf } from "../support/models.js";

it("CI runs each file of tests once, in the stage that its ending names", () => {
  const list = (args: string): string[] => {
    const { stdout } = run("sh", ["-c", `node node_modules/vitest/vitest.mjs list ${args} --filesOnly`]);
    return [...(stdout.match(/\S+\.test\.ts$/gm) ?? [])].sort();
  };
  const commands = `${JSON.parse(textOf("package.json")).scripts.test}\n${textOf(".ci/run")}`;
  // job-queue.slow.test.ts runs the test of the example.
  const tests = projectFiles().filter((path) => path.endsWith(".test.ts") && !path.startsWith("examples/"));
  const endingIn = (stage?: string) => tests.filter((path) => /\.(gate|slow)\.test\.ts$/.exec(path)?.[1] === stage);
  const expected = [undefined, "gate", "slow"].map((stage) => endingIn(stage).sort());
  expect(commands.match(/(?<=vitest run ).*/g)?.map(list)).toEqual(expected);
});

it.each(["proofs", "full more", "1/2", "full 0/2", "full 3/2", "full 1/2 2/2"])("CI refuses `%s`", (args) => {
  const stderr = "usage: .ci/run [full [SHARD/SHARDS]]\n";
  expect(run("bash", [".ci/run", ...args.split(" ")])).toMatchObject({ status: 2, stderr });
});

describe("with stubs for npm and npx, CI", () => {
  const fileWith = (status: string, ...tests: string[]) => {
    const assertionResults = tests.map((each) => ({ status: each, fullName: "title", failureMessages: ["reason"] }));
    return { name: "a.test.ts", status, message: "no import", assertionResults };
  };

  /** Each stage of tests reports this file. A command with the word `failing` ends with status 1. */
  function finish(args: string[], failing: string, file = fileWith("passed", "passed", "skipped")) {
    const cwd = temporaryFolder();
    cpSync(join(root, ".ci"), join(cwd, ".ci"), { recursive: true });
    mkdirSync(join(cwd, "site/downloads"), { recursive: true });
    writeFileSync(join(cwd, ".ci/programs.sh"), "install_programs() { true; }");
    const stub = `#!/bin/sh
      for word; do case $word in --outputFile*) echo "$REPORT" >"\${word#*=}";; "${failing}") status=1;; esac; done
      exit \${status:-0}`;
    for (const name of ["npm", "npx", "sha256sum"]) writeFileSync(join(cwd, name), stub, { mode: 0o755 });
    const env = { PATH: `${cwd}:${process.env.PATH}`, REPORT: JSON.stringify({ testResults: [file] }) };
    const { status, stdout } = run("bash", [".ci/run", ...args], { cwd, env });
    return [status, stdout.trimEnd().split("\n").at(-1)];
  }

  it("runs the slow tests only if it is `full`", () => {
    expect(finish([], ".slow.test.ts")).toEqual([0, "2 passed, 0 failed"]);
    expect(finish(["full"], "none")).toEqual([0, "3 passed, 0 failed"]);
  });

  it.each(["test", "lint", "types", ".gate.test.ts", ".slow.test.ts", "site"])(
    "fails with `%s`, and goes on",
    (word) => {
      expect(finish(["full"], word)).toEqual([1, "3 passed, 1 failed"]);
    },
  );

  it("gives its shard to each stage of tests, and runs the other stages only in the first shard", () => {
    expect(finish(["full", "2/3"], "--shard=2/3")).toEqual([1, "3 passed, 3 failed"]);
    for (const word of ["lint", "types", "site"]) {
      expect(finish(["full", "1/3"], word)).toEqual([1, "3 passed, 1 failed"]);
      expect(finish(["full", "2/3"], word)).toEqual([0, "3 passed, 0 failed"]);
    }
  });

  it("counts each failed test, and a file that did not load", () => {
    expect(finish([], "test", fileWith("failed", "failed", "passed", "failed"))).toEqual([1, "2 passed, 4 failed"]);
    expect(finish([], "test", fileWith("failed"))).toEqual([1, "0 passed, 2 failed"]);
  });
});

describe("before it installs the project, CI", () => {
  const tools = run("bash", ["-c", "type -P bash dirname mktemp rm grep sed sort awk cat ln mkdir"]).stdout;
  const basics = ["node", "git", "openssl", "pgrep", "python3", "script", "firefox"];

  /** Runs CI with stubs as its only programs. That of npm fails, which ends the run. */
  function start(scope: string, present: readonly string[], scripts: Record<string, string> = {}, browser = "") {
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
    const { status, stdout } = run("bash", [".ci/run", scope], {
      env: { PATH: bin, BIN: bin, CHROMIUM: browser, FIREFOX: "" },
    });
    const called = existsSync(log) ? readFileSync(log, "utf8").match(/apt-get|micromamba|npm/g) : [];
    return { status, stdout, called: [...new Set(called)], missing: stdout.match(/(?<=^missing: )[^ ,]+/gm) ?? [] };
  }

  it.each([
    ["full", [...basics, "z3", "redis-server", "weed", "chromium"]],
    ["full", [...basics, "z3", "valkey-server", "weed", "google-chrome", "apt-get", "micromamba"]],
    ["", ["node", "git", "pgrep", "python3", "redis-server", "chromium-headless-shell"]],
  ])("needs no installer for `.ci/run %s` with %j", (scope, present) => {
    expect(start(scope, present)).toMatchObject({ missing: [], called: ["npm"] });
  });

  it.each<[string, Record<string, string>]>([
    ["are missing", {}],
    ["fail", { "apt-get": "exit 100", micromamba: "exit 1" }],
    ["install nothing", { "apt-get": "", micromamba: "" }],
  ])("names each missing program and stops, if the installers %s", (_, installers) => {
    const { status, stdout, missing, called } = start("full", basics, installers);
    expect([status, missing]).toEqual([1, ["redis-server", "chromium", "z3", "weed"]]);
    expect(called).not.toContain("npm");
    expect(stdout).toMatch(/\n0 passed, 1 failed\n$/);
  });

  it("names a missing Firefox", () => {
    const others = basics.filter((name) => name !== "firefox");
    expect(start("full", [...others, "z3", "weed", "redis-server", "chromium"]).missing).toEqual(["firefox-esr"]);
  });

  it("names a wrong CHROMIUM", () => {
    expect(start("", [...basics, "redis-server"], {}, "no/browser").missing).toEqual(["no/browser"]);
  });

  it("installs what is missing, where the tests find it", () => {
    const { stdout, missing, called } = start("full", basics, {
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
