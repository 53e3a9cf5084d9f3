import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt } from "../attempt.js";

/** The file descriptors of the two ends. */
export interface Pipe {
  readonly read: number;
  readonly write: number;
}

/**
 * Returns three real pipes, if they are needed and can be made. The "pipes" of `spawn` are sockets, which a program
 * on Linux cannot open as `/dev/stdin` or `/dev/stderr`.
 */
export function openPipes(): readonly [Pipe, Pipe, Pipe] | undefined {
  const folder = process.platform === "linux" ? attempt(() => mkdtempSync(join(tmpdir(), "everystep-"))) : undefined;
  if (folder === undefined) return undefined;
  const open = (name: string): Pipe => {
    // Without this, opening one end would wait for the other.
    const both = openSync(join(folder, name), "r+");
    const pipe = { read: openSync(join(folder, name), "r"), write: openSync(join(folder, name), "w") };
    closeSync(both);
    return pipe;
  };
  spawnSync("mkfifo", ["in", "out", "error"], { cwd: folder, stdio: "ignore" });
  const pipes = attempt(() => [open("in"), open("out"), open("error")] as const);
  rmSync(folder, { recursive: true, force: true });
  return pipes;
}
