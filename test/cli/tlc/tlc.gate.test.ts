import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { needs } from "../../support/command.js";

needs("command", "validators");

const inRepository = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const clone = mkdtempSync(join(tmpdir(), "everystep-examples-"));
const folder = join(clone, "specifications/Probes");
cpSync(inRepository("test/tla/tlc/probes"), folder, { recursive: true });
afterAll(() => rmSync(clone, { recursive: true }));

function node(script: string, ...args: string[]) {
  return spawnSync(process.execPath, [inRepository(script), ...args], { cwd: folder, encoding: "utf8" });
}

test("tlc takes the command line of Java, and writes no file", () => {
  const before = readdirSync(folder);
  const args = "-Xmx2g -cp tla2tools.jar tlc2.TLC -workers 2 Lasso -config Lasso -cleanup".split(" ");
  const { status, stdout, stderr } = node("dist/cli/main.js", "tlc", ...args);
  expect([status, stderr]).toEqual([13, ""]);
  expect(stdout).toContain("\n4 states generated, 3 distinct states found, 0 states left on queue.\n");
  expect(readdirSync(folder)).toEqual(before);
});

test("the script for tlaplus/Examples compares the recorded results", () => {
  const module = (name: string, recorded: object) => ({
    path: `specifications/Probes/${name}.tla`,
    models: [
      { path: `specifications/Probes/${name}.cfg`, mode: "exhaustive search", runtime: "00:00:01", ...recorded },
    ],
  });
  const modules = [
    module("Constraint", { result: "success", distinctStates: 2, totalStates: 3 }),
    module("Lasso", { result: "liveness failure" }),
    module("View", { result: "success", distinctStates: 2, totalStates: 9 }),
    module("CfgComma", { result: "success" }),
    module("Lazy", { result: "success", distinctStates: 101 }),
    module("Post", { result: "success", runtime: "01:00:00" }),
    module("Stutter", { result: "success", mode: "symbolic" }),
  ];
  writeFileSync(join(folder, "manifest.json"), JSON.stringify({ modules }));
  const { status, stdout } = node("scripts/tla-examples.mjs", clone, "--max-states", "100");
  expect(stdout).toMatch(/^differ +success +2 +3 .*View\.cfg {2}\(recorded: 9 generated\)$/m);
  expect(stdout).toMatch(/\n2 equal, 1 differ, 1 refused\n$/);
  expect(status).toBe(1);
  expect(node("scripts/tla-examples.mjs", folder).status).toBe(2);
});

test("a depth-first search that fills the memory starts again breadth first", () => {
  const body = "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x' \\in 1..500000";
  writeFileSync(join(clone, "Wide.tla"), `---- MODULE Wide ----\n${body}\n====\n`);
  writeFileSync(join(clone, "Wide.cfg"), "INIT Init NEXT Next");
  const flags = ["-Dtlc2.tool.queue.IStateQueue=StateDeque", "-Xmx200m", "-deadlock"];
  const { status, stdout } = node("dist/cli/main.js", "tlc", ...flags, join(clone, "Wide"));
  expect(stdout).toMatch(/starts again breadth first.* 500001 distinct states found, 0 states left/s);
  expect(status).toBe(0);
});
