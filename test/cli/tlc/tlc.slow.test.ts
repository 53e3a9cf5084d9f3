import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { needs } from "../../support/command.js";
import { clone, folder, inRepository, node, runWithShim } from "./tlc.js";

needs("command", "validators");
cpSync(inRepository("test/tla/tlc/probes"), folder, { recursive: true });
afterAll(() => rmSync(clone, { recursive: true }));

describe.skipIf(process.platform === "win32")("a script for TLC", () => {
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
