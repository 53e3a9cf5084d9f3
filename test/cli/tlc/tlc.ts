import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const inRepository = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
export const clone = mkdtempSync(join(tmpdir(), "everystep-examples-"));
export const folder = join(clone, "specifications/Probes");

export function node(script: string, ...args: string[]) {
  return spawnSync(process.execPath, [inRepository(script), ...args], { cwd: folder, encoding: "utf8" });
}

/** Runs a line of a script whose `java` is that of the manual. */
export function runWithShim(line: string) {
  const shim = join(clone, "shim");
  const [, java = ""] = /```sh java\n([^`]*)```/.exec(readFileSync(inRepository("docs/cli.md"), "utf8")) ?? [];
  const everystep = `#!/bin/sh\nexec "${process.execPath}" "${inRepository("dist/cli/main.js")}" "$@"\n`;
  mkdirSync(shim, { recursive: true });
  writeFileSync(join(shim, "java"), java, { mode: 0o755 });
  writeFileSync(join(shim, "everystep"), everystep, { mode: 0o755 });
  const env = { ...process.env, PATH: `${shim}:${process.env.PATH}` };
  return spawnSync("sh", ["-ec", line], { cwd: clone, env, encoding: "utf8" });
}
