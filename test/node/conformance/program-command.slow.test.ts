import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, vi } from "vitest";
import { builtCommand, everystep, root, run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { LOCK_PROGRAM } from "./support.js";

const CONFORM = ["conform", "examples/lock.steps"];
const PROGRAM = [...CONFORM, "--program", "--timeout", "10m"];

it.each([
  [["--"], "too many arguments"],
  [["--program"], "needs '-- COMMAND'"],
  [["--program", "a.log", "--"], "takes no log"],
  [["--program", "--ignore", "x", "--"], "cannot be used with"],
  [["--replay", "Release", "--"], "needs '--program'"],
  [["--max-steps", "5", "--"], "'--max-steps' needs '--program'"],
  [["--no-pairs", "--"], "'--no-pairs' needs '--program'"],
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

it.each(["its end", "a closed pipe", "SIGINT", "SIGTERM", "SIGQUIT"])("leaves no process after %s", async (event) => {
  const file = join(temporaryFolder(), "ids");
  const signal = event.startsWith("SIG") ? (event as NodeJS.Signals) : null;
  const program = [process.execPath, LOCK_PROGRAM, "parent", file, signal ? "silent" : ""];
  const words = [process.execPath, builtCommand(), ...PROGRAM, "--", ...program];
  const test = spawn("sh", ["-c", 'ulimit -c 0; exec "$@"', "sh", ...words], { cwd: root });
  const ended = once(test, "exit");
  const patience = { timeout: 60_000 };
  if (event === "a closed pipe") test.stdout.destroy();
  await vi.waitFor(() => expect(readFileSync(file, "utf8")).toMatch(/\n/), patience);
  if (signal) test.kill(signal);
  expect(await ended).toEqual(signal === "SIGQUIT" ? [null, signal] : [signal ? 3 : 0, null]);
  const ids = readFileSync(file, "utf8").trim().split(" ").join();
  // A zombie has ended.
  await vi.waitFor(() => expect(run("ps", ["-o", "stat=", "-p", ids]).stdout).not.toMatch(/^\s*[^Z\s]/m), patience);
});

/** Starts a test of a right program. Before its fourth answer, that makes the file `waits`, and runs `pause`. */
async function startPaused(pause: string, ...options: string[]) {
  const cwd = temporaryFolder();
  const script = `trap 'touch terminated; exit' TERM
    while read -r line; do
      case $line in *start*) n=0 ;; *Up*) n=$((n + 1)) ;; *) n=$((n - 1)) ;; esac
      if [ $((id += 1)) = 4 ]; then touch waits; ${pause}; fi
      echo '{"id":'$id',"state":{"n":'$n'}}'
    done; touch ended`;
  const spec = join(root, "test/node/conformance/programs/dial.steps");
  const words = [
    "conform",
    spec,
    "--program",
    "--timeout",
    "10m",
    "-f",
    "json",
    ...options,
    "--",
    "bash",
    "-c",
    script,
  ];
  const test = spawn(process.execPath, [builtCommand(), ...words], { cwd });
  const outcome = Promise.all([once(test, "exit"), text(test.stdout)]);
  const has = (name: string): boolean => existsSync(join(cwd, name));
  await vi.waitFor(() => expect(has("waits")).toBe(true), { timeout: 60_000 });
  return { test, cwd, has, outcome: outcome.then(([[status], output]) => ({ status, result: JSON.parse(output) })) };
}

it.each([
  ["read -r line; touch ended; exit", "ended"],
  ["sleep 1000 & wait", "terminated"],
])("Ctrl-C gives the coverage so far, and lets a program in `%s` clean up", async (pause, file) => {
  const { test, has, outcome } = await startPaused(pause);
  test.kill("SIGINT");
  const result = { report: expect.stringContaining("interrupted"), coverage: { covered: 2, reasons: { budget: 2 } } };
  expect(await outcome).toMatchObject({ status: 3, result });
  expect(has(file)).toBe(true);
});

it("survives SIGHUP without a terminal, and takes the options of a budget", async () => {
  const options = ["--max-steps", "300", "--time", "1h", "--seed", "5", "--pairs"];
  const { test, cwd, outcome } = await startPaused("until [ -e go ]; do sleep 0.05; done", ...options);
  test.kill("SIGHUP");
  writeFileSync(join(cwd, "go"), "");
  const result = { report: expect.stringContaining("seed 5"), coverage: { length: 300 } };
  expect(await outcome).toMatchObject({ status: 0, result });
});

it("says at once that it ignores a bound of events", () => {
  const file = join(temporaryFolder(), "post.steps");
  writeFileSync(
    file,
    "spec Post  channel road: 1..1 of bool  action Send { send true to road[1] }  model m { bounded events 2 }",
  );
  const { stderr } = everystep(["conform", file, "--program", "--max-states", "2", "--", "true"]);
  expect(stderr).toMatch(/^A test of a program ignores `bounded events`.*`constraint`/);
});
