import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { needs } from "../../support/command.js";
import { clone, folder, inRepository, node, runWithShim } from "./tlc.js";

needs("command", "validators");
cpSync(inRepository("test/tla/tlc/probes"), folder, { recursive: true });
afterAll(() => rmSync(clone, { recursive: true }));

test("tlc takes the command line of Java, and leaves only an empty folder of states", () => {
  const before = readdirSync(folder);
  const args = "-Xmx2g -cp tla2tools.jar tlc2.TLC -workers 2 Lasso -config Lasso -cleanup".split(" ");
  const { status, stdout, stderr } = node("dist/cli/main.js", "tlc", ...args);
  expect([status, stderr]).toEqual([13, ""]);
  expect(stdout).toContain("\n4 states generated, 3 distinct states found, 0 states left on queue.\n");
  expect([readdirSync(folder), readdirSync(join(folder, "states"))]).toEqual([[...before, "states"], []]);
});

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
