import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { builtCommand, everystep, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { LOCK_PROGRAM } from "./support.js";

const CONFORM = ["conform", "examples/lock.steps"];
const PROGRAM = [...CONFORM, "--program", "--timeout", "10m"];

it.each([
  [["--"], "too many arguments"],
  [["--program"], "needs '-- COMMAND'"],
  [["--program", "a.log", "--"], "takes no log"],
  [["--program", "--ignore", "x", "--"], "cannot be used with"],
  [["--replay", "Release", "--"], "needs '--program'"],
])("starts nothing with %j", (words, message) => {
  const file = join(temporaryFolder(), "started");
  const { status, stderr } = everystep([...CONFORM, ...words, "touch", file]);
  expect([status, stderr, existsSync(file)]).toEqual([2, expect.stringContaining(message), false]);
});

it("reads a word after `--` as a log, and no option of the program as its own", () => {
  expect(everystep([...CONFORM, "--", "examples/lock.jsonl"]).stdout).toMatch(/^Matches: Lock allows the whole log/);
  const { stdout } = everystep([...PROGRAM, "--format", "json", "--", "no such program", "-foo", "--help"]);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([{ code: "E0796" }]);
});

it.each(["its end", "a closed pipe", "SIGINT", "SIGTERM", "SIGHUP"])("leaves no process after %s", async (event) => {
  const file = join(temporaryFolder(), "ids");
  const signal = event.startsWith("SIG") ? (event as NodeJS.Signals) : null;
  const program = [process.execPath, LOCK_PROGRAM, "parent", file, signal ? "silent" : ""];
  const test = spawn(process.execPath, [builtCommand(), ...PROGRAM, "--", ...program], { cwd: root });
  const ended = once(test, "exit");
  const patience = { timeout: 60_000 };
  if (event === "a closed pipe") test.stdout.destroy();
  await vi.waitFor(() => expect(readFileSync(file, "utf8")).toMatch(/\n/), patience);
  if (signal) test.kill(signal);
  expect(await ended).toEqual([signal ? null : 0, signal]);
  const ids = readFileSync(file, "utf8").trim().split(" ").join();
  // A zombie has ended.
  await vi.waitFor(() => expect(run("ps", ["-o", "stat=", "-p", ids]).stdout).not.toMatch(/^\s*[^Z\s]/m), patience);
});
