import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { builtCommand, type Outcome, run } from "../support/command.js";
import { COUNTING_CLOCK, PATIENT_SUPERVISOR, together, usePreload } from "../support/command-clock.js";
import { folderWith, light } from "./specs.js";

/*
 * Every system call that writes fails once: the first, then in a new process the second, until nothing fails. After each the
 * verdict was printed, the status is right, and files that were there are whole.
 */

/** Makes one call fail, by its number in the thread, and leaves a file that names it. */
const FAILING = `
const fs = require("node:fs");
let left = Number(process.env.FAILING_CALL);
let noting = false;
const writes = (flags) => typeof flags === "number" ? (flags & 3) !== 0 : /[wa+]/.test(flags ?? "r");
const note = fs.writeFileSync;
for (const syscall of ["openSync", "writeSync", "fsyncSync", "fchmodSync", "renameSync", "ftruncateSync"]) {
  const call = fs[syscall];
  fs[syscall] = (...args) => {
    if (noting || (syscall === "openSync" && !writes(args[1])) || --left !== 0) return call(...args);
    noting = true;
    note(process.env.FAILED_CALL, syscall);
    noting = false;
    throw Object.assign(new Error("EIO: i/o error, " + syscall), { code: "EIO", syscall, errno: -5 });
  };
}
`;

/** Runs a command in a folder with `old` files until no call fails; returns which calls did. */
function failingOnce(
  args: readonly string[],
  files: Readonly<Record<string, string | Uint8Array>>,
  look: (outcome: Outcome, cwd: string, call: string | undefined) => void,
): readonly string[] {
  const failed: string[] = [];
  for (let number = 1; ; number++) {
    const cwd = folderWith(files);
    const own = folderWith({ "failing.cjs": FAILING });
    // With a flag of Node among its arguments, the command would not use its bytecode.
    const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --require ${JSON.stringify(join(own, "failing.cjs"))}`;
    const env = { NODE_OPTIONS, FAILING_CALL: String(number), FAILED_CALL: join(own, "failed") };
    const outcome = run(process.execPath, [builtCommand(), ...args], { cwd, env });
    const call = existsSync(env.FAILED_CALL) ? readFileSync(env.FAILED_CALL, "utf8") : undefined;
    look(outcome, cwd, call);
    expect(readdirSync(cwd).filter((name) => /\.(tmp|\d+)$/.test(name))).toEqual([]);
    for (const folder of [cwd, own]) rmSync(folder, { recursive: true });
    if (call === undefined) return failed;
    failed.push(call);
  }
}

const read = (cwd: string, name: string): string => readFileSync(join(cwd, name), "latin1");

const OLD_RUN = "everystep run\nold";
const OLD_REPORT = '<?xml version="1.0"?>\n<testsuites/>';

test("check --out", () => {
  const calls = failingOnce(
    ["check", "a.steps", "--out", "a.run"],
    { "a.steps": light, "a.run": OLD_RUN },
    (ended, cwd) => {
      const isOld = read(cwd, "a.run") === OLD_RUN;
      expect(ended.stdout).toContain("Holds: every reachable state was visited.");
      expect([ended.status, ended.stderr]).toEqual(isOld ? [2, expect.stringContaining("E0710")] : [0, ""]);
      if (!isOld) expect(run(process.execPath, [builtCommand(), "trace", "a.run"], { cwd }).status).toBe(0);
    },
  );
  expect(calls).toEqual(expect.arrayContaining(["openSync", "writeSync", "renameSync"]));
});

test("test --junit", () => {
  const args = ["test", "a.steps", "--junit", "a.xml"];
  const calls = failingOnce(args, { "a.steps": light, "a.xml": OLD_REPORT }, (ended, cwd) => {
    const isOld = read(cwd, "a.xml") === OLD_REPORT;
    expect(ended.stdout).toContain("2 passed");
    expect([ended.status, ended.stderr]).toEqual(isOld ? [2, expect.stringContaining("E0710")] : [0, ""]);
    if (!isOld) expect(read(cwd, "a.xml")).toMatch(/<\/testsuites>\n$/);
  });
  expect(calls).toEqual(expect.arrayContaining(["openSync", "writeSync", "renameSync"]));
});

test("fmt", () => {
  const formatted = "spec Light\n\nvar on: bool = false\n";
  const unformatted = formatted.replace("var on", "var   on");
  const calls = failingOnce(["fmt", "a.steps"], { "a.steps": unformatted }, (ended, cwd) => {
    const isOld = read(cwd, "a.steps") === unformatted;
    if (!isOld) expect(read(cwd, "a.steps")).toBe(formatted);
    expect(ended.status).toBe(isOld ? 2 : 0);
  });
  expect(calls).toEqual(expect.arrayContaining(["openSync", "writeSync", "renameSync"]));
});

const endless = `spec Endless
var x: 0..2000000000 = 0
action Up { x := x + 1 }
invariant I: x >= 0
`;

test("check --checkpoint", () => {
  usePreload(together(COUNTING_CLOCK, PATIENT_SUPERVISOR));
  const cwd = folderWith({ "a.steps": endless });
  const search = [
    "check",
    "a.steps",
    "--max-states",
    "1e9",
    "--time",
    "300ms",
    "--memory",
    "512m",
    "--checkpoint",
    "saved",
  ];
  run(process.execPath, [builtCommand(), ...search], { cwd });
  const saved = readFileSync(join(cwd, "saved"));
  const resumed = new Set<string>();
  const calls = failingOnce(search, { "a.steps": endless, saved }, (ended, folder) => {
    expect(ended.stdout).toContain("Incomplete: cut off after 0.3 s");
    expect(ended.status).toBe(3);
    if (resumed.has(read(folder, "saved"))) return;
    resumed.add(read(folder, "saved"));
    const again = run(process.execPath, [builtCommand(), "check", "--resume", "saved", "--time", "1ms"], {
      cwd: folder,
    });
    expect([again.status, again.stderr]).toEqual([3, expect.not.stringContaining("error")]);
  });
  expect(resumed.size).toBeGreaterThan(1);
  expect(calls).toEqual(expect.arrayContaining(["openSync", "writeSync", "renameSync"]));
});
