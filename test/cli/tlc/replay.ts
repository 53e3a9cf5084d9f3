import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtCommand, run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";

/* Runs `--format tlc` and then the call that it prints, in which `everystep tlc` stands for Java. */

/** Returns a new folder that has M.tla and M.cfg, in `below` if that is given. */
export function writeModel(body: string, config: string, below = "."): string {
  const folder = temporaryFolder();
  mkdirSync(join(folder, below), { recursive: true });
  writeFileSync(join(folder, below, "M.tla"), `---- MODULE M ----\nEXTENDS Naturals\n${body}\n====\n`);
  writeFileSync(join(folder, below, "M.cfg"), config);
  return folder;
}

export function replay(cwd: string, command: string) {
  const env = { NODE: process.execPath, MAIN: builtCommand() };
  const written = run("sh", ["-c", `"$NODE" "$MAIN" ${command} --format tlc > Find.tla`], { cwd, env });
  const [call = "false"] = /^ {2}java .*/m.exec(written.stderr) ?? [];
  const replayed = run("sh", ["-c", `java() { "$NODE" "$MAIN" tlc "$@"; }\n${call}`], { cwd, env });
  return { written, replayed };
}
