import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { builtCommand, run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";

const WAITING = "\nWaiting for a save. Ctrl-C ends.\n";
const CHANGED = /\n── .* has changed.* ──\n\n/;

/** Leaves out what differs between two runs of the same command. */
function withoutTimes(text: string): string {
  return text.replace(/ +\d[\d.]* (ms|s)\b/g, " TIME").replace(/("seconds": ?)[\d.e-]+/g, "$1TIME");
}

/** Returns both streams of a new process without `--watch`. */
export function freshReport(args: readonly string[], cwd: string): string {
  const command = [process.execPath, builtCommand(), ...args];
  return withoutTimes(run("sh", ["-c", 'exec "$@" 2>&1', "sh", ...command], { cwd }).stdout);
}

/** Starts a command with `--watch`. Both of its streams go to one file, so that they stay in order. */
export function startWatching(args: readonly string[], cwd: string) {
  const log = join(temporaryFolder(), "log");
  const file = openSync(log, "a");
  const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined };
  const child = spawn(process.execPath, [builtCommand(), ...args, "--watch"], {
    cwd,
    env,
    stdio: ["ignore", file, file],
  });
  closeSync(file);
  onTestFinished(() => void child.kill("SIGKILL"));
  const ended = once(child, "exit");
  const output = (): string => readFileSync(log, "utf8");
  const until = async (isReady: (text: string) => boolean): Promise<void> => {
    while (!isReady(output())) {
      if (child.exitCode !== null) throw new Error(`the command has ended:\n${output()}`);
      await setTimeout(10);
    }
  };
  let reports = 0;
  return {
    pid: child.pid,
    output,
    until,
    /** Waits for the next complete report. */
    async report(): Promise<string> {
      reports += 1;
      await until((text) => text.split(WAITING).length > reports);
      return withoutTimes(output().split(WAITING)[reports - 1]?.split(CHANGED).at(-1) ?? "");
    },
    /** Presses Ctrl-C, and returns the exit status. */
    async interrupt(signal: NodeJS.Signals = "SIGINT"): Promise<number> {
      child.kill(signal);
      return (await ended)[0];
    },
  };
}
