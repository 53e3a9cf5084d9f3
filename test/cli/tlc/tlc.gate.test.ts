import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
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

test("tlc takes the command line of Java, and leaves only an empty folder of states", () => {
  const before = readdirSync(folder);
  const args = "-Xmx2g -cp tla2tools.jar tlc2.TLC -workers 2 Lasso -config Lasso -cleanup".split(" ");
  const { status, stdout, stderr } = node("dist/cli/main.js", "tlc", ...args);
  expect([status, stderr]).toEqual([13, ""]);
  expect(stdout).toContain("\n4 states generated, 3 distinct states found, 0 states left on queue.\n");
  expect([readdirSync(folder), readdirSync(join(folder, "states"))]).toEqual([[...before, "states"], []]);
});

/** Runs a line of a script whose `java` is that of the manual. */
function runWithShim(line: string) {
  const shim = join(clone, "shim");
  const [, java = ""] = /```sh java\n([^`]*)```/.exec(readFileSync(inRepository("docs/cli.md"), "utf8")) ?? [];
  const everystep = `#!/bin/sh\nexec "${process.execPath}" "${inRepository("dist/cli/main.js")}" "$@"\n`;
  mkdirSync(shim, { recursive: true });
  writeFileSync(join(shim, "java"), java, { mode: 0o755 });
  writeFileSync(join(shim, "everystep"), everystep, { mode: 0o755 });
  const env = { ...process.env, PATH: `${shim}:${process.env.PATH}` };
  return spawnSync("sh", ["-ec", line], { cwd: clone, env, encoding: "utf8" });
}

describe.skipIf(process.platform === "win32")("a script for TLC", () => {
  test("runs unchanged with the `java` of the manual", () => {
    const algorithm = "(* --algorithm Lamp { variable on = FALSE; { a: on := TRUE } } *)";
    writeFileSync(join(clone, "Lamp.tla"), `---- MODULE Lamp ----\n${algorithm}\n====\n`);
    const { status, stdout } = runWithShim(`test "$(java -version 2>&1 | cut -d'"' -f2 | cut -d. -f1)" -ge 11
      java -cp tla2tools.jar pcal.trans Lamp.tla
      java -cp tla2tools.jar tla2sany.SANY Lamp.tla
      java -XX:+UseParallelGC -jar tla2tools.jar -inv '~on' Lamp`);
    expect(status).toBe(12);
    expect(stdout).toMatch(/Translation completed.*Linting of module Lamp.*on = TRUE/s);
  });

  test.each(["-dfid 3", "-recover states", "-debugger nosuspend", "-messagesAsErrors 2200", "-dump class,Writer"])(
    "can run the command that the refusal of %s names",
    (flags) => {
      const files = "-config Own.cfg -deadlock Own";
      mkdirSync(join(clone, "far away"), { recursive: true });
      writeFileSync(join(clone, "far away/Far.tla"), "---- MODULE Far ----\nVARIABLE x\n====\n");
      writeFileSync(
        join(clone, "Own.tla"),
        "---- MODULE Own ----\nEXTENDS Far\nI == x = 0\nN == x = 0 /\\ x' = 1\n====\n",
      );
      writeFileSync(join(clone, "Own.cfg"), "INIT I NEXT N");
      const refused = runWithShim(`java '-DTLA-Library=far away' tlc2.TLC ${flags} ${files}`);
      const [, advised = "false"] = /is not supported: `(.*?)`/.exec(refused.stdout) ?? [];
      expect([refused.status, runWithShim(advised).status]).toEqual([1, 0]);
    },
  );

  test.each([[[]], [["-simulate"]]])("finds no error after a signal, with %j", async (flags) => {
    const body = String.raw`I == x = 0  N == (x > 0 \/ PrintT("running")) /\ x' = x + 1  Never == TLCGet("level") < 0`;
    writeFileSync(
      join(clone, "Endless.tla"),
      `---- MODULE Endless ----\nEXTENDS Naturals, TLC\nVARIABLE x\n${body}\n====\n`,
    );
    writeFileSync(join(clone, "Endless.cfg"), "INIT I NEXT N POSTCONDITION Never");
    const child = spawn(process.execPath, [inRepository("dist/cli/main.js"), "tlc", "Endless", ...flags], {
      cwd: clone,
    });
    let text = "";
    child.stdout.on("data", (part) => {
      text += part;
      if (text.includes("running") && !child.killed) child.kill("SIGTERM");
    });
    const [status] = await once(child, "close");
    expect([status, /^Error:.*/m.exec(text)?.[0]]).toEqual([255, undefined]);
  });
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
